// Runs a game's functions for one request of the worker protocol (deploy/docs/en/reference/worker-protocol.md). It does no I/O.

import { createHash } from "node:crypto";
import { inspect } from "node:util";
import { findFunctions, isRecord, PARAMETERS, type Functions } from "./functions";
import { checkReturned, misspelt, refuse, unknownKeys } from "./mistakes";
import { publicView } from "./publicview";

/** The seat of spectators in Game.view, and in the lists of Game.signalTo and Game.chatTo. */
export const PUBLIC = -1;

/** Throw this in Game.move, Game.validate or Inventory.change to refuse a move, a setup or a request. The changes are discarded and the player is shown the message. */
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
  /** Returns a shuffled copy, and leaves items as it is. */
  shuffle<T>(items: readonly T[]): T[];
}

/** Describes a seat. */
export interface Player<I = Untyped> {
  /** Empty for a bot. */
  id: string;
  name: string;
  /** An index into Settings.teams; without teams, the seat. */
  team: number;
  /** Private JSON from the backend. */
  data?: unknown;
  /** A position from 1 that the player keeps while an open table renumbers its seats. Elsewhere it is the seat plus 1. */
  chair: number;
  /** With Settings.inventory: the player's, after the table's earlier hands. It is absent in Game.validate. */
  inventory?: I;
}

// eslint-disable-next-line @typescript-eslint/no-explicit-any -- JSON whose shape the game knows; JavaScript rules cannot cast it
export type Untyped = any;

/**
 * Typed once a game has named the type I of its inventories, and otherwise Plain. It is no source of inference, because a game that
 * names no type may read keys that its initial inventory lacks.
 */
type Named<I, Typed, Plain> = [unknown extends I ? Plain : Typed][I extends unknown ? 0 : never];

type NumericKey<I> = { [K in keyof I]-?: NonNullable<I[K]> extends number ? K : never }[keyof I];

/**
 * Gives each player a JSON object of at most 4 KiB, which the database keeps. It needs cluster level 15.
 * A declaration of the type `Inventory<Wallet>` also types Player.inventory and Outcome.changes. R is the type of a request.
 */
export interface Inventory<I = Untyped, R = Untyped> {
  /** The inventory of a new player, and of every bot. Any other gains the top-level keys that it lacks. */
  initial: Named<I, I & object, object>;
  /**
   * Returns the inventory after a player's request, which may be any JSON, or throws Reject. It may run several times for one request.
   * Without it, players can only read their inventories.
   */
  change?(inventory: Named<I, I, Untyped>, request: R): Awaitable<Named<I, I & object, object>>;
  /** Lets the hands of rooms and challenges change inventories, although their hosts choose the rules and the opponents. */
  hostedChanges?: boolean;
  /** Has no effect. */
  fill?: boolean;
}

/** What a hand does to one seat's inventory, by top-level key. */
export interface InventoryChange<I = Untyped> {
  set?: Named<I, Partial<I>, Record<string, unknown>>;
  /** A key that neither the inventory nor Inventory.initial has counts as 0. */
  add?: Named<I, Partial<Record<NumericKey<I>, number>>, Record<string, number>>;
}

/** The terms on which a seat moves. By default its prompt is public, and must be answered within Settings.limitMs. */
export interface Prompt {
  limitMs?: number;
  /** The seat may move but need not, so it never times out. */
  optional?: boolean;
  /** Other seats and spectators do not learn that the seat is active. */
  secret?: boolean;
}

/**
 * A period whose deadline moves do not extend. Its time starts when key changes, and again after Game.expire; both give every
 * active seat a new prompt. A phase without an active seat is a pause.
 */
export interface Phase {
  /** Such as "day 2". It has up to 64 bytes, and is never sent to a client. */
  key: string | number;
  limitMs: number;
  /** Leaves open prompts as they are when key changes, for a deadline that every move restarts. */
  keepPrompts?: boolean;
}

