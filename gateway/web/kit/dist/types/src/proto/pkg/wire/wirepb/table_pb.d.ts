import type { GenEnum, GenFile, GenMessage } from "@bufbuild/protobuf/codegenv2";
import type { ChatLine, Said } from "./chat_pb.js";
import type { Code, Signal } from "./envelope_pb.js";
import type { Friend, Invited, Moderated, News, Person, Removed } from "./people_pb.js";
import type { Room, Screen } from "./room_pb.js";
import type { Message } from "@bufbuild/protobuf";
/**
 * Describes the file pkg/wire/wirepb/table.proto.
 */
export declare const file_pkg_wire_wirepb_table: GenFile;
/**
 * Notice is an unnumbered push that may be lost. For tickets and tables, queue.binding is authoritative.
 *
 * @generated from message teahouse.v1.Notice
 */
export type Notice = Message<"teahouse.v1.Notice"> & {
    /**
     * @generated from oneof teahouse.v1.Notice.body
     */
    body: {
        /**
         * @generated from field: teahouse.v1.Matched matched = 1;
         */
        value: Matched;
        case: "matched";
    } | {
        /**
         * @generated from field: teahouse.v1.Detached detached = 2;
         */
        value: Detached;
        case: "detached";
    } | {
        /**
         * @generated from field: teahouse.v1.Unqueued unqueued = 3;
         */
        value: Unqueued;
        case: "unqueued";
    } | {
        /**
         * @generated from field: teahouse.v1.Waiting waiting = 4;
         */
        value: Waiting;
        case: "waiting";
    } | {
        /**
         * @generated from field: teahouse.v1.Moving moving = 5;
         */
        value: Moving;
        case: "moving";
    } | {
        /**
         * @generated from field: teahouse.v1.Progress progress = 6;
         */
        value: Progress;
        case: "progress";
    } | {
        /**
         * @generated from field: teahouse.v1.Renewed renewed = 7;
         */
        value: Renewed;
        case: "renewed";
    } | {
        /**
         * @generated from field: teahouse.v1.Said said = 8;
         */
        value: Said;
        case: "said";
    } | {
        /**
         * @generated from field: teahouse.v1.Missed missed = 9;
         */
        value: Missed;
        case: "missed";
    } | {
        /**
         * the player's complete room, after each change
         *
         * @generated from field: teahouse.v1.Room room = 10;
         */
        value: Room;
        case: "room";
    } | {
        /**
         * the new state of a friend or friend request
         *
         * @generated from field: teahouse.v1.Friend friend = 11;
         */
        value: Friend;
        case: "friend";
    } | {
        /**
         * @generated from field: teahouse.v1.Invited invited = 12;
         */
        value: Invited;
        case: "invited";
    } | {
        /**
         * @generated from field: teahouse.v1.News news = 13;
         */
        value: News;
        case: "news";
    } | {
        /**
         * @generated from field: teahouse.v1.Maintenance maintenance = 14;
         */
        value: Maintenance;
        case: "maintenance";
    } | {
        /**
         * @generated from field: teahouse.v1.Watched watched = 15;
         */
        value: Watched;
        case: "watched";
    } | {
        /**
         * the playback state of the player's room
         *
         * @generated from field: teahouse.v1.Screen screen = 16;
         */
        value: Screen;
        case: "screen";
    } | {
        /**
         * @generated from field: teahouse.v1.Removed removed = 20;
         */
        value: Removed;
        case: "removed";
    } | {
        /**
         * @generated from field: teahouse.v1.Moderated moderated = 21;
         */
        value: Moderated;
        case: "moderated";
    } | {
        /**
         * @generated from field: teahouse.v1.MatchChanged match_changed = 22;
         */
        value: MatchChanged;
        case: "matchChanged";
    } | {
        /**
         * @generated from field: teahouse.v1.RoundResult round_result = 23;
         */
        value: RoundResult;
        case: "roundResult";
    } | {
        /**
         * @generated from field: teahouse.v1.RematchOffered rematch_offered = 24;
         */
        value: RematchOffered;
        case: "rematchOffered";
    } | {
        /**
         * @generated from field: teahouse.v1.ChallengeChanged challenge_changed = 25;
         */
        value: ChallengeChanged;
        case: "challengeChanged";
    } | {
        /**
         * @generated from field: teahouse.v1.MatchNews match_news = 26;
         */
        value: MatchNews;
        case: "matchNews";
    } | {
        /**
         * @generated from field: teahouse.v1.RematchDeclined rematch_declined = 27;
         */
        value: RematchDeclined;
        case: "rematchDeclined";
    } | {
        /**
         * @generated from field: teahouse.v1.Unplayable unplayable = 28;
         */
        value: Unplayable;
        case: "unplayable";
    } | {
        case: undefined;
        value?: undefined;
    };
};
/**
 * Describes the message teahouse.v1.Notice.
 * Use `create(NoticeSchema)` to create a new message.
 */
export declare const NoticeSchema: GenMessage<Notice>;
/**
 * MatchChanged reports news about a correspondence match or ticket, wherever the session is attached. match.list is authoritative.
 *
 * @generated from message teahouse.v1.MatchChanged
 */
export type MatchChanged = Message<"teahouse.v1.MatchChanged"> & {
    /**
     * @generated from field: teahouse.v1.MatchChanged.Kind kind = 1;
     */
    kind: MatchChanged_Kind;
    /**
     * id, table and deadline_unix_ms are as in Match
     *
     * @generated from field: uint64 id = 2;
     */
    id: bigint;
    /**
     * @generated from field: uint64 table = 3;
     */
    table: bigint;
    /**
     * with YOUR_TURN
     *
     * @generated from field: int64 deadline_unix_ms = 4;
     */
    deadlineUnixMs: bigint;
    /**
     * with STARTED or UNQUEUED; 0 = the match is not from a queue
     *
     * @generated from field: uint64 ticket = 5;
     */
    ticket: bigint;
    /**
     * with UNQUEUED: QUEUE_CLOSED, or WAS_AWAY if the ticket has expired
     *
     * @generated from field: teahouse.v1.Code code = 6;
     */
    code: Code;
};
/**
 * Describes the message teahouse.v1.MatchChanged.
 * Use `create(MatchChangedSchema)` to create a new message.
 */
export declare const MatchChangedSchema: GenMessage<MatchChanged>;
/**
 * @generated from enum teahouse.v1.MatchChanged.Kind
 */
export declare enum MatchChanged_Kind {
    /**
     * @generated from enum value: KIND_UNSPECIFIED = 0;
     */
    KIND_UNSPECIFIED = 0,
    /**
     * the match has been created, or restored at another table
     *
     * @generated from enum value: STARTED = 1;
     */
    STARTED = 1,
    /**
     * the player has a new prompt
     *
     * @generated from enum value: YOUR_TURN = 2;
     */
    YOUR_TURN = 2,
    /**
     * the result is in match.list
     *
     * @generated from enum value: FINISHED = 3;
     */
    FINISHED = 3,
    /**
     * the ticket has ended without a match
     *
     * @generated from enum value: UNQUEUED = 4;
     */
    UNQUEUED = 4
}
/**
 * Describes the enum teahouse.v1.MatchChanged.Kind.
 */
export declare const MatchChanged_KindSchema: GenEnum<MatchChanged_Kind>;
/**
 * MatchNews reports a chat message in a correspondence match to which the session is not attached, a draw offer, or that the
 * player is out of a match that continues. match.list is authoritative.
 *
 * @generated from message teahouse.v1.MatchNews
 */
export type MatchNews = Message<"teahouse.v1.MatchNews"> & {
    /**
     * Match.id
     *
     * @generated from field: uint64 id = 1;
     */
    id: bigint;
    /**
     * @generated from oneof teahouse.v1.MatchNews.body
     */
    body: {
        /**
         * @generated from field: teahouse.v1.ChatLine said = 2;
         */
        value: ChatLine;
        case: "said";
    } | {
        /**
         * @generated from field: teahouse.v1.Out out = 3;
         */
        value: Out;
        case: "out";
    } | {
        /**
         * always true
         *
         * @generated from field: bool draw_offered = 4;
         */
        value: boolean;
        case: "drawOffered";
    } | {
        case: undefined;
        value?: undefined;
    };
};
/**
 * Describes the message teahouse.v1.MatchNews.
 * Use `create(MatchNewsSchema)` to create a new message.
 */
