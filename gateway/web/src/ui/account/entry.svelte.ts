// The ways to log in that this server offers, and the account dialog that is open.
import { Api } from "../../net/api";
import type { Client } from "../../net/client";

export interface Options {
  guest: boolean;
  password: boolean;
  oidcLabel?: string;
  oidcLoginUrl?: string;
  disabled?: string[];
}

class Entry {
  options: Options = $state.raw({ guest: true, password: true }); // also those of a server that cannot say
  form: "login" | "register" | "recover" | undefined = $state();
  codes: string[] = $state.raw([]); // recovery codes of a new account, until they are dismissed

  /** Whether the operator has left a feature on. */
  has(feature: "chat" | "friends" | "clips" | "daily" | "ladder" | "mahjong"): boolean {
    return !this.options.disabled?.includes(feature);
  }

  /** Reads the options, and completes a login if the identity provider has just sent the player back. */
  async load(client: Client): Promise<void> {
    const answer = new URLSearchParams(location.hash.slice(1));
    if (answer.has("state")) void import("./provider").then((provider) => provider.complete(client, answer));
    const options = await new Api(location.origin).json("auth/options").catch(() => undefined);
    if (options) this.options = options as Options;
  }

  /** Sends the player to the identity provider. */
  async provider(): Promise<void> {
    (await import("./provider")).begin(this.options.oidcLoginUrl!);
  }
}

export const entry = new Entry();
