import { type MatchChanged, type MoveRequest, type Push, type Signal } from "../proto/wire.js";
import type { Engine } from "./engine.js";
import { Refused, type Undecodable } from "./outcome.js";
import { Request, type Lane } from "./request.js";
/** Why a seat that was left tells nothing more. It also ends an open table to which the player has returned. */
export declare class Left extends Error {
}
/** Why a seat that was detached tells nothing more, and why its unsent moves fail. */
export declare class Detached extends Refused {
    constructor();
}
/** A seat's moves. They outlive a detached SeatAt while one is open, and the next SeatAt of that table continues them. */
export interface Moves {
    lane: Lane;
    next: bigint;
    open?: boolean;
    over?: boolean;
    spent?: bigint;
    asked?: bigint;
}
/** A seat at a table: its stream of events, and its moves. */
export declare class SeatAt {
    private readonly e;
    readonly id: bigint;
    private readonly wakeUp;
    private match;
    private last;
    private events;
    private behind;
    private attached;
    private pending;
    private doubtful;
    private faults;
    private reseats;
    private readonly heard;
    private buffered;
    private deaf;
    private lacks;
    private read;
    readonly moves: Moves;
    private err;
    seat: number;
    newest: bigint;
    waiting: boolean;
    constructor(e: Engine, id: bigint, wakeUp: () => void, match: bigint);
    /** Whether the table is attached on the current connection. Throws why it has ended. */
    ready(): boolean;
    /** Whether the table has neither ended nor been attached on the current connection. */
    unattached(): boolean;
    /** Whether an attach is in flight, whose reply will say more than the gateway's guess. */
    asks(): boolean;
    /** Asks for the stream after the last event, unless that is in flight or done on the current connection. */
    attach(): void;
    /** The outcome of an attach: an answer, or a broken connection. */
    private answered;
    private attachLater;
    /** Checks that the match still has this table. A restored cluster has never had it, and would answer TABLE_UNAVAILABLE forever. */
    private findMatch;
    /** Ends the table if its match has been restored at another one. */
    matchChanged({ kind, id, table }: MatchChanged): void;
    private lost;
    /** Accepts exactly the next event, or a snapshot. */
    push(p: Push): void;
    private accept;
    /** Removes the oldest event; undefined if there is none now. Throws why there will be no more. */
    receive(): Push | undefined;
    /** Buffers a signal, unless the client has it already. */
    hear(s: Signal): void;
    /** Removes the oldest signal if it arrived before the event that receive would return. */
    receiveSignal(): Signal | undefined;
    /** The value for Signal.after; undefined if the current connection cannot carry a signal for this table. */
    get signalAfter(): bigint | undefined;
    /** An undecodable message has ended the connection. If it was this table's next event, the gateway would resend it for ever. */
    fault(cause: Undecodable): void;
    /** Asks for everything anew, because what was told does not fit together. */
    startOver(): void;
    /**
     * Sends a move, or a switch of auto-play, under the seat's next number until its answer is definite, also after the table
     * is detached. Moves wait for each other, and one that is outdated by then fails with PROMPT_GONE without being sent.
     * done gets the number that it was sent under, 0 if it never was.
     */
    move(request: MoveRequest, done: (number: bigint, err: unknown) => void): Request;
    /** Attaches again when it is unknown whether a move counts, or which stream the gateway has. Moves wait for the reply. */
    doubt(): void;
    /** Gives up a finished seat or an open table, or confirms to an ended table that nothing more is needed of it. It forgets the table. */
    leave(done: (err: unknown) => void): Request;
    /** Ends the stream and forgets the table. The player keeps the seat, and a move that has been sent is still resent. */
    detach(): void;
    /** Closes the stream and forgets the table and the binding to it, unless that is a later stay's. */
    end(err: unknown): void;
    /** Is end, but keeps the binding. If the table was the current one, the previous one takes its place. */
    close(err: unknown): void;
    /** Requests are held no longer. */
    released(): void;
    wake(): void;
}