export declare const MatchNewsSchema: GenMessage<MatchNews>;
/**
 * ChallengeChanged reports news about a challenge to its other players. match.list is authoritative.
 *
 * @generated from message teahouse.v1.ChallengeChanged
 */
export type ChallengeChanged = Message<"teahouse.v1.ChallengeChanged"> & {
    /**
     * @generated from field: teahouse.v1.ChallengeChanged.Kind kind = 1;
     */
    kind: ChallengeChanged_Kind;
    /**
     * Challenge.id
     *
     * @generated from field: uint64 id = 2;
     */
    id: bigint;
    /**
     * the player that has caused the change; absent with EXPIRED, or if no player has
     *
     * @generated from field: teahouse.v1.Person by = 3;
     */
    by?: Person | undefined;
    /**
     * the game's name for players
     *
     * @generated from field: string title = 4;
     */
    title: string;
};
/**
 * Describes the message teahouse.v1.ChallengeChanged.
 * Use `create(ChallengeChangedSchema)` to create a new message.
 */
export declare const ChallengeChangedSchema: GenMessage<ChallengeChanged>;
/**
 * @generated from enum teahouse.v1.ChallengeChanged.Kind
 */
export declare enum ChallengeChanged_Kind {
    /**
     * @generated from enum value: KIND_UNSPECIFIED = 0;
     */
    KIND_UNSPECIFIED = 0,
    /**
     * @generated from enum value: RECEIVED = 1;
     */
    RECEIVED = 1,
    /**
     * after the last seat, MatchChanged announces the match
     *
     * @generated from enum value: ACCEPTED = 2;
     */
    ACCEPTED = 2,
    /**
     * @generated from enum value: DECLINED = 3;
     */
    DECLINED = 3,
    /**
     * @generated from enum value: WITHDRAWN = 4;
     */
    WITHDRAWN = 4,
    /**
     * @generated from enum value: EXPIRED = 5;
     */
    EXPIRED = 5
}
/**
 * Describes the enum teahouse.v1.ChallengeChanged.Kind.
 */
export declare const ChallengeChanged_KindSchema: GenEnum<ChallengeChanged_Kind>;
/**
 * RoundResult reports the end of a round to a player that left it early with a finished seat. account.hands also has the place.
 *
 * @generated from message teahouse.v1.RoundResult
 */
export type RoundResult = Message<"teahouse.v1.RoundResult"> & {
    /**
     * @generated from field: uint64 table = 1;
     */
    table: bigint;
    /**
     * @generated from field: string game = 2;
     */
    game: string;
    /**
     * title and seats are as in Opened
     *
     * @generated from field: string title = 3;
     */
    title: string;
    /**
     * @generated from field: repeated teahouse.v1.SeatInfo seats = 4;
     */
    seats: SeatInfo[];
    /**
     * the receiver's seat
     *
     * @generated from field: uint32 seat = 5;
     */
    seat: number;
    /**
     * @generated from field: repeated int64 totals = 6;
     */
    totals: bigint[];
    /**
     * by seat, 1 = best; absent if the round was voided
     *
     * @generated from field: repeated uint32 places = 7;
     */
    places: number[];
    /**
     * @generated from field: bool voided = 8;
     */
    voided: boolean;
    /**
     * as in RoundEnded
     *
     * @generated from field: repeated teahouse.v1.SeatResult seat_results = 9;
     */
    seatResults: SeatResult[];
};
/**
 * Describes the message teahouse.v1.RoundResult.
 * Use `create(RoundResultSchema)` to create a new message.
 */
export declare const RoundResultSchema: GenMessage<RoundResult>;
/**
 * RematchOffered means that a player of the last table has called room.rematch. The same call accepts.
 *
 * @generated from message teahouse.v1.RematchOffered
 */
export type RematchOffered = Message<"teahouse.v1.RematchOffered"> & {
    /**
     * @generated from field: uint64 table = 1;
     */
    table: bigint;
    /**
     * @generated from field: teahouse.v1.Person by = 2;
     */
    by?: Person | undefined;
};
/**
 * Describes the message teahouse.v1.RematchOffered.
 * Use `create(RematchOfferedSchema)` to create a new message.
 */
export declare const RematchOfferedSchema: GenMessage<RematchOffered>;
/**
 * RematchDeclined means that a player of the last table will not come to its rematch.
 *
 * @generated from message teahouse.v1.RematchDeclined
 */
export type RematchDeclined = Message<"teahouse.v1.RematchDeclined"> & {
    /**
     * @generated from field: uint64 table = 1;
     */
    table: bigint;
    /**
     * @generated from field: uint64 player = 2;
     */
    player: bigint;
    /**
     * the player has gone on to another table, instead of calling room.decline
     *
     * @generated from field: bool left = 3;
     */
    left: boolean;
};
/**
 * Describes the message teahouse.v1.RematchDeclined.
 * Use `create(RematchDeclinedSchema)` to create a new message.
 */
export declare const RematchDeclinedSchema: GenMessage<RematchDeclined>;
/**
 * Watched delivers the next part of the latest hand to a spectator. If from exceeds the number of items that
 * the client has for this hand, there is a gap: call table.watch again, as after Missed.
 *
 * @generated from message teahouse.v1.Watched
 */
export type Watched = Message<"teahouse.v1.Watched"> & {
    /**
     * @generated from field: uint64 table = 1;
     */
    table: bigint;
    /**
     * when this changes, discard the items of the previous hand
     *
     * @generated from field: uint32 hand = 2;
     */
    hand: number;
    /**
     * number of this hand's items that precede these
     *
     * @generated from field: uint32 from = 3;
     */
    from: number;
    /**
     * @generated from field: repeated teahouse.v1.WatchedItem items = 4;
     */
    items: WatchedItem[];
    /**
     * the table has ended and nothing follows
     *
     * @generated from field: bool over = 5;
     */
    over: boolean;
    /**
     * spectator chat, which the table's players do not get; numbered separately, and may be repeated
     *
     * @generated from field: repeated teahouse.v1.ChatLine said = 6;
     */
    said: ChatLine[];
    /**
     * how long the hand's latest Turn has been running, in the spectators' delayed time; 0 = unknown
     *
     * @generated from field: uint32 turn_age_ms = 7;
     */
    turnAgeMs: number;
    /**
     * the hand's public signals, as delayed as the items; only after Hello.signals. The reply to table.watch starts the kept ones afresh
     *
     * @generated from field: repeated teahouse.v1.Signal signals = 8;
     */
    signals: Signal[];
};
/**
 * Describes the message teahouse.v1.Watched.
 * Use `create(WatchedSchema)` to create a new message.
 */
export declare const WatchedSchema: GenMessage<Watched>;
/**
 * WatchedItem is public information about a hand. It contains no hidden tiles.
 *
 * @generated from message teahouse.v1.WatchedItem
 */
export type WatchedItem = Message<"teahouse.v1.WatchedItem"> & {
    /**
     * @generated from oneof teahouse.v1.WatchedItem.body
     */
    body: {
        /**
         * the first item of a hand; its game field is absent or the public view
         *
         * @generated from field: teahouse.v1.TableView view = 1;
         */
        value: TableView;
        case: "view";
    } | {
        /**
         * its game field is the public version of the event
         *
         * @generated from field: teahouse.v1.TableEvent event = 2;
         */
        value: TableEvent;
        case: "event";
    } | {
        case: undefined;
        value?: undefined;
    };
};
/**
 * Describes the message teahouse.v1.WatchedItem.
 * Use `create(WatchedItemSchema)` to create a new message.
 */
export declare const WatchedItemSchema: GenMessage<WatchedItem>;
/**
 * Missed means that notices may have been lost. Fetch chat, friends and the room again. Table events are
 * unaffected.
 *
 * @generated from message teahouse.v1.Missed
 */
export type Missed = Message<"teahouse.v1.Missed"> & {};
/**
 * Describes the message teahouse.v1.Missed.
 * Use `create(MissedSchema)` to create a new message.
 */
export declare const MissedSchema: GenMessage<Missed>;
/**
 * Maintenance announces that no new tables will start. Running rounds play to their end.
 *
 * @generated from message teahouse.v1.Maintenance
 */
