// The entry point teahouse-client/transport: connects boardgame.io's Client, and with it an unchanged board, to a Teahouse table.
// It imports only types, so it works with boardgame.io 0.49 and 0.50, in browsers and in Node.js.

import type { ChatMessage as BoardMessage, CredentialedActionShape, FilteredMetadata, LogEntry, State } from "boardgame.io";
import type { Transport } from "boardgame.io/internal";
import { placeOf } from "../src/model/standings";
import type { TableState } from "../src/model/state";
import { unpack, type Action, type View } from "./bgio/view";
import type { ChatMessage } from "./chat";
import type { GameClient } from "./game";
import type { Spectator } from "./spectator";

/** ctx.gameover of a match that the game's rules did not end. */
export interface Gameover {
  reason: "timeout" | "resignation" | "voided" | "idle" | "played";
  /** Set if there is exactly one. */
  winner?: string;
  winners: string[];
  /** Set if there is no winner. */
  draw?: true;
}

export interface TeahouseOptions {
  /** Gets rejected actions and chat messages, and the reason why a match cannot be shown. Default: console.error. */
  onError?(err: Error): void;
  /** Converts a Gameover to the shape that the board expects from the game's endIf. */
  gameover?(over: Gameover): unknown;
}

/** The props of boardgame.io's Client for a seat. */
export interface Match {
  matchID: string;
  playerID: string;
}

type TransportOptions = ConstructorParameters<typeof Transport>[0];

/** Returns the `multiplayer` option of boardgame.io's Client. Without a playerID, the Client spectates its matchID. */
export function Teahouse(client: GameClient, options: TeahouseOptions = {}): (options: TransportOptions) => Transport {
  return (given) => new TeahouseTransport(client, options, given) as unknown as Transport;
}

/** Calls the listener for each seat that the player gets, including the current one. Returns the function that removes it. */
export function onMatch(client: GameClient, listener: (match: Match) => void): () => void {
  let last: string | undefined;
  return client.on("view", (_, { id, seat }) => {
    const key = `${id}/${seat}`; // an open table renumbers its seats
    if (key !== last && seat >= 0) listener({ matchID: `${id}`, playerID: `${seat}` });
    last = key;
  });
}

/** The matchID of a Client that was given none. It stands for the player's current table. */
const CURRENT = "default";

class TeahouseTransport implements Pick<Transport, keyof Transport> {
  isConnected = false;

  readonly #client: GameClient;
  readonly #options: TeahouseOptions;
  readonly #notify: TransportOptions["transportDataCallback"];
  #matchID: string;
  #playerID: string | null;
  #statusChanged = (): void => {};

  #stops: (() => void)[] | undefined; // while connected
  #spectator?: Promise<Spectator | undefined>;
  #sending: Promise<void> = Promise.resolve();
  #pending = 0; // actions in #sending
  #answered?: string; // the last prompt that an action was sent for
  #wake = (): void => {};
  #reported?: string;

  #table?: TableState; // as last shown
  #log: LogEntry[] = [];
  #initial?: State;
  #diverged = false; // the Client may show an optimistic move that was not accepted

  constructor(client: GameClient, options: TeahouseOptions, { transportDataCallback, matchID, playerID }: TransportOptions) {
    if (typeof client?.core !== "object") throw new TypeError("Teahouse needs a logged-in client: Teahouse(await connect(url))");
    this.#client = client;
    this.#options = options;
    this.#notify = transportDataCallback;
    this.#matchID = matchID || CURRENT;
    this.#playerID = playerID || null;
  }

  subscribeToConnectionStatus(listener: () => void): void {
    this.#statusChanged = listener;
  }

