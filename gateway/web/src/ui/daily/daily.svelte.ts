import { create } from "@bufbuild/protobuf";
import { codeOf } from "../../engine/outcome";
import { answered } from "../../model/games";
import type { Answer, TableState } from "../../model/state";
import { sitDown, take } from "../../model/table";
import type { Client, ClientState } from "../../net/client";
import { DailyPlayReplySchema, DailyPlayRequestSchema, type DailyEvent, type DailyPlayReply } from "../../proto/daily";
import { Code, PushSchema, Push_Kind } from "../../proto/wire";
import { Lone } from "../table/lone";
import { pace } from "../table/motion";

const shown = new Set(["swapped", "voids", "drew", "discarded", "peng", "gang", "won"]); // what one has to see happen

/** Today is the hand of a day at a table that looks like any other. The cluster keeps it between two answers, so a reload loses nothing. */
export class Today {
  done = $state(false); // the result was read

  #real: Client;
  #day: number;
  #table: TableState;
  #last = 0n; // event that was told
  #next = 1n; // number of the next answer
  #timer: ReturnType<typeof setTimeout> | undefined;
  #state: ClientState;
  #lone: Lone;
  #unsubscribe = () => {};

  constructor(real: Client, day: number) {
    [this.#real, this.#day] = [real, day];
    this.#table = sitDown(BigInt(day), 0);
    this.#state = { ...real.state, bound: BigInt(day), notices: [], sending: undefined, table: undefined, contest: true };
    this.#lone = new Lone({
      told: () => this.#state,
      now: () => real.now(),
      answer: (answer) => this.#answer(answer),
      ready: async () => {
        this.done = true;
        return Code.OK;
      },
    });
  }

  get client(): Client {
    return this.#lone.client;
  }

  /** begin sits down, or comes back; it throws what the cluster refuses. */
  async begin(): Promise<void> {
    this.#play(await this.#ask({}), true);
    this.#unsubscribe = this.#real.subscribe(({ connection }) => {
      this.#state = { ...this.#state, connection };
      this.#lone.show(this.#state);
    });
  }

  close(): void {
    clearTimeout(this.#timer);
    this.#unsubscribe();
  }

  #ask(answer: { number?: bigint; prompt?: bigint; move?: Uint8Array<ArrayBuffer> }): Promise<DailyPlayReply> {
    return this.#real.ask("daily.play", DailyPlayRequestSchema, { day: this.#day, last: this.#last, ...answer }, DailyPlayReplySchema);
  }

  #play(reply: DailyPlayReply, back = false): void {
    this.#next = reply.nextNumber;
    this.#last = reply.events.at(-1)?.number ?? this.#last;
    this.#tell(reply.events, back);
  }

  /** tell shows what happens, one thing after another; what was there before is there at once. */
  #tell(events: readonly DailyEvent[], late: boolean): void {
    for (const [i, { number, event }] of events.entries()) {
      const before = this.#table.log.at(-1)?.id ?? 0;
      const push = create(PushSchema, { kind: Push_Kind.EVENT, table: BigInt(this.#day), number, payload: event });
      this.#table = take(this.#table, push, { at: Date.now(), late });
      if (!late && this.#table.log.some(({ id, what }) => id > before && shown.has(what.kind)) && pace(1) > 0) {
        this.#timer = setTimeout(() => this.#tell(events.slice(i + 1), false), pace(450));
        break;
      }
    }
    this.#state = { ...this.#state, table: this.#table };
    this.#lone.show(this.#state);
  }

  async #answer(answer: Answer): Promise<Code> {
    const prompt = this.#table.question?.number;
    if (prompt === undefined) return Code.PROMPT_GONE;
    try {
      this.#play(await this.#ask({ number: this.#next, prompt, move: new Uint8Array(answered(answer)) }));
      return Code.OK;
    } catch (err) {
      const code = codeOf(err) || Code.UNAVAILABLE;
      // Another window of the same player was faster: what it did is shown here.
      if (code === Code.PROMPT_GONE || code === Code.NUMBER_REUSED || code === Code.ALREADY_DECIDED) {
        const now = await this.#ask({}).catch(() => undefined); // the next answer brings it, too
        if (now) this.#play(now);
      }
      return code;
    }
  }
}