/** Describes the end of a hand. */
export interface Ending {
  reason: "result" | "deal" | "forfeit" | "resignation" | "departure" | "draw" | "abort";
  /** The seats that have forfeited, resigned, left or aborted, and so ended the hand. */
  seats: number[];
  /** The hand's result by seat. If the rules have none, it holds the table's scores. It is empty after an abort. */
  scores: number[];
  /** All seats that have given up the round so far, in the order in which they did. */
  resigned: number[];
}

/** What the end of a hand means for its round. */
export interface Outcome<I = Untyped> {
  /** Private JSON, which the next hand gets as Table.carried. If it is absent or null, the earlier value stays. */
  carry?: unknown;
  /** This hand is the round's last. */
  roundOver?: boolean;
  /**
   * Ranks the seats in the round so far. A lower whole number is better, and equal numbers share a place. Those of the last hand stand,
   * also for seats that have resigned. Default: the totals and the resignations decide.
   */
  places?: readonly number[] | null;
  /** By seat. The hand's settlement applies them, once. It needs Settings.inventory. */
  changes?: readonly (InventoryChange<I> | Nothing)[] | null;
}

/** What a function knows besides the state. */
export interface Table<O extends Options = Options, I = Untyped> {
  seats: number;
  /** A seat that is random in the first hand and advances with each hand. */
  dealer: number;
  /** Of the rules by which this table plays, up to Game.version. */
  version: number;
  options: OptionValues<O>;
  random: Random;
  /** By seat. */
  players: Named<I, Player<I> & { inventory: I }, Player>[];
  /** Private JSON from the backend or a room's host. */
  data?: unknown;
  /** Prompts have no visible limit at this table. Phases keep theirs. */
  untimed: boolean;
  /** The time from the seat's prompt to its move. After a timeout it is the prompt's limit. */
  elapsedMs: number;
  /** In Game.timeout, all seats that have run out of time together. Their calls come in random order. */
  late: number[];
  /** In Game.timeout, discards the call's changes and makes its seat forfeit the hand. */
  forfeit(): void;
  /** The number of this hand in the round, from 1. At a table created below cluster level 12, it and all totals are 0. */
  hand: number;
  /** What each seat has earned in the earlier hands, before the stake. Once this hand has ended, it is included. */
  totals: number[];
  /** The value that the hand before has carried, or undefined. */
  carried?: unknown;
  /** Players come and go between hands. */
  openSeats: boolean;
  /** What has started the table. It is set together with Player.inventory. */
  origin?: "queue" | "room" | "challenge" | "backend";
  /** In Game.move, makes the move earn no time, as suits an offer. Elsewhere it has no effect. */
  noIncrement(): void;
}

/**
 * The form of free input: the name of a type, an array with the shape of its items, or an object with the shapes of its members.
 * A key that ends in a question mark may be absent, and other keys are refused. An example is `{ bid: "integer", "note?": "string" }`.
 */
export type Shape = "integer" | "number" | "string" | "boolean" | "any" | readonly [Shape] | { readonly [key: string]: Shape };

/** The properties of a game that are not functions. */
export interface Settings<O extends Options = Options, I = Untyped> {
  /** 1 to 32 letters, digits, hyphens and underscores. It also names the default queue. */
  name: string;
  /** The game's name for players. Default: name. */
  title?: string;
  /** Explains the rules, as plain text. */
  help?: string;
  /** From 1 to 16. Either alone gives a fixed size. */
  minSeats?: number;
  maxSeats?: number;
  /** Raise it when the rules or the shape of the state change; see Table.version. Default: 1. */
  version?: number;
  /** What Game.result returns. Default: "points". */
  scoring?: "points" | "ranks" | "zero_sum";
  /** Time per move. Default: 30,000, or none if there is an increment. */
  limitMs?: number;
  /** Each seat's time bank per hand. Default: 0. */
  reserveMs?: number;
  /** Added to a seat's time bank after each of its moves, as on a chess clock. */
  incrementMs?: number;
  /** The default number of hands in a round. */
  hands?: number;
  /** The seats of each team, such as [[0, 2], [1, 3]]. */
  teams?: readonly (readonly number[])[];
  /** Whether auto-play answers for an absent player, or the table waits for the deadline. Default: auto-play if the game has a bot and no increment. */
  absence?: "auto_play" | "wait";
  /** Makes private rooms untimed unless their host chooses otherwise. */
  untimedRooms?: boolean;
  /** Shows opponents a seat's full time bank instead of what is left. */
  hiddenClocks?: boolean;
  /** Closes the game's tables to spectators by default. */
  noSpectators?: boolean;
  /** After the round, shows every seat's views to the players and through their links. By default each player gets only their own. */
  openReplays?: boolean;
  /** Lets players come and go between hands by default. It excludes teams. */
  openSeats?: boolean;
  /** Lets the players end a hand with equal scores by agreement. */
  drawOffers?: boolean;
  /** The game hides nothing from any seat, so a player can abort the round before moving. */
  perfectInformation?: boolean;
  /** How well the bot plays, where "middle" is an average player. Without it, a round with bots changes no rating. */
  botStrength?: "weak" | "middle" | "strong";
  inventory?: Inventory<I>;
  options?: O;
}

