import type { ChallengeRef, ChallengeWish, MatchWish } from "../src/net/client.js";
import { type Challenge as WireChallenge } from "../src/proto/matches.js";
import { type ChallengeChanged } from "../src/proto/wire.js";
import { type RoomSettings } from "./room.js";
/** Give either `settings` or `queue`, and at least one opponent. */
export interface ChallengeRequest {
    /** Opponents by id. */
    players?: (bigint | string)[];
    /** Opponents by the name of their account. */
    names?: string[];
    /** The number of further opponents, who accept with the link. */
    linkSeats?: number;
    /** The game, its rules and times, as in a private room. */
    settings?: RoomSettings;
    /** A correspondence queue from which to take them. */
    queue?: string | (MatchWish & Pick<RoomSettings, "watchDelayS">);
    /** Needs accounts, and a queue with `ratedChallenges`. */
    rated?: boolean;
}
export interface Challenge {
    id: bigint;
    /** "ended": declined, withdrawn or expired. */
    state: "waiting" | "started" | "ended";
    /** The challenger's comes first. `player` is 0 for a seat that the link has yet to fill, and `rating` is 0 if it is unknown. */
    seats: {
        player: bigint;
        name: string;
        accepted: boolean;
        rating: number;
    }[];
    title: string;
    settings: RoomSettings;
    queue?: string;
    rated: boolean;
    /** The secret with which a player takes a free seat. Only the challenger gets it. */
    link?: string;
    /** Unix time in milliseconds. */
    expiresAt: number;
    /** The id of the match that it repeats. */
    rematch?: bigint;
    /** The id of the match that it has started, once that is known. */
    match?: bigint;
    /** How it has ended. */
    outcome?: "declined" | "withdrawn" | "expired";
    /** The player that has declined or withdrawn it, unless an operator has. */
    endedBy?: bigint;
}
export interface ChallengeNotice {
    kind: "received" | "accepted" | "declined" | "withdrawn" | "expired";
    id: bigint;
    /** Absent with "expired". */
    by?: {
        player: bigint;
        name: string;
    };
    /** The game's name for players. */
    title: string;
}
export declare function wishOf(request: ChallengeRequest): ChallengeWish;
export declare const refOf: (which: bigint | string | {
    link: string;
}) => ChallengeRef;
export declare function challengeOf({ id, state, seats, play, rated, link, expiresUnixMs, rematch, match, outcome, endedBy }: WireChallenge): Challenge;
/** Returns undefined for a kind of notice that this version does not know. */
export declare function challengeNoticeOf({ kind, id, by, title }: ChallengeChanged): ChallengeNotice | undefined;
