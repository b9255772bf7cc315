import type { GenFile, GenMessage } from "@bufbuild/protobuf/codegenv2";
import type { AutoPlayChanged, HandEnded, Opened } from "./table_pb.js";
import type { Message } from "@bufbuild/protobuf";
/**
 * Describes the file pkg/wire/wirepb/replay.proto.
 */
export declare const file_pkg_wire_wirepb_replay: GenFile;
/**
 * @generated from message teahouse.v1.EventsRequest
 */
export type EventsRequest = Message<"teahouse.v1.EventsRequest"> & {
    /**
     * @generated from field: uint64 table = 1;
     */
    table: bigint;
    /**
     * @generated from field: uint32 hand = 2;
     */
    hand: number;
    /**
     * index of the first event to return, from 0
     *
     * @generated from field: uint32 from = 3;
     */
    from: number;
    /**
     * 1 = allow SeatsTold.delta; it must be the same for all pages of a hand
     *
     * @generated from field: optional uint32 deltas = 4;
     */
    deltas?: number | undefined;
    /**
     * return only the events that the caller's seat received, which are available while the round runs
     *
     * @generated from field: bool own_seat = 5;
     */
    ownSeat: boolean;
};
/**
 * Describes the message teahouse.v1.EventsRequest.
 * Use `create(EventsRequestSchema)` to create a new message.
 */
export declare const EventsRequestSchema: GenMessage<EventsRequest>;
/**
 * @generated from message teahouse.v1.EventsReply
 */
export type EventsReply = Message<"teahouse.v1.EventsReply"> & {
    /**
     * set only when the reply starts at the first event
     *
     * @generated from field: teahouse.v1.HandInfo hand = 1;
     */
    hand?: HandInfo | undefined;
    /**
     * total number of events in the hand
     *
     * @generated from field: uint32 total = 2;
     */
    total: number;
    /**
     * at most 200
     *
     * @generated from field: repeated teahouse.v1.HandEvent events = 3;
     */
    events: HandEvent[];
};
/**
 * Describes the message teahouse.v1.EventsReply.
 * Use `create(EventsReplySchema)` to create a new message.
 */
export declare const EventsReplySchema: GenMessage<EventsReply>;
/**
 * HandInfo describes the hand as a whole.
 *
 * @generated from message teahouse.v1.HandInfo
 */
export type HandInfo = Message<"teahouse.v1.HandInfo"> & {
    /**
     * @generated from field: uint64 table = 1;
     */
    table: bigint;
    /**
     * @generated from field: uint32 hand = 2;
     */
    hand: number;
    /**
     * game, rules, seats
     *
     * @generated from field: teahouse.v1.Opened opened = 3;
     */
    opened?: Opened | undefined;
    /**
     * @generated from field: uint32 dealer = 4;
     */
    dealer: number;
    /**
     * by seat, with the table's stake
     *
     * @generated from field: repeated int64 scores = 5;
     */
    scores: bigint[];
    /**
     * round totals, including this hand
     *
     * @generated from field: repeated int64 totals = 6;
     */
    totals: bigint[];
    /**
     * as HandEnded.game
     *
     * @generated from field: bytes summary = 7;
     */
    summary: Uint8Array;
    /**
     * 1 + the caller's seat, or through a link to a partial hand the sharer's; 0 = none
     *
     * @generated from field: uint32 seat = 8;
     */
    seat: number;
    /**
     * only that seat's events: the game has no open replays, or own_seat was set
     *
     * @generated from field: bool partial = 9;
     */
    partial: boolean;
};
/**
 * Describes the message teahouse.v1.HandInfo.
 * Use `create(HandInfoSchema)` to create a new message.
 */
export declare const HandInfoSchema: GenMessage<HandInfo>;
/**
 * HandEvent is one event in each seat's version. Together the versions reveal everything. A seat's view at
 * any moment follows from its events so far, as at a live table. An event above 60 KiB is split into one
 * event per version, and at the start of a hand an empty event precedes these.
 *
 * @generated from message teahouse.v1.HandEvent
 */
