import { Engine } from "../engine/engine.js";
import type { SeatAt } from "../engine/seat.js";
import { type LoginReply, type Notice, type Push, type Signal, type SignalsDropped } from "../proto/wire.js";
import { Line, type Owner } from "./line.js";
import { type Open } from "./opening.js";
import { type Correction } from "./time.js";
export interface SessionConfig {
    /** Opens a socket. What it throws, or rejects with, says whether to try again. */
    open: Open;
    site?: string;
    program: string;
    viewDeltas?: boolean;
    name?: string;
    password?: string;
    idToken?: string;
    token?: string;
    cookie?: boolean;
    maxEvents?: number;
    connectTimeout?: number;
    random?: () => number;
    changed: () => void;
    told?: (notice: Notice) => void;
    signalsDropped?: (dropped: SignalsDropped) => void;
    clockJumped?: () => Correction;
    timesKnown?: () => void;
}
export type Stage = "connecting" | "greeting" | "resuming" | "online" | "ended";
export declare class Session {
    readonly engine: Engine;
    readonly cfg: Required<Pick<SessionConfig, "connectTimeout" | "random">> & SessionConfig;
    stage: Stage;
    since: number;
    failures: number;
    nextTry: number;
    lastEnd: unknown;
    private readonly open;
    private line;
    private departure;
    private timer;
    private settling;
    private faults;
    private rejections;
    private lastRejection;
    private times;
    private doubtTimer;
    private shownPing;
    private readonly steps;
    private readonly clockTimer;
    constructor(cfg: SessionConfig);
    /** Asks something of the engine and carries out what follows. */
    do<T>(ask: (e: Engine) => T): T;
    /** Sends a signal at a seat, as Line.signal does. It also returns false while the seat is not attached. */
    signal(seat: SeatAt, signal: Partial<Pick<Signal, "value" | "keep" | "clear">>): boolean;
    /** When a push that was received happened: Date.now() of then. */
    when(p: Push): number;
    /** Whether the clock has just jumped. After a sleep, `when` is wrong until a Pong has measured the gateway's clock again. */
    get timesInDoubt(): boolean;
    /** The shortest round trip lately in ms; 0 = not known. */
    get ping(): number;
    /** Whether it is logged in and the gateway answers. */
    get responsive(): boolean;
    /** Connects at once if it waits, or looks whether the gateway is still there. */
    now(): void;
    close(): void;
    /** After a jump, the Pong tells a step from a sleep, and shows that the connection has survived. */
    private checkClock;
    private endDoubt;
    private measured;
    private stop;
    private connect;
    /** Opens a connection; what comes over it counts once it is the session's. */
    dial(owner: Omit<Owner, "pushed" | "goingAway">): Line;
    private up;
    /** Another gateway has taken over. */
    moved(line: Line, login: LoginReply): void;
    /** A connection, or the attempt to get one, has ended. */
    lost(line: Line, why: unknown): void;
    /** Counts one more rejection, and returns the minimum wait before reconnecting. */
    private afterRejection;
    /** A random part of a span that doubles with each failure. */
    pause(failures: number): number;
    /** Carries out what the engine wants. */
    settle(): void;
}
