import type { Ending } from "../src/model/state.js";
import { type Match as WireMatch, type MatchListReply } from "../src/proto/matches.js";
import { type Code, type MatchChanged, type MatchNews as WireNews } from "../src/proto/wire.js";
import { type Challenge } from "./challenges.js";
import { type ChatMessage } from "./chat.js";
import type { Standing } from "./result.js";
export interface Match {
    id: bigint;
    /** "paused": by an operator, or because the game's script is failing. "unreachable": the match is starting or its server is down, and only `id` is known. */
    state: "open" | "paused" | "unreachable" | "finished";
    game: string;
    title: string;
    queue: string;
    /** The player's own. */
    seat: number;
    /** `player` is 0 for a bot. `place` is set in a finished match that was not voided, and `rating` if it is known. */
    seats: (Omit<Standing, "place"> & {
        player: bigint;
        place?: number;
        rating?: number;
    })[];
    hand: number;
    hands: number;
    yourTurn: boolean;
    /** The seats that the match publicly waits for. */
    turn: number[];
    /** Unix time in milliseconds at which the player's prompt, or else the public turn, times out. */
    deadline?: number;
    /** The match was restored to its position at this time, and later moves are lost. It is set until the player moves again. */
    restoredAt?: number;
    ending?: Ending;
    /** Why the match was voided, as plain text. */
    reason?: string;
    endedAt?: number;
    /** The last hand was drawn by agreement. */
    drawn?: boolean;
    /** The match was voided because a player aborted it or never moved. */
    aborted?: boolean;
    /** The seats that have lost on time, whatever the ending. */
    lostOnTime?: number[];
    /** A draw offer waits for the player's answer. */
    drawOffered?: boolean;
    rated?: boolean;
    /** Of the player, in a finished match that was rated. */
    ratingChange?: number;
    /** The number of chat messages that the player has not read, if there are any. */
    unread?: number;
    /** Why the player has no further part in the match, which the others may continue. */
    out?: "resigned" | "timeout" | "finished";
}
export interface MatchTicket {
    ticket: bigint;
    queue: string;
    mode: string;
    game: string;
    hands: number;
    waitedMs: number;
}
export interface MatchList {
    /** The player's turns by deadline, then the other open matches, then unseen results from the newest. */
    matches: Match[];
    tickets: MatchTicket[];
    /** Those that wait, newest first. */
    challenges: Challenge[];
    /** Those that have expired or that another player has ended, newest first, until `dismissChallenge`. */
    endedChallenges: Challenge[];
    /** The database did not answer, so finished matches are missing. */
    resultsUnavailable: boolean;
}
export interface MatchNotice {
    /** "started" also follows a restore. "unqueued": a ticket has ended without a match. */
    kind: "started" | "turn" | "finished" | "unqueued";
    /** Match.id; absent with "unqueued". */
    id?: bigint;
    deadline?: number;
    ticket?: bigint;
    /** With "unqueued": QUEUE_CLOSED, or WAS_AWAY if the ticket has expired. */
    code?: Code;
}
/** A chat message in a match that is not open in this client, a draw offer, or the end of the player's part in a match that continues. */
export interface MatchNews {
    /** Match.id. */
    id: bigint;
    message?: ChatMessage;
    out?: Match["out"];
    drawOffered?: boolean;
}
export declare function matchOf(m: WireMatch): Match;
export declare function listOf({ matches, tickets, challenges, endedChallenges, resultsUnavailable }: MatchListReply): MatchList;
/** Returns undefined for a kind of notice that this version does not know. */
export declare function noticeOf({ kind, id, deadlineUnixMs, ticket, code }: MatchChanged): MatchNotice | undefined;
/** Returns undefined for news that this version does not know. */
export declare function newsOf({ id, body }: WireNews): MatchNews | undefined;
