import type { MessageInitShape } from "@bufbuild/protobuf";
import type { AutoPlayChanged_Reason, Code, Revealed } from "../proto/wire.js";
import type { End, Event, Item, Meld, MoveSchema, Prompt, Summary, View, Win } from "../proto/mahjong.js";
import type { Event as GomokuEvent, View as GomokuView } from "../proto/gomoku.js";
export interface TableState {
    id: bigint;
    match?: bigint;
    seat: number;
    game: string;
    title?: string;
    rules: Record<string, unknown>;
    stake: number;
    hands: number;
    reserveMs: number;
    incrementMs?: number;
    untimed?: boolean;
    waits?: boolean;
    seats: Seat[];
    unwatched?: boolean;
    drawOffers?: boolean;
    aborts?: boolean;
    openEnded?: boolean;
    chairs?: number;
    minSeats?: number;
    bystanders?: Bystander[];
    tooFew?: boolean;
    moveOffered?: boolean;
    unseated?: string;
    hand: number;
    dealer: number;
    between: boolean;
    mahjong?: View;
    gomoku?: GomokuView;
    json?: boolean;
    view?: unknown;
    scoring?: string;
    places?: number[];
    lastDiscard?: Discarded;
    log: LogLine[];
    gapAfter?: number;
    question?: Question;
    turn?: Turn;
    drawOffer?: number[];
    results: HandResult[];
    previous?: PreviousHand;
    committed?: Committed;
    deals: DealRecord[];
    revealed: Revealed[];
    delayed?: Code;
    endDelayed?: boolean;
    waiting: boolean;
    moving: boolean;
    paused?: boolean;
    restoredAt?: number;
    ended: boolean;
    voided: boolean;
    aborted?: boolean;
    unfinished?: boolean;
    drawn?: boolean;
    reason?: string;
    ending?: Ending;
    unrated?: boolean;
    unratedReason?: string;
    lostOnTime?: number[];
    seatResults?: SeatResult[];
    finalView?: unknown;
    released: boolean;
}
/** How a seat's player took part in a round. */
export interface SeatResult {
    /** Also by missing a deadline. */
    resigned?: boolean;
    /** The player has forfeited or left for good, and is rated as after a resignation. */
    forfeited?: boolean;
    /** The prompts that the player has answered, without secret ones. */
    moves?: number;
    /** Those that auto-play or a timeout has answered for the player. */
    autoMoves?: number;
    /** The ratings are absent if the round is unrated. */
    ratingBefore?: number;
    ratingAfter?: number;
}
export type Ending = "played" | "timeout" | "resignation" | "voided";
export interface Seat {
    seat: number;
    player: bigint;
    name: string;
    strength: number;
    rating: number;
    team?: number;
    here: boolean;
    ready: boolean;
    resigned?: boolean;
    finished?: boolean;
    left?: boolean;
    moved?: boolean;
    chair?: number;
    sitsOut?: boolean;
    autoPlay: boolean;
    autoPlayWhy: AutoPlayChanged_Reason;
    total: number;
    score: number;
}
/** A player at an open table who watches the current hand. */
export interface Bystander {
    player: bigint;
    name: string;
    chair: number;
    total: number;
    sitsOut: boolean;
}
/** A question to this seat with all legal answers. */
export interface Question {
    number: bigint;
    mahjong?: Prompt;
    gomoku?: boolean;
    moves?: unknown[];
    optional?: boolean;
    askedAt: number;
    deadline: number;
    reserveUntil: number;
}
/** The seats that the table publicly waits for. deadline and reserveUntil are the most that the rules allow. */
export interface Turn {
    seats: number[];
    since: number;
    deadline: number;
    reserveUntil: number;
    clocks?: SeatClock[];
    phaseEnds?: number;
    reconnecting?: number[];
}
/** A seat's remaining time at one moment. timeLeft gives it for a later one. */
export interface SeatClock {
    at: number;
    limitMs: number;
    reserveMs: number;
    running: boolean;
}
export interface Discarded {
    seat: number;
    tile: number;
    index: number;
    open: boolean;
}
/** How a hand has ended. */
export interface HandResult {
    hand: number;
    scores: number[];
    totals: number[];
    mahjong?: Summary;
    settled: boolean;
    stale?: boolean;
    drawn?: boolean;
    seats?: Seat[];
}
/** The end of the hand before the current one. A view is absent if it was too large. */
export interface PreviousHand extends HandResult {
    view?: unknown;
    gomoku?: GomokuView;
}
export interface Committed {
    hand: number;
    commitment: Uint8Array;
    dealBy: number;
}
/** What this seat knows of a deal; fair.ts checks it. */
export interface DealRecord {
    hand: number;
    commitment?: Uint8Array;
    nonce?: Uint8Array;
    seat?: number;
    dealer: number;
    tiles?: number[];
    direction: number;
    events?: readonly Event[];
    gap?: boolean;
}
/**
 * One thing that happened, for the log, for animations and for sounds: show what is behind the last id
 * that was shown. After a snapshot (state is new, its history is not known) ids go on, with nothing in between.
 */
export interface LogLine {
    id: number;
    at: number;
    hand: number;
    late: boolean;
    replayed?: boolean;
    what: Happening;
    items: Item[];
}
export type Happening = {
    kind: "committed";
} | {
    kind: "dealt";
    dealer: number;
} | {
    kind: "answered";
} | {
    kind: "swapped";
    direction: number;
    given: number[];
    received: number[];
} | {
    kind: "voids";
    suits: number[];
} | {
    kind: "drew";
    seat: number;
    tile?: number;
    replacement: boolean;
    wall: number;
} | {
    kind: "discarded";
    seat: number;
    tile: number;
} | {
    kind: "peng";
    seat: number;
    tile: number;
    from: number;
} | {
    kind: "declared";
    seat: number;
    tile: number;
} | {
    kind: "gang";
    seat: number;
    meld: Meld;
} | {
    kind: "won";
    win: Win;
} | {
    kind: "left";
    seat: number;
} | {
    kind: "over";
    end: End;
} | {
    kind: "gomoku";
    event: GomokuEvent;
} | {
    kind: "view";
} | {
    kind: "resigned";
    seat: number;
} | {
    kind: "finished";
    seat: number;
} | {
    kind: "draw-offered";
    seat: number;
} | {
    kind: "draw-declined";
    seat: number;
} | {
    kind: "reseated";
} | {
    kind: "arrived" | "departed";
    player: bigint;
    name: string;
} | {
    kind: "auto-play";
    seat: number;
    on: boolean;
    why: AutoPlayChanged_Reason;
} | {
    kind: "here";
    seat: number;
    here: boolean;
} | {
    kind: "ready";
    seat: number;
    hand: number;
} | {
    kind: "settled";
    hand: number;
} | {
    kind: "delayed";
    code: Code;
} | {
    kind: "ended";
    totals: number[];
    voided: boolean;
} | {
    kind: "unknown";
    event?: Event;
};
/**
 * An answer to a question of mahjong, as the oneof `answer` of the generated Move:
 * `{ case: "discard", value: 3 }`, `{ case: "call", value: Call.HU }`,
 * `{ case: "swap", value: { tiles: [0, 1, 2] } }`, `{ case: "void", value: 2 }`, `{ case: "anGang", value: 26 }`.
 */
export type Answer = NonNullable<MessageInitShape<typeof MoveSchema>["answer"]>;
