import type { GenEnum, GenFile, GenMessage } from "@bufbuild/protobuf/codegenv2";
import type { Message } from "@bufbuild/protobuf";
/**
 * Describes the file pkg/wire/wirepb/envelope.proto.
 */
export declare const file_pkg_wire_wirepb_envelope: GenFile;
/**
 * Envelope is the message that each frame carries. The gateway treats payloads as opaque, except for logins,
 * queue calls and attaches.
 *
 * @generated from message teahouse.v1.Envelope
 */
export type Envelope = Message<"teahouse.v1.Envelope"> & {
    /**
     * @generated from oneof teahouse.v1.Envelope.body
     */
    body: {
        /**
         * @generated from field: teahouse.v1.Hello hello = 1;
         */
        value: Hello;
        case: "hello";
    } | {
        /**
         * @generated from field: teahouse.v1.Welcome welcome = 2;
         */
        value: Welcome;
        case: "welcome";
    } | {
        /**
         * @generated from field: teahouse.v1.Ping ping = 3;
         */
        value: Ping;
        case: "ping";
    } | {
        /**
         * @generated from field: teahouse.v1.Pong pong = 4;
         */
        value: Pong;
        case: "pong";
    } | {
        /**
         * @generated from field: teahouse.v1.Call call = 5;
         */
        value: Call;
        case: "call";
    } | {
        /**
         * @generated from field: teahouse.v1.Reply reply = 6;
         */
        value: Reply;
        case: "reply";
    } | {
        /**
         * @generated from field: teahouse.v1.Push push = 7;
         */
        value: Push;
        case: "push";
    } | {
        /**
         * @generated from field: teahouse.v1.Bye bye = 8;
         */
        value: Bye;
        case: "bye";
    } | {
        /**
         * @generated from field: teahouse.v1.GoingAway going_away = 9;
         */
        value: GoingAway;
        case: "goingAway";
    } | {
        /**
         * @generated from field: teahouse.v1.Signal signal = 10;
         */
        value: Signal;
        case: "signal";
    } | {
        /**
         * @generated from field: teahouse.v1.SignalsDropped signals_dropped = 11;
         */
        value: SignalsDropped;
        case: "signalsDropped";
    } | {
        case: undefined;
        value?: undefined;
    };
};
/**
 * Describes the message teahouse.v1.Envelope.
 * Use `create(EnvelopeSchema)` to create a new message.
 */
export declare const EnvelopeSchema: GenMessage<Envelope>;
/**
 * Hello is the client's first message.
 *
 * @generated from message teahouse.v1.Hello
 */
export type Hello = Message<"teahouse.v1.Hello"> & {
    /**
     * highest protocol version that the client supports
     *
     * @generated from field: uint32 version = 1;
     */
    version: number;
    /**
     * program and version, for the operator's logs
     *
     * @generated from field: string client = 2;
     */
    client: string;
    /**
     * the client understands Push.coding; the JSON subprotocol has json_deltas instead
     *
     * @generated from field: optional bool view_deltas = 3;
     */
    viewDeltas?: boolean | undefined;
    /**
     * in the JSON subprotocol: send payloads as objects, and final views as JSON values
     *
     * @generated from field: optional bool json_views = 4;
     */
    jsonViews?: boolean | undefined;
    /**
     * the client understands Seating; without it, the player is never sent to an open table
     *
     * @generated from field: optional bool open_tables = 5;
     */
    openTables?: boolean | undefined;
    /**
     * the client keeps playing after a Released with the reason "moved"; without it, the gateway sends Matched first and defers that event
     *
     * @generated from field: optional bool table_moves = 6;
     */
    tableMoves?: boolean | undefined;
    /**
     * the client understands Signal and SignalsDropped; without it, the gateway sends neither
     *
     * @generated from field: optional bool signals = 7;
     */
    signals?: boolean | undefined;
    /**
     * in the JSON subprotocol: the client understands Push.coding, which there applies to the whole message
     *
     * @generated from field: optional bool json_deltas = 8;
     */
    jsonDeltas?: boolean | undefined;
};
/**
 * Describes the message teahouse.v1.Hello.
 * Use `create(HelloSchema)` to create a new message.
 */
export declare const HelloSchema: GenMessage<Hello>;
/**
 * Welcome answers Hello.
 *
 * @generated from message teahouse.v1.Welcome
 */