export type Maintenance = Message<"teahouse.v1.Maintenance"> & {
    /**
     * time until it starts; 0 = now
     *
     * @generated from field: uint32 in_ms = 1;
     */
    inMs: number;
    /**
     * the maintenance has ended or was canceled
     *
     * @generated from field: bool over = 2;
     */
    over: boolean;
};
/**
 * Describes the message teahouse.v1.Maintenance.
 * Use `create(MaintenanceSchema)` to create a new message.
 */
export declare const MaintenanceSchema: GenMessage<Maintenance>;
/**
 * Renewed delivers a token that replaces the client's. Losing it is harmless, because the next login also
 * returns one. A client with a session must not also renew an account's token over HTTP: that counts as token
 * reuse and revokes the login. HTTP accepts this token as a bearer token.
 *
 * @generated from message teahouse.v1.Renewed
 */
export type Renewed = Message<"teahouse.v1.Renewed"> & {
    /**
     * empty if the token is in a cookie: renew it with POST /api/v1/auth/resume
     *
     * @generated from field: string token = 1;
     */
    token: string;
};
/**
 * Describes the message teahouse.v1.Renewed.
 * Use `create(RenewedSchema)` to create a new message.
 */
export declare const RenewedSchema: GenMessage<Renewed>;
/**
 * Waiting means that the table has no leader at present. Calls already sent are not lost, and are answered
 * once it has one.
 *
 * @generated from message teahouse.v1.Waiting
 */
export type Waiting = Message<"teahouse.v1.Waiting"> & {
    /**
     * @generated from field: uint64 table = 1;
     */
    table: bigint;
    /**
     * the table is available again
     *
     * @generated from field: bool over = 2;
     */
    over: boolean;
};
/**
 * Describes the message teahouse.v1.Waiting.
 * Use `create(WaitingSchema)` to create a new message.
 */
export declare const WaitingSchema: GenMessage<Waiting>;
/**
 * Moving announces a planned transfer of the table to another node, which pauses it for some milliseconds.
 *
 * @generated from message teahouse.v1.Moving
 */
export type Moving = Message<"teahouse.v1.Moving"> & {
    /**
     * @generated from field: uint64 table = 1;
     */
    table: bigint;
};
/**
 * Describes the message teahouse.v1.Moving.
 * Use `create(MovingSchema)` to create a new message.
 */
export declare const MovingSchema: GenMessage<Moving>;
/**
 * Unplayable means that the table's node lacks its game. It is repeated every 2 s until another node takes over or the round is voided.
 *
 * @generated from message teahouse.v1.Unplayable
 */
export type Unplayable = Message<"teahouse.v1.Unplayable"> & {
    /**
     * @generated from field: uint64 table = 1;
     */
    table: bigint;
};
/**
 * Describes the message teahouse.v1.Unplayable.
 * Use `create(UnplayableSchema)` to create a new message.
 */
export declare const UnplayableSchema: GenMessage<Unplayable>;
/**
 * Progress reports the state of a waiting ticket.
 *
 * @generated from message teahouse.v1.Progress
 */
export type Progress = Message<"teahouse.v1.Progress"> & {
    /**
     * @generated from field: uint64 ticket = 1;
     */
    ticket: bigint;
    /**
     * @generated from field: uint32 waited_ms = 2;
     */
    waitedMs: number;
    /**
     * players who could be seated together now, including this one
     *
     * @generated from field: uint32 people = 3;
     */
    people: number;
    /**
     * seats at the table
     *
     * @generated from field: uint32 seats = 4;
     */
    seats: number;
    /**
     * time until bots fill the table; 0 = never
     *
     * @generated from field: uint32 bots_in_ms = 5;
     */
    botsInMs: number;
    /**
     * estimated remaining wait; 0 = unknown
     *
     * @generated from field: uint32 wait_ms = 6;
     */
    waitMs: number;
    /**
     * players with which a smaller table may start for this ticket; 0 = only full tables start
     *
     * @generated from field: uint32 min_seats = 7;
     */
    minSeats: number;
    /**
     * with min_seats: time until a smaller table may start; 0 = as soon as enough players have come
     *
     * @generated from field: uint32 starts_in_ms = 8;
     */
    startsInMs: number;
    /**
     * The servers have no capacity for another table of this game. The ticket keeps its place, and bots_in_ms, wait_ms and min_seats are 0.
     * The ticket of a room's own table gets a Progress only with full or unsettled.
     *
     * @generated from field: bool full = 9;
     */
    full: boolean;
    /**
     * with full: the ticket's place in line, from 1
     *
     * @generated from field: uint32 place = 10;
     */
    place: number;
    /**
     * A correspondence match, or a table that a player of the ticket has left, holds that player's inventory in this game. The ticket is
     * not paired until its changes are stored, and the fields from 5 to 10 are not set.
     *
     * @generated from field: bool unsettled = 11;
     */
    unsettled: boolean;
};
/**
 * Describes the message teahouse.v1.Progress.
 * Use `create(ProgressSchema)` to create a new message.
 */
export declare const ProgressSchema: GenMessage<Progress>;
/**
 * Matched means that the ticket has a table. Attach to it.
 *
 * @generated from message teahouse.v1.Matched
 */
export type Matched = Message<"teahouse.v1.Matched"> & {
    /**
     * @generated from field: uint64 ticket = 1;
     */
    ticket: bigint;
    /**
     * @generated from field: uint64 table = 2;
     */
    table: bigint;
    /**
     * the table is open, so an earlier Matched may have named it too; the gateway may omit this
     *
     * @generated from field: bool open = 3;
     */
    open: boolean;
};
/**
 * Describes the message teahouse.v1.Matched.
 * Use `create(MatchedSchema)` to create a new message.
 */
export declare const MatchedSchema: GenMessage<Matched>;
/**
 * Unqueued means that the ticket has ended and the player is at no table.
 *
 * @generated from message teahouse.v1.Unqueued
 */
export type Unqueued = Message<"teahouse.v1.Unqueued"> & {
    /**
     * @generated from field: uint64 ticket = 1;
     */
    ticket: bigint;
    /**
     * WAS_AWAY, QUEUE_CLOSED, PARTY_ENDED, KICKED, MAINTENANCE, or a refusal of room.sit; OK = its round is already over
     *
     * @generated from field: teahouse.v1.Code code = 2;
     */
    code: Code;
};
/**
 * Describes the message teahouse.v1.Unqueued.
 * Use `create(UnqueuedSchema)` to create a new message.
 */
export declare const UnqueuedSchema: GenMessage<Unqueued>;
/**
 * Detached means that the gateway could not reattach to the table, so its events have stopped. Read
 * queue.binding.
 *
 * @generated from message teahouse.v1.Detached
 */
export type Detached = Message<"teahouse.v1.Detached"> & {
    /**
     * @generated from field: uint64 table = 1;
     */
    table: bigint;
    /**
     * the table's error, such as TABLE_GONE
     *
     * @generated from field: teahouse.v1.Code code = 2;
     */
    code: Code;
};
/**
 * Describes the message teahouse.v1.Detached.
 * Use `create(DetachedSchema)` to create a new message.
 */
export declare const DetachedSchema: GenMessage<Detached>;
/**
 * TableEvent is the payload of a Push of kind EVENT.
 *
 * @generated from message teahouse.v1.TableEvent
 */
