import { Clock } from "../engine/clock.js";
import { type Call, type Push, type Reply, type Signal, type SignalsDropped, type Welcome } from "../proto/wire.js";
/** A socket whose messages are whole Envelopes, such as a WebSocket. */
export interface Socket {
    send(data: Uint8Array<ArrayBuffer>): void;
    close(): void;
}
/** What a socket tells; nothing follows closed. */
export interface Ears {
    opened(): void;
    received(data: Uint8Array): void;
    progressed?(): void;
    closed(why: unknown): void;
}
/** What a line tells its owner; nothing follows ended. */
export interface Owner {
    opened?(line: Line): void;
    welcomed(line: Line): void;
    answered(line: Line, reply: Reply): void;
    pushed(line: Line, push: Push): void;
    signaled?(line: Line, signal: Signal): void;
    signalsDropped?(dropped: SignalsDropped): void;
    goingAway(line: Line): void;
    doubted?(): void;
    measured?(line: Line): void;
    ended(line: Line, why: unknown): void;
}
export declare class Line {
    private readonly owner;
    readonly clock: Clock;
    welcome: Welcome | undefined;
    away: number;
    private readonly socket;
    private timer;
    private base;
    private allowance;
    private probeTimer;
    private over;
    private heard;
    private sent;
    private open;
    private probed;
    private watched;
    private due;
    private every;
    private quiet;
    private idle;
    constructor(open: (ears: Ears) => Socket, owner: Owner, program: string, timeout: number, // to log in; `open` limits the time for which a socket may be opening
    viewDeltas?: boolean);
    /** Sends the call that logs in. */
    login(call: Call): void;
    /** Begins to watch the connection, once it is logged in. */
    watch(): void;
    /** Looks whether the gateway is there; also after the machine has slept. */
    beat(): void;
    /** Whether the gateway has been asked for a sign of life and has not given one. */
    get doubtful(): boolean;
    /** Asks for a sign of life now, as when the machine's network has changed. */
    probe(): void;
    /** Looks again after so many milliseconds, unless that is to be earlier. */
    private lookIn;
    /** False: the message is longer than the gateway accepts, and was not sent. */
    call(call: Call): boolean;
    /** False: the connection is congested, or the gateway has no signals. Throws if the value is too long. */
    signal(signal: Signal): boolean;
    private probeLater;
    close(): void;
    private end;
    private ping;
    private send;
    private hear;
    private received;
    /** Replaces a view delta with the whole payload. */
    private expand;
    /** Returns a function that says when a push happened, by the monotonic clock: by the latest estimate of the gateway's, or else now. */
    when(p: Push): () => number;
}