type Awaitable<T> = T | Promise<T>;
type Nothing = undefined | null | false;

/** A game with the state S, the move M and the view V, which must all be plain JSON. Any function may be async. */
export interface Game<S extends object, M = unknown, V extends object = object, O extends Options = Options, I = Untyped> extends Settings<O, I> {
  /** Returns the state at the start of a hand. */
  setup(table: Table<O, I>): Awaitable<S>;
  /** Reports whether a seat may move now. Several may. Until the hand is over, one must, unless there is a phase. */
  active(state: S, seat: number): Awaitable<boolean>;
  /** Applies the move of an active seat by changing the state in place, or throws Reject. It returns nothing: after false or a new state, the move fails. */
  move(table: Table<O, I>, state: S, seat: number, move: M): Awaitable<void>;
  /** Returns all that a seat, or PUBLIC, may know. It gets a copy of the state, which it may redact in place. */
  view(state: S, seat: number): Awaitable<V>;
  /** Returns the scores by seat once the hand is over, and until then undefined, null or false. */
  result(state: S): Awaitable<readonly number[] | Nothing>;

  /** Lists the legal moves of an active seat. The seat is sent the list, and other moves are rejected. An empty list allows none. */
  moves?(state: S, seat: number): Awaitable<readonly M[]>;
  /** Declares free input: moves may be incomplete or empty, so move must validate what it gets. */
  partialMoves?: boolean;
  /** Declares the form of free input. The node refuses a move that neither has it nor is listed, so move need not check types. */
  moveShape?: Shape;
  /** Chooses a move from what its seat may know. Default: one of moves at random. */
  bot?(view: V, moves: M[], random: Random): Awaitable<M>;
  /** Acts for a seat that ran out of time or is on auto-play. Default: the bot's move; without a bot, or on a chess clock, the seat forfeits. */
  timeout?(table: Table<O, I>, state: S, seat: number): Awaitable<void>;
  /** Reacts to a resignation, to a seat that forfeits while the others play on, and at an open table to every seat that forfeits or leaves. */
  resign?(table: Table<O, I>, state: S, seat: number): Awaitable<void>;
  /** Numbers the steps in which a seat can stay active without moving. A change gives every active seat a new prompt. */
  stage?(state: S): Awaitable<number>;
  /** Returns the terms on which an active seat moves. When they change, the seat gets a new prompt. */
  prompt?(state: S, seat: number): Awaitable<Prompt | Nothing>;
  /** Returns the current timed phase, if there is one. It needs expire. */
  phase?(state: S): Awaitable<Phase | Nothing>;
  /** Changes the state in place when the time of a phase is up. */
  expire?(table: Table<O, I>, state: S): Awaitable<void>;
  /** Throws Reject if a table cannot start with these seats, options and data. Without it, only a backend can pass data. */
  validate?(table: Table<O>): Awaitable<void>;
  /**
   * Reports whether the result of a finished hand must leave the ratings unchanged. It is not called if a resignation or a loss on
   * time leaves the hand without a result, so that quitting is never free. A casual queue sets `"rated": false` instead.
   */
  unrated?(state: S): Awaitable<boolean>;
  /**
   * Is called for each hand, whatever has ended it, unless the table is voided. The state may have no result. Settings.hands is then only
   * a limit, 10,000 by default. It needs cluster level 13.
   */
  afterHand?(table: Table<O, I>, state: S, ending: Ending): Awaitable<Outcome<I> | Nothing | void>;
  /** Outcome.carry for a game without afterHand. It is called only when result has ended a hand; otherwise the earlier value stays. */
  carry?(table: Table<O, I>, state: S): unknown;
  /** Outcome.roundOver for a game without afterHand, which makes Settings.hands a limit too. After a forfeit or a draw, the state has no result. */
  roundOver?(table: Table<O, I>, state: S): Awaitable<boolean>;
  /** Reports whether a seat has no part in the rest of the round, so that its player may leave. It is public, and must stay true in later hands. */
  finished?(state: S, seat: number): Awaitable<boolean>;
  /** Lists the seats that get this seat's signals, and PUBLIC for spectators. Without it, the game has no signals. */
  signalTo?(state: S, seat: number): Awaitable<readonly number[]>;
  /** Lists the seats that get this seat's table chat during a hand, and PUBLIC for the players of an open table who are not dealt in. Default: everybody. */
  chatTo?(state: S, seat: number): Awaitable<readonly number[]>;

