import type { Client, ClientState } from "../../net/client";
import { Code } from "../../proto/wire";

/** What a table that no cluster runs does itself. */
export type Own = Partial<Omit<Client, "state" | "subscribe">> & { told(): ClientState };

const clients = new WeakSet<Client>();

/** Whether the client's table exists in this page only: it has no ID, spectators or chat. */
export const isLone = (client: Client) => clients.has(client);

/** Lone is the client of such a table. */
export class Lone {
  readonly client: Client;
  #runs = new Set<(state: ClientState) => void>();

  constructor({ told, ...own }: Own) {
    const runs = this.#runs;
    const nothing = async () => Code.OK;
    const absent = () => Promise.reject(new Error("no cluster has this table"));
    this.client = {
      get state() {
        return told();
      },
      subscribe(run) {
        runs.add(run);
        run(told());
        return () => runs.delete(run);
      },
      answer: nothing, place: nothing, autoPlay: nothing, ready: nothing, hint: async () => undefined,
      report: nothing, guest: nothing, enter: nothing, mine: absent, resume: nothing, logout: nothing, join: nothing, cancel: nothing, leave: nothing,
      resign: nothing, room: nothing, ask: absent, listen: () => () => {},
      play: absent, app: absent, matches: absent, finishedMatches: absent, finishedMatch: absent, joinMatch: absent, cancelMatch: absent, dismissMatch: absent, openMatch: absent, closeMatch() {},
      sendChallenge: absent, challengeRematch: absent, dismissChallenge: absent, challenge: absent, talkInMatch: absent, act: nothing,
      takeOver() {}, now() {}, dismiss() {}, dismissRoundResult() {}, close() {},
      watchQueues: () => () => {}, signal: () => false, clearSignals: () => false, listenToSignals: () => () => {},
      profile: absent, hands: absent, board: absent, verify: async () => [],
      ...own,
    };
    clients.add(this.client);
  }

  /** show tells whoever follows the client of a new state. */
  show(state: ClientState): void {
    for (const run of this.#runs) run(state);
  }
}
