import { type DescMessage, type MessageShape } from "@bufbuild/protobuf";
import { type Bye, type Call, type LoginReply, type Notice, type Push, type Reply, type Signal } from "../proto/wire.js";
import { Queue } from "./queue.js";
import { Request, type Asked } from "./request.js";
import { Rooms } from "./room.js";
import { SeatAt, type Moves } from "./seat.js";
export interface Config {
    name?: string;
    password?: string;
    idToken?: string;
    token?: string;
    cookie?: boolean;
    device?: bigint;
    maxEvents: number;
}
/** What happened to a client. */
export interface Stats {
    disconnects: number;
    resumes: number;
    departures: number;
    duplicates: number;
    gaps: number;
    overflows: number;
    missedSignals?: number;
}
export interface Timer {
    after: number;
    fire: () => void;
}
/** What the owner has to do, in this order. */
export interface Output {
    calls: Call[];
    timers: Timer[];
    done: (() => void)[];
    changed: boolean;
    notices: Notice[];
}
/** The gateway's Bye, as the reason why a connection ended. */
export declare class Farewell extends Error {
    readonly bye: Bye;
    constructor(bye: Bye);
    /** Whether the cause is a fault of one connection, such as a frame that a proxy has damaged. */
    get rejected(): boolean;
}
/** One player's session across all its connections. */
export declare class Engine {
    readonly cfg: Config;
    readonly stats: Stats;
    readonly queue: Queue;
    readonly rooms: Rooms;
    err: unknown;
    online: boolean;
    held: boolean;
    gen: number;
    calls: Map<bigint, Request>;
    open: Request[];
    seats: Map<bigint, SeatAt>;
    moves: Map<bigint, Moves>;
    leaving: Set<SeatAt>;
    listener: SeatAt | undefined;
    firstEpoch: bigint;
    out: Output;
    private late;
    private login;
    private logins;
    private lastID;
    private readonly series;
    constructor(cfg: Config);
    /** What has to be done since the last take. */
    take(): Output;
    /** The call that logs in on a new connection. Its answer comes before all others. */
    loginCall(): Call;
    /** Reads the answer to loginCall. What it throws says whether to come back: see comeBack. */
    static loggedIn(r: Reply): LoginReply;
    /**
     * Takes in a new connection, on which login was the answer, and attaches the current table on it. It takes the place of the
     * present one, if there is one: see hold.
     */
    up(login: LoginReply): void;
    /** Removes the connection. What was sent over it has an unknown outcome. */
    down(why: string): void;
    private lose;
    /**
     * Begins no request until the next up, down or release, so that the connection can be changed between two of them:
     * what has been sent is still sent again until it is definite, and once quiet is true nothing is in doubt. It does
     * nothing without a connection.
     */
    hold(): void;
    /** Whether nothing that was sent waits for its definite answer. Output.changed says that this may have become so. */
    quiet(): boolean;
    /** Undoes hold. */
    release(): void;
    /** There will be no other connection. */
    end(err: unknown): void;
    /** Takes an answer from the gateway. */
    reply(r: Reply): void;
    /** Takes an unsolicited message from the gateway. */
    push(p: Push): void;
    /** Takes a signal from the gateway, and fills in its series. */
    signal(s: Signal): void;
    private notice;
    /**
     * Whether to reconnect after a connection, or the attempt to get one, ended with err, and how long to wait at least.
     * final is the reason not to. A resume that comes too late is none: the next login says so.
     */
    comeBack(err: unknown): {
        wait: number;
        final?: unknown;
    };
    /** The code of the room in which the last login has found the player; 0 = none. */
    get roomAtLogin(): number;
    /** The logged-in player; 0 = none yet. */
    get player(): {
        id: bigint;
        name: string;
    };
    /** Records a name that the player got after logging in. */
    rename(name: string): void;
    /** Resumes this session elsewhere. It is the newest one, and a secret; empty with a cookie. */
    get token(): string;
    /**
     * Points the seat's stream at this client, starting with the first event. wakeUp is called when there is something to receive.
     * Once the table is attached, the others end with Detached. match is its correspondence match, if the caller knows it.
     */
    use(id: bigint, wakeUp: () => void, match?: bigint): SeatAt;
    /** The table that was used last. A connection has one stream, so only this one attaches. */
    get current(): SeatAt | undefined;
    /** Sends one request when there is a connection. OUTCOME_UNKNOWN means that the connection broke first. */
    call<D extends DescMessage>(method: string, table: bigint, payload: Uint8Array<ArrayBuffer>, reply: D, done: (err: unknown, reply?: MessageShape<D>) => void): Request;
    /** Is call for idempotent requests: it sends again until the answer is definite. */
    repeat<D extends DescMessage>(method: string, table: bigint, payload: Uint8Array<ArrayBuffer>, reply: D, done: (err: unknown, reply?: MessageShape<D>) => void): Request;
    private plain;
    ask<D extends DescMessage>(q: Asked<D>): Request;
    nextID(): bigint;
    /** Forgets an open table to which the player returns. Its calls that are in flight may still be answered, but none is sent again. */
    endStay(table: bigint): void;
    unbind(table: bigint): void;
    /** Tells everything that waits, open requests first. */
    changed(): void;
    later(f: () => void): void;
}
