// Runs a game's functions for one request of the worker protocol (deploy/docs/en/reference/worker-protocol.md). It does no I/O.

import { createHash } from "node:crypto";
import { inspect } from "node:util";

/** The seat of spectators in Game.view. */
export const PUBLIC = -1;

/** Throw this in Game.move to refuse a move. The changes are discarded and the player is shown the message. */
export class Reject extends Error {
  override name = "Reject";
}

/** A rule that queues and rooms can set. */
export type Option = { label?: string } & ({ default: number; min: number; max: number } | { default: boolean } | { default: string; choices: string[] });
export type Options = Record<string, Option>;
export type OptionValues<O extends Options> = { [K in keyof O]: O[K]["default"] extends number ? number : O[K]["default"] extends string ? string : boolean };

/** A random source that players cannot predict. */
export interface Random {
  /** Returns a number from 0 up to but excluding 1. */
  float(): number;
  /** Returns a whole number from 0 to n - 1. */
  int(n: number): number;
  /** Returns a shuffled copy. */
  shuffle<T>(items: readonly T[]): T[];
}

/** What a function knows besides the state. */
export interface Table<O extends Options = Options> {
  seats: number;
  /** A seat that is random in the first hand and advances with each hand. */
  dealer: number;
  /** Of the rules by which this table plays, up to Game.version. */
  version: number;
  options: OptionValues<O>;
  random: Random;
}

/** The properties of a game that are not functions. */
export interface Settings<O extends Options = Options> {
  /** 1 to 32 letters, digits, hyphens and underscores. It also names the default queue. */
  name: string;
  /** From 1 to 16. Either alone gives a fixed size. */
  minSeats?: number;
  maxSeats?: number;
  /** Raise it when the rules or the shape of the state change; see Table.version. Default: 1. */
  version?: number;
  /** What Game.result returns. Default: "points". */
  scoring?: "points" | "ranks" | "zero_sum";
  /** Time per move. Default: 30,000. */
  limitMs?: number;
  /** Each seat's time bank per hand. Default: 0. */
  reserveMs?: number;
  options?: O;
}

type Awaitable<T> = T | Promise<T>;

/** A game with the state S, the move M and the view V, which must all be plain JSON. Any function may be async. */
export interface Game<S extends object, M = unknown, V extends object = object, O extends Options = Options> extends Settings<O> {
  /** Returns the state at the start of a hand. */
  setup(table: Table<O>): Awaitable<S>;
  /** Reports whether a seat may move now. Several may, and one must until the hand is over. */
  active(state: S, seat: number): Awaitable<boolean>;
  /** Applies the move of an active seat by changing the state in place, or throws Reject. Its return value is ignored. */
  move(table: Table<O>, state: S, seat: number, move: M): Awaitable<void>;
  /** Returns all that a seat, or PUBLIC, may know. It gets a copy of the state, which it may redact in place. */
  view(state: S, seat: number): Awaitable<V>;
  /** Returns the scores by seat once the hand is over, and until then undefined, null or false. */
  result(state: S): Awaitable<readonly number[] | undefined | null | false>;

  /** Lists the legal moves of an active seat. The seat is sent the list, and other moves are rejected. An empty list allows any move. */
  moves?(state: S, seat: number): Awaitable<readonly M[]>;
  /** Whether moves may be incomplete, so that move must validate its input. */
  partialMoves?: boolean;
  /** Chooses a move from what its seat may know. Default: one of moves at random. */
  bot?(view: V, moves: M[], random: Random): Awaitable<M>;
  /** Acts for a seat that ran out of time or is on auto-play. Default: the bot's move; without a bot the seat forfeits. */
  timeout?(table: Table<O>, state: S, seat: number): Awaitable<void>;
  /** Reacts to a resignation. */
  resign?(table: Table<O>, state: S, seat: number): Awaitable<void>;
  /** Numbers the steps in which a seat can stay active without moving. A change gives every active seat a new prompt. */
  stage?(state: S): Awaitable<number>;
}

/** A request from the node. Which keys are present depends on op. */
interface Request<S, M, V, O extends Options> extends Omit<Table<O>, "random"> {
  id: number;
  op: string;
  seed: string;
  state: S;
  seat: number;
  move: M;
  view: V;
  moves?: M[] | null;
}

/** Returns the first line that a worker writes. The node validates the settings. */
export function description<S extends object, M, V extends object, O extends Options>(game: Game<S, M, V, O>): string {
  for (const name of ["setup", "active", "move", "view", "result"] as const) {
    if (typeof game[name] !== "function") throw new TypeError(`the game needs a function "${name}"`);
  }
  return JSON.stringify({
    protocol: 1, name: game.name, min_seats: game.minSeats, max_seats: game.maxSeats, version: game.version, scoring: game.scoring,
    limit_ms: game.limitMs, reserve_ms: game.reserveMs, options: Object.entries(game.options ?? {}).map(([key, option]) => ({ key, ...option })),
    moves: !!game.moves, partial_moves: !!game.partialMoves, bot: !!game.bot, timeout: !!game.timeout, resign: !!game.resign,
  });
}

/** Returns the reply to a request line. An exception in the game becomes an error reply. */
export async function answer<S extends object, M, V extends object, O extends Options>(game: Game<S, M, V, O>, line: string): Promise<string> {
  const request: Request<S, M, V, O> = JSON.parse(line);
  try {
    return `{"id":${request.id},${await perform(game, request)}}`;
  } catch (err) {
    return JSON.stringify(err instanceof Reject && request.op === "move" ? { id: request.id, reject: err.message || "illegal move" } : { id: request.id, error: inspect(err) });
  }
}