export type TableEvent = Message<"teahouse.v1.TableEvent"> & {
    /**
     * @generated from oneof teahouse.v1.TableEvent.body
     */
    body: {
        /**
         * @generated from field: teahouse.v1.Opened opened = 1;
         */
        value: Opened;
        case: "opened";
    } | {
        /**
         * @generated from field: teahouse.v1.HandStarted hand_started = 2;
         */
        value: HandStarted;
        case: "handStarted";
    } | {
        /**
         * the game's Event message
         *
         * @generated from field: bytes game = 3;
         */
        value: Uint8Array;
        case: "game";
    } | {
        /**
         * @generated from field: teahouse.v1.Prompt prompt = 4;
         */
        value: Prompt;
        case: "prompt";
    } | {
        /**
         * @generated from field: teahouse.v1.AutoPlayChanged auto_play = 5;
         */
        value: AutoPlayChanged;
        case: "autoPlay";
    } | {
        /**
         * @generated from field: teahouse.v1.HandEnded hand_ended = 6;
         */
        value: HandEnded;
        case: "handEnded";
    } | {
        /**
         * @generated from field: teahouse.v1.HandSettled hand_settled = 7;
         */
        value: HandSettled;
        case: "handSettled";
    } | {
        /**
         * @generated from field: teahouse.v1.RoundEnded round_ended = 8;
         */
        value: RoundEnded;
        case: "roundEnded";
    } | {
        /**
         * @generated from field: teahouse.v1.Released released = 9;
         */
        value: Released;
        case: "released";
    } | {
        /**
         * @generated from field: teahouse.v1.Committed committed = 10;
         */
        value: Committed;
        case: "committed";
    } | {
        /**
         * @generated from field: teahouse.v1.Delayed delayed = 11;
         */
        value: Delayed;
        case: "delayed";
    } | {
        /**
         * @generated from field: teahouse.v1.SeatChanged seat_changed = 12;
         */
        value: SeatChanged;
        case: "seatChanged";
    } | {
        /**
         * @generated from field: teahouse.v1.Ready ready = 13;
         */
        value: Ready;
        case: "ready";
    } | {
        /**
         * @generated from field: teahouse.v1.Prolonged prolonged = 14;
         */
        value: Prolonged;
        case: "prolonged";
    } | {
        /**
         * @generated from field: teahouse.v1.Resigned resigned = 16;
         */
        value: Resigned;
        case: "resigned";
    } | {
        /**
         * @generated from field: teahouse.v1.Closed closed = 17;
         */
        value: Closed;
        case: "closed";
    } | {
        /**
         * @generated from field: teahouse.v1.Paused paused = 18;
         */
        value: Paused;
        case: "paused";
    } | {
        /**
         * @generated from field: teahouse.v1.Seating seating = 19;
         */
        value: Seating;
        case: "seating";
    } | {
        /**
         * @generated from field: teahouse.v1.SeatStatus seat_status = 20;
         */
        value: SeatStatus;
        case: "seatStatus";
    } | {
        /**
         * @generated from field: teahouse.v1.DrawOffer draw_offer = 21;
         */
        value: DrawOffer;
        case: "drawOffer";
    } | {
        /**
         * @generated from field: teahouse.v1.EndDelayed end_delayed = 22;
         */
        value: EndDelayed;
        case: "endDelayed";
    } | {
        case: undefined;
        value?: undefined;
    };
    /**
     * what the table now waits for; set on the last event of a step, whose body may be absent
     *
     * @generated from field: teahouse.v1.Turn turn = 15;
     */
    turn?: Turn | undefined;
};
/**
 * Describes the message teahouse.v1.TableEvent.
 * Use `create(TableEventSchema)` to create a new message.
 */
export declare const TableEventSchema: GenMessage<TableEvent>;
/**
 * Opened is the first event of every stream.
 *
 * @generated from message teahouse.v1.Opened
 */
export type Opened = Message<"teahouse.v1.Opened"> & {
    /**
     * @generated from field: string game = 1;
     */
    game: string;
    /**
     * the complete rule set, JSON
     *
     * @generated from field: bytes rules = 2;
     */
    rules: Uint8Array;
    /**
     * @generated from field: repeated teahouse.v1.SeatInfo seats = 3;
     */
    seats: SeatInfo[];
    /**
     * number of hands in this round
     *
     * @generated from field: uint32 hands = 4;
     */
    hands: number;
    /**
     * @generated from field: uint32 stake = 5;
     */
    stake: number;
    /**
     * by kind of prompt
     *
     * @generated from field: repeated teahouse.v1.Limit limits = 6;
     */
    limits: Limit[];
    /**
     * each seat's time bank per hand
     *
     * @generated from field: uint32 reserve_ms = 7;
     */
    reserveMs: number;
    /**
     * the game's views, events, prompts, summaries and moves are JSON
     *
     * @generated from field: bool json = 8;
     */
    json: boolean;
    /**
     * "points" or "ranks"; empty = the scores of a hand sum to zero
     *
     * @generated from field: string scoring = 9;
     */
    scoring: string;
    /**
     * added to a seat's time bank after each of its moves
     *
     * @generated from field: uint32 increment_ms = 10;
     */
    incrementMs: number;
    /**
     * the game's name for players; empty = game
     *
     * @generated from field: string title = 11;
     */
    title: string;
    /**
     * auto-play does not start for a player who is absent or times out
     *
     * @generated from field: bool waits = 12;
     */
    waits: boolean;
    /**
     * Match.id of a correspondence match, which its commitments use as the table id; 0 = a live table
     *
     * @generated from field: uint64 match = 13;
     */
    match: bigint;
    /**
     * the players can agree to a draw
     *
     * @generated from field: bool draw_offers = 14;
     */
    drawOffers: boolean;
    /**
     * a player can abort the round until SeatStatus.moved is set for the player's seat
     *
     * @generated from field: bool aborts = 15;
     */
    aborts: boolean;
    /**
     * the rules or the players end the round, and hands is only an upper limit
     *
     * @generated from field: bool open_ended = 16;
     */
    openEnded: boolean;
    /**
     * the most players that an open table holds; 0 = the seats never change
     *
     * @generated from field: uint32 chairs = 17;
     */
    chairs: number;
    /**
     * the number of players that an open table needs to deal
     *
     * @generated from field: uint32 min_seats = 18;
     */
    minSeats: number;
    /**
     * the table admits no spectators; an older table may not say so
     *
     * @generated from field: bool unwatched = 26;
     */
    unwatched: boolean;
};
/**
 * Describes the message teahouse.v1.Opened.
 * Use `create(OpenedSchema)` to create a new message.
 */
export declare const OpenedSchema: GenMessage<Opened>;
/**
 * Limit is the time allowed for one kind of prompt.
 *
 * @generated from message teahouse.v1.Limit
 */
export type Limit = Message<"teahouse.v1.Limit"> & {
    /**
     * the game's name for the kind, such as "turn"
     *
     * @generated from field: string question = 1;
     */
    question: string;
    /**
     * 0 = none
     *
     * @generated from field: uint32 limit_ms = 2;
     */
    limitMs: number;
    /**
     * other seats do not learn of this prompt, so it has no time bank
     *
     * @generated from field: bool secret = 3;
     */
    secret: boolean;
};
/**
 * Describes the message teahouse.v1.Limit.
 * Use `create(LimitSchema)` to create a new message.
 */
export declare const LimitSchema: GenMessage<Limit>;
/**
 * SeatInfo describes a seat's player. Clients derive the avatar and rank from it. The avatar is the first
 * character of the name, on a hue derived from player. The rank (段位) is the highest that rating reaches, or
 * none if rating is 0: Novice 学徒 from 1, Regular 茶客 from 1200, Adept 好手 from 1500, Expert 高手 from 1800,
 * Master 大师 from 2100, Grandmaster 宗师 from 2400.
 *
 * @generated from message teahouse.v1.SeatInfo
 */
export type SeatInfo = Message<"teahouse.v1.SeatInfo"> & {
    /**
     * 0 = a bot
     *
     * @generated from field: uint64 player = 1;
     */
    player: bigint;
    /**
     * @generated from field: string name = 2;
     */
    name: string;
    /**
     * bot strength: 1 weak, 2 middle, 3 strong; 0 = a player
     *
     * @generated from field: uint32 strength = 3;
     */
    strength: number;
    /**
     * the player's rating when last queued; 0 = unknown, or a bot
     *
     * @generated from field: int64 rating = 4;
     */
    rating: bigint;
    /**
     * from 1; 0 = the game has no teams
     *
     * @generated from field: uint32 team = 5;
     */
    team: number;
    /**
     * at an open table: a position from 1, which the player keeps while the seats are renumbered
     *
     * @generated from field: uint32 chair = 6;
     */
    chair: number;
};
/**
 * Describes the message teahouse.v1.SeatInfo.
 * Use `create(SeatInfoSchema)` to create a new message.
 */
export declare const SeatInfoSchema: GenMessage<SeatInfo>;
/**
 * SeatChanged reports whether a player is connected. The first one for a seat reports its arrival.
 *
 * @generated from message teahouse.v1.SeatChanged
 */