  /** @internal For adapters: messages to the author, which the node reports at startup. Those added later go with the next move. */
  warnings?: string[];
  /** @internal For adapters: returns the state and the views as JSON texts, in place of view, or undefined. */
  encode?(state: S): Encoded | undefined;
}

interface Encoded { state: string; public: string; views: string[] }

/** A request from the node. Which keys are present depends on op. */
interface Request<S, M, V, O extends Options> extends Pick<Table<O>, "seats" | "dealer" | "version" | "options" | "data" | "origin"> {
  id: number;
  op: string;
  seed: string;
  state: S;
  seat: number;
  move: M;
  view: V;
  moves?: M[] | null;
  players?: Partial<Player>[];
  untimed?: boolean;
  late?: number[];
  elapsed_ms?: number;
  hand?: number;
  totals?: number[];
  carried?: unknown;
  open_seats?: boolean;
  cut_short?: boolean;
  ending?: Partial<Ending>;
  inventory: object;
  request: unknown;
}

const REQUIRED = ["setup", "active", "move", "view", "result"] as const;
const ROUND_SETTINGS = ["openSeats", "drawOffers", "perfectInformation", "openReplays"] as const;
const SETTINGS = [
  "name", "title", "help", "minSeats", "maxSeats", "version", "scoring", "limitMs", "reserveMs", "incrementMs", "hands", "teams", "absence",
  "untimedRooms", "hiddenClocks", "noSpectators", "botStrength", "moveShape",
] as const;

const isText = (value: unknown): boolean => typeof value === "string";
const isTeam = (value: unknown): boolean => Array.isArray(value) && value.every(Number.isInteger);
const FLAG: [string, (value: unknown) => boolean] = ["true or false", (value) => typeof value === "boolean"];
/** The types of settings whose names an author may take for a constant. The node checks the others. */
const SHAPES: Record<string, [string, (value: unknown) => boolean]> = {
  title: ["a string", isText], help: ["a string", isText], hands: ["a whole number", Number.isInteger],
  teams: ["an array of arrays of seats", (value) => Array.isArray(value) && value.every(isTeam)],
  botStrength: ['"weak", "middle" or "strong"', (value) => value === "weak" || value === "middle" || value === "strong"],
  moveShape: ['names of types, such as { bid: "integer" }', (value) => !notJSON(value)],
  openSeats: FLAG, drawOffers: FLAG, perfectInformation: FLAG, openReplays: FLAG,
};
const OPTION_KEYS = ["default", "label", "min", "max", "choices"];

/** Describes a setting's value if it has the wrong type, or if JSON would drop it. */
function misshapen(game: object, name: string): string[] {
  const value: unknown = Reflect.get(game, name);
  const [type, fits] = SHAPES[name] ?? [];
  if (value === undefined) return [];
  if (typeof value === "function") return [`"${name}" needs a value, not a function; if it is your own, rename it`];
  if (typeof value === "number" && !Number.isFinite(value)) return [`"${name}" cannot be ${value}`];
  return fits && !fits(value) ? [`"${name}" needs ${type}; if it is your own, rename it`] : [];
}

