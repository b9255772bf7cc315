// The ways to log in that this server offers, and the account dialog that is open.
import { Api } from "../../net/api";
import type { Client } from "../../net/client";

export interface Provider {
  issuer: string;
  label?: string;
  loginUrl?: string;
}

export interface Options {
  guest: boolean;
  password: boolean;
  providers?: Provider[];
  disabled?: string[];
}

class Entry {
  options: Options = $state.raw({ guest: true, password: true }); // also those of a server that cannot say
  loaded = $state(false); // the server has been asked for its options
  form: "login" | "register" | "recover" | undefined = $state();
  codes: string[] = $state.raw([]); // recovery codes of a new account, until they are dismissed

  /** The identity providers that have a button. */
  get providers(): Provider[] {
    return this.options.providers ?? [];
  }

  /** Whether the operator has left a feature on. Mahjong counts as off until the options are loaded, so that it never flashes up. */
  has(feature: "chat" | "friends" | "clips" | "daily" | "ladder" | "room-list" | "mahjong" | "gomoku" | "deadlines"): boolean {
    if (!this.loaded && ["mahjong", "daily", "ladder"].includes(feature)) return false;
    return !this.options.disabled?.includes(feature);
  }

  /** Reads the options, and completes a login if the identity provider has just sent the player back. */
  async load(client: Client): Promise<void> {
    const answer = [location.search, location.hash].map((part) => new URLSearchParams(part.slice(1))).find((part) => part.has("state"));
    if (answer) void import("./provider").then((provider) => provider.complete(client, answer));
    const options = await new Api(location.origin).json("auth/options").catch(() => undefined);
    if (options) this.options = options as Options;
    this.loaded = true;
  }

  /** Sends the player to the identity provider. */
  async provider(at: Provider, reauthenticate: boolean): Promise<void> {
    await (await import("./provider")).begin(at, reauthenticate);
  }
}

export const entry = new Entry();