export type HandEvent = Message<"teahouse.v1.HandEvent"> & {
    /**
     * time since the deal
     *
     * @generated from field: uint32 at_ms = 1;
     */
    atMs: number;
    /**
     * The step that caused the event: the deal is 0, and each answer or timeout adds one. Events of one step
     * are simultaneous.
     *
     * @generated from field: uint32 step = 2;
     */
    step: number;
    /**
     * seats that are not listed received nothing
     *
     * @generated from field: repeated teahouse.v1.SeatsTold told = 3;
     */
    told: SeatsTold[];
    /**
     * set instead of told
     *
     * @generated from field: teahouse.v1.AutoPlayChanged auto_play = 4;
     */
    autoPlay?: AutoPlayChanged | undefined;
};
/**
 * Describes the message teahouse.v1.HandEvent.
 * Use `create(HandEventSchema)` to create a new message.
 */
export declare const HandEventSchema: GenMessage<HandEvent>;
/**
 * @generated from message teahouse.v1.SeatsTold
 */
export type SeatsTold = Message<"teahouse.v1.SeatsTold"> & {
    /**
     * empty = all seats
     *
     * @generated from field: repeated uint32 seats = 1;
     */
    seats: number[];
    /**
     * as TableEvent.game
     *
     * @generated from field: bytes game = 2;
     */
    game: Uint8Array;
    /**
     * Replaces game: a view delta against the previous payload of the first of these seats, or against nothing.
     *
     * @generated from field: optional bytes delta = 3;
     */
    delta?: Uint8Array | undefined;
};
/**
 * Describes the message teahouse.v1.SeatsTold.
 * Use `create(SeatsToldSchema)` to create a new message.
 */
export declare const SeatsToldSchema: GenMessage<SeatsTold>;
/**
 * @generated from message teahouse.v1.ShareRequest
 */
export type ShareRequest = Message<"teahouse.v1.ShareRequest"> & {
    /**
     * @generated from field: uint64 table = 1;
     */
    table: bigint;
    /**
     * @generated from field: uint32 hand = 2;
     */
    hand: number;
};
/**
 * Describes the message teahouse.v1.ShareRequest.
 * Use `create(ShareRequestSchema)` to create a new message.
 */
export declare const ShareRequestSchema: GenMessage<ShareRequest>;
/**
 * @generated from message teahouse.v1.ShareReply
 */
export type ShareReply = Message<"teahouse.v1.ShareReply"> & {
    /**
     * the browser client shows the hand at /r/LINK?step=74&seat=2
     *
     * @generated from field: string link = 1;
     */
    link: string;
    /**
     * see HideRequest
     *
     * @generated from field: bool hidden = 2;
     */
    hidden: boolean;
    /**
     * the player is at the limit, so the next link will revoke the oldest
     *
     * @generated from field: bool full = 3;
     */
    full: boolean;
    /**
     * this link revoked the oldest
     *
     * @generated from field: bool ended = 4;
     */
    ended: boolean;
};
/**
 * Describes the message teahouse.v1.ShareReply.
 * Use `create(ShareReplySchema)` to create a new message.
 */
export declare const ShareReplySchema: GenMessage<ShareReply>;
/**
 * @generated from message teahouse.v1.LinksRequest
 */
export type LinksRequest = Message<"teahouse.v1.LinksRequest"> & {};
/**
 * Describes the message teahouse.v1.LinksRequest.
 * Use `create(LinksRequestSchema)` to create a new message.
 */
export declare const LinksRequestSchema: GenMessage<LinksRequest>;
/**
 * @generated from message teahouse.v1.LinksReply
 */
export type LinksReply = Message<"teahouse.v1.LinksReply"> & {
    /**
     * newest first
     *
     * @generated from field: repeated teahouse.v1.Link links = 1;
     */
    links: Link[];
    /**
     * see HideRequest
     *
     * @generated from field: bool hidden = 2;
     */
    hidden: boolean;
};
/**
 * Describes the message teahouse.v1.LinksReply.
 * Use `create(LinksReplySchema)` to create a new message.
 */
export declare const LinksReplySchema: GenMessage<LinksReply>;
/**
 * Link is a share link created by archive.share.
 *
 * @generated from message teahouse.v1.Link
 */