export type SeatChanged = Message<"teahouse.v1.SeatChanged"> & {
    /**
     * @generated from field: uint32 seat = 1;
     */
    seat: number;
    /**
     * @generated from field: bool here = 2;
     */
    here: boolean;
};
/**
 * Describes the message teahouse.v1.SeatChanged.
 * Use `create(SeatChangedSchema)` to create a new message.
 */
export declare const SeatChangedSchema: GenMessage<SeatChanged>;
/**
 * Seating lists the players of an open table, and replaces the last Seating. It follows Opened and every arrival and departure.
 * The seats are the players of the current or last hand. They change only directly before HandStarted, and are then numbered from 0
 * in the order of their chairs. A player without a seat receives the public events.
 *
 * @generated from message teahouse.v1.Seating
 */
export type Seating = Message<"teahouse.v1.Seating"> & {
    /**
     * replaces Opened.seats
     *
     * @generated from field: repeated teahouse.v1.SeatInfo seats = 1;
     */
    seats: SeatInfo[];
    /**
     * by seat
     *
     * @generated from field: repeated int64 totals = 2;
     */
    totals: bigint[];
    /**
     * the receiver's seat; absent = the receiver has none and watches
     *
     * @generated from field: optional uint32 seat = 3;
     */
    seat?: number | undefined;
    /**
     * the seats have changed: discard the last hand's view and everything else that is indexed by seat
     *
     * @generated from field: bool reseated = 4;
     */
    reseated: boolean;
    /**
     * @generated from field: repeated teahouse.v1.Bystander bystanders = 5;
     */
    bystanders: Bystander[];
    /**
     * the next hand waits for more players
     *
     * @generated from field: bool too_few = 6;
     */
    tooFew: boolean;
    /**
     * with too_few: another table of the queue could deal a hand; see MOVE_TABLE
     *
     * @generated from field: bool move_offered = 7;
     */
    moveOffered: boolean;
};
/**
 * Describes the message teahouse.v1.Seating.
 * Use `create(SeatingSchema)` to create a new message.
 */
export declare const SeatingSchema: GenMessage<Seating>;
/**
 * Bystander is a player at an open table that has no seat in the current hand.
 *
 * @generated from message teahouse.v1.Bystander
 */
export type Bystander = Message<"teahouse.v1.Bystander"> & {
    /**
     * @generated from field: teahouse.v1.SeatInfo info = 1;
     */
    info?: SeatInfo | undefined;
    /**
     * @generated from field: int64 total = 2;
     */
    total: bigint;
    /**
     * false = the player is dealt into the next hand
     *
     * @generated from field: bool sits_out = 3;
     */
    sitsOut: boolean;
};
/**
 * Describes the message teahouse.v1.Bystander.
 * Use `create(BystanderSchema)` to create a new message.
 */
export declare const BystanderSchema: GenMessage<Bystander>;
/**
 * SeatStatus is a seat's status in the round, and replaces that seat's previous one. It is public.
 *
 * @generated from message teahouse.v1.SeatStatus
 */
export type SeatStatus = Message<"teahouse.v1.SeatStatus"> & {
    /**
     * @generated from field: uint32 seat = 1;
     */
    seat: number;
    /**
     * the seat has no further part in the round, so its player can call table.leave and still gets a final place
     *
     * @generated from field: bool finished = 2;
     */
    finished: boolean;
    /**
     * the player has left a finished seat or an open table
     *
     * @generated from field: bool left = 3;
     */
    left: boolean;
    /**
     * at an open table: the player is not dealt into the next hand
     *
     * @generated from field: bool sits_out = 4;
     */
    sitsOut: boolean;
    /**
     * with Opened.aborts: the seat can no longer abort the round
     *
     * @generated from field: bool moved = 5;
     */
    moved: boolean;
};
/**
 * Describes the message teahouse.v1.SeatStatus.
 * Use `create(SeatStatusSchema)` to create a new message.
 */
export declare const SeatStatusSchema: GenMessage<SeatStatus>;
/**
 * DrawOffer is the current state of the draw offer. An offer lapses when a seat that has not agreed moves, on the second move of the
 * seat that made it, on a timeout or an auto-play move, and when the phase or the hand ends.
 *
 * @generated from message teahouse.v1.DrawOffer
 */
export type DrawOffer = Message<"teahouse.v1.DrawOffer"> & {
    /**
     * the seats that have agreed, starting with the one that made the offer; empty = no offer is open
     *
     * @generated from field: repeated uint32 seats = 1;
     */
    seats: number[];
    /**
     * the seat whose DECLINE_DRAW has just ended the offer
     *
     * @generated from field: optional uint32 declined_by = 2;
     */
    declinedBy?: number | undefined;
};
/**
 * Describes the message teahouse.v1.DrawOffer.
 * Use `create(DrawOfferSchema)` to create a new message.
 */
export declare const DrawOfferSchema: GenMessage<DrawOffer>;
/**
 * Ready means that a seat wants to skip the rest of the pause before a hand.
 *
 * @generated from message teahouse.v1.Ready
 */
export type Ready = Message<"teahouse.v1.Ready"> & {
    /**
     * @generated from field: uint32 seat = 1;
     */
    seat: number;
    /**
     * @generated from field: uint32 hand = 2;
     */
    hand: number;
};
/**
 * Describes the message teahouse.v1.Ready.
 * Use `create(ReadySchema)` to create a new message.
 */
export declare const ReadySchema: GenMessage<Ready>;
/**
 * Closed means that the seat's prompt has ended and no other follows yet. Only JSON games (Opened.json) send
 * it: their prompts stay open across game events.
 *
 * @generated from message teahouse.v1.Closed
 */
export type Closed = Message<"teahouse.v1.Closed"> & {
    /**
     * @generated from field: uint64 prompt = 1;
     */
    prompt: bigint;
};
/**
 * Describes the message teahouse.v1.Closed.
 * Use `create(ClosedSchema)` to create a new message.
 */
export declare const ClosedSchema: GenMessage<Closed>;
/**
 * Paused means that a correspondence match is waiting for its game's script to work again, or that an operator has paused it.
 * Its clocks are stopped meanwhile.
 *
 * @generated from message teahouse.v1.Paused
 */
export type Paused = Message<"teahouse.v1.Paused"> & {
    /**
     * the match continues
     *
     * @generated from field: bool over = 1;
     */
    over: boolean;
};
/**
 * Describes the message teahouse.v1.Paused.
 * Use `create(PausedSchema)` to create a new message.
 */
export declare const PausedSchema: GenMessage<Paused>;
/**
 * Resigned means that a seat has given up the round and takes last place. The round may end early. If it
 * continues, this seat alone gets Released, without RoundEnded.
 *
 * @generated from message teahouse.v1.Resigned
 */
export type Resigned = Message<"teahouse.v1.Resigned"> & {
    /**
     * @generated from field: uint32 seat = 1;
     */
    seat: number;
};
/**
 * Describes the message teahouse.v1.Resigned.
 * Use `create(ResignedSchema)` to create a new message.
 */
export declare const ResignedSchema: GenMessage<Resigned>;
/**
 * Turn names the seats that the table publicly waits for, and replaces the last Turn. It is the same for all seats. It omits
 * secret and optional prompts, and is not always resent when one of several seats answers. If clocks is set, its times are those of
 * the seat with the most time left. Otherwise they are the maximum that the rules allow.
 *
 * @generated from message teahouse.v1.Turn
 */
export type Turn = Message<"teahouse.v1.Turn"> & {
    /**
     * @generated from field: repeated uint32 seats = 1;
     */
    seats: number[];
    /**
     * 0 = none
     *
     * @generated from field: uint32 limit_ms = 2;
     */
    limitMs: number;
    /**
     * maximum time bank that may follow limit_ms
     *
     * @generated from field: uint32 reserve_ms = 3;
     */
    reserveMs: number;
    /**
     * by seat; absent = the game hides its clocks
     *
     * @generated from field: repeated teahouse.v1.SeatClock clocks = 4;
     */
    clocks: SeatClock[];
    /**
     * time until the phase or pause ends, whatever the seats do; 0 = none
     *
     * @generated from field: uint32 phase_ms = 5;
     */
    phaseMs: number;
    /**
     * Those of seats whose players a server failure has disconnected. Their times include a credit of up to 30 s. When such a player
     * returns, a new Turn takes back the unused part.
     *
     * @generated from field: repeated uint32 reconnecting = 6;
     */
    reconnecting: number[];
};
/**
 * Describes the message teahouse.v1.Turn.
 * Use `create(TurnSchema)` to create a new message.
 */