/** @internal For adapters: marks a timeout function that plays for the seat, so that a correspondence match resigns the seat instead. */
export function asBot<S extends object, O extends Options>(timeout: (table: Table<O>, state: S, seat: number) => void): typeof timeout {
  return Object.assign(timeout, { playsAsBot: true });
}

const snakeCase = (name: string): string => name.replace(/[A-Z]/g, (letter) => `_${letter.toLowerCase()}`);

/** Returns the first line that a worker writes. The node validates the settings. */
export function description<S extends object, M, V extends object, O extends Options>(game: Game<S, M, V, O>, found = findFunctions(game)): string {
  for (const name of REQUIRED) {
    if (typeof game[name] !== "function") throw new TypeError(`the game needs a function "${name}"`);
  }
  const functions = [...REQUIRED, ...Object.keys(PARAMETERS), "encode"];
  refuse([
    ...misspelt(game, functions, [...SETTINGS, ...ROUND_SETTINGS, "options", "partialMoves", "inventory", "warnings"]),
    ...[...SETTINGS, ...ROUND_SETTINGS].flatMap((name) => misshapen(game, name)),
    ...Object.entries(game.options ?? {}).flatMap(([key, option]) => (isRecord(option) ? unknownKeys(`option "${key}"`, option, OPTION_KEYS) : [])),
    ...inventoryMistakes(game.inventory, found),
  ]);
  const { signalTo, chatTo } = found.has;
  let protocol = found.inventory ? 3 : 1;
  if (signalTo || chatTo) protocol = 4;
  return JSON.stringify({
    protocol, signal_to: signalTo, chat_to: chatTo, check: true, ...Object.fromEntries(SETTINGS.map((name) => [snakeCase(name), game[name]])),
    options: Object.entries(game.options ?? {}).map(([key, option]) => ({ key, ...option })),
    moves: !!game.moves, partial_moves: !!game.partialMoves, bot: !!game.bot, timeout: !!game.timeout, resign: !!game.resign,
    bot_timeout: (typeof game.timeout === "function" && "playsAsBot" in game.timeout) || undefined,
    ...Object.fromEntries(ROUND_SETTINGS.filter((name) => game[name] === true).map((name) => [snakeCase(name), true])),
    carries: found.has.carry ?? found.has.afterHand, ends_round: found.has.roundOver ?? found.has.afterHand, after_hand: found.has.afterHand,
    inventory: found.inventory && declaration(game.inventory!),
    validate: found.has.validate, warnings: game.warnings?.length ? game.warnings : undefined,
  });
}

/** Completes a player's inventory, which the table may have read before the game gained a key. */
function filled(player: Partial<Player> | undefined, initial: object | undefined): Partial<Player> | undefined {
  if (!player?.inventory || !initial) return player;
  return { ...player, inventory: { ...structuredClone(initial), ...player.inventory } };
}

function inventoryMistakes(inventory: unknown, found: Functions): string[] {
  if (inventory === undefined) return [];
  if (!found.inventory) return ['"inventory" needs an object such as { initial: { coins: 0 } }; if it is your own, rename it'];
  return misspelt(inventory as object, ["change"], ["initial", "hostedChanges", "fill"]).map((mistake) => `inventory: ${mistake}`);
}

function declaration({ initial, change, hostedChanges }: Inventory): object {
  // Nodes of release 0.9.0 fill only on request.
  return { initial: JSON.parse(encode("inventory.initial", initial)), change: !!change, hosted_changes: hostedChanges, fill: true };
}

/** Returns the reply to a request line. An exception in the game becomes an error reply. */
export async function answer<S extends object, M, V extends object, O extends Options>(game: Game<S, M, V, O>, line: string, found = findFunctions(game)): Promise<string> {
  const request: Request<S, M, V, O> = JSON.parse(line);
  try {
    return `{"id":${request.id},${await perform(game, found, request)}}`;
  } catch (err) {
    const standard = { move: "illegal move", validate: "invalid setup", inventory: "invalid request" }[request.op];
    return JSON.stringify(err instanceof Reject && standard ? { id: request.id, reject: err.message || standard } : { id: request.id, error: inspect(err) });
  }
}

