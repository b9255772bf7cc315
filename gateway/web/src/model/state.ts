// What a screen shows of a table, whole. It follows from what the gateway tells (see table.ts) and is
// never changed: each news makes a new TableState that shares what has stayed the same, so `===` tells
// whether something is new.
//
// Times are milliseconds of Date.now() on this machine. Generated messages have bigint for numbers of
// 64 bits; Number(x) is exact for points and scores.

import type { MessageInitShape } from "@bufbuild/protobuf";
import type { AutoPlayChanged_Reason, Code, Revealed } from "../proto/wire";
import type { End, Event, Item, Meld, MoveSchema, Prompt, Summary, View, Win } from "../proto/mahjong";
import type { Event as GomokuEvent, View as GomokuView } from "../proto/gomoku";

export interface TableState {
  id: bigint;
  match?: bigint; // id of the correspondence match, which also names its hands; absent = a live table
  seat: number; // own, from 0; nowhere = a spectator, or a player at an open table who is not in this hand
  game: string; // "mahjong", "gomoku"
  title?: string; // the game's name for players, as plain text
  rules: Record<string, unknown>; // whole, as options.json of the game describes them
  stake: number;
  hands: number; // of the round
  reserveMs: number; // of a seat in a hand, beyond the limits
  incrementMs?: number; // added to a seat's reserve after each of its moves
  untimed?: boolean; // no prompt has a time limit
  waits?: boolean; // auto-play does not take over an absent seat; its clock keeps running
  seats: Seat[]; // at an open table: of the current or last hand, so none before the first
  unwatched?: boolean; // the table admits no spectators
  drawOffers?: boolean; // the players can agree to a draw; see offers.ts
  aborts?: boolean; // a player can abort the round before moving
  openEnded?: boolean; // the rules or the players end the round, and hands is only its limit

  chairs?: number; // the most players that an open table holds; absent = the seats never change
  minSeats?: number; // the players with which an open table deals
  bystanders?: Bystander[]; // at an open table: the players without a seat in this hand
  tooFew?: boolean; // the next hand waits for more players
  moveOffered?: boolean; // another table of the queue could deal a hand; act("changeTable") gives up the chair and its total for it
  unseated?: string; // why the player has lost the chair: "left", "absent", "timeout", "removed", "finished", "moved" or "closed"

  hand: number; // that is played, or was played last; 0 = none yet
  dealer: number;
  between: boolean; // no hand is being played: before the first, between two, after the last
  mahjong?: View; // of the hand; after it until the next deal. Absent before the first one and in other games
  gomoku?: GomokuView;
  json?: boolean; // the game's views and moves are JSON
  view?: unknown; // of a JSON game: what this seat sees of the hand
  scoring?: string; // "points" or "ranks"; absent = zero-sum
  places?: number[]; // final, by seat, 1 = best; absent = the totals decide
  lastDiscard?: Discarded; // newest tile in any river that nobody has taken
  log: LogLine[]; // of this hand and the one before, oldest first; at most 400
  gapAfter?: number; // a snapshot has replaced events of this hand: the id of the last log line before it, or 0

  question?: Question; // open to this seat
  turn?: Turn; // whom the table openly waits for; it may be this seat
  drawOffer?: number[]; // the seats that have agreed to the open offer, starting with the one that has made it
  results: HandResult[]; // of the last 16 hands, as far as events or snapshots have reported them; the last one is the newest
  previous?: PreviousHand; // in a correspondence match: how the last hand ended, until the seat has moved in this one

  committed?: Committed; // to the next hand, or the one that is being played
  deals: DealRecord[]; // what this seat was told of the latest deals, to be checked against revealed
  revealed: Revealed[]; // of the last 16 hands, once the round is over

  delayed?: Code; // the table waits for the database: SETTLEMENT_DELAYED, or UNAVAILABLE for inventories
  endDelayed?: boolean; // with delayed: play is over, and the round ends once its results are stored. Otherwise the next hand is late
  waiting: boolean; // nobody runs the table at the moment; what was sent is answered later
  moving: boolean; // the table passes to another node: some milliseconds
  paused?: boolean; // the match waits for its game's script to work again, and no clock runs
  restoredAt?: number; // Unix ms of the position to which the match was restored; later moves are lost. Absent once the seat has moved
  ended: boolean; // the round is over
  voided: boolean; // it was broken off: the unfinished hand does not count
  aborted?: boolean; // with voided: a player has aborted it, or has never moved
  unfinished?: boolean; // with voided: the last hand is not known to have been played to its end
  drawn?: boolean; // the hand that has just ended, or the last of the round, was drawn by agreement
  reason?: string; // why it was voided, if the server says
  ending?: Ending; // why the round ended, if the server says
  unrated?: boolean; // this round changes no rating
  unratedReason?: string; // as in RoundEnded, like lostOnTime
  lostOnTime?: number[];
  seatResults?: SeatResult[]; // by seat, once the round has ended; absent at an older table
  finalView?: unknown; // of a JSON game: what everyone may see at the end of the round
  released: boolean; // the players may queue again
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
  player: bigint; // 0 = a bot
  name: string;
  strength: number; // of a bot: 1 weak, 2 middle, 3 strong; 0 = a person
  rating: number; // in this game, when the player queued; 0 = unknown, or a bot
  team?: number; // from 1; absent = the game has no teams
  here: boolean; // a bot always is
  ready: boolean; // for the next hand
  resigned?: boolean;
  finished?: boolean; // the rules need the seat no longer; its player can leave and keeps the place
  left?: boolean; // the player has left a finished seat or an open table
  moved?: boolean; // with TableState.aborts: the seat can no longer abort
  chair?: number; // at an open table: a position from 1, which the player keeps while the seats are renumbered
  sitsOut?: boolean; // the player is not dealt into the next hand
  autoPlay: boolean;
  autoPlayWhy: AutoPlayChanged_Reason; // as far as others may know it
  total: number; // points of the round, by the hands that are over
  score: number; // of the hand that is being played, so far; 0 between hands
}