export type Welcome = Message<"teahouse.v1.Welcome"> & {
    /**
     * the negotiated version
     *
     * @generated from field: uint32 version = 1;
     */
    version: number;
    /**
     * identifies the gateway process
     *
     * @generated from field: string gateway = 2;
     */
    gateway: string;
    /**
     * send something at least this often
     *
     * @generated from field: uint32 heartbeat_ms = 3;
     */
    heartbeatMs: number;
    /**
     * a silent peer is disconnected after this time
     *
     * @generated from field: uint32 idle_ms = 4;
     */
    idleMs: number;
    /**
     * maximum frame body in bytes, in both directions
     *
     * @generated from field: uint32 max_frame = 5;
     */
    maxFrame: number;
    /**
     * maximum Signal.value in bytes; absent = the client must send no Signal
     *
     * @generated from field: optional uint32 max_signal = 6;
     */
    maxSignal?: number | undefined;
};
/**
 * Describes the message teahouse.v1.Welcome.
 * Use `create(WelcomeSchema)` to create a new message.
 */
export declare const WelcomeSchema: GenMessage<Welcome>;
/**
 * Ping may be sent by either side at any time, and is answered with a Pong.
 *
 * @generated from message teahouse.v1.Ping
 */
export type Ping = Message<"teahouse.v1.Ping"> & {
    /**
     * @generated from field: uint64 nonce = 1;
     */
    nonce: bigint;
};
/**
 * Describes the message teahouse.v1.Ping.
 * Use `create(PingSchema)` to create a new message.
 */
export declare const PingSchema: GenMessage<Ping>;
/**
 * @generated from message teahouse.v1.Pong
 */
export type Pong = Message<"teahouse.v1.Pong"> & {
    /**
     * @generated from field: uint64 nonce = 1;
     */
    nonce: bigint;
    /**
     * the gateway's clock, Unix time in milliseconds; 0 from a client
     *
     * @generated from field: uint64 time_ms = 2;
     */
    timeMs: bigint;
};
/**
 * Describes the message teahouse.v1.Pong.
 * Use `create(PongSchema)` to create a new message.
 */
export declare const PongSchema: GenMessage<Pong>;
/**
 * Call is a request. Exactly one Reply with the same id answers it.
 *
 * @generated from message teahouse.v1.Call
 */
export type Call = Message<"teahouse.v1.Call"> & {
    /**
     * chosen by the client, unique among its open calls
     *
     * @generated from field: uint64 id = 1;
     */
    id: bigint;
    /**
     * the (name) of a method in methods.proto
     *
     * @generated from field: string method = 2;
     */
    method: string;
    /**
     * for methods of scope TABLE
     *
     * @generated from field: uint64 table = 3;
     */
    table: bigint;
    /**
     * the method's request message
     *
     * @generated from field: bytes payload = 4;
     */
    payload: Uint8Array;
};
/**
 * Describes the message teahouse.v1.Call.
 * Use `create(CallSchema)` to create a new message.
 */
export declare const CallSchema: GenMessage<Call>;
/**
 * @generated from message teahouse.v1.Reply
 */
export type Reply = Message<"teahouse.v1.Reply"> & {
    /**
     * @generated from field: uint64 id = 1;
     */
    id: bigint;
    /**
     * @generated from field: teahouse.v1.Code code = 2;
     */
    code: Code;
    /**
     * an explanation for logs; never contains hidden information
     *
     * @generated from field: string detail = 3;
     */
    detail: string;
    /**
     * the method's response message, if code is OK or its description mentions a payload
     *
     * @generated from field: bytes payload = 4;
     */
    payload: Uint8Array;
};
/**
 * Describes the message teahouse.v1.Reply.
 * Use `create(ReplySchema)` to create a new message.
 */
export declare const ReplySchema: GenMessage<Reply>;
/**
 * Push is an unsolicited message from the server.
 *
 * @generated from message teahouse.v1.Push
 */
export type Push = Message<"teahouse.v1.Push"> & {
    /**
     * @generated from field: teahouse.v1.Push.Kind kind = 1;
     */
    kind: Push_Kind;
    /**
     * @generated from field: uint64 table = 2;
     */
    table: bigint;
    /**
     * @generated from field: uint64 number = 3;
     */
    number: bigint;
    /**
     * @generated from field: bytes payload = 4;
     */
    payload: Uint8Array;
    /**
     * when it happened, by the same clock as Pong.time_ms
     *
     * @generated from field: uint64 time_ms = 5;
     */
    timeMs: bigint;
    /**
     * only after Hello.view_deltas or json_deltas
     *
     * @generated from field: optional teahouse.v1.Push.Coding coding = 6;
     */
    coding?: Push_Coding | undefined;
};
/**
 * Describes the message teahouse.v1.Push.
 * Use `create(PushSchema)` to create a new message.
 */