/** Returns the members of a reply other than its id. */
async function perform<S extends object, M, V extends object, O extends Options>(game: Game<S, M, V, O>, found: Functions, request: Request<S, M, V, O>): Promise<string> {
  const { op, seats, dealer, version, state, seat } = request;
  if (op === "inventory" && game.inventory?.change) {
    const changed: unknown = await game.inventory.change(request.inventory, request.request);
    if (!isRecord(changed)) throw new TypeError("inventory.change must return the new inventory, or throw Reject");
    return `"inventory":${encode("inventory", changed)}`;
  }
  const options: Record<string, unknown> = request.options ?? {};
  for (const key in game.options) options[key] ??= game.options[key]!.default; // the table may be older than the option
  let forfeited = false;
  let noIncrement = false;
  const table: Table<O> = {
    seats, dealer, version, options: options as OptionValues<O>, random: seeded(request.seed),
    players: Array.from({ length: seats }, (_, seat) => ({ id: "", name: "", team: seat, chair: seat + 1, ...filled(request.players?.[seat], game.inventory?.initial) })),
    data: request.data, untimed: !!request.untimed, elapsedMs: request.elapsed_ms ?? 0, late: request.late ?? (op === "timeout" ? [seat] : []),
    forfeit() {
      if (op !== "timeout") throw new Error("only timeout may call table.forfeit");
      forfeited = true;
    },
    hand: request.hand ?? 0, totals: request.totals ?? new Array<number>(seats).fill(0), carried: request.carried, openSeats: !!request.open_seats,
    ...(request.origin && { origin: request.origin }),
    noIncrement() {
      noIncrement = op === "move";
    },
  };
  if (op === "setup") return position(game, found, seats, await game.setup(table));
  if (op === "check") return position(game, found, seats, state, undefinedAsNull);
  if (op === "conclude" && found.has.afterHand) return outcome(found, seats, await game.afterHand!(table, state, endingOf(request)));
  if (op === "conclude") return conclusion(game, found, table, state, !!request.cut_short);
  if (op === "bot" && game.bot) return `"move":${encode("move", await game.bot(request.view, request.moves ?? [], table.random))}`;
  if (op === "validate" && game.validate) {
    const verdict: unknown = await game.validate(table);
    if (verdict !== undefined && verdict !== true) throw new TypeError("validate must return nothing, or throw Reject");
    return '"reject":null';
  }
  let returned: unknown;
  if (op === "move") returned = await game.move(table, state, seat, request.move);
  else if (op === "timeout" && game.timeout) returned = await game.timeout(table, state, seat);
  else if (op === "resign" && game.resign) returned = await game.resign(table, state, seat);
  else if (op === "expire" && game.expire) returned = await game.expire(table, state);
  else throw new Error(`unsupported request "${op}"`);
  checkReturned(op, game[op], returned, state);
  if (forfeited) return '"forfeit":true';
  const reply = (await position(game, found, seats, state)) + (noIncrement ? ',"no_increment":true' : "");
  const warnings = game.warnings?.splice(0) ?? [];
  return warnings.length > 0 ? `${reply},"warnings":${JSON.stringify(warnings)}` : reply;
}

/** A table that began before the script had afterHand says only whether a forfeit has cut the hand short. */
function endingOf({ ending, cut_short }: { ending?: Partial<Ending>; cut_short?: boolean }): Ending {
  const { reason = cut_short ? "forfeit" : "result", seats = [], scores = [], resigned = [] } = ending ?? {};
  return { reason, seats, scores, resigned };
}

const isScores = (value: unknown, seats: number): value is number[] => Array.isArray(value) && value.length === seats && Array.from(value).every(Number.isSafeInteger);