/** A player at an open table who watches the current hand. */
export interface Bystander {
  player: bigint;
  name: string;
  chair: number;
  total: number;
  sitsOut: boolean; // false = the player is dealt into the next hand
}

/** A question to this seat with all legal answers. */
export interface Question {
  number: bigint; // what an answer names
  mahjong?: Prompt;
  gomoku?: boolean; // any free point, or to resign
  moves?: unknown[]; // the legal moves of a JSON game that lists them
  optional?: boolean; // the seat may move but need not; the prompt does not time out
  askedAt: number;
  deadline: number; // end of its limit; 0 = no limit
  reserveUntil: number; // end of the seat's reserve behind it; equal to deadline if there is none
}

/** The seats that the table publicly waits for. deadline and reserveUntil are the most that the rules allow. */
export interface Turn {
  seats: number[];
  since: number;
  deadline: number; // 0 = no limit
  reserveUntil: number;
  clocks?: SeatClock[]; // by seat; absent = the game hides its clocks
  phaseEnds?: number; // when the phase or pause ends, whatever the seats do; absent = it has no deadline
  reconnecting?: number[]; // those of seats whose players a server failure has disconnected; their times include a credit of up to 30 s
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
  index: number; // in SeatView.river
  open: boolean; // others may still claim it
}

/** How a hand has ended. */
export interface HandResult {
  hand: number;
  scores: number[]; // by seat
  totals: number[]; // of the round, with it
  mahjong?: Summary;
  settled: boolean; // it is in the database for good
  stale?: boolean; // settled is from before a snapshot that has not updated it
  drawn?: boolean; // by agreement
  seats?: Seat[]; // at an open table: the players of this hand, to whom scores and totals refer
}

/** The end of the hand before the current one. A view is absent if it was too large. */
export interface PreviousHand extends HandResult {
  view?: unknown; // the last view of a JSON game
  gomoku?: GomokuView;
}

export interface Committed {
  hand: number;
  commitment: Uint8Array;
  dealBy: number; // when the hand is dealt at the latest, if nobody is missing
}

/** What this seat knows of a deal; fair.ts checks it. */
export interface DealRecord {
  hand: number;
  commitment?: Uint8Array; // the first one that was told; absent if this client came later
  nonce?: Uint8Array; // own, if the table took it
  seat?: number; // at an open table: the own one in that hand; absent if this client came after the deal
  dealer: number;
  tiles?: number[]; // own tiles as dealt, kinds in ascending order
  direction: number; // of the swap; 0 = none, or not told
  events?: readonly Event[]; // of mahjong, from the deal on and without a gap
  gap?: boolean; // a snapshot has come: later events are not kept
}

/**
 * One thing that happened, for the log, for animations and for sounds: show what is behind the last id
 * that was shown. After a snapshot (state is new, its history is not known) ids go on, with nothing in between.
 */
export interface LogLine {
  id: number;
  at: number; // when it happened
  hand: number;
  late: boolean; // told after a reconnect: catch up quickly
  replayed?: boolean; // it happened before the seat's latest attach; on a slow device, other events are late too
  what: Happening;
  items: Item[]; // points that moved with it
}

export type Happening =
  | { kind: "committed" } // the next deal is fixed
  | { kind: "dealt"; dealer: number }
  | { kind: "answered" } // the own secret answer was taken
  | { kind: "swapped"; direction: number; given: number[]; received: number[] }
  | { kind: "voids"; suits: number[] } // by seat
  | { kind: "drew"; seat: number; tile?: number; replacement: boolean; wall: number }
  | { kind: "discarded"; seat: number; tile: number }
  | { kind: "peng"; seat: number; tile: number; from: number }
  | { kind: "declared"; seat: number; tile: number } // a bu-gang that may still be robbed
  | { kind: "gang"; seat: number; meld: Meld }
  | { kind: "won"; win: Win }
  | { kind: "left"; seat: number } // nothing left to lose
  | { kind: "over"; end: End } // of the hand
  | { kind: "gomoku"; event: GomokuEvent }
  | { kind: "view" } // of a JSON game has changed
  | { kind: "resigned"; seat: number }
  | { kind: "finished"; seat: number }
  | { kind: "draw-offered"; seat: number }
  | { kind: "draw-declined"; seat: number } // or withdrawn, by a seat that had agreed
  | { kind: "reseated" } // an open table has renumbered its seats, and the log starts again
  | { kind: "arrived" | "departed"; player: bigint; name: string } // at an open table
  | { kind: "auto-play"; seat: number; on: boolean; why: AutoPlayChanged_Reason }
  | { kind: "here"; seat: number; here: boolean }
  | { kind: "ready"; seat: number; hand: number }
  | { kind: "settled"; hand: number }
  | { kind: "delayed"; code: Code }
  | { kind: "ended"; totals: number[]; voided: boolean } // the round
  | { kind: "unknown"; event?: Event }; // of a newer version

/**
 * An answer to a question of mahjong, as the oneof `answer` of the generated Move:
 * `{ case: "discard", value: 3 }`, `{ case: "call", value: Call.HU }`,
 * `{ case: "swap", value: { tiles: [0, 1, 2] } }`, `{ case: "void", value: 2 }`, `{ case: "anGang", value: 26 }`.
 */
export type Answer = NonNullable<MessageInitShape<typeof MoveSchema>["answer"]>;