export type Link = Message<"teahouse.v1.Link"> & {
    /**
     * @generated from field: string link = 1;
     */
    link: string;
    /**
     * @generated from field: uint64 table = 2;
     */
    table: bigint;
    /**
     * @generated from field: uint32 hand = 3;
     */
    hand: number;
    /**
     * Unix time in milliseconds
     *
     * @generated from field: int64 time_ms = 4;
     */
    timeMs: bigint;
};
/**
 * Describes the message teahouse.v1.Link.
 * Use `create(LinkSchema)` to create a new message.
 */
export declare const LinkSchema: GenMessage<Link>;
/**
 * @generated from message teahouse.v1.UnshareRequest
 */
export type UnshareRequest = Message<"teahouse.v1.UnshareRequest"> & {
    /**
     * @generated from field: string link = 1;
     */
    link: string;
};
/**
 * Describes the message teahouse.v1.UnshareRequest.
 * Use `create(UnshareRequestSchema)` to create a new message.
 */
export declare const UnshareRequestSchema: GenMessage<UnshareRequest>;
/**
 * @generated from message teahouse.v1.UnshareReply
 */
export type UnshareReply = Message<"teahouse.v1.UnshareReply"> & {};
/**
 * Describes the message teahouse.v1.UnshareReply.
 * Use `create(UnshareReplySchema)` to create a new message.
 */
export declare const UnshareReplySchema: GenMessage<UnshareReply>;
/**
 * @generated from message teahouse.v1.SharedRequest
 */
export type SharedRequest = Message<"teahouse.v1.SharedRequest"> & {
    /**
     * @generated from field: string link = 1;
     */
    link: string;
    /**
     * as in EventsRequest
     *
     * @generated from field: uint32 from = 2;
     */
    from: number;
    /**
     * as in EventsRequest
     *
     * @generated from field: optional uint32 deltas = 3;
     */
    deltas?: number | undefined;
};
/**
 * Describes the message teahouse.v1.SharedRequest.
 * Use `create(SharedRequestSchema)` to create a new message.
 */
export declare const SharedRequestSchema: GenMessage<SharedRequest>;
/**
 * @generated from message teahouse.v1.HideRequest
 */
export type HideRequest = Message<"teahouse.v1.HideRequest"> & {
    /**
     * hide the player's name in hands that others share
     *
     * @generated from field: bool hidden = 1;
     */
    hidden: boolean;
};
/**
 * Describes the message teahouse.v1.HideRequest.
 * Use `create(HideRequestSchema)` to create a new message.
 */
export declare const HideRequestSchema: GenMessage<HideRequest>;
/**
 * @generated from message teahouse.v1.HideReply
 */
export type HideReply = Message<"teahouse.v1.HideReply"> & {};
/**
 * Describes the message teahouse.v1.HideReply.
 * Use `create(HideReplySchema)` to create a new message.
 */
export declare const HideReplySchema: GenMessage<HideReply>;
/**
 * @generated from message teahouse.v1.AnalyseRequest
 */
export type AnalyseRequest = Message<"teahouse.v1.AnalyseRequest"> & {
    /**
     * @generated from field: uint64 table = 1;
     */
    table: bigint;
    /**
     * @generated from field: uint32 hand = 2;
     */
    hand: number;
    /**
     * 1 + the seat to analyze; 0 = the caller's
     *
     * @generated from field: uint32 seat = 3;
     */
    seat: number;
};
/**
 * Describes the message teahouse.v1.AnalyseRequest.
 * Use `create(AnalyseRequestSchema)` to create a new message.
 */
export declare const AnalyseRequestSchema: GenMessage<AnalyseRequest>;
/**
 * @generated from message teahouse.v1.AnalyseReply
 */
export type AnalyseReply = Message<"teahouse.v1.AnalyseReply"> & {
    /**
     * mean rating of the seat's answers relative to the best ones, per mille
     *
     * @generated from field: uint32 accuracy = 1;
     */
    accuracy: number;
    /**
     * number of answers that had alternatives; 0 = accuracy is undefined
     *
     * @generated from field: uint32 choices = 2;
     */
    choices: number;
    /**
     * @generated from field: repeated teahouse.v1.Judgement judgements = 3;
     */
    judgements: Judgement[];
};
/**
 * Describes the message teahouse.v1.AnalyseReply.
 * Use `create(AnalyseReplySchema)` to create a new message.
 */