export declare const TurnSchema: GenMessage<Turn>;
/**
 * SeatClock is a seat's remaining time. If it runs, limit_ms is used up first and then reserve_ms.
 *
 * @generated from message teahouse.v1.SeatClock
 */
export type SeatClock = Message<"teahouse.v1.SeatClock"> & {
    /**
     * @generated from field: uint32 limit_ms = 1;
     */
    limitMs: number;
    /**
     * @generated from field: uint32 reserve_ms = 2;
     */
    reserveMs: number;
    /**
     * @generated from field: bool running = 3;
     */
    running: boolean;
};
/**
 * Describes the message teahouse.v1.SeatClock.
 * Use `create(SeatClockSchema)` to create a new message.
 */
export declare const SeatClockSchema: GenMessage<SeatClock>;
/**
 * Prolonged gives the remaining time of an open prompt that a leader change or a time credit has extended.
 *
 * @generated from message teahouse.v1.Prolonged
 */
export type Prolonged = Message<"teahouse.v1.Prolonged"> & {
    /**
     * 0 = applies to the public turn, not to a prompt of this seat
     *
     * @generated from field: uint64 prompt = 1;
     */
    prompt: bigint;
    /**
     * @generated from field: uint32 limit_ms = 2;
     */
    limitMs: number;
    /**
     * @generated from field: uint32 reserve_ms = 3;
     */
    reserveMs: number;
};
/**
 * Describes the message teahouse.v1.Prolonged.
 * Use `create(ProlongedSchema)` to create a new message.
 */
export declare const ProlongedSchema: GenMessage<Prolonged>;
/**
 * Committed commits the table to a hand's seed. Until the deal, each seat may send a nonce
 * (MoveRequest.nonce) that is mixed into it.
 *
 * @generated from message teahouse.v1.Committed
 */
export type Committed = Message<"teahouse.v1.Committed"> & {
    /**
     * @generated from field: uint32 hand = 1;
     */
    hand: number;
    /**
     * SHA-256 of seed, table and hand: see pkg/game/fair
     *
     * @generated from field: bytes commitment = 2;
     */
    commitment: Uint8Array;
    /**
     * how long the deal waits for nonces of connected seats
     *
     * @generated from field: uint32 wait_ms = 3;
     */
    waitMs: number;
};
/**
 * Describes the message teahouse.v1.Committed.
 * Use `create(CommittedSchema)` to create a new message.
 */
export declare const CommittedSchema: GenMessage<Committed>;
/**
 * Delayed means that the next hand is due but cannot be dealt yet.
 *
 * @generated from message teahouse.v1.Delayed
 */
export type Delayed = Message<"teahouse.v1.Delayed"> & {
    /**
     * the reason: SETTLEMENT_DELAYED, or UNAVAILABLE while the players' inventories cannot be read
     *
     * @generated from field: teahouse.v1.Code code = 1;
     */
    code: Code;
};
/**
 * Describes the message teahouse.v1.Delayed.
 * Use `create(DelayedSchema)` to create a new message.
 */
export declare const DelayedSchema: GenMessage<Delayed>;
/**
 * EndDelayed means that play is over, but that the results have waited 2 s for the database. They are not lost: RoundEnded follows
 * once they are stored. It needs cluster level 16.
 *
 * @generated from message teahouse.v1.EndDelayed
 */
export type EndDelayed = Message<"teahouse.v1.EndDelayed"> & {};
/**
 * Describes the message teahouse.v1.EndDelayed.
 * Use `create(EndDelayedSchema)` to create a new message.
 */
export declare const EndDelayedSchema: GenMessage<EndDelayed>;
/**
 * @generated from message teahouse.v1.HandStarted
 */
export type HandStarted = Message<"teahouse.v1.HandStarted"> & {
    /**
     * from 1
     *
     * @generated from field: uint32 hand = 1;
     */
    hand: number;
    /**
     * @generated from field: uint32 dealer = 2;
     */
    dealer: number;
};
/**
 * Describes the message teahouse.v1.HandStarted.
 * Use `create(HandStartedSchema)` to create a new message.
 */
export declare const HandStartedSchema: GenMessage<HandStarted>;
/**
 * Prompt asks this seat to act. The number of its push identifies it.
 *
 * @generated from message teahouse.v1.Prompt
 */
export type Prompt = Message<"teahouse.v1.Prompt"> & {
    /**
     * time to answer; 0 = no limit
     *
     * @generated from field: uint32 limit_ms = 1;
     */
    limitMs: number;
    /**
     * the game's Prompt message
     *
     * @generated from field: bytes game = 2;
     */
    game: Uint8Array;
    /**
     * the seat's time bank, which starts when limit_ms runs out
     *
     * @generated from field: uint32 reserve_ms = 3;
     */
    reserveMs: number;
    /**
     * the seat may move but need not; the prompt does not time out
     *
     * @generated from field: bool optional = 4;
     */
    optional: boolean;
};
/**
 * Describes the message teahouse.v1.Prompt.
 * Use `create(PromptSchema)` to create a new message.
 */
export declare const PromptSchema: GenMessage<Prompt>;
/**
 * @generated from message teahouse.v1.AutoPlayChanged
 */
export type AutoPlayChanged = Message<"teahouse.v1.AutoPlayChanged"> & {
    /**
     * @generated from field: uint32 seat = 1;
     */
    seat: number;
    /**
     * @generated from field: bool on = 2;
     */
    on: boolean;
    /**
     * @generated from field: teahouse.v1.AutoPlayChanged.Reason reason = 3;
     */
    reason: AutoPlayChanged_Reason;
};
/**
 * Describes the message teahouse.v1.AutoPlayChanged.
 * Use `create(AutoPlayChangedSchema)` to create a new message.
 */
export declare const AutoPlayChangedSchema: GenMessage<AutoPlayChanged>;
/**
 * Reason says why auto-play changed. The reason given to other seats never depends on hidden information.
 *
 * @generated from enum teahouse.v1.AutoPlayChanged.Reason
 */
export declare enum AutoPlayChanged_Reason {
    /**
     * @generated from enum value: REASON_UNSPECIFIED = 0;
     */
    REASON_UNSPECIFIED = 0,
    /**
     * the player requested it
     *
     * @generated from enum value: ASKED = 1;
     */
    ASKED = 1,
    /**
     * the player is disconnected, or has returned
     *
     * @generated from enum value: AWAY = 2;
     */
    AWAY = 2,
    /**
     * several prompts in a row timed out
     *
     * @generated from enum value: TIMEOUTS = 3;
     */
    TIMEOUTS = 3,
    /**
     * turned off because the player answered a prompt
     *
     * @generated from enum value: ANSWERED = 4;
     */
    ANSWERED = 4
}
/**
 * Describes the enum teahouse.v1.AutoPlayChanged.Reason.
 */
export declare const AutoPlayChanged_ReasonSchema: GenEnum<AutoPlayChanged_Reason>;
/**
 * @generated from message teahouse.v1.HandEnded
 */
export type HandEnded = Message<"teahouse.v1.HandEnded"> & {
    /**
     * @generated from field: uint32 hand = 1;
     */
    hand: number;
    /**
     * this hand's scores, by seat
     *
     * @generated from field: repeated int64 scores = 2;
     */
    scores: bigint[];
    /**
     * round totals so far, by seat
     *
     * @generated from field: repeated int64 totals = 3;
     */
    totals: bigint[];
    /**
     * the game's Summary message
     *
     * @generated from field: bytes game = 4;
     */
    game: Uint8Array;
    /**
     * with scoring "ranks": by seat, 1 = best; a score counts the seats ranked lower
     *
     * @generated from field: repeated uint32 ranks = 5;
     */
    ranks: number[];
    /**
     * the players have agreed to a draw
     *
     * @generated from field: bool drawn = 6;
     */
    drawn: boolean;
};
/**
 * Describes the message teahouse.v1.HandEnded.
 * Use `create(HandEndedSchema)` to create a new message.
 */
export declare const HandEndedSchema: GenMessage<HandEnded>;
/**
 * HandSettled means that the hand's result is stored in the database.
 *
 * @generated from message teahouse.v1.HandSettled
 */