export declare const PushSchema: GenMessage<Push>;
/**
 * @generated from enum teahouse.v1.Push.Kind
 */
export declare enum Push_Kind {
    /**
     * @generated from enum value: KIND_UNSPECIFIED = 0;
     */
    KIND_UNSPECIFIED = 0,
    /**
     * a TableEvent; number is consecutive within this seat's stream
     *
     * @generated from enum value: EVENT = 1;
     */
    EVENT = 1,
    /**
     * a TableView as of number; events continue with number + 1
     *
     * @generated from enum value: SNAPSHOT = 2;
     */
    SNAPSHOT = 2,
    /**
     * a Notice, which is unnumbered and may be lost
     *
     * @generated from enum value: NOTICE = 3;
     */
    NOTICE = 3
}
/**
 * Describes the enum teahouse.v1.Push.Kind.
 */
export declare const Push_KindSchema: GenEnum<Push_Kind>;
/**
 * Coding says how the payload relates to the connection's base, the earlier payload to which a view delta applies.
 *
 * @generated from enum teahouse.v1.Push.Coding
 */
export declare enum Push_Coding {
    /**
     * the payload is complete, and the base is unchanged
     *
     * @generated from enum value: PLAIN = 0;
     */
    PLAIN = 0,
    /**
     * the payload is complete, and becomes the base
     *
     * @generated from enum value: BASE = 1;
     */
    BASE = 1,
    /**
     * the payload is a delta against the base, and the result becomes the base
     *
     * @generated from enum value: DELTA = 2;
     */
    DELTA = 2
}
/**
 * Describes the enum teahouse.v1.Push.Coding.
 */
export declare const Push_CodingSchema: GenEnum<Push_Coding>;
/**
 * Signal is a small message from a seated player to the others whom the rules name. It belongs to the table of the client's latest
 * successful attach. It has no reply, and arrives at most once, in its sender's order, and after the event that allowed it.
 *
 * A kept signal lasts until the hand ends or its sender clears it. After each attach the gateway sends the kept signals that the
 * client may see, including its seat's own, and then the live ones. So the client must skip what it already has: in each hand it
 * remembers the latest series and number of each seat, and ignores a numbered signal that is not later. It also ignores the
 * signals that it has sent itself, whose seat is its own and whose series is not below the epoch of its first login or resume.
 *
 * @generated from message teahouse.v1.Signal
 */
export type Signal = Message<"teahouse.v1.Signal"> & {
    /**
     * JSON text; empty with clear
     *
     * @generated from field: bytes value = 1;
     */
    value: Uint8Array;
    /**
     * the sender's kept signals are void; a client that attaches later gets this signal in their place
     *
     * @generated from field: bool clear = 2;
     */
    clear: boolean;
    /**
     * @generated from field: bool keep = 3;
     */
    keep: boolean;
    /**
     * number of the latest event or snapshot that the client has; only those who could hear it then get the signal
     *
     * @generated from field: uint64 after = 4;
     */
    after: bigint;
    /**
     * of the sender
     *
     * @generated from field: uint32 seat = 5;
     */
    seat: number;
    /**
     * of a kept signal or a clear; it rises within a series. 0 = the signal is not kept
     *
     * @generated from field: uint64 number = 6;
     */
    number: bigint;
    /**
     * with a number: the sender's LoginReply.epoch; 0 = as in this seat's previous numbered signal on this connection
     *
     * @generated from field: uint64 series = 7;
     */
    series: bigint;
};
/**
 * Describes the message teahouse.v1.Signal.
 * Use `create(SignalSchema)` to create a new message.
 */
export declare const SignalSchema: GenMessage<Signal>;
/**
 * SignalsDropped tells a sender how many of its signals were dropped for one reason since the previous such message.
 *
 * @generated from message teahouse.v1.SignalsDropped
 */
export type SignalsDropped = Message<"teahouse.v1.SignalsDropped"> & {
    /**
     * @generated from field: teahouse.v1.SignalsDropped.Reason reason = 1;
     */
    reason: SignalsDropped_Reason;
    /**
     * @generated from field: uint32 count = 2;
     */
    count: number;
};
/**
 * Describes the message teahouse.v1.SignalsDropped.
 * Use `create(SignalsDroppedSchema)` to create a new message.
 */
export declare const SignalsDroppedSchema: GenMessage<SignalsDropped>;
/**
 * @generated from enum teahouse.v1.SignalsDropped.Reason
 */
