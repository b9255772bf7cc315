// A page's client whose code is still on its way. Who is logged in nowhere sees the front door at once, and protobuf, the session and
// the model come while he reads it.

import { codeOf, isNobody } from "../engine/outcome";
import { Code } from "../proto/wire";
import type { Client, ClientState } from "./client";
import { notify } from "./listeners";

export const starting = (): ClientState => ({
  connection: { stage: "starting", since: Date.now(), tries: 0, nextTry: 0, code: Code.OK, ping: 0 },
  queues: [], bound: 0n, notices: [],
});

const pause = 1000; // before code that could not be had is asked for again

/**
 * late returns a client at once. known is what Api.resume says; load gives the real client, which has been asked to resume by the same answer. Until that
 * one knows who plays, whatever is asked waits for it.
 */
export function late(known: Promise<unknown>, load: () => Promise<Client>): Client {
  let state = starting();
  let client: Client | undefined;
  const runs = new Set<(s: ClientState) => void>();
  const show = (next: ClientState) => {
    state = next;
    notify(runs, state);
  };

  known.catch((err) => {
    const code = codeOf(err);
    if (client || !isNobody(code)) return; // the real one asks again
    show({ ...state, connection: { ...state.connection, stage: "out", code: code === Code.NOT_LOGGED_IN ? Code.OK : code } });
  });
  const loaded = (async () => {
    for (;;) {
      try {
        return await load();
      } catch {
        await new Promise((done) => setTimeout(done, pause));
      }
    }
  })();
  void loaded.then((real) =>
    real.subscribe((s) => {
      if (s.connection.stage === "starting") return; // the door stays as it is
      client = real;
      show(s);
    }));

  const own = {
    get state() {
      return client?.state ?? state;
    },
    get seen() {
      return client?.seen;
    },
    subscribe(run: (s: ClientState) => void) {
      runs.add(run);
      run(state);
      return () => runs.delete(run);
    },
  };
  type Method = (...given: unknown[]) => unknown;
  return new Proxy(own as unknown as Client, {
    get(_, name: keyof Client) {
      if (name in own) return own[name as keyof typeof own];
      return (...given: unknown[]) => {
        if (client) return (client[name] as Method)(...given);
        const answer = loaded.then((real) => (real[name] as Method)(...given));
        // These return how to end them.
        return ["watchQueues", "listen", "listenToSignals"].includes(name) ? () => void answer.then((end) => (end as () => void)()) : answer;
      };
    },
  });
}
