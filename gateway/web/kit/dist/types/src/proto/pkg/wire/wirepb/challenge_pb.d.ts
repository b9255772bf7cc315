import type { GenEnum, GenFile, GenMessage } from "@bufbuild/protobuf/codegenv2";
import type { RoomPlay } from "./room_pb.js";
import type { ChallengeChanged_Kind } from "./table_pb.js";
import type { Message } from "@bufbuild/protobuf";
/**
 * Describes the file pkg/wire/wirepb/challenge.proto.
 */
export declare const file_pkg_wire_wirepb_challenge: GenFile;
/**
 * Challenge is a proposed correspondence match.
 *
 * @generated from message teahouse.v1.Challenge
 */
export type Challenge = Message<"teahouse.v1.Challenge"> & {
    /**
     * @generated from field: uint64 id = 1;
     */
    id: bigint;
    /**
     * @generated from field: teahouse.v1.Challenge.State state = 2;
     */
    state: Challenge_State;
    /**
     * the challenger's comes first; the match draws its own order
     *
     * @generated from field: repeated teahouse.v1.ChallengeSeat seats = 3;
     */
    seats: ChallengeSeat[];
    /**
     * the game, its complete rules and the times
     *
     * @generated from field: teahouse.v1.RoomPlay play = 4;
     */
    play?: RoomPlay | undefined;
    /**
     * @generated from field: bool rated = 5;
     */
    rated: boolean;
    /**
     * sent only to the challenger: the secret with which a player takes a free seat; the web client shows it at /challenge/LINK
     *
     * @generated from field: string link = 6;
     */
    link: string;
    /**
     * @generated from field: int64 expires_unix_ms = 7;
     */
    expiresUnixMs: bigint;
    /**
     * Match.id of the match that it repeats; 0 = none
     *
     * @generated from field: uint64 rematch = 8;
     */
    rematch: bigint;
    /**
     * with STARTED: Match.id; 0 = not known yet
     *
     * @generated from field: uint64 match = 9;
     */
    match: bigint;
    /**
     * with ENDED: DECLINED, WITHDRAWN or EXPIRED; unspecified = the match could not start
     *
     * @generated from field: teahouse.v1.ChallengeChanged.Kind outcome = 10;
     */
    outcome: ChallengeChanged_Kind;
    /**
     * the player that has declined or withdrawn it; 0 = none, as after an operator's withdrawal
     *
     * @generated from field: uint64 ended_by = 11;
     */
    endedBy: bigint;
};
/**
 * Describes the message teahouse.v1.Challenge.
 * Use `create(ChallengeSchema)` to create a new message.
 */
export declare const ChallengeSchema: GenMessage<Challenge>;
/**
 * @generated from enum teahouse.v1.Challenge.State
 */
export declare enum Challenge_State {
    /**
     * @generated from enum value: STATE_UNSPECIFIED = 0;
     */
    STATE_UNSPECIFIED = 0,
    /**
     * @generated from enum value: WAITING = 1;
     */
    WAITING = 1,
    /**
     * all seats have accepted, and MatchChanged announces the match
     *
     * @generated from enum value: STARTED = 2;
     */
    STARTED = 2,
    /**
     * declined, withdrawn or expired
     *
     * @generated from enum value: ENDED = 3;
     */
    ENDED = 3
}
/**
 * Describes the enum teahouse.v1.Challenge.State.
 */
export declare const Challenge_StateSchema: GenEnum<Challenge_State>;
/**
 * @generated from message teahouse.v1.ChallengeSeat
 */
export type ChallengeSeat = Message<"teahouse.v1.ChallengeSeat"> & {
    /**
     * 0 = free for a player with the link
     *
     * @generated from field: uint64 player = 1;
     */
    player: bigint;
    /**
     * @generated from field: string name = 2;
     */
    name: string;
    /**
     * @generated from field: bool accepted = 3;
     */
    accepted: boolean;
    /**
     * as in SeatInfo
     *
     * @generated from field: int64 rating = 4;
     */
    rating: bigint;
};
/**
 * Describes the message teahouse.v1.ChallengeSeat.
 * Use `create(ChallengeSeatSchema)` to create a new message.
 */
export declare const ChallengeSeatSchema: GenMessage<ChallengeSeat>;
/**
 * @generated from message teahouse.v1.ChallengeSendRequest
 */
export type ChallengeSendRequest = Message<"teahouse.v1.ChallengeSendRequest"> & {
    /**
     * as in MatchJoinRequest
     *
     * @generated from field: fixed64 key = 1;
     */
    key: bigint;
    /**
     * opponents by id
     *
     * @generated from field: repeated uint64 players = 2;
     */
    players: bigint[];
    /**
     * opponents by the name of their account
     *
     * @generated from field: repeated string names = 3;
     */
    names: string[];
    /**
     * number of further opponents, who accept with the link
     *
     * @generated from field: uint32 link_seats = 4;
     */
    linkSeats: number;
    /**
     * Either the game, rules, hands, times, data and spectators, as in a private room; or queue, mode, hands and spectators, in which case the
     * other settings come from that correspondence queue.
     *
     * @generated from field: teahouse.v1.RoomPlay play = 5;
     */
    play?: RoomPlay | undefined;
    /**
     * needs accounts, and a queue with QueueInfo.rated_challenges
     *
     * @generated from field: bool rated = 6;
     */
    rated: boolean;
};
/**
 * Describes the message teahouse.v1.ChallengeSendRequest.
 * Use `create(ChallengeSendRequestSchema)` to create a new message.
 */
export declare const ChallengeSendRequestSchema: GenMessage<ChallengeSendRequest>;
/**
 * @generated from message teahouse.v1.MatchRematchRequest
 */
export type MatchRematchRequest = Message<"teahouse.v1.MatchRematchRequest"> & {
    /**
     * as in MatchJoinRequest
     *
     * @generated from field: fixed64 key = 1;
     */
    key: bigint;
    /**
     * Match.id
     *
     * @generated from field: uint64 id = 2;
     */
    id: bigint;
};
/**
 * Describes the message teahouse.v1.MatchRematchRequest.
 * Use `create(MatchRematchRequestSchema)` to create a new message.
 */
export declare const MatchRematchRequestSchema: GenMessage<MatchRematchRequest>;
/**
 * ChallengeRequest identifies a challenge by id or by link.
 *
 * @generated from message teahouse.v1.ChallengeRequest
 */
export type ChallengeRequest = Message<"teahouse.v1.ChallengeRequest"> & {
    /**
     * only for a player that the challenge names or that has a seat in it
     *
     * @generated from field: uint64 id = 1;
     */
    id: bigint;
    /**
     * @generated from field: string link = 2;
     */
    link: string;
};
/**
 * Describes the message teahouse.v1.ChallengeRequest.
 * Use `create(ChallengeRequestSchema)` to create a new message.
 */
export declare const ChallengeRequestSchema: GenMessage<ChallengeRequest>;
/**
 * @generated from message teahouse.v1.ChallengeReply
 */
export type ChallengeReply = Message<"teahouse.v1.ChallengeReply"> & {
    /**
     * @generated from field: teahouse.v1.Challenge challenge = 1;
     */
    challenge?: Challenge | undefined;
};
/**
 * Describes the message teahouse.v1.ChallengeReply.
 * Use `create(ChallengeReplySchema)` to create a new message.
 */
export declare const ChallengeReplySchema: GenMessage<ChallengeReply>;