export declare enum SignalsDropped_Reason {
    /**
     * @generated from enum value: REASON_UNSPECIFIED = 0;
     */
    REASON_UNSPECIFIED = 0,
    /**
     * the player has sent too many in a second
     *
     * @generated from enum value: RATE = 1;
     */
    RATE = 1,
    /**
     * the value is longer than Welcome.max_signal
     *
     * @generated from enum value: SIZE = 2;
     */
    SIZE = 2,
    /**
     * the value is not JSON
     *
     * @generated from enum value: MALFORMED = 3;
     */
    MALFORMED = 3,
    /**
     * the table has no room to keep the signal
     *
     * @generated from enum value: KEPT_FULL = 4;
     */
    KEPT_FULL = 4,
    /**
     * the rules let nobody hear the seat, the hand is over, or the player has no seat
     *
     * @generated from enum value: NOT_ALLOWED = 5;
     */
    NOT_ALLOWED = 5,
    /**
     * the table has no leader, or a server or the connection is congested
     *
     * @generated from enum value: UNREACHABLE = 6;
     */
    UNREACHABLE = 6,
    /**
     * a listener reads too slowly; the other listeners got the signal
     *
     * @generated from enum value: SLOW_READER = 7;
     */
    SLOW_READER = 7
}
/**
 * Describes the enum teahouse.v1.SignalsDropped.Reason.
 */
export declare const SignalsDropped_ReasonSchema: GenEnum<SignalsDropped_Reason>;
/**
 * GoingAway announces a planned Bye. A client that moves to another gateway before then, between two calls,
 * loses nothing and sees no pause.
 *
 * @generated from message teahouse.v1.GoingAway
 */
export type GoingAway = Message<"teahouse.v1.GoingAway"> & {
    /**
     * time until the Bye
     *
     * @generated from field: uint32 in_ms = 1;
     */
    inMs: number;
};
/**
 * Describes the message teahouse.v1.GoingAway.
 * Use `create(GoingAwaySchema)` to create a new message.
 */
export declare const GoingAwaySchema: GenMessage<GoingAway>;
/**
 * Bye is the last message before the server closes the connection.
 *
 * @generated from message teahouse.v1.Bye
 */
export type Bye = Message<"teahouse.v1.Bye"> & {
    /**
     * @generated from field: teahouse.v1.Code code = 1;
     */
    code: Code;
    /**
     * @generated from field: string detail = 2;
     */
    detail: string;
    /**
     * whether the client should reconnect
     *
     * @generated from field: bool reconnect = 3;
     */
    reconnect: boolean;
    /**
     * minimum delay before reconnecting
     *
     * @generated from field: uint32 after_ms = 4;
     */
    afterMs: number;
};
/**
 * Describes the message teahouse.v1.Bye.
 * Use `create(ByeSchema)` to create a new message.
 */
export declare const ByeSchema: GenMessage<Bye>;
/**
 * Terms documents a method's errors and limits.
 *
 * @generated from message teahouse.v1.Terms
 */
export type Terms = Message<"teahouse.v1.Terms"> & {
    /**
     * error codes besides those that any call can get
     *
     * @generated from field: repeated teahouse.v1.Code errors = 1;
     */
    errors: Code[];
    /**
     * @generated from field: string limits = 2;
     */
    limits: string;
};
/**
 * Describes the message teahouse.v1.Terms.
 * Use `create(TermsSchema)` to create a new message.
 */
export declare const TermsSchema: GenMessage<Terms>;
/**
 * Http makes a method available over HTTP as JSON, authenticated by token and outside any session. Methods
 * that act at a table or change a queue need a session and cannot have this option.
 *
 * @generated from message teahouse.v1.Http
 */
export type Http = Message<"teahouse.v1.Http"> & {
    /**
     * @generated from oneof teahouse.v1.Http.verb
     */
    verb: {
        /**
         * path; the request fields are query parameters
         *
         * @generated from field: string get = 1;
         */
        value: string;
        case: "get";
    } | {
        /**
         * path; the request is the body
         *
         * @generated from field: string post = 2;
         */
        value: string;
        case: "post";
    } | {
        case: undefined;
        value?: undefined;
    };
    /**
     * Messages of this package that replace the method's own; empty = no replacement.
     *
     * @generated from field: string request = 3;
     */
    request: string;
    /**
     * @generated from field: string reply = 4;
     */
    reply: string;
    /**
     * no login is required
     *
     * @generated from field: bool anybody = 5;
     */
    anybody: boolean;
};
/**
 * Describes the message teahouse.v1.Http.
 * Use `create(HttpSchema)` to create a new message.
 */