/** Returns the members of a reply other than its id. */
async function perform<S extends object, M, V extends object, O extends Options>(game: Game<S, M, V, O>, request: Request<S, M, V, O>): Promise<string> {
  const { op, seats, dealer, version, state, seat } = request;
  const options: Record<string, unknown> = request.options ?? {};
  for (const key in game.options) options[key] ??= game.options[key]!.default; // the table may be older than the option
  const table = { seats, dealer, version, options: options as OptionValues<O>, random: seeded(request.seed) };
  if (op === "setup") return position(game, seats, await game.setup(table));
  if (op === "bot" && game.bot) return `"move":${encode("move", await game.bot(request.view, request.moves ?? [], table.random))}`;
  if (op === "move") await game.move(table, state, seat, request.move);
  else if (op === "timeout" && game.timeout) await game.timeout(table, state, seat);
  else if (op === "resign" && game.resign) await game.resign(table, state, seat);
  else throw new Error(`unsupported request "${op}"`);
  return position(game, seats, state);
}

async function position<S extends object, M, V extends object, O extends Options>(game: Game<S, M, V, O>, seats: number, state: S): Promise<string> {
  if (typeof state !== "object" || state === null) throw new TypeError(`setup must return an object or an array, not ${inspect(state)}`);
  const saved = encode("state", state);
  const view = async (seat: number): Promise<string> => {
    const text = encode("view", await game.view(JSON.parse(saved), seat));
    if (text[0] !== "{") throw new TypeError(`the view of seat ${seat} must be an object`);
    return text;
  };
  const spectators = await view(PUBLIC);
  const views: string[] = [];
  for (let seat = 0; seat < seats; seat++) views.push(await view(seat).then((own) => (own === spectators ? "null" : own)));
  let reply = `"state":${saved},"public":${spectators}`;
  if (views.some((own) => own !== "null")) reply += `,"views":[${views.join()}]`;

  const result = await game.result(state);
  if (result !== undefined && result !== null && result !== false) {
    if (!Array.isArray(result) || result.length !== seats || !Array.from(result).every(Number.isSafeInteger)) {
      throw new TypeError(`result must return ${seats} whole numbers, not ${inspect(result)}`);
    }
    return `${reply},"active":[],"result":[${result.join()}]`;
  }

  const active: number[] = [];
  const moves = new Array<string>(seats).fill("null");
  for (let seat = 0; seat < seats; seat++) {
    if (!(await game.active(state, seat))) continue;
    active.push(seat);
    if (!game.moves) continue;
    const list = await game.moves(state, seat);
    if (!Array.isArray(list)) throw new TypeError(`moves must return an array, not ${inspect(list)}`);
    moves[seat] = encode("moves", list);
  }
  if (active.length === 0) throw new Error("the hand has no result, and no seat is active");
  reply += `,"active":[${active.join()}]`;
  if (game.moves) reply += `,"moves":[${moves.join()}]`;
  if (game.stage) {
    const stage = await game.stage(state);
    if (!Number.isSafeInteger(stage)) throw new TypeError(`stage must return a whole number, not ${inspect(stage)}`);
    reply += `,"stage":${stage}`;
  }
  return reply;
}

/** JSON.stringify for values that survive it unchanged, apart from undefined properties. */
function encode(name: string, value: unknown): string {
  const problem = notJSON(value);
  if (problem) throw new TypeError(`${name}${problem}, which JSON cannot hold`);
  return JSON.stringify(value);
}

const MAX_DEPTH = 200;

/** Returns the path and kind of the first part of value that JSON would change, or "". */
export function notJSON(value: unknown, depth = 0): string {
  if (value === null || typeof value === "string" || typeof value === "boolean" || Number.isFinite(value)) return "";
  if (typeof value !== "object") return ` is ${inspect(value)}`;
  if (depth > MAX_DEPTH) return ` is circular or more than ${MAX_DEPTH} levels deep`;
  if (Array.isArray(value)) {
    for (let i = 0; i < value.length; i++) {
      const problem = notJSON(value[i], depth + 1);
      if (problem) return `[${i}]${problem}`;
    }
    return "";
  }
  const prototype = Object.getPrototypeOf(value);
  if (prototype !== null && prototype !== Object.prototype) return ` is an instance of ${prototype.constructor?.name}`;
  for (const key in value) {
    const member = (value as Record<string, unknown>)[key];
    const problem = member === undefined ? "" : notJSON(member, depth + 1);
    if (problem) return `.${key}${problem}`;
  }
  return "";
}

/** SHA-256 in counter mode, so that a player's own cards reveal nothing about the rest of a shuffle. */
function seeded(seed: string): Random {
  let block: Buffer;
  let drawn = 0;
  function float(): number {
    const slot = drawn++ % 5; // a block has five 48-bit numbers
    if (slot === 0) block = createHash("sha256").update(`${seed}:${drawn}`).digest();
    return block.readUIntBE(slot * 6, 6) / 2 ** 48;
  }
  function int(n: number): number {
    if (!Number.isSafeInteger(n) || n < 1) throw new RangeError(`random.int needs a positive whole number, not ${inspect(n)}`);
    return Math.floor(float() * n);
  }
  function shuffle<T>(items: readonly T[]): T[] {
    const out = [...items];
    for (let i = out.length - 1; i > 0; i--) {
      const j = int(i + 1);
      [out[i], out[j]] = [out[j]!, out[i]!];
    }
    return out;
  }
  return { float, int, shuffle };
}