export type HandSettled = Message<"teahouse.v1.HandSettled"> & {
    /**
     * @generated from field: uint32 hand = 1;
     */
    hand: number;
};
/**
 * Describes the message teahouse.v1.HandSettled.
 * Use `create(HandSettledSchema)` to create a new message.
 */
export declare const HandSettledSchema: GenMessage<HandSettled>;
/**
 * @generated from message teahouse.v1.RoundEnded
 */
export type RoundEnded = Message<"teahouse.v1.RoundEnded"> & {
    /**
     * @generated from field: repeated int64 totals = 1;
     */
    totals: bigint[];
    /**
     * the round was aborted, and its unfinished hand does not count
     *
     * @generated from field: bool voided = 2;
     */
    voided: boolean;
    /**
     * of the last 16 hands; HandArchive.committed_seed has the earlier seeds
     *
     * @generated from field: repeated teahouse.v1.Revealed revealed = 3;
     */
    revealed: Revealed[];
    /**
     * Final places by seat, 1 = best. Absent in a zero-sum round without resignations, which totals decide.
     *
     * @generated from field: repeated uint32 places = 4;
     */
    places: number[];
    /**
     * why the round was voided, as plain text for the players; may be empty
     *
     * @generated from field: string reason = 5;
     */
    reason: string;
    /**
     * @generated from field: teahouse.v1.Ending ending = 6;
     */
    ending: Ending;
    /**
     * the game's final public view; may be absent
     *
     * @generated from field: bytes view = 7;
     */
    view: Uint8Array;
    /**
     * the round changes no rating; rooms, open tables and untimed tables need not say so
     *
     * @generated from field: bool unrated = 8;
     */
    unrated: boolean;
    /**
     * as in the last HandEnded
     *
     * @generated from field: bool drawn = 9;
     */
    drawn: boolean;
    /**
     * with voided: a player has aborted the round, or has never moved in a queue's match
     *
     * @generated from field: bool aborted = 10;
     */
    aborted: boolean;
    /**
     * With unrated: "queue" = the queue is unrated, "bots" = a bot without a declared strength has played, "idle" = no player has
     * moved, "load_test" = the queue or another player belongs to a load test. Empty = the game has declared the result unrated.
     *
     * @generated from field: string unrated_reason = 11;
     */
    unratedReason: string;
    /**
     * The seats that were resigned for missing a deadline, or whose timeout ended the last hand and lost them both the hand and the
     * round. It can accompany any ending except ENDING_VOIDED.
     *
     * @generated from field: repeated uint32 lost_on_time = 12;
     */
    lostOnTime: number[];
    /**
     * by seat; absent if the table is from below cluster level 15
     *
     * @generated from field: repeated teahouse.v1.SeatResult seat_results = 13;
     */
    seatResults: SeatResult[];
};
/**
 * Describes the message teahouse.v1.RoundEnded.
 * Use `create(RoundEndedSchema)` to create a new message.
 */
export declare const RoundEndedSchema: GenMessage<RoundEnded>;
/**
 * SeatResult says how a seat's player took part in a round, and what the round did to the player's rating. A bot's is empty.
 *
 * @generated from message teahouse.v1.SeatResult
 */
export type SeatResult = Message<"teahouse.v1.SeatResult"> & {
    /**
     * also by missing a deadline
     *
     * @generated from field: bool resigned = 1;
     */
    resigned: boolean;
    /**
     * the player has forfeited or left for good, and is rated as after a resignation
     *
     * @generated from field: bool forfeited = 2;
     */
    forfeited: boolean;
    /**
     * The prompts that the player has answered, and those that auto-play or a timeout has answered for the player. Secret prompts do
     * not count.
     *
     * @generated from field: uint32 moves = 3;
     */
    moves: number;
    /**
     * @generated from field: uint32 auto_moves = 4;
     */
    autoMoves: number;
    /**
     * absent = the round is unrated
     *
     * @generated from field: teahouse.v1.RatingChange rating = 5;
     */
    rating?: RatingChange | undefined;
};
/**
 * Describes the message teahouse.v1.SeatResult.
 * Use `create(SeatResultSchema)` to create a new message.
 */
export declare const SeatResultSchema: GenMessage<SeatResult>;
/**
 * RatingChange is a player's rating before and after a round, in the round's rating pool.
 *
 * @generated from message teahouse.v1.RatingChange
 */
export type RatingChange = Message<"teahouse.v1.RatingChange"> & {
    /**
     * @generated from field: int64 before = 1;
     */
    before: bigint;
    /**
     * @generated from field: int64 after = 2;
     */
    after: bigint;
};
/**
 * Describes the message teahouse.v1.RatingChange.
 * Use `create(RatingChangeSchema)` to create a new message.
 */
export declare const RatingChangeSchema: GenMessage<RatingChange>;
/**
 * Revealed discloses the inputs of a hand's deal. Only a Go game with open replays sends it.
 *
 * @generated from message teahouse.v1.Revealed
 */
export type Revealed = Message<"teahouse.v1.Revealed"> & {
    /**
     * @generated from field: uint32 hand = 1;
     */
    hand: number;
    /**
     * @generated from field: bytes seed = 2;
     */
    seed: Uint8Array;
    /**
     * by seat; empty = none was sent
     *
     * @generated from field: repeated bytes nonces = 3;
     */
    nonces: Uint8Array[];
    /**
     * @generated from field: uint32 dealer = 4;
     */
    dealer: number;
};
/**
 * Describes the message teahouse.v1.Revealed.
 * Use `create(RevealedSchema)` to create a new message.
 */
export declare const RevealedSchema: GenMessage<Revealed>;
/**
 * Released is the last event. The players are no longer bound to the table and may queue again.
 *
 * @generated from message teahouse.v1.Released
 */
export type Released = Message<"teahouse.v1.Released"> & {
    /**
     * Why the player has lost the chair at an open table: "left", "absent", "timeout", "removed", "finished", "moved" or "closed".
     *
     * @generated from field: string reason = 1;
     */
    reason: string;
    /**
     * with "moved", unless the player is in a party: the player holds this ticket, and Matched follows
     *
     * @generated from field: uint64 ticket = 2;
     */
    ticket: bigint;
};
/**
 * Describes the message teahouse.v1.Released.
 * Use `create(ReleasedSchema)` to create a new message.
 */
export declare const ReleasedSchema: GenMessage<Released>;
/**
 * Unseated says why a player has lost the chair at an open table without leaving it.
 *
 * @generated from message teahouse.v1.Unseated
 */
export type Unseated = Message<"teahouse.v1.Unseated"> & {
    /**
     * @generated from field: uint64 table = 1;
     */
    table: bigint;
    /**
     * as in Released
     *
     * @generated from field: string reason = 2;
     */
    reason: string;
};
/**
 * Describes the message teahouse.v1.Unseated.
 * Use `create(UnseatedSchema)` to create a new message.
 */
export declare const UnseatedSchema: GenMessage<Unseated>;
/**
 * TableView is the payload of a Push of kind SNAPSHOT.
 *
 * @generated from message teahouse.v1.TableView
 */