export declare const HttpSchema: GenMessage<Http>;
/**
 * Code is the result of a call, or the reason for a Bye or notice.
 *
 * @generated from enum teahouse.v1.Code
 */
export declare enum Code {
    /**
     * success
     *
     * @generated from enum value: OK = 0;
     */
    OK = 0,
    /**
     * an internal error, which is also visible to operators
     *
     * @generated from enum value: INTERNAL = 1;
     */
    INTERNAL = 1,
    /**
     * the frame is not an Envelope, or is not allowed at this point
     *
     * @generated from enum value: BAD_FRAME = 2;
     */
    BAD_FRAME = 2,
    /**
     * the frame's announced length exceeds the limit
     *
     * @generated from enum value: FRAME_TOO_LONG = 3;
     */
    FRAME_TOO_LONG = 3,
    /**
     * the client is too old for this server, or in a reply for an open table: update the client
     *
     * @generated from enum value: VERSION_UNSUPPORTED = 4;
     */
    VERSION_UNSUPPORTED = 4,
    /**
     * Hello or the login did not arrive in time
     *
     * @generated from enum value: HANDSHAKE_TIMEOUT = 5;
     */
    HANDSHAKE_TIMEOUT = 5,
    /**
     * the heartbeat timed out, or a message was not completed in time
     *
     * @generated from enum value: IDLE_TIMEOUT = 6;
     */
    IDLE_TIMEOUT = 6,
    /**
     * the client reads too slowly and its outbound queue is full
     *
     * @generated from enum value: TOO_SLOW = 7;
     */
    TOO_SLOW = 7,
    /**
     * this gateway is shutting down: reconnect
     *
     * @generated from enum value: SHUTTING_DOWN = 8;
     */
    SHUTTING_DOWN = 8,
    /**
     * this gateway has reached its limit of connections, buffered input or waiting logins
     *
     * @generated from enum value: SERVER_FULL = 9;
     */
    SERVER_FULL = 9,
    /**
     * the payload is not the method's request message, or exceeds one of its limits
     *
     * @generated from enum value: BAD_REQUEST = 20;
     */
    BAD_REQUEST = 20,
    /**
     * no method has this name
     *
     * @generated from enum value: UNKNOWN_METHOD = 21;
     */
    UNKNOWN_METHOD = 21,
    /**
     * log in first
     *
     * @generated from enum value: NOT_LOGGED_IN = 22;
     */
    NOT_LOGGED_IN = 22,
    /**
     * this connection is already logged in, or a login is in flight
     *
     * @generated from enum value: ALREADY_LOGGED_IN = 23;
     */
    ALREADY_LOGGED_IN = 23,
    /**
     * the token is not valid: log in again
     *
     * @generated from enum value: TOKEN_INVALID = 24;
     */
    TOKEN_INVALID = 24,
    /**
     * the token has expired: use auth.return, or log in again if that fails too
     *
     * @generated from enum value: TOKEN_EXPIRED = 25;
     */
    TOKEN_EXPIRED = 25,
    /**
     * the player has a newer login or resume
     *
     * @generated from enum value: SUPERSEDED = 26;
     */
    SUPERSEDED = 26,
    /**
     * too many open calls, from this client or overall: retry in a second
     *
     * @generated from enum value: BUSY = 27;
     */
    BUSY = 27,
    /**
     * the call may have taken effect: retry it unchanged until the outcome is definite
     *
     * @generated from enum value: OUTCOME_UNKNOWN = 28;
     */
    OUTCOME_UNKNOWN = 28,
    /**
     * a limit was reached before the call was forwarded; it had no effect
     *
     * @generated from enum value: NOT_SENT = 29;
     */
    NOT_SENT = 29,
    /**
     * internal: the node is not the group's leader
     *
     * @generated from enum value: NOT_LEADER = 30;
     */
    NOT_LEADER = 30,
    /**
     * internal: the node is not the player's home node
     *
     * @generated from enum value: MOVED = 31;
     */
    MOVED = 31,
    /**
     * the item does not exist, or does not belong to the player
     *
     * @generated from enum value: NOT_FOUND = 32;
     */
    NOT_FOUND = 32,
    /**
     * a store is not responding: retry later; in a Bye, this gateway is cut off and another one is not
     *
     * @generated from enum value: UNAVAILABLE = 33;
     */
    UNAVAILABLE = 33,
    /**
     * the cluster no longer remembers this session: resume
     *
     * @generated from enum value: SESSION_FORGOTTEN = 34;
     */
    SESSION_FORGOTTEN = 34,
    /**
     * rate limit exceeded for this client or its address: retry later
     *
     * @generated from enum value: TOO_OFTEN = 35;
     */
    TOO_OFTEN = 35,
    /**
     * this login was revoked by a logout or an operator: log in again
     *
     * @generated from enum value: LOGGED_OUT = 36;
     */
    LOGGED_OUT = 36,
    /**
     * this feature is unavailable until the operator raises the cluster level
     *
     * @generated from enum value: LEVEL_LOW = 37;
     */
    LEVEL_LOW = 37,
    /**
     * no such queue, or no such mode in it
     *
     * @generated from enum value: QUEUE_UNKNOWN = 40;
     */
    QUEUE_UNKNOWN = 40,
    /**
     * the player already has a ticket, which the payload names
     *
     * @generated from enum value: ALREADY_QUEUED = 41;
     */
    ALREADY_QUEUED = 41,
    /**
     * the player is already at a table, which the payload names
     *
     * @generated from enum value: AT_TABLE = 42;
     */
    AT_TABLE = 42,
    /**
     * the player does not hold this ticket
     *
     * @generated from enum value: NO_TICKET = 43;
     */
    NO_TICKET = 43,
    /**
     * too many tickets are waiting: retry later
     *
     * @generated from enum value: QUEUE_FULL = 44;
     */
    QUEUE_FULL = 44,
    /**
     * the queue does not offer this stake: see queue.list
     *
     * @generated from enum value: STAKE_UNKNOWN = 45;
     */
    STAKE_UNKNOWN = 45,
    /**
     * the queue does not offer this number of hands: see queue.list
     *
     * @generated from enum value: HANDS_UNKNOWN = 46;
     */
    HANDS_UNKNOWN = 46,
    /**
     * the ticket expired because its player was disconnected for 10 seconds
     *
     * @generated from enum value: WAS_AWAY = 47;
     */
    WAS_AWAY = 47,
    /**
     * the ticket was canceled because the queue no longer offers this kind of table
     *
     * @generated from enum value: QUEUE_CLOSED = 48;
     */
    QUEUE_CLOSED = 48,
    /**
     * the player has too few points for the stake; the payload gives both amounts
     *
     * @generated from enum value: POINTS_LOW = 49;
     */
    POINTS_LOW = 49,
    /**
     * no room has this code
     *
     * @generated from enum value: ROOM_UNKNOWN = 80;
     */
    ROOM_UNKNOWN = 80,
    /**
     * the room has no free seat, or has too many members for that game
     *
     * @generated from enum value: ROOM_FULL = 81;
     */
    ROOM_FULL = 81,
    /**
     * the player must leave the current room first
     *
     * @generated from enum value: IN_ROOM = 82;
     */
    IN_ROOM = 82,
    /**
     * the player is not in a room
     *
     * @generated from enum value: NO_ROOM = 83;
     */
    NO_ROOM = 83,
    /**
     * only the room's host may do this
     *
     * @generated from enum value: NOT_HOST = 84;
     */
    NOT_HOST = 84,
    /**
     * a member is not ready, disconnected or still at a table, or a seat is empty
     *
     * @generated from enum value: ROOM_UNREADY = 85;
     */
    ROOM_UNREADY = 85,
    /**
     * the room's settings have changed: review them first
     *
     * @generated from enum value: ROOM_CHANGED = 86;
     */
    ROOM_CHANGED = 86,
    /**
     * too many room codes were tried: wait a minute
     *
     * @generated from enum value: ROOM_TRIES = 87;
     */
    ROOM_TRIES = 87,
    /**
     * the host removed the player from the room
     *
     * @generated from enum value: KICKED = 88;
     */
    KICKED = 88,
    /**
     * the ticket was canceled because another room member canceled it, left or disconnected
     *
     * @generated from enum value: PARTY_ENDED = 89;
     */
    PARTY_ENDED = 89,
    /**
     * the room has left the list: it has started, closed or become private, or its host is away
     *
     * @generated from enum value: ROOM_GONE = 140;
     */
    ROOM_GONE = 140,
    /**
     * this client address or its network has reached its limit of listed rooms
     *
     * @generated from enum value: ROOM_LIST_FULL = 141;
     */
    ROOM_LIST_FULL = 141,
    /**
     * no new tables start during maintenance: see the Maintenance notice
     *
     * @generated from enum value: MAINTENANCE = 110;
     */
    MAINTENANCE = 110,
    /**
     * the player abandoned too many rounds; the payload gives the remaining wait
     *
     * @generated from enum value: BARRED = 111;
     */
    BARRED = 111,
    /**
     * an account already has this name or a lookalike
     *
     * @generated from enum value: NAME_TAKEN = 50;
     */
    NAME_TAKEN = 50,
    /**
     * the name is not allowed; the detail says why
     *
     * @generated from enum value: NAME_INVALID = 51;
     */
    NAME_INVALID = 51,
    /**
     * the password is too short, too long or equal to the name
     *
     * @generated from enum value: PASSWORD_WEAK = 52;
     */
    PASSWORD_WEAK = 52,
    /**
     * wrong name, password or recovery code
     *
     * @generated from enum value: LOGIN_WRONG = 53;
     */
    LOGIN_WRONG = 53,
    /**
     * the player already has an account
     *
     * @generated from enum value: HAS_ACCOUNT = 54;
     */
    HAS_ACCOUNT = 54,
    /**
     * the player is a guest, and this needs an account
     *
     * @generated from enum value: NO_ACCOUNT = 55;
     */
    NO_ACCOUNT = 55,
    /**
     * an operator has banned this account
     *
     * @generated from enum value: BANNED = 56;
     */
    BANNED = 56,
    /**
     * the player has reached the limit of bots
     *
     * @generated from enum value: BOTS_FULL = 57;
     */
    BOTS_FULL = 57,
    /**
     * the table has closed: read queue.binding
     *
     * @generated from enum value: TABLE_GONE = 60;
     */
    TABLE_GONE = 60,
    /**
     * the table does not exist yet: retry later
     *
     * @generated from enum value: TABLE_UNAVAILABLE = 61;
     */
    TABLE_UNAVAILABLE = 61,
    /**
     * the player has no seat at this table
     *
     * @generated from enum value: NOT_SEATED = 62;
     */
    NOT_SEATED = 62,
    /**
     * the move has the previous move's number but different content
     *
     * @generated from enum value: NUMBER_REUSED = 63;
     */
    NUMBER_REUSED = 63,
    /**
     * the move number is lower than the last one
     *
     * @generated from enum value: ALREADY_DECIDED = 64;
     */
    ALREADY_DECIDED = 64,
    /**
     * the move number is higher than the next one
     *
     * @generated from enum value: NUMBER_GAP = 65;
     */
    NUMBER_GAP = 65,
    /**
     * no such prompt was issued
     *
     * @generated from enum value: PROMPT_UNKNOWN = 66;
     */
    PROMPT_UNKNOWN = 66,
    /**
     * the prompt is closed
     *
     * @generated from enum value: PROMPT_GONE = 67;
     */
    PROMPT_GONE = 67,
    /**
     * last_event is beyond the stream; the payload is as for OK, and a SNAPSHOT push follows
     *
     * @generated from enum value: RESUME_INVALID = 68;
     */
    RESUME_INVALID = 68,
    /**
     * the seat already has an unanswered move
     *
     * @generated from enum value: MOVE_IN_FLIGHT = 69;
     */
    MOVE_IN_FLIGHT = 69,
    /**
     * the move is not valid for this game, or combines several actions
     *
     * @generated from enum value: MOVE_MALFORMED = 70;
     */
    MOVE_MALFORMED = 70,
    /**
     * the move is not among the prompt's legal answers
     *
     * @generated from enum value: NOT_OFFERED = 71;
     */
    NOT_OFFERED = 71,
    /**
     * the seat does not hold the tile
     *
     * @generated from enum value: TILE_NOT_HELD = 72;
     */
    TILE_NOT_HELD = 72,
    /**
     * tiles of the void suit must be discarded first
     *
     * @generated from enum value: MUST_DISCARD_VOID = 73;
     */
    MUST_DISCARD_VOID = 73,
    /**
     * too many results are waiting for the database, so no hand is dealt
     *
     * @generated from enum value: SETTLEMENT_DELAYED = 74;
     */
    SETTLEMENT_DELAYED = 74,
    /**
     * the rule set is invalid; the detail names the option
     *
     * @generated from enum value: RULES_INVALID = 75;
     */
    RULES_INVALID = 75,
    /**
     * the round is still running
     *
     * @generated from enum value: NOT_OVER = 76;
     */
    NOT_OVER = 76,
    /**
     * hints are available only at an untimed table with one human
     *
     * @generated from enum value: NOT_PRACTICE = 77;
     */
    NOT_PRACTICE = 77,
    /**
     * the uploaded file is not a legal, finished hand; the detail says where
     *
     * @generated from enum value: RECORD_INVALID = 78;
     */
    RECORD_INVALID = 78,
    /**
     * the open table has no free seat
     *
     * @generated from enum value: TABLE_FULL = 79;
     */
    TABLE_FULL = 79,
    /**
     * an operator has muted the player
     *
     * @generated from enum value: MUTED = 90;
     */
    MUTED = 90,
    /**
     * one of the two players has reached the limit of friends and requests
     *
     * @generated from enum value: FRIENDS_FULL = 91;
     */
    FRIENDS_FULL = 91,
    /**
     * a player already has 32 correspondence matches and tickets
     *
     * @generated from enum value: MATCHES_FULL = 130;
     */
    MATCHES_FULL = 130,
    /**
     * the players at this client address have reached their limit of correspondence matches
     *
     * @generated from enum value: MATCHES_ADDRESS_FULL = 131;
     */
    MATCHES_ADDRESS_FULL = 131,
    /**
     * the cluster has reached its limit of correspondence matches
     *
     * @generated from enum value: MATCHES_CLUSTER_FULL = 132;
     */
    MATCHES_CLUSTER_FULL = 132,
    /**
     * the challenge was declined or withdrawn, has expired, or has no seat for the player
     *
     * @generated from enum value: CHALLENGE_GONE = 133;
     */
    CHALLENGE_GONE = 133,
    /**
     * a limit on challenges is reached; the detail names it
     *
     * @generated from enum value: CHALLENGES_FULL = 134;
     */
    CHALLENGES_FULL = 134,
    /**
     * the RPC's handler or the game's change function rejected the call; the detail is its message
     *
     * @generated from enum value: APP_REFUSED = 120;
     */
    APP_REFUSED = 120,
    /**
     * for backends: the inventory no longer has the version that was read
     *
     * @generated from enum value: INVENTORY_CHANGED = 121;
     */
    INVENTORY_CHANGED = 121
}
/**
 * Describes the enum teahouse.v1.Code.
 */