/** Checks and encodes what afterHand has returned. */
function outcome(found: Functions, seats: number, returned: Outcome | Nothing | void): string {
  const keys = ["carry", "roundOver", "places", ...(found.inventory ? ["changes"] : [])];
  const value = returned || {};
  const expected = `afterHand must return nothing or an object with the keys ${keys.join(", ")}`;
  if (typeof value !== "object" || Array.isArray(value)) throw new TypeError(`${expected}, not ${Array.isArray(value) ? "an array" : inspect(value)}`);
  const unknown = Object.keys(value).find((key) => !keys.includes(key));
  if (unknown !== undefined) throw new TypeError(`${expected}; "${unknown}" is not one of them`);
  const { carry = null, roundOver, places = null, changes = null }: Outcome = value;
  if (typeof (roundOver ?? false) !== "boolean") throw new TypeError(`roundOver must be true or false, not ${inspect(roundOver)}`);
  if (places !== null && !isScores(places, seats)) throw new TypeError(`places must be ${seats} whole numbers, not ${inspect(places)}`);
  const reply = `"ends_round":${!!roundOver},"carry":${encode("carry", carry)},"places":${JSON.stringify(places)}`;
  if (changes === null) return reply;
  if (!Array.isArray(changes) || changes.length !== seats) throw new TypeError(`changes must be an array with a change or null for each of the ${seats} seats`);
  return `${reply},"inventory_changes":${encode("changes", Array.from(changes, (change: unknown) => change || null))}`;
}

/** Calls carry and roundOver. */
async function conclusion<S extends object, M, V extends object, O extends Options>(game: Game<S, M, V, O>, { has }: Functions, table: Table<O>, state: S, cutShort: boolean): Promise<string> {
  const ends = has.roundOver && (await game.roundOver!(table, structuredClone(state)));
  const carried = has.carry && !cutShort ? await game.carry!(table, state) : null;
  return `"ends_round":${!!ends},"carry":${encode("carry", carried ?? null)}`;
}

async function finishedSeats<S extends object, M, V extends object, O extends Options>(game: Game<S, M, V, O>, seats: number, state: S): Promise<number[]> {
  const finished: number[] = [];
  for (let seat = 0; seat < seats; seat++) {
    if (await game.finished!(state, seat)) finished.push(seat);
  }
  return finished;
}

async function encodeViews<S extends object, M, V extends object, O extends Options>(game: Game<S, M, V, O>, seats: number, state: S, replacer?: Replacer): Promise<Encoded & { warning?: string }> {
  const saved = encode("state", state);
  const views: string[] = [];
  const view = (seat: number) => game.view(JSON.parse(saved), seat);
  const { shown, warning } = await publicView(view, seats);
  for (let seat = PUBLIC; seat < seats; seat++) {
    const text = encode("view", seat === PUBLIC ? shown : await view(seat), replacer);
    if (text[0] !== "{") throw new TypeError(`the view of seat ${seat} must be an object`);
    views.push(text);
  }
  return { state: saved, public: views.shift()!, views, warning };
}

