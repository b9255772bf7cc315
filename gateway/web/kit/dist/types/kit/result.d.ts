import type { Ending, SeatResult, TableState } from "../src/model/state.js";
import type { RoundResult } from "../src/proto/wire.js";
export interface Standing extends SeatResult {
    seat: number;
    name: string;
    score: number;
    /** 1 is best. */
    place: number;
    /** From 1; absent if the game has no teams. */
    team?: number;
}
export interface Result<View = unknown> {
    /** The player's own seat; -1 for a spectator, and for a player who only watched an open table's last hand. */
    seat: number;
    /** Best first. Empty if the others play on, as after a removal from an open table. */
    standings: Standing[];
    /** The round was broken off and has no result. */
    voided: boolean;
    /** With voided: a player has aborted the round, or has never moved. */
    aborted?: boolean;
    /** The last hand was drawn by agreement. */
    drawn?: boolean;
    /** Why it was voided, as plain text, if the server says. */
    reason?: string;
    /** Why the player has lost the chair at an open table: "absent", "timeout", "removed", "finished" or "closed". */
    unseated?: string;
    /** Why the round ended, if the server says. */
    ending?: Ending;
    /** The final public view. */
    view?: View;
    /** The round changes no rating. Rooms are unrated in any case. */
    unrated?: boolean;
    /** With unrated, unless the game has decided it: "queue", "bots" (of no declared strength), "idle" (no player has moved) or "load_test". */
    unratedReason?: string;
    /** The seats that have lost on time, whatever the ending. */
    lostOnTime?: number[];
}
/** The end of a round that the player has left with a finished seat. */
export interface LateResult extends Pick<Result, "seat" | "standings" | "voided"> {
    table: bigint;
    game: string;
    title: string;
}
/** A voided round has no standings. */
export declare function lateResultOf({ table, game, title, seats, seat, totals, places, voided, seatResults }: RoundResult): LateResult;
export declare function resultOf(table: TableState): Result;
