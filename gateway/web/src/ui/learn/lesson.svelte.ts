import type { TableState } from "../../model/state";
import { sitDown, take } from "../../model/table";
import type { Client, ClientState } from "../../net/client";
import { Code } from "../../proto/wire";
import { Lone } from "../table/lone";
import { pace } from "../table/motion";
import { t } from "./words";
import { events, fits, stops, type Stop } from "./script";

const storeName = "teahouse.lesson";
const shown = new Set(["dealt", "swapped", "voids", "drew", "discarded", "peng", "gang", "won"]); // what one has to see happen

/**
 * Lesson is the tutorial's table. Its client needs no cluster: it tells the written hand up to the next stop, takes the one answer
 * that the tutorial asks for, and refuses others, as a table refuses a move, so that the screen takes them back.
 */
export class Lesson {
  at = $state(0); // of stops; beyond the last one the result is shown
  wrong = $state(false); // another answer was tried
  done = $state(false); // the result was read
  playing = $state(false); // something happens at the table

  #told = 0; // events
  #table: TableState = sitDown(1n, 0);
  #timer: ReturnType<typeof setTimeout> | undefined;
  #lone: Lone;
  #state: ClientState;

  constructor() {
    const connection = { stage: "online", since: Date.now(), tries: 0, nextTry: 0, code: Code.OK, ping: 0 } as const;
    this.#state = { connection, queues: [], bound: 1n, notices: [] };
    this.#lone = this.#made();
    this.begin(Math.min(Number(stored()) || 0, stops.length - 1));
  }

  /** The stop that is being read; absent while something happens. */
  readonly stop: Stop | undefined = $derived(this.playing ? undefined : stops[this.at]);

  /** begin shows the hand as it stands at a stop. */
  begin(at: number): void {
    clearTimeout(this.#timer);
    this.#table = sitDown(1n, 0);
    this.#told = 0;
    this.done = this.playing = false;
    this.#turn(at);
    while (this.#told < events.length && Number(events[this.#told]!.number) <= stops[at]!.after) this.#tell(true);
    this.#show();
  }

  /** next goes on to the next stop. */
  next(): void {
    if (this.playing) return;
    this.#turn(this.at + 1);
    this.#play();
  }

  #turn(at: number): void {
    this.at = at;
    this.wrong = false;
    try {
      localStorage.setItem(storeName, String(at < stops.length ? at : 0));
    } catch {
      // Forbidden in this browser: a reload begins anew.
    }
  }

  #tell(late: boolean): void {
    this.#table = take(this.#table, events[this.#told++]!, { at: Date.now(), late });
  }

  /** play tells what happens until the stop, one thing after another. */
  #play(): void {
    const end = stops[this.at]?.after ?? Infinity;
    const long = end - (stops[this.at - 1]?.after ?? 0) > 40; // the rest of a hand in which the reader has no part any more
    const before = this.#table.log.at(-1)?.id ?? 0;
    this.playing = false;
    while (this.#told < events.length && Number(events[this.#told]!.number) <= end) {
      this.#tell(long);
      const news = this.#table.log.filter(({ id }) => id > before).some(({ what }) => shown.has(what.kind));
      const wait = news ? pace(long ? 60 : 650) : 0;
      if (wait > 0) {
        this.playing = true;
        this.#timer = setTimeout(() => this.#play(), wait);
        break;
      }
    }
    this.#show();
  }

  #show(): void {
    const seats = this.#table.seats.map((s) => (s.seat === 0 ? s : { ...s, name: t(`name${s.seat as 1}`), strength: 0 }));
    this.#state = { ...this.#state, table: { ...this.#table, seats, committed: undefined, deals: [] } };
    this.#lone.show(this.#state);
  }

  get client(): Client {
    return this.#lone.client;
  }

  close(): void {
    clearTimeout(this.#timer);
  }

  #made(): Lone {
    return new Lone({
      told: () => this.#state,
      answer: async (answer) => {
        if (this.playing) return Code.PROMPT_GONE;
        while (this.stop && !this.stop.answer) this.at++; // the player did not wait to be asked
        if (!fits(answer, this.stop?.answer)) {
          this.wrong = true;
          return Code.NOT_OFFERED;
        }
        this.next();
        return Code.OK;
      },
      /** Auto-play does what the tutorial asks for. */
      autoPlay: async () => {
        if (this.stop && this.#table.question) this.next();
        return Code.OK;
      },
      ready: async () => {
        this.done = true;
        return Code.OK;
      },
      hint: async () => stops.slice(this.at).find((s) => s.answer)?.hint,
    });
  }
}

function stored(): string | null {
  try {
    return localStorage.getItem(storeName);
  } catch {
    return null;
  }
}