export type TableView = Message<"teahouse.v1.TableView"> & {
    /**
     * @generated from field: teahouse.v1.Opened opened = 1;
     */
    opened?: Opened | undefined;
    /**
     * 0 = not yet dealt
     *
     * @generated from field: uint32 hand = 2;
     */
    hand: number;
    /**
     * @generated from field: uint32 dealer = 3;
     */
    dealer: number;
    /**
     * @generated from field: repeated int64 totals = 4;
     */
    totals: bigint[];
    /**
     * by seat
     *
     * @generated from field: repeated bool auto_play = 5;
     */
    autoPlay: boolean[];
    /**
     * the game's View message
     *
     * @generated from field: bytes game = 6;
     */
    game: Uint8Array;
    /**
     * absent = this seat has no open prompt
     *
     * @generated from field: teahouse.v1.OpenPrompt prompt = 7;
     */
    prompt?: OpenPrompt | undefined;
    /**
     * @generated from field: bool round_ended = 8;
     */
    roundEnded: boolean;
    /**
     * @generated from field: bool released = 9;
     */
    released: boolean;
    /**
     * @generated from field: uint32 seat = 10;
     */
    seat: number;
    /**
     * @generated from field: uint64 next_number = 11;
     */
    nextNumber: bigint;
    /**
     * as in RoundEnded
     *
     * @generated from field: bool voided = 12;
     */
    voided: boolean;
    /**
     * for the next or current hand
     *
     * @generated from field: teahouse.v1.Committed committed = 13;
     */
    committed?: Committed | undefined;
    /**
     * set once the round has ended
     *
     * @generated from field: repeated teahouse.v1.Revealed revealed = 14;
     */
    revealed: Revealed[];
    /**
     * absent = the next hand is not delayed
     *
     * @generated from field: teahouse.v1.Delayed delayed = 15;
     */
    delayed?: Delayed | undefined;
    /**
     * connected, by seat; always true for a bot
     *
     * @generated from field: repeated bool here = 16;
     */
    here: boolean[];
    /**
     * by seat, for the next hand
     *
     * @generated from field: repeated bool ready = 17;
     */
    ready: boolean[];
    /**
     * with the remaining times; absent = no public wait
     *
     * @generated from field: teahouse.v1.Turn turn = 18;
     */
    turn?: Turn | undefined;
    /**
     * by seat; absent = no seat has resigned
     *
     * @generated from field: repeated bool resigned = 19;
     */
    resigned: boolean[];
    /**
     * as in RoundEnded
     *
     * @generated from field: string reason = 20;
     */
    reason: string;
    /**
     * as in RoundEnded
     *
     * @generated from field: teahouse.v1.Ending ending = 21;
     */
    ending: Ending;
    /**
     * as in RoundEnded
     *
     * @generated from field: repeated uint32 places = 22;
     */
    places: number[];
    /**
     * RoundEnded.view; absent if a spectator has it in game, or if it does not fit the frame
     *
     * @generated from field: bytes final_view = 23;
     */
    finalView: Uint8Array;
    /**
     * as in RoundEnded
     *
     * @generated from field: bool unrated = 24;
     */
    unrated: boolean;
    /**
     * The match was restored to its position at this time, and any later moves are lost. 0 = it was not restored, or the seat has moved
     * since.
     *
     * @generated from field: int64 restored_unix_ms = 25;
     */
    restoredUnixMs: bigint;
    /**
     * as in Paused
     *
     * @generated from field: bool paused = 26;
     */
    paused: boolean;
    /**
     * at an open table; Seating.seat replaces TableView.seat
     *
     * @generated from field: teahouse.v1.Seating seating = 27;
     */
    seating?: Seating | undefined;
    /**
     * of the seats that have one
     *
     * @generated from field: repeated teahouse.v1.SeatStatus statuses = 28;
     */
    statuses: SeatStatus[];
    /**
     * absent = no offer is open
     *
     * @generated from field: teahouse.v1.DrawOffer draw_offer = 29;
     */
    drawOffer?: DrawOffer | undefined;
    /**
     * drawn and aborted are as in RoundEnded; between hands, drawn is as in the last HandEnded
     *
     * @generated from field: bool drawn = 30;
     */
    drawn: boolean;
    /**
     * @generated from field: bool aborted = 31;
     */
    aborted: boolean;
    /**
     * in a correspondence match, until the seat has moved in the current hand
     *
     * @generated from field: teahouse.v1.PreviousHand previous = 32;
     */
    previous?: PreviousHand | undefined;
    /**
     * with released, at an open table
     *
     * @generated from field: teahouse.v1.Released release = 33;
     */
    release?: Released | undefined;
    /**
     * unrated_reason and lost_on_time are as in RoundEnded
     *
     * @generated from field: string unrated_reason = 34;
     */
    unratedReason: string;
    /**
     * @generated from field: repeated uint32 lost_on_time = 35;
     */
    lostOnTime: number[];
    /**
     * absent = the hand is being played or was voided, or the table is from below cluster level 14
     *
     * @generated from field: teahouse.v1.FinishedHand finished = 36;
     */
    finished?: FinishedHand | undefined;
    /**
     * as in RoundEnded
     *
     * @generated from field: repeated teahouse.v1.SeatResult seat_results = 37;
     */
    seatResults: SeatResult[];
    /**
     * EndDelayed has been sent, and RoundEnded has not
     *
     * @generated from field: bool end_delayed = 38;
     */
    endDelayed: boolean;
};
/**
 * Describes the message teahouse.v1.TableView.
 * Use `create(TableViewSchema)` to create a new message.
 */
export declare const TableViewSchema: GenMessage<TableView>;
/**
 * FinishedHand says that the hand of a TableView has been played to its end.
 *
 * @generated from message teahouse.v1.FinishedHand
 */
export type FinishedHand = Message<"teahouse.v1.FinishedHand"> & {
    /**
     * absent if the table no longer has the event; its game is absent if it does not fit the frame
     *
     * @generated from field: teahouse.v1.HandEnded ended = 1;
     */
    ended?: HandEnded | undefined;
    /**
     * as after HandSettled
     *
     * @generated from field: bool settled = 2;
     */
    settled: boolean;
};
/**
 * Describes the message teahouse.v1.FinishedHand.
 * Use `create(FinishedHandSchema)` to create a new message.
 */
export declare const FinishedHandSchema: GenMessage<FinishedHand>;
/**
 * @generated from message teahouse.v1.OpenPrompt
 */
export type OpenPrompt = Message<"teahouse.v1.OpenPrompt"> & {
    /**
     * the value for MoveRequest.prompt
     *
     * @generated from field: uint64 number = 1;
     */
    number: bigint;
    /**
     * limit_ms and reserve_ms are the remaining times
     *
     * @generated from field: teahouse.v1.Prompt prompt = 2;
     */
    prompt?: Prompt | undefined;
};
/**
 * Describes the message teahouse.v1.OpenPrompt.
 * Use `create(OpenPromptSchema)` to create a new message.
 */
export declare const OpenPromptSchema: GenMessage<OpenPrompt>;
/**
 * PreviousHand is the public result of the hand before the current one.
 *
 * @generated from message teahouse.v1.PreviousHand
 */
export type PreviousHand = Message<"teahouse.v1.PreviousHand"> & {
    /**
     * @generated from field: teahouse.v1.HandEnded ended = 1;
     */
    ended?: HandEnded | undefined;
    /**
     * the game's final public view; like ended.game, absent if it is large
     *
     * @generated from field: bytes view = 2;
     */
    view: Uint8Array;
};
/**
 * Describes the message teahouse.v1.PreviousHand.
 * Use `create(PreviousHandSchema)` to create a new message.
 */
export declare const PreviousHandSchema: GenMessage<PreviousHand>;
/**
 * Out says why a player has no further part in a round that continues.
 *
 * @generated from enum teahouse.v1.Out
 */
export declare enum Out {
    /**
     * the player still plays
     *
     * @generated from enum value: OUT_UNSPECIFIED = 0;
     */
    UNSPECIFIED = 0,
    /**
     * @generated from enum value: OUT_RESIGNED = 1;
     */
    RESIGNED = 1,
    /**
     * the player has missed a deadline
     *
     * @generated from enum value: OUT_TIMEOUT = 2;
     */
    TIMEOUT = 2,
    /**
     * see SeatStatus.finished
     *
     * @generated from enum value: OUT_FINISHED = 3;
     */
    FINISHED = 3
}
/**
 * Describes the enum teahouse.v1.Out.
 */
export declare const OutSchema: GenEnum<Out>;
/**
 * Ending says why a round ended.
 *
 * @generated from enum teahouse.v1.Ending
 */
export declare enum Ending {
    /**
     * the round is open, or the table was created below cluster level 11
     *
     * @generated from enum value: ENDING_UNSPECIFIED = 0;
     */
    UNSPECIFIED = 0,
    /**
     * @generated from enum value: ENDING_PLAYED = 1;
     */
    PLAYED = 1,
    /**
     * @generated from enum value: ENDING_TIMEOUT = 2;
     */
    TIMEOUT = 2,
    /**
     * @generated from enum value: ENDING_RESIGNATION = 3;
     */
    RESIGNATION = 3,
    /**
     * @generated from enum value: ENDING_VOIDED = 4;
     */
    VOIDED = 4
}
/**
 * Describes the enum teahouse.v1.Ending.
 */
export declare const EndingSchema: GenEnum<Ending>;