  connect(): void {
    if (this.#stops) return;
    const stops: (() => void)[] = (this.#stops = []);
    this.#table = this.#reported = undefined;
    // In a later task, so that a Client whose matchID and playerID change together is not followed halfway.
    queueMicrotask(() => {
      if (this.#stops !== stops) return;
      const spectates = this.#playerID === null && this.#matchID !== CURRENT;
      stops.push(this.#client.core.subscribe(({ connection, table }) => queueMicrotask(() => {
        if (this.#stops !== stops) return;
        this.#wake();
        this.#setConnected(connection.stage === "online");
        if (!spectates) this.#follow(table);
      })));
      if (spectates) this.#spectator = this.#spectate(stops);
      else stops.push(this.#client.on("chat", (message) => message.place === "table" && this.#seated && this.#hear(message)));
    });
  }

  disconnect(): void {
    for (const stop of this.#stops ?? []) stop();
    this.#stops = this.#spectator = undefined;
    this.#wake();
    this.#setConnected(false);
  }

  updateMatchID(id: string): void {
    this.#matchID = id || CURRENT;
    this.#reconnect();
  }

  updatePlayerID(id: string | null | undefined): void {
    this.#playerID = id || null;
    this.#reconnect();
  }

  /** The client's login identifies the player. */
  updateCredentials(): void {}

  requestSync(): void {
    if (this.#table) this.#show(this.#table, true);
  }

  /** Boards often send two actions in one click, and each needs a prompt of its own. */
  sendAction(state: State | null, { type, payload }: CredentialedActionShape.Any): void {
    const named = (kind: string): object => ({ [kind]: payload.type, args: payload.args });
    const forms: Record<string, object> = { MAKE_MOVE: named("move"), GAME_EVENT: named("event"), PLUGIN: named("plugin"), UNDO: { undo: true }, REDO: { redo: true } };
    const [action, table] = [{ ...forms[type], stateID: state?._stateID } as Action, this.#table?.id];
    this.#pending++;
    this.#sending = this.#sending.then(() => this.#send(action, table)).catch((err) => {
      this.#diverged = true;
      queueMicrotask(() => this.#fail(err));
    }).then(() => {
      if (--this.#pending === 0 && this.#diverged && this.#stops) queueMicrotask(() => this.requestSync());
    });
  }

  /** Text is sent as it is, so that other clients and moderators can read it. Any other payload is sent as JSON. */
  sendChatMessage(_matchID: string, { payload }: BoardMessage): void {
    const send = async (): Promise<unknown> => {
      const text = typeof payload === "string" && payload.trim() && payloadOf(payload) === payload ? payload : JSON.stringify(payload ?? null);
      const spectator = await this.#spectator;
      if (!spectator && !this.#seated) throw new Error("the player is not at this table");
      return spectator ? spectator.say(text) : this.#client.say(text, "table");
    };
    send().catch((err) => this.#fail(err));
  }

  #reconnect(): void {
    if (!this.#stops) return;
    this.disconnect();
    this.connect();
  }

  #setConnected(connected: boolean): void {
    if (connected === this.isConnected) return;
    this.isConnected = connected;
    this.#statusChanged();
  }

  #fail(err: Error): void {
    (this.#options.onError ?? console.error)(err);
  }

  #failOnce(message: string): void {
    if (message !== this.#reported) this.#fail(new Error((this.#reported = message)));
  }

  get #seated(): boolean {
    return this.#table !== undefined && this.#client.table?.id === this.#table.id;
  }

  #follow(table: TableState | undefined): void {
    const shown = this.#table;
    if (table && (this.#matchID === CURRENT || this.#matchID === `${table.id}`)) {
      if (this.#playerID === `${table.seat}`) this.#show(table);
      else this.#failOnce(`the player has seat ${table.seat}, but the Client has the playerID ${this.#playerID}; pass it the props from onMatch`);
    } else if (shown && !shown.ended && this.#client.resignedFrom === shown.id) {
      // The player has left the table and does not learn how it ends.
      this.#show({ ...shown, released: true, seats: shown.seats.map((s) => (s.seat === shown.seat ? { ...s, resigned: true } : s)) });
    } else if (!shown && table) {
      this.#failOnce(`the player has no seat in the match ${this.#matchID}; omit the playerID to spectate it`);
    }
  }

  async #spectate(stops: (() => void)[]): Promise<Spectator | undefined> {
    try {
      const spectator = await this.#client.watch(this.#matchID);
      if (this.#stops !== stops) return void spectator.close();
      stops.push(() => spectator.close());
      spectator.on("table", (table) => this.#stops === stops && this.#show(table));
      spectator.on("chat", (message) => this.#hear(message));
      spectator.on("error", (err) => this.#fail(err));
      return spectator;
    } catch (err) {
      if (this.#stops === stops) this.#fail(err as Error);
      return undefined;
    }
  }

  #hear({ id, seat, text, emote }: ChatMessage): void {
    const sender = seat === undefined ? null : `${seat}`; // as for boardgame.io's spectators
    this.#notify({ type: "chat", args: [this.#matchID, { id, sender: sender!, payload: emote ?? payloadOf(text) }] });
  }

  /** Passes on what has changed. A sync replaces the Client's state; an update is ignored if optimistic moves are ahead of it. */
  #show(table: TableState, sync = false): void {
    const view = table.view as View | undefined;
    if (!view) return;
    if (!view.ctx) return this.#failOnce(`${table.game} is not a boardgame.io game`);
    if (view.hidden) return this.#failOnce(`${table.game} hides its state from spectators; see the launcher's setting spectatorView`);
    const before = this.#table;
    const earlier = before?.view as View | undefined;
    const stateID = view.stateID ?? 0;
    if (!before || before.id !== table.id || stateID < (earlier?.stateID ?? 0)) {
      [this.#log, this.#initial, sync] = [[], undefined, true];
    }
    this.#table = table;
    sync ||= isOver(table) !== isOver(before!) || view.stateID === undefined;

    const matchData: FilteredMetadata = table.seats.map(({ seat, name, here }) => ({ id: seat, name, isConnected: here }));
    if (!sync && table.seats !== before!.seats) this.#notify({ type: "matchData", args: [this.#matchID, matchData] });
    if (!sync && view === earlier) return;

    const { G, ctx, plugins = {}, log = [] } = structuredClone(view);
    const known = this.#log.at(-1)?._stateID ?? -1;
    this.#log = [...this.#log, ...log.filter(([id]) => id > known).map(unpack)];
    if (isOver(table) && ctx.gameover === undefined) {
      const over = gameoverOf(table, view);
      ctx.gameover = this.#options.gameover?.(over) ?? over;
    }
    const data = Object.entries({ random: undefined, log: {}, events: {}, ...plugins }).map(([name, data]) => [name, { data }]);
    const state: State = { G, ctx, plugins: Object.fromEntries(data), _stateID: stateID, _undo: [], _redo: [] };
    // The Client picks the entries that it lacks, including those of updates that it has ignored.
    if (!sync) return this.#notify({ type: "update", args: [this.#matchID, state, this.#log] });
    this.#diverged = false;
    this.#notify({ type: "sync", args: [this.#matchID, { state, initialState: (this.#initial ??= state), filteredMetadata: matchData, log: this.#log }] });
  }

  /** Sends an action at the next open prompt, or throws if the player is not active. */
  async #send(action: Action, id: bigint | undefined): Promise<void> {
    for (;;) {
      const { table, connection } = this.#client.core.state;
      if (!this.#stops || !table || table.id !== id || this.#playerID === null) throw new Error("the player has no seat in this match");
      const prompt = table.question && `${id}/${table.question.number}`;
      if (prompt && prompt !== this.#answered) {
        const accepted = await this.#client.move(action);
        this.#answered = prompt;
        if (accepted) return;
        continue; // another player's move has renewed the prompt
      }
      const { activePlayers, currentPlayer, gameover } = (table.view as View).ctx;
      if (isOver(table) || gameover !== undefined) throw new Error("the match is over");
      if (!(activePlayers ? table.seat in activePlayers : currentPlayer === `${table.seat}`)) throw new Error("it is not your turn");
      if (connection.stage === "ended" || connection.stage === "out") throw new Error("the session has ended");
      await new Promise<void>((wake) => (this.#wake = wake));
    }
  }
}

const isOver = (table: TableState): boolean => table.ended || table.released;

function gameoverOf(table: TableState, view: View): Gameover {
  const resigned = table.seats.some((seat) => seat.resigned);
  const reason = table.voided && table.ending !== "resignation" ? "voided" : view.idle ? "idle" : (table.ending ?? (resigned ? "resignation" : "timeout"));
  const best = table.seats.filter(({ seat, resigned }) => (table.ended ? placeOf(table, seat) === 1 : !resigned)).map(({ seat }) => `${seat}`);
  if (table.voided || view.idle || best.length === 0 || best.length === table.seats.length) return { reason, winners: [], draw: true };
  return { reason, winners: best, ...(best.length === 1 && { winner: best[0] }) };
}

function payloadOf(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return text;
  }
}
