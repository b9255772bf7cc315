// Login through an OpenID Connect provider, which returns to /#id_token=…&state=….
import type { Client } from "../../net/client";
import { Code } from "../../proto/wire";
import { place, replace } from "../route.svelte";
import { says, t } from "../texts";
import { toast } from "../toasts.svelte";

const storeName = "teahouse.login";

export function begin(loginUrl: string): void {
  const state = Array.from(crypto.getRandomValues(new Uint8Array(16)), (b) => b.toString(16).padStart(2, "0")).join("");
  const shared = /^\/(room|watch)\/\w+$/.test(location.pathname) ? `#${location.pathname}` : "";
  sessionStorage.setItem(storeName, JSON.stringify({ state, hash: location.hash || shared }));
  const url = new URL(loginUrl, location.origin);
  for (const [key, value] of Object.entries({ state, nonce: state, redirect_uri: `${location.origin}/` })) url.searchParams.set(key, value);
  location.assign(url);
}

/** A token is used only if this tab asked for it. Otherwise a link could log a visitor in to another person's account. */
export async function complete(client: Client, answer: URLSearchParams): Promise<void> {
  const asked = JSON.parse(sessionStorage.getItem(storeName) ?? "{}") as { state?: string; hash?: string };
  sessionStorage.removeItem(storeName);
  replace("lobby", ""); // takes the token out of the address
  const idToken = answer.get("id_token");
  if (!idToken || answer.get("state") !== asked.state) return toast(t("loginFailed"));
  await new Promise<void>((known) => {
    const stop = client.subscribe(({ connection }) => connection.stage !== "starting" && queueMicrotask(() => (stop(), known())));
  });
  const link = !!client.state.player?.guest;
  let code = await client.enter("oidc", { idToken, link });
  if (code === Code.HAS_ACCOUNT) code = await client.enter("oidc", { idToken, link: false });
  if (code !== Code.OK) return toast(says(code));
  const { page, of } = place(asked.hash ?? "");
  if (client.state.bound === 0n) replace(page, of);
}