export declare const CodeSchema: GenEnum<Code>;
/**
 * Where says where a client can receive a code, apart from the replies of the methods that list it in their errors.
 *
 * @generated from enum teahouse.v1.Where
 */
export declare enum Where {
    /**
     * @generated from enum value: WHERE_UNSPECIFIED = 0;
     */
    WHERE_UNSPECIFIED = 0,
    /**
     * in a Bye
     *
     * @generated from enum value: IN_BYE = 1;
     */
    IN_BYE = 1,
    /**
     * in the reply to any call
     *
     * @generated from enum value: IN_REPLY = 2;
     */
    IN_REPLY = 2,
    /**
     * in the reply to any login
     *
     * @generated from enum value: IN_LOGIN = 3;
     */
    IN_LOGIN = 3,
    /**
     * in the reply to any call except a login
     *
     * @generated from enum value: IN_SESSION = 4;
     */
    IN_SESSION = 4,
    /**
     * in a table event or a notice
     *
     * @generated from enum value: IN_PUSH = 5;
     */
    IN_PUSH = 5,
    /**
     * never sent to clients
     *
     * @generated from enum value: BETWEEN_NODES = 6;
     */
    BETWEEN_NODES = 6
}
/**
 * Describes the enum teahouse.v1.Where.
 */
