// Follows a table without a seat.

import { Refused } from "../src/engine/outcome";
import type { TableState } from "../src/model/state";
import { stepwise, watch, type Seen } from "../src/model/watch";
import type { Client } from "../src/net/client";
import { BlockedReplySchema, BlockedRequestSchema, type ChatLine } from "../src/proto/people";
import { Code, UnwatchReplySchema, UnwatchRequestSchema, WatchReplySchema, WatchRequestSchema, type Signal, type Watched } from "../src/proto/wire";
import { messageOf, say, type ChatMessage } from "./chat";
import { explained } from "./errors";
import { resultOf, type Result } from "./result";

export interface SpectatorEvents<View> {
  /** The public view has changed. */
  view: (view: View, table: TableState) => void;
  /** Anything about the table has changed. */
  table: (table: TableState) => void;
  end: (result: Result<View>) => void;
  /** A message among the spectators, including the own, unless the player has blocked its sender. */
  chat: (message: ChatMessage) => void;
  /** A seat has sent a public signal. A new listener first gets the hand's kept signals so far. Validate the value. */
  signal: (value: unknown, seat: number, kept: boolean) => void;
  /** The seat's kept signals are void: its player has cleared them, or another hand is shown. */
  signalsCleared: (seat: number) => void;
  /** The table cannot be watched any longer, and no event follows. */
  error: (err: Refused) => void;
}

const RETRY_MS = 1000;
const TRANSIENT = [Code.OUTCOME_UNKNOWN, Code.NOT_SENT, Code.BUSY, Code.UNAVAILABLE, Code.TABLE_UNAVAILABLE, Code.TOO_OFTEN, Code.SHUTTING_DOWN];

/** A connection watches one table at a time. */
const current = new WeakMap<Client, Spectator<unknown>>();

/** A watched table, from GameClient.watch. It continues across reconnects and failovers. */
export class Spectator<View = unknown> {
  readonly #core: Client;
  readonly #listeners = new Set<{ name: string; run: (...values: never[]) => void }>();
  readonly #said = new Set<string>(); // ids of the newest messages
  readonly #blocks = new Map<bigint, boolean>(); // by player: true = blocked
  readonly #kept = new Map<number, { last: Signal; values: unknown[] }>(); // by seat, in the hand of #seen
  readonly #early: Watched[] = []; // signals that have overtaken the handling of the reply
  #stops: (() => void)[] = [];
  #seen?: Seen;
  #delayMs = 0;
  #opened = false;
  #closed = false;
  #asking = false;
  #missed = false; // while asking
  #retry?: ReturnType<typeof setTimeout>;

  private constructor(core: Client, readonly id: bigint) {
    this.#core = core;
  }

