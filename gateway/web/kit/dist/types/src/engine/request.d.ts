import { type DescMessage, type MessageShape } from "@bufbuild/protobuf";
import { type Reply } from "../proto/wire.js";
import type { Engine } from "./engine.js";
import { Refused } from "./outcome.js";
/** Requests of which one at a time is in flight. */
export type Lane = Request[];
/** What a request consists of. */
export interface Asked<D extends DescMessage = DescMessage> {
    method: string;
    table: bigint;
    reply: D;
    payload: () => Uint8Array<ArrayBuffer>;
    /** Whether to send now; an error that it throws ends the request. */
    ready: () => boolean;
    once?: boolean;
    lane?: Lane;
    open?: (err: unknown) => void;
    doubt?: () => void;
    ended?: () => void;
    /** Called within the engine, once. A refusal may carry a reply too. */
    done: (err: unknown, reply: MessageShape<D> | undefined) => void;
}
/** One request until its answer is definite. */
export declare class Request {
    private readonly e;
    private readonly q;
    private id;
    private flying;
    private pausing;
    private ended;
    private unknown;
    private tries;
    private withdrawing;
    withdrawn: boolean;
    sent: boolean;
    replied: boolean;
    constructor(e: Engine, q: Asked);
    start(): this;
    /** Sends the request if it is time to. */
    advance(): void;
    /** Whether it was sent and nobody knows yet what became of it. */
    get unsure(): boolean;
    /** Ends the request because the engine has ended, also if an attempt is in flight. */
    abandon(): void;
    /** Whether the attempt in flight is this call. */
    isOf(calls: Map<bigint, Request>): boolean;
    answered(reply: Reply): void;
    /** The connection broke first. */
    lost(err: Refused): void;
    private outcome;
    private end;
    /** Whether the gateway may make it wait for admission before it yields a ticket. */
    get joins(): boolean;
    /** Ends the request with NO_TICKET as soon as it is known to have had no effect. It returns whether an attempt is in flight. */
    withdraw(): boolean;
    private endIfWithdrawn;
    /** Gives the request up unless it has ended: it may still take effect without anyone learning of it. */
    cancel(): void;
    private leave;
}
