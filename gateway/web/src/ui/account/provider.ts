// Login through an OpenID Connect provider. It returns to /?code=…&state=…, and an operator's own page to /#id_token=…&state=….
import { Refused } from "../../engine/outcome";
import { Api } from "../../net/api";
import type { Client } from "../../net/client";
import { Code } from "../../proto/wire";
import { place, replace } from "../route.svelte";
import { explain } from "../texts";
import * as calls from "../texts/calls";
import { toast } from "../toasts.svelte";
import type { Provider } from "./entry.svelte";
import { t } from "./words";

const storeName = "teahouse.login";
const redirectUri = `${location.origin}/`;
const api = new Api(location.origin);

/** What a tab remembers while the player is at the provider. */
interface Attempt {
  issuer: string;
  hash: string; // the page to return to
  verifier?: string; // of the authorization code flow
  state?: string; // of an operator's own page; also the nonce
}

function fail(err: unknown): void {
  console.warn(err); // for the operator
  toast(explain(err, calls.providerLogin), { ms: 20_000 });
}

export async function begin({ issuer, loginUrl }: Provider, reauthenticate: boolean): Promise<void> {
  const shared = /^\/(room|watch|challenge)\/\w+$/.test(location.pathname) ? `#${location.pathname}` : "";
  const leave = (url: string | URL, secret: Partial<Attempt>): void => {
    sessionStorage.setItem(storeName, JSON.stringify({ issuer, hash: location.hash || shared, ...secret }));
    location.assign(url);
  };
  if (!loginUrl) {
    const begun = api.change("auth/authorize", { issuer, redirectUri, reauthenticate }) as Promise<{ url: string; verifier: string }>;
    return begun.then(({ url, verifier }) => leave(url, { verifier }), fail);
  }
  const state = Array.from(crypto.getRandomValues(new Uint8Array(16)), (b) => b.toString(16).padStart(2, "0")).join("");
  const url = new URL(loginUrl, location.origin);
  for (const [key, value] of Object.entries({ state, nonce: state, redirect_uri: redirectUri })) url.searchParams.set(key, value);
  if (reauthenticate) url.searchParams.set("prompt", "login");
  leave(url, { state });
}

/** A response is used only if this tab asked for it. Otherwise a link could log a visitor in to another person's account. */
async function idTokenOf(answer: URLSearchParams, { issuer, verifier, state }: Partial<Attempt>): Promise<string> {
  if (verifier) return ((await api.change("auth/exchange", { issuer, redirectUri, verifier, response: String(answer) })) as { idToken: string }).idToken;
  const idToken = answer.get("id_token");
  if (!idToken || answer.get("state") !== state) throw new Refused(Code.TOKEN_INVALID);
  const { nonce = state } = JSON.parse(atob(idToken.split(".")[1]!.replaceAll("-", "+").replaceAll("_", "/"))) as { nonce?: string };
  if (nonce !== state) throw new Refused(Code.TOKEN_INVALID, "nonce");
  return idToken;
}

/** Links the provider's user to the current player, if there is one. A guest switches to the user's existing account instead. */
async function enter(client: Client, idToken: string): Promise<void> {
  await new Promise<void>((known) => { // only a session shows whether the player is seated
    const stop = client.subscribe(({ connection }) => ["online", "out", "ended"].includes(connection.stage) && queueMicrotask(() => (stop(), known())));
  });
  const { player } = client.state;
  let code = await client.enter("oidc", { idToken, link: !!player });
  if (code === Code.HAS_ACCOUNT && player?.guest) {
    if (client.state.bound !== 0n && !confirm(t("switchSeated"))) return;
    code = await client.enter("oidc", { idToken, link: false });
  }
  if (code !== Code.OK) throw new Refused(code, client.state.connection.detail);
}

/** Handles the provider's redirect. */
export async function complete(client: Client, answer: URLSearchParams): Promise<void> {
  const asked = JSON.parse(sessionStorage.getItem(storeName) ?? "{}") as Partial<Attempt>;
  sessionStorage.removeItem(storeName);
  replace("lobby", ""); // takes the code or token out of the address
  try {
    await enter(client, await idTokenOf(answer, asked));
  } catch (err) {
    return fail(err);
  }
  if (client.state.bound !== 0n) return;
  const { page, of } = place(asked.hash ?? "");
  replace(page, of);
  const name = client.state.player?.name ?? "";
  if (page !== "profile" && /^player-\d+$/.test(name)) toast(t("generatedName", { name }), { does: t("rename"), act: () => replace("profile", "") });
}