  static async open<View>(core: Client, id: bigint): Promise<Spectator<View>> {
    const previous = current.get(core);
    if (previous) previous.#stop();
    const spectator = new Spectator<View>(core, id);
    current.set(core, spectator);
    await spectator.#loadBlocks();
    if (spectator.#closed) return spectator; // another has replaced it
    spectator.#listen();
    try {
      await spectator.#ask();
    } catch (err) {
      spectator.#stop();
      throw err;
    }
    spectator.#opened = true;
    return spectator;
  }

  /** @internal Applies a change of the player's blocks to the table that is being watched. */
  static noteBlock(core: Client, player: bigint, blocked: boolean): void {
    const spectator = current.get(core);
    if (spectator) spectator.#blocks.set(player, blocked);
  }

  /** The cluster sends every message to all spectators. Watching works without the list, so a failure is ignored. */
  async #loadBlocks(): Promise<void> {
    const reply = await this.#core.ask("chat.blocked", BlockedRequestSchema, {}, BlockedReplySchema).catch(() => undefined);
    for (const { player } of reply?.players ?? []) if (!this.#blocks.has(player)) this.#blocks.set(player, true);
  }

  /** Undefined until the delay has passed for the table's start. */
  get table(): TableState | undefined {
    const table = this.#seen?.table;
    return table?.seats.length || table?.chairs ? table : undefined; // an open table may have no seats
  }

  /** How far the spectator may lag behind the players. */
  get delayMs(): number {
    return this.#delayMs;
  }

  /** Adds a listener and returns the function that removes it. A current view, table or result is reported at once. */
  on<Name extends keyof SpectatorEvents<View>>(name: Name, listener: SpectatorEvents<View>[Name]): () => void {
    const entry = { name, run: listener };
    this.#listeners.add(entry);
    this.#report(undefined, [entry]);
    for (const [seat, { values }] of this.#kept) for (const value of values) this.#emit("signal", [value, seat, true], [entry]);
    return () => void this.#listeners.delete(entry);
  }

  /** Sends up to 200 characters to the other spectators. The players do not get them. */
  async say(text: string): Promise<ChatMessage> {
    return this.#hear(await say(this.#core, "table.cheer", text, this.id));
  }

  close(): void {
    if (this.#closed) return;
    this.#stop();
    this.#core.ask("table.unwatch", UnwatchRequestSchema, {}, UnwatchReplySchema, this.id).catch(() => {}); // a disconnection also ends it
  }

  #stop(): void {
    this.#closed = true;
    clearTimeout(this.#retry);
    for (const stop of this.#stops.splice(0)) stop();
  }

  #listen(): void {
    let online = true;
    this.#stops = [
      this.#core.listen((told) => {
        if (told.case === "watched" && told.value.table === this.id) this.#take(told.value);
        if (told.case === "missed") this.#renew();
      }),
      this.#core.subscribe(({ connection: { stage } }) => {
        if (stage === "online" && !online) this.#renew();
        online = stage === "online";
      }),
    ];
  }

  async #ask(): Promise<void> {
    [this.#asking, this.#missed] = [true, false];
    const { watched, delayMs } = await explained(`watching table ${this.id}`, this.#core.ask("table.watch", WatchRequestSchema, {}, WatchReplySchema, this.id))
      .finally(() => (this.#asking = false));
    if (this.#closed) return;
    this.#delayMs = delayMs;
    if (watched) this.#take(watched);
    for (const part of this.#early.splice(0)) this.#take(part);
    if (this.#missed) this.#renew();
  }

  /** Fetches the hand again after a gap. */
  #renew(): void {
    this.#missed = true;
    if (this.#asking || this.#closed || this.#seen?.over) return;
    clearTimeout(this.#retry);
    this.#ask().catch((err: Refused) => {
      if (this.#closed) return;
      if (TRANSIENT.includes(err.code) && this.#core.state.connection.stage !== "ended") {
        this.#retry = setTimeout(() => this.#renew(), RETRY_MS);
        return;
      }
      this.#stop();
      this.#emit("error", [err]);
    });
  }

  #take(part: Watched): void {
    if (part.signals.length > 0 && (this.#asking || !this.#seen)) return void this.#early.push(part);
    if (part.signals.length > 0) return this.#takeSignals(part);
    for (const line of part.said) this.#hear(line);
    let states;
    try {
      states = this.#seen ? stepwise(this.#seen, part, Date.now()) : [watch(undefined, part, Date.now())];
    } catch (cause) { // watching again would bring the same items
      const err = new Refused(Code.BAD_FRAME, "the table's events cannot be decoded", { cause });
      if (!this.#opened) throw err;
      this.close();
      return this.#emit("error", [err]);
    }
    if (!states?.[0]) return this.#renew();
    for (const seen of states) {
      const before = this.table;
      if (seen?.hand !== this.#seen?.hand) this.#forgetSignals();
      this.#seen = seen;
      this.#report(before);
    }
  }

  /** The gateway sends signals without items, and repeats the kept ones after each table.watch. */
  #takeSignals({ hand, signals }: Watched): void {
    if (hand !== this.#seen?.hand) return this.#renew();
    for (const signal of signals) {
      const { seat, series, number } = signal;
      const { last, values = [] } = this.#kept.get(seat) ?? {};
      if (number && last && (series === last.series ? number <= last.number : series < last.series)) continue;
      if (signal.clear) {
        this.#kept.set(seat, { last: signal, values: [] });
        this.#emit("signalsCleared", [seat]);
        continue;
      }
      const value: unknown = JSON.parse(new TextDecoder().decode(signal.value)); // the sender's gateway has checked it
      if (number) {
        values.push(value);
        this.#kept.set(seat, { last: signal, values });
      }
      this.#emit("signal", [value, seat, number > 0n]);
    }
  }

  #forgetSignals(): void {
    for (const [seat, { values }] of this.#kept) if (values.length > 0) this.#emit("signalsCleared", [seat]);
    this.#kept.clear();
  }

  #hear(line: ChatLine): ChatMessage {
    const message = messageOf(line, "spectators");
    if (!this.#said.has(message.id) && !this.#blocks.get(line.player)) this.#emit("chat", [message]);
    this.#said.add(message.id);
    if (this.#said.size > 100) this.#said.delete(this.#said.values().next().value!);
    return message;
  }

  #report(before: TableState | undefined, listeners = [...this.#listeners]): void {
    const { table } = this;
    if (!table || table === before) return;
    this.#emit("table", [table], listeners);
    if (table.view !== before?.view && table.view !== undefined) this.#emit("view", [table.view, table], listeners);
    if (table.ended && !before?.ended) this.#emit("end", [resultOf(table)], listeners);
  }

  /** Runs each listener in a task of its own, so that one that throws does not keep the others from running. */
  #emit(event: keyof SpectatorEvents<View>, values: unknown[], listeners = [...this.#listeners]): void {
    for (const { name, run } of listeners) if (name === event) queueMicrotask(() => run(...(values as never[])));
  }
}