export declare const AnalyseReplySchema: GenMessage<AnalyseReply>;
/**
 * Judgement is the strong bot's rating of one answer.
 *
 * @generated from message teahouse.v1.Judgement
 */
export type Judgement = Message<"teahouse.v1.Judgement"> & {
    /**
     * the answer's HandEvent.step
     *
     * @generated from field: uint32 step = 1;
     */
    step: number;
    /**
     * 1 to 3 = rank among the hand's costliest answers; 0 = not among them
     *
     * @generated from field: uint32 worst = 2;
     */
    worst: number;
    /**
     * the game's review message
     *
     * @generated from field: bytes game = 3;
     */
    game: Uint8Array;
};
/**
 * Describes the message teahouse.v1.Judgement.
 * Use `create(JudgementSchema)` to create a new message.
 */
export declare const JudgementSchema: GenMessage<Judgement>;
/**
 * @generated from message teahouse.v1.AgainRequest
 */
export type AgainRequest = Message<"teahouse.v1.AgainRequest"> & {
    /**
     * @generated from field: uint64 table = 1;
     */
    table: bigint;
    /**
     * @generated from field: uint32 hand = 2;
     */
    hand: number;
    /**
     * 1 + the seat to play; 0 = the caller's
     *
     * @generated from field: uint32 seat = 3;
     */
    seat: number;
    /**
     * resume before the answer with this HandEvent.step
     *
     * @generated from field: uint32 step = 4;
     */
    step: number;
    /**
     * all of the player's answers since then, each as MoveRequest.move
     *
     * @generated from field: repeated bytes moves = 5;
     */
    moves: Uint8Array[];
};
/**
 * Describes the message teahouse.v1.AgainRequest.
 * Use `create(AgainRequestSchema)` to create a new message.
 */
export declare const AgainRequestSchema: GenMessage<AgainRequest>;
/**
 * AgainReply contains the events up to the player's next prompt or the end of the hand.
 *
 * @generated from message teahouse.v1.AgainReply
 */
export type AgainReply = Message<"teahouse.v1.AgainReply"> & {
    /**
     * if moves is empty: the starting position, as the payload of a SNAPSHOT
     *
     * @generated from field: bytes view = 1;
     */
    view: Uint8Array;
    /**
     * the game's events for this seat
     *
     * @generated from field: repeated bytes events = 2;
     */
    events: Uint8Array[];
    /**
     * as Prompt.game; empty = the hand is over
     *
     * @generated from field: bytes prompt = 3;
     */
    prompt: Uint8Array;
    /**
     * the strong bot's answer, as HintsReply.hint; empty = the game has no hints
     *
     * @generated from field: bytes hint = 4;
     */
    hint: Uint8Array;
    /**
     * @generated from field: teahouse.v1.HandEnded ended = 5;
     */
    ended?: HandEnded | undefined;
};
/**
 * Describes the message teahouse.v1.AgainReply.
 * Use `create(AgainReplySchema)` to create a new message.
 */
export declare const AgainReplySchema: GenMessage<AgainReply>;
/**
 * @generated from message teahouse.v1.UploadRequest
 */
export type UploadRequest = Message<"teahouse.v1.UploadRequest"> & {
    /**
     * The hand: a record from archive.hand, a JSON object with such a record in "record" (base64), or a game in
     * the format of `bench verify`.
     *
     * @generated from field: bytes file = 1;
     */
    file: Uint8Array;
};
/**
 * Describes the message teahouse.v1.UploadRequest.
 * Use `create(UploadRequestSchema)` to create a new message.
 */
export declare const UploadRequestSchema: GenMessage<UploadRequest>;
/**
 * @generated from message teahouse.v1.UploadReply
 */
export type UploadReply = Message<"teahouse.v1.UploadReply"> & {
    /**
     * with hand, identifies the upload like any played hand
     *
     * @generated from field: uint64 table = 1;
     */
    table: bigint;
    /**
     * @generated from field: uint32 hand = 2;
     */
    hand: number;
};
/**
 * Describes the message teahouse.v1.UploadReply.
 * Use `create(UploadReplySchema)` to create a new message.
 */
export declare const UploadReplySchema: GenMessage<UploadReply>;