async function position<S extends object, M, V extends object, O extends Options>(game: Game<S, M, V, O>, found: Functions, seats: number, state: S, replacer?: Replacer): Promise<string> {
  if (typeof state !== "object" || state === null) throw new TypeError(`setup must return an object or an array, not ${inspect(state)}`);
  const texts: Encoded & { warning?: string } = game.encode?.(state) ?? (await encodeViews(game, seats, state, replacer));
  const views = texts.views.map((own) => (own === texts.public ? "null" : own));
  let reply = `"state":${texts.state},"public":${texts.public}`;
  if (texts.warning) reply += `,"warnings":${JSON.stringify([texts.warning])}`;
  if (views.some((own) => own !== "null")) reply += `,"views":[${views.join()}]`;
  if (found.has.finished) reply += `,"finished_seats":[${(await finishedSeats(game, seats, state)).join()}]`;

  const result = await game.result(state);
  if (result !== undefined && result !== null && result !== false) {
    if (!isScores(result, seats)) {
      throw new TypeError(`result must return ${seats} whole numbers, not ${inspect(result)}`);
    }
    return `${reply},"active":[],"result":[${result.join()}]${found.has.unrated && (await game.unrated!(state)) ? ',"unrated":true' : ""}`;
  }

  const active: number[] = [];
  const moves = new Array<string>(seats).fill("null");
  const prompts = [...moves];
  for (let seat = 0; seat < seats; seat++) {
    if (!(await game.active(state, seat))) continue;
    active.push(seat);
    const prompt = found.has.prompt && (await game.prompt!(state, seat));
    if (prompt) prompts[seat] = terms("prompt", prompt, ["limitMs", "optional", "secret"]);
    if (!game.moves) continue;
    const list = await game.moves(state, seat);
    if (!Array.isArray(list)) throw new TypeError(`moves must return an array, not ${inspect(list)}`);
    moves[seat] = encode("moves", list);
  }
  const phase = found.has.phase && (await game.phase!(state));
  if (active.length === 0 && !phase) throw new Error("the hand has no result, and no seat is active");
  reply += `,"active":[${active.join()}]`;
  if (phase) reply += `,"phase":${terms("phase", phase, ["key", "limitMs", "keepPrompts"])}`;
  if (prompts.some((prompt) => prompt !== "null")) reply += `,"prompts":[${prompts.join()}]`;
  if (game.moves) reply += `,"moves":[${moves.join()}]`;
  for (const name of ["signalTo", "chatTo"] as const) {
    if (found.has[name]) reply += `,"${snakeCase(name)}":${await audiences(name, seats, (seat) => game[name]!(state, seat))}`;
  }
  if (game.stage) {
    const stage = await game.stage(state);
    if (!Number.isSafeInteger(stage)) throw new TypeError(`stage must return a whole number, not ${inspect(stage)}`);
    reply += `,"stage":${stage}`;
  }
  return reply;
}

/** Checks and encodes what signalTo or chatTo returns for each seat. */
async function audiences(name: string, seats: number, listOf: (seat: number) => unknown): Promise<string> {
  const isSeat = (value: unknown): boolean => Number.isInteger(value) && Number(value) >= PUBLIC && Number(value) < seats;
  const lists: string[] = [];
  for (let seat = 0; seat < seats; seat++) {
    const list: unknown = await listOf(seat);
    if (!Array.isArray(list) || !Array.from(list).every(isSeat)) {
      throw new TypeError(`${name} must return an array of seats from 0 to ${seats - 1}, or PUBLIC, but for seat ${seat} it returned ${inspect(list)}`);
    }
    lists.push(`[${list.join()}]`);
  }
  return `[${lists.join()}]`;
}

/** Checks and encodes a prompt or a phase. A misspelt key is an error, because it could make a secret prompt public. */
function terms(name: "prompt" | "phase", value: Partial<Prompt & Phase>, keys: (keyof (Prompt & Phase))[]): string {
  if (typeof value !== "object" || Object.keys(value).some((key) => !(keys as string[]).includes(key))) {
    throw new TypeError(`${name} must return nothing or an object with the keys ${keys.join(", ")}, not ${inspect(value)}`);
  }
  const { key, limitMs, optional, secret, keepPrompts } = value;
  if ((name === "phase" || limitMs !== undefined) && !Number.isSafeInteger(limitMs)) throw new TypeError(`limitMs of a ${name} must be a whole number, not ${inspect(limitMs)}`);
  if (name === "prompt") return JSON.stringify({ limit_ms: limitMs, optional: !!optional, secret: !!secret });
  if (typeof key !== "string" && !Number.isFinite(key)) throw new TypeError(`the key of a phase must be a string or a number, not ${inspect(key)}`);
  return JSON.stringify({ key: `${key}`, limit_ms: limitMs, keep_prompts: !!keepPrompts });
}

type Replacer = (key: string, value: unknown) => unknown;

/** Lets the node tell a view field that has lost its value from one that the view no longer has. */
const undefinedAsNull: Replacer = (_, value) => value ?? null;

/** JSON.stringify for values that survive it unchanged, apart from undefined properties. */
function encode(name: string, value: unknown, replacer?: Replacer): string {
  const problem = notJSON(value);
  if (problem) throw new TypeError(`${name}${problem}, which JSON cannot hold`);
  return JSON.stringify(value, replacer);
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
export function seeded(seed: string): Random {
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
