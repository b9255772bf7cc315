import { type Functions } from "./functions.js";
/** The seat of spectators in Game.view, and in the lists of Game.signalTo and Game.chatTo. */
export declare const PUBLIC = -1;
/** Throw this in Game.move, Game.validate or Inventory.change to refuse a move, a setup or a request. The changes are discarded and the player is shown the message. */
export declare class Reject extends Error {
    name: string;
}
/** A rule that queues and rooms can set. */
export type Option = {
    label?: string;
} & ({
    default: number;
    min: number;
    max: number;
} | {
    default: boolean;
} | {
    default: string;
    choices: string[];
});
export type Options = Record<string, Option>;
export type OptionValues<O extends Options> = {
    [K in keyof O]: O[K]["default"] extends number ? number : O[K]["default"] extends string ? string : boolean;
};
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
export type Untyped = any;
/**
 * Typed once a game has named the type I of its inventories, and otherwise Plain. It is no source of inference, because a game that
 * names no type may read keys that its initial inventory lacks.
 */
type Named<I, Typed, Plain> = [unknown extends I ? Plain : Typed][I extends unknown ? 0 : never];
type NumericKey<I> = {
    [K in keyof I]-?: NonNullable<I[K]> extends number ? K : never;
}[keyof I];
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
    players: Named<I, Player<I> & {
        inventory: I;
    }, Player>[];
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
export type Shape = "integer" | "number" | "string" | "boolean" | "any" | readonly [Shape] | {
    readonly [key: string]: Shape;
};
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
interface Encoded {
    state: string;
    public: string;
    views: string[];
}
/** @internal For adapters: marks a timeout function that plays for the seat, so that a correspondence match resigns the seat instead. */
export declare function asBot<S extends object, O extends Options>(timeout: (table: Table<O>, state: S, seat: number) => void): typeof timeout;
/** Returns the first line that a worker writes. The node validates the settings. */
export declare function description<S extends object, M, V extends object, O extends Options>(game: Game<S, M, V, O>, found?: Functions): string;
/** Returns the reply to a request line. An exception in the game becomes an error reply. */
export declare function answer<S extends object, M, V extends object, O extends Options>(game: Game<S, M, V, O>, line: string, found?: Functions): Promise<string>;
/** Returns the path and kind of the first part of value that JSON would change, or "". */
export declare function notJSON(value: unknown, depth?: number): string;
/** SHA-256 in counter mode, so that a player's own cards reveal nothing about the rest of a shuffle. */
export declare function seeded(seed: string): Random;
export {};