export declare const WhereSchema: GenEnum<Where>;
/**
 * Scope says which node executes a method.
 *
 * @generated from enum teahouse.v1.Scope
 */
export declare enum Scope {
    /**
     * @generated from enum value: SCOPE_UNSPECIFIED = 0;
     */
    SCOPE_UNSPECIFIED = 0,
    /**
     * the player's home node on the hash ring; before login, any node
     *
     * @generated from enum value: SESSION = 1;
     */
    SESSION = 1,
    /**
     * the leader of the shard named in Call.table
     *
     * @generated from enum value: TABLE = 2;
     */
    TABLE = 2,
    /**
     * the coordinator's leader
     *
     * @generated from enum value: CLUSTER = 3;
     */
    CLUSTER = 3
}
/**
 * Describes the enum teahouse.v1.Scope.
 */
export declare const ScopeSchema: GenEnum<Scope>;
/**
 * TileField marks a field that carries tiles, so that tools can audit what a message reveals.
 *
 * @generated from enum teahouse.v1.TileField
 */
export declare enum TileField {
    /**
     * @generated from enum value: NO_TILE = 0;
     */
    NO_TILE = 0,
    /**
     * physical ids 0..107
     *
     * @generated from enum value: TILE_ID = 1;
     */
    TILE_ID = 1,
    /**
     * kinds 0..26
     *
     * @generated from enum value: TILE_KIND = 2;
     */
    TILE_KIND = 2
}
/**
 * Describes the enum teahouse.v1.TileField.
 */
export declare const TileFieldSchema: GenEnum<TileField>;
