import { type DescMessage, type MessageShape } from "@bufbuild/protobuf";
import { Code, type JoinReply, type JoinRequest, type LoginReply, type Matched, type Progress, type RoundResult, type Unqueued, type Unseated } from "../proto/wire.js";
import type { Engine } from "./engine.js";
import type { Request } from "./request.js";
/** What the client knows about its place in a queue. */
export declare class Queue {
    private readonly e;
    private next;
    private lane;
    private news;
    table: bigint;
    private newest;
    ticket: bigint;
    announced: bigint;
    private early;
    lost: boolean;
    why: Code;
    unseated: Unseated | undefined;
    missed: RoundResult | undefined;
    constructor(e: Engine);
    /** Starts the numbering of the new epoch and takes over the cluster's state. */
    loggedIn(l: LoginReply): void;
    /** Takes in the ticket and the table of the player's room, 0 = none. */
    ofRoom(ticket: bigint, table: bigint): void;
    /** The ticket is gone; m says why if it is about this one. */
    private lose;
    unqueued(m: Unqueued): void;
    progressed(m: Progress): void;
    /** How far the ticket that is held has come, as the cluster said last. */
    get progress(): Progress | undefined;
    /** Binds the player to a table. At an open table that the client knows, a new ticket starts a new stay. */
    matched({ ticket, table }: Matched): void;
    /** The player sits at a table. */
    bound(table: bigint): void;
    /** Exchanges an open table for the ticket with which it has released the player, unless a login or Matched was faster. */
    moved(table: bigint, ticket: bigint): void;
    /** Asks for a place in a queue. done gets the reply, with POINTS_LOW too. */
    join(request: JoinRequest, done: (err: unknown, reply: JoinReply | undefined) => void): Request;
    /** Whether a join or a room's start is unanswered, as while it waits for admission. */
    get joining(): boolean;
    /** Stops a call that may be waiting for admission. It ends with NO_TICKET, unless it has been admitted. */
    withdraw(join: Request): void;
    /** Gives a ticket back; 0 = stops an unanswered join, or gives back the ticket that is held then. AT_TABLE means that it had already matched: see table. */
    cancel(ticket: bigint, done: (err: unknown) => void): Request;
    /**
     * Sends a numbered command until the answer is definite: under the same number within one login, renumbered after a
     * resume. Doubt means that an attempt under an earlier login may have had an effect that this answer does not show.
     *
     * One command is in flight at a time. The cluster remembers only a player's last one, so if one overtook another, the
     * slower would be refused as old, whether done or not.
     */
    command<D extends DescMessage>(method: string, build: (number: bigint) => Uint8Array<ArrayBuffer>, reply: D, done: (doubt: boolean, err: unknown, reply: MessageShape<D> | undefined) => void): Request;
}
