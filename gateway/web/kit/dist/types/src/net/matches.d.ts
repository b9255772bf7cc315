import type { DescMessage, MessageInitShape, MessageShape } from "@bufbuild/protobuf";
import { type Challenge, type Match, type MatchListReply } from "../proto/matches.js";
import { type TalkReply } from "../proto/pkg/wire/wirepb/chat_pb.js";
import { Code, type TableView } from "../proto/wire.js";
import type { ChallengeAsk, ChallengeRef, ChallengeWish, MatchTalk, MatchWish } from "./client.js";
/** Sends an idempotent call until its answer is definite, and throws a rejection. */
type Repeat = <Q extends DescMessage, R extends DescMessage>(method: string, request: Q, about: MessageInitShape<Q>, reply: R, signal?: AbortSignal) => Promise<MessageShape<R>>;
export declare class Matches {
    private readonly repeat;
    private readonly dismissed;
    constructor(repeat: Repeat);
    list(): Promise<MatchListReply>;
    finished(before: bigint): Promise<Match[]>;
    summary(id: bigint): Promise<Match | undefined>;
    /** Every retry has the same key, so a lost reply cannot lead to a second ticket. */
    join({ queue, mode, hands }: MatchWish, signal?: AbortSignal): Promise<bigint>;
    cancel(ticket: bigint): Promise<void>;
    sendChallenge(wish: ChallengeWish): Promise<Challenge>;
    challengeRematch(id: bigint): Promise<Challenge>;
    challenge(what: ChallengeAsk, which: ChallengeRef): Promise<Challenge>;
    dismissChallenge(id: bigint): Promise<void>;
    private challengeCall;
    talk(id: bigint, talk: MatchTalk): Promise<TalkReply>;
    /** Hides a result at once, and marks it as seen when `left` resolves to OK. */
    dismiss(id: bigint, left?: Promise<Code>): Promise<void>;
    /** Returns the table of an open match, 0 if it has none at the moment, or the final view of a finished match. */
    locate(id: bigint): Promise<bigint | TableView>;
}
/** The match that the client shows. Its table can change, because a restore continues it at a new one. */
export declare class OpenMatch {
    readonly id: bigint;
    /** The live table that the player had when opening the match; 0 = none. */
    readonly bound: bigint;
    private readonly on;
    /** The table to attach to; 0 = none, undefined = the live table stays until the match is found. */
    table: bigint | undefined;
    /** Resolves once the match is shown, or with the reason why it will not be. */
    readonly opened: Promise<Code>;
    settled: boolean;
    private resolve;
    private searches;
    private misses;
    private timer;
    constructor(id: bigint, 
    /** The live table that the player had when opening the match; 0 = none. */
    bound: bigint, on: {
        locate(): Promise<bigint | TableView>;
        found(at: bigint | TableView): void;
        failed(err: unknown): void;
    });
    /** Looks for the match, after a pause that grows while the searches lead nowhere. */
    search(): void;
    /** Ends the search, and resolves `opened` unless it has been resolved. */
    settle(code: Code): void;
    private stop;
}
export {};
