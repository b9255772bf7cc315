import type { DescMessage, MessageInitShape, MessageShape } from "@bufbuild/protobuf";
import type { Verdict } from "../model/fair.js";
import type { Hint } from "../model/hint.js";
import type { Answer, TableState } from "../model/state.js";
import type { Mine } from "./api.js";
import type { Refused } from "../engine/outcome.js";
import type { RoomAsk, RoomWords } from "../engine/room.js";
import type { Challenge, ChallengeSendRequestSchema, Match, MatchListReply } from "../proto/matches.js";
import type { TalkReply, TalkRequest } from "../proto/people.js";
import type { BoardReply, Code, HandLine, ProfileReply, Progress, QueueInfo, RematchOffered, Room, RoomLeft, RoundResult, Notice as WireNotice } from "../proto/wire.js";
import type { SignalNews } from "./signals.js";
export interface ClientState {
    lost?: Refused;
    connection: Connection;
    standby?: Standby;
    player?: Player;
    queues: QueueInfo[];
    correspondence?: QueueInfo[];
    match?: bigint;
    joining?: boolean;
    ticket?: Ticket;
    unqueued?: Unqueued;
    unseated?: {
        table: bigint;
        reason: string;
    };
    tableMoves?: number;
    room?: Room;
    leftRoom?: RoomLeft;
    lastEnded?: bigint;
    missedResult?: RoundResult;
    table?: TableState;
    maintenance?: number;
    bound: bigint;
    sending?: Sending;
    roundResult?: RoundResult;
    rematchOffer?: RematchOffered;
    contest?: boolean;
    notices: Notice[];
}
export interface Standby {
    reason: "playing" | "elsewhere" | "closed" | "unknown";
    list?: MatchListReply;
    turns: number;
}
export interface Player {
    id: bigint;
    name: string;
    guest?: boolean;
}
export interface Connection {
    stage: "starting" | "out" | "connecting" | "greeting" | "resuming" | "online" | "ended";
    since: number;
    tries: number;
    nextTry: number;
    code: Code;
    detail?: string;
    ping: number;
    returning?: boolean;
}
export interface Ticket {
    id: bigint;
    since: number;
    queue: string;
    mode: string;
    stake: number;
    hands: number;
    progress?: Progress;
}
export interface Unqueued {
    code: Code;
}
/** The own move that waits for its answer, so that a screen can show it as done. */
export interface Sending {
    answer?: Answer;
    autoPlay?: boolean;
    since: number;
    unsure: boolean;
}
/** Something to tell the player. */
export interface Notice {
    id: number;
    code: Code;
    about: "login" | "queue" | "room" | "move" | "table" | "other";
    floor?: number;
    points?: number;
    detail?: string;
    game?: string;
    at: number;
}
export interface Wish {
    queue: string;
    mode?: string;
    stake?: number;
    hands?: number;
}
export type MatchWish = Omit<Wish, "stake">;
/** The opponents (players, names, linkSeats), the play as in a room or by a correspondence queue, and whether it is rated. */
export type ChallengeWish = Omit<MessageInitShape<typeof ChallengeSendRequestSchema>, "$typeName" | "$unknown" | "key">;
export type ChallengeAsk = "show" | "accept" | "decline" | "withdraw";
/** A challenge's id serves only a player whom it names, or who has a seat in it. */
export type ChallengeRef = {
    id: bigint;
} | {
    link: string;
};
/** Text or an emote posts a message, a report reports one, and anything else fetches those after a number. */
export type MatchTalk = Partial<Omit<TalkRequest, "$typeName" | "$unknown">>;
/** What the table decides without the game. "declineDraw" also withdraws the own offer. "resign" gives up the round, but stays for its result. */
export type TableAct = "resign" | "offerDraw" | "acceptDraw" | "declineDraw" | "abort" | "sitOut" | "sitIn" | "changeTable";
/** Receives the server's reason for a rejection, before the call returns its code. */
export type Explain = (detail: string) => void;
/** Outcomes are codes: OK or why not. A refusal is a notice too, except where it says otherwise. */
export interface Client {
    /** Calls run with the present state at once and with each new one; ends by the function that it returns. */
    subscribe(run: (state: ClientState) => void): () => void;
    readonly state: ClientState;
    /** A new guest; the cookie is set, and the session begins. */
    guest(name: string): Promise<Code>;
    /** Goes on as who the cookie says: at the start, and from the front door. TOKEN_INVALID = nobody, without a notice. */
    resume(): Promise<Code>;
    /**
     * Comes in as an account: by its password, by a recovery code, or by a new one, which a guest becomes who is here.
     * No refusal is a notice. On a page only.
     */
    enter(how: "login" | "register" | "recover", request: {
        name: string;
        password: string;
        code?: string;
    }): Promise<Code>;
    /** Logs in with a JWT from the cluster's identity provider. On a page, `link` makes the current guest that account. */
    enter(how: "oidc", request: {
        idToken: string;
        link?: boolean;
    }): Promise<Code>;
    /** Reads the own account, or changes it: what it is answered, or Refused. On a page only. */
    mine<What extends keyof Mine>(what: What, request?: object): Promise<Mine[What]>;
    logout(): Promise<Code>;
    /** After SUPERSEDED, or on standby: takes the session from the other tab or device. */
    takeOver(): void;
    /** Connects now instead of at connection.nextTry. */
    now(): void;
    /** Keeps state.queues fresh until the function that it returns is called; also for who is not logged in. */
    watchQueues(): () => void;
    join(wish: Wish, explain?: Explain): Promise<Code>;
    /** Also stops an unanswered join, which then returns NO_TICKET. AT_TABLE = a table was found just then, and the player is taken there. */
    cancel(explain?: Explain): Promise<Code>;
    /**
     * Does something about rooms: room("create", { play }), room("enter", { code }), room("seat", { seat }), room("publish", { listed }), …
     * What comes of it is state.room. While the room's open table runs, "enter" takes a seat there, and room("sit", {}) does so again.
     */
    room<What extends RoomAsk>(what: What, words: RoomWords<What>, explain?: Explain): Promise<Code>;
    /**
     * Lists the player's correspondence matches, tickets and challenges. The notices "matchChanged", "matchNews" and "challengeChanged" say when
     * to ask again. It throws Refused, like all calls down to dismissMatch.
     */
    matches(): Promise<MatchListReply>;
    /** Lists a page of finished matches, seen or not, from the newest. `before` is the id of the last one on the previous page. */
    finishedMatches(before?: bigint): Promise<Match[]>;
    /** Returns one of them. */
    finishedMatch(id: bigint): Promise<Match | undefined>;
    /** Enters a correspondence queue and returns the ticket, which outlives the connection. After the signal, an unanswered join throws NO_TICKET. */
    joinMatch(wish: MatchWish, signal?: AbortSignal): Promise<bigint>;
    cancelMatch(ticket: bigint): Promise<void>;
    /** Challenges players to a correspondence match, or creates a link. Retries yield one challenge. */
    sendChallenge(wish: ChallengeWish): Promise<Challenge>;
    /** Challenges the players of a finished match, or accepts the rematch that one of them has sent. */
    challengeRematch(match: bigint): Promise<Challenge>;
    /** Shows or answers a challenge. The state STARTED after "decline" or "withdraw" means that the call came too late. */
    challenge(what: ChallengeAsk, which: ChallengeRef): Promise<Challenge>;
    /** Removes an ended challenge from the list. */
    dismissChallenge(id: bigint): Promise<void>;
    /** The number of the last event that `state.table` shows, for TalkRequest.seen. */
    readonly seen?: bigint;
    /** Is table.talk for a match that is open or finished. A message is posted once, and fetching marks the messages as read. */
    talkInMatch(match: bigint, talk: MatchTalk): Promise<TalkReply>;
    /** Removes a finished match from the list. */
    dismissMatch(id: bigint): Promise<void>;
    /**
     * Makes a match, or its result, state.table. Meanwhile the player is absent from a live table, and a new live table closes
     * the match. No refusal is a notice. NOT_SENT = it was closed before it had loaded.
     */
    openMatch(id: bigint, explain?: Explain): Promise<Code>;
    /** Closes the open match without resigning, and returns to the live table if there is one. */
    closeMatch(): void;
    /** Answers state.table.question. PROMPT_GONE (somebody else's answer closed it) is no notice. */
    answer(answer: Answer): Promise<Code>;
    /** Answers state.table.question in a JSON game. A rejection is thrown as Refused, with the game's reason as its detail. */
    play(move: unknown): Promise<void>;
    /** Sends a JSON value as a signal at state.table, and returns whether that was possible. A value that cannot be sent is thrown as Refused. */
    signal(value: unknown, keep?: boolean): boolean;
    /** Voids the player's kept signals, and returns whether that was possible. */
    clearSignals(): boolean;
    /** Calls run with the hand's kept signals so far, and then with all news about signals, until the function that it returns is called. */
    listenToSignals(run: (news: SignalNews) => void): () => void;
    /** Calls the custom RPC app.NAME once, without retries, and returns its JSON result. A rejection is thrown as Refused. */
    app(name: string, argument?: unknown, options?: {
        idempotencyKey?: string;
    }): Promise<unknown>;
    /** Gomoku: a stone, or without a point to resign. */
    place(point?: {
        x: number;
        y: number;
    }): Promise<Code>;
    /** What the strong bot would answer to state.table.question, and why: in practice only, else undefined. */
    hint(): Promise<Hint | undefined>;
    autoPlay(on: boolean): Promise<Code>;
    /** Does not need the rest of the pause before the next hand. */
    ready(): Promise<Code>;
    /** Except for "resign", affects no clock, prompt or move in flight. model/offers.ts says what is possible; anything else gets NOT_OFFERED. */
    act(what: TableAct, explain?: Explain): Promise<Code>;
    /**
     * Leaves a table that has ended, a finished seat or an open table, which removes state.table. The result of a correspondence match
     * that has ended then counts as seen.
     */
    leave(explain?: Explain): Promise<Code>;
    /** Gives up the round and leaves the table; a practice round ends at once. After a refusal state.table is back. Where leave is possible, it only leaves. */
    resign(explain?: Explain): Promise<Code>;
    /** Complains about who sits at a seat, to whoever runs the cluster; no refusal is a notice. */
    report(seat: number, text: string): Promise<Code>;
    profile(): Promise<ProfileReply>;
    /** Own settled hands, newest first, before the line of this id. */
    hands(limit: number, before?: bigint): Promise<HandLine[]>;
    /** Places on a leaderboard, as BoardRequest asks for them. */
    board(about: {
        board?: string;
        mode?: string;
        from?: number;
        limit?: number;
        around?: number;
        among?: string;
        before?: number;
    }): Promise<BoardReply>;
    /** Checks the revealed deals of state.table against what this seat was told. */
    verify(): Promise<Verdict[]>;
    /**
     * Calls a method of which this client knows nothing, with messages that the caller brings, so that only who needs them loads them: proto/people.
     * It must be idempotent. A refusal is thrown, see Refused.
     */
    ask<Q extends DescMessage, R extends DescMessage>(method: string, request: Q, about: MessageInitShape<Q>, reply: R, table?: bigint): Promise<MessageShape<R>>;
    /** Calls run with what people say and do, until the function that it returns is called. It may be lost: "missed" says so. */
    listen(run: (told: Told) => void): () => void;
    /** Takes a notice away. */
    dismiss(id: number): void;
    dismissRoundResult(): void;
    /** Ends the session. Every open call fails, and subscribers get the last state. */
    close(): void;
}
export type Told = WireNotice["body"];
export type { Hint, Verdict };
export { openClient, type Options } from "./open.js";
