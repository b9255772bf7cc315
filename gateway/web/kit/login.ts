// The first login of connect.

import { isNobody, Refused } from "../src/engine/outcome";
import type { Client } from "../src/net/client";
import { Code } from "../src/proto/wire";

export interface Credentials {
  cookie: boolean;
  name: string;
  token?: string;
  idToken?: string;
  password?: string;
}

const usualTimeout = 30_000; // ms
const slowLink = 60_000; // ms more, if a gateway has begun to answer by then

/** Resolves once the client is online or on standby. `timedOut` words the error of a timeout. */
export async function logIn(core: Client, who: Credentials, timeout: number | undefined, timedOut: (ms: number) => string): Promise<void> {
  const over = new AbortController();
  let timer: ReturnType<typeof setTimeout> | undefined;
  let unsubscribe: (() => void) | undefined;
  try {
    await new Promise<void>((online, failed) => {
      const giveUp = (ms: number) => failed(new Refused(Code.UNAVAILABLE, timedOut(ms)));
      timer = setTimeout(() => {
        const { player, connection: { stage } } = core.state;
        const answering = player !== undefined || stage === "greeting" || stage === "resuming";
        if (timeout === undefined && answering) timer = setTimeout(() => giveUp(usualTimeout + slowLink), slowLink);
        else giveUp(timeout ?? usualTimeout);
      }, timeout ?? usualTimeout);
      persist(core, who, over.signal).then((code) => {
        if (code !== Code.OK) return failed(new Refused(code, core.state.connection.detail ?? "the login failed"));
        unsubscribe = core.subscribe(({ connection: { stage, code, detail }, standby }) => {
          if (stage === "online" || standby) return online();
          if (stage === "out" || stage === "ended") failed(new Refused(code, detail || "the login failed"));
        });
      }, failed);
    });
  } finally {
    over.abort();
    clearTimeout(timer);
    unsubscribe?.();
  }
}

/** Repeats a login over HTTP after passing faults. */
async function persist(core: Client, who: Credentials, over: AbortSignal): Promise<Code> {
  for (let tries = 0; !over.aborted; tries++) {
    const code = await attempt(core, who, over);
    if (code !== Code.UNAVAILABLE && code !== Code.SERVER_FULL) return code;
    const pause = Math.min(500 * 2 ** tries, 5000) * (0.5 + Math.random() / 2);
    await new Promise((done) => setTimeout(done, pause));
  }
  return Code.UNAVAILABLE;
}

async function attempt(core: Client, { cookie, name, token, idToken, password }: Credentials, over: AbortSignal): Promise<Code> {
  if (token && !cookie) return core.resume();
  if (idToken !== undefined) return core.enter("oidc", { idToken });
  if (password !== undefined) return core.enter("login", { name, password });
  if (!cookie) return core.guest(name);
  // A new guest replaces the cookie, which is the only key to the old one. So the gateway must have said that there is none.
  const code = await core.resume();
  return isNobody(code) && !over.aborted ? core.guest(name) : code;
}
