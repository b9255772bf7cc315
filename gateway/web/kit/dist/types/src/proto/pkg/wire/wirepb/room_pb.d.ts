import type { GenFile, GenMessage } from "@bufbuild/protobuf/codegenv2";
import type { Code } from "./envelope_pb.js";
import type { Person } from "./people_pb.js";
import type { Message } from "@bufbuild/protobuf";
/**
 * Describes the file pkg/wire/wirepb/room.proto.
 */
export declare const file_pkg_wire_wirepb_room: GenFile;
/**
 * Room is the complete state of a room. A higher revision is newer.
 *
 * @generated from message teahouse.v1.Room
 */
export type Room = Message<"teahouse.v1.Room"> & {
    /**
     * six digits, displayed with leading zeros; 0 = the player is in no room
     *
     * @generated from field: uint32 code = 1;
     */
    code: number;
    /**
     * @generated from field: uint64 revision = 2;
     */
    revision: bigint;
    /**
     * in order of joining; the first is the host
     *
     * @generated from field: repeated teahouse.v1.RoomMember members = 3;
     */
    members: RoomMember[];
    /**
     * @generated from field: teahouse.v1.RoomPlay play = 4;
     */
    play?: RoomPlay | undefined;
    /**
     * the revision at which play last changed
     *
     * @generated from field: uint64 play_revision = 5;
     */
    playRevision: bigint;
    /**
     * the members' shared ticket, until it matches; 0 = none
     *
     * @generated from field: uint64 ticket = 6;
     */
    ticket: bigint;
    /**
     * the members' table, or the room's open one; 0 = none, or they are at different tables
     *
     * @generated from field: uint64 table = 8;
     */
    table: bigint;
    /**
     * if code is 0: KICKED or WAS_AWAY; OK = the player left or had no room
     *
     * @generated from field: teahouse.v1.Code left = 7;
     */
    left: Code;
    /**
     * the host has published the room
     *
     * @generated from field: bool listed = 9;
     */
    listed: boolean;
    /**
     * The disconnected host for whom the room and a seat are kept. The first member acts as host until that player enters again.
     *
     * @generated from field: teahouse.v1.Person absent_host = 10;
     */
    absentHost?: Person | undefined;
};
/**
 * Describes the message teahouse.v1.Room.
 * Use `create(RoomSchema)` to create a new message.
 */
export declare const RoomSchema: GenMessage<Room>;
/**
 * RoomLeft says that a player was removed from a room while disconnected.
 *
 * @generated from message teahouse.v1.RoomLeft
 */
export type RoomLeft = Message<"teahouse.v1.RoomLeft"> & {
    /**
     * WAS_AWAY or KICKED
     *
     * @generated from field: teahouse.v1.Code reason = 1;
     */
    reason: Code;
    /**
     * for room.enter; 0 = the player was kicked, or the room has closed or has a new code
     *
     * @generated from field: uint32 code = 2;
     */
    code: number;
    /**
     * the room is kept for the player, who becomes its host again by entering
     *
     * @generated from field: bool host = 3;
     */
    host: boolean;
    /**
     * the room revision of the removal, so that a client can show it only once
     *
     * @generated from field: uint64 revision = 4;
     */
    revision: bigint;
};
/**
 * Describes the message teahouse.v1.RoomLeft.
 * Use `create(RoomLeftSchema)` to create a new message.
 */
export declare const RoomLeftSchema: GenMessage<RoomLeft>;
/**
 * @generated from message teahouse.v1.RoomMember
 */
export type RoomMember = Message<"teahouse.v1.RoomMember"> & {
    /**
     * @generated from field: uint64 player = 1;
     */
    player: bigint;
    /**
     * @generated from field: string name = 2;
     */
    name: string;
    /**
     * @generated from field: bool ready = 3;
     */
    ready: boolean;
    /**
     * not connected
     *
     * @generated from field: bool away = 4;
     */
    away: boolean;
    /**
     * at a table
     *
     * @generated from field: bool playing = 5;
     */
    playing: boolean;
    /**
     * the seat that the member has chosen; absent = any free seat
     *
     * @generated from field: optional uint32 seat = 6;
     */
    seat?: number | undefined;
};
/**
 * Describes the message teahouse.v1.RoomMember.
 * Use `create(RoomMemberSchema)` to create a new message.
 */
export declare const RoomMemberSchema: GenMessage<RoomMember>;
/**
 * RoomPlay is a room's settings. Without a queue, the room plays at a private, unrated table. With a queue,
 * it joins as a party, and requests use only queue, mode, stake and hands, as in JoinRequest.
 *
 * @generated from message teahouse.v1.RoomPlay
 */
export type RoomPlay = Message<"teahouse.v1.RoomPlay"> & {
    /**
     * @generated from field: string game = 1;
     */
    game: string;
    /**
     * JSON; in requests the differences from the defaults, in replies the complete set
     *
     * @generated from field: bytes rules = 2;
     */
    rules: Uint8Array;
    /**
     * hands per round; 0 in a request = the game's default, else 4
     *
     * @generated from field: uint32 hands = 3;
     */
    hands: number;
    /**
     * fill empty seats with bots
     *
     * @generated from field: bool bots = 4;
     */
    bots: boolean;
    /**
     * the most players; a request may lower it if the game has a seat range, 0 = the game's maximum
     *
     * @generated from field: uint32 seats = 5;
     */
    seats: number;
    /**
     * empty = a private table
     *
     * @generated from field: string queue = 6;
     */
    queue: string;
    /**
     * @generated from field: string mode = 7;
     */
    mode: string;
    /**
     * @generated from field: uint32 stake = 8;
     */
    stake: number;
    /**
     * This field and the next apply to private tables and challenges only.
     *
     * admits anyone as a spectator, with this delay in seconds, up to 3600; 0 = no spectators
     *
     * @generated from field: uint32 watch_s = 9;
     */
    watchS: number;
    /**
     * forbid spectators in spite of watch_s; in replies, set whenever nobody can watch
     *
     * @generated from field: bool unwatched = 10;
     */
    unwatched: boolean;
    /**
     * Players needed to start, and the number up to which bots fill. A request for a private table may raise it
     * within the game's seat range. In replies, 0 = seats.
     *
     * @generated from field: uint32 min_seats = 11;
     */
    minSeats: number;
    /**
     * The remaining fields apply to private tables only. An absent time field means the game's default.
     *
     * @generated from field: optional bool untimed = 12;
     */
    untimed?: boolean | undefined;
    /**
     * limit of each prompt; 0 = only the time bank runs
     *
     * @generated from field: optional uint32 turn_ms = 13;
     */
    turnMs?: number | undefined;
    /**
     * time bank per seat and hand
     *
     * @generated from field: optional uint32 reserve_ms = 14;
     */
    reserveMs?: number | undefined;
    /**
     * added to the time bank after each move
     *
     * @generated from field: optional uint32 increment_ms = 15;
     */
    incrementMs?: number | undefined;
    /**
     * requests only: JSON for the game's setup, which the game validates
     *
     * @generated from field: bytes data = 16;
     */
    data: Uint8Array;
    /**
     * replies only: as in ModeInfo, like the next two
     *
     * @generated from field: repeated uint32 teams = 17;
     */
    teams: number[];
    /**
     * @generated from field: string title = 18;
     */
    title: string;
    /**
     * @generated from field: string help = 19;
     */
    help: string;
    /**
     * replies only: the host has passed data; room.change without data clears it
     *
     * @generated from field: bool has_data = 20;
     */
    hasData: boolean;
    /**
     * the room starts a correspondence match, announced by MatchChanged instead of Matched
     *
     * @generated from field: bool correspondence = 21;
     */
    correspondence: boolean;
    /**
     * the table is open: room.enter and room.sit take a seat while it runs; absent = the game's default
     *
     * @generated from field: optional bool open_seats = 22;
     */
    openSeats?: boolean | undefined;
};
/**
 * Describes the message teahouse.v1.RoomPlay.
 * Use `create(RoomPlaySchema)` to create a new message.
 */
export declare const RoomPlaySchema: GenMessage<RoomPlay>;
/**
 * @generated from message teahouse.v1.RoomReply
 */
export type RoomReply = Message<"teahouse.v1.RoomReply"> & {
    /**
     * @generated from field: teahouse.v1.Room room = 1;
     */
    room?: Room | undefined;
};
/**
 * Describes the message teahouse.v1.RoomReply.
 * Use `create(RoomReplySchema)` to create a new message.
 */
export declare const RoomReplySchema: GenMessage<RoomReply>;
/**
 * @generated from message teahouse.v1.RoomCreateRequest
 */
export type RoomCreateRequest = Message<"teahouse.v1.RoomCreateRequest"> & {
    /**
     * as in JoinRequest; likewise in the other room requests
     *
     * @generated from field: uint64 number = 1;
     */
    number: bigint;
    /**
     * @generated from field: teahouse.v1.RoomPlay play = 2;
     */
    play?: RoomPlay | undefined;
};
/**
 * Describes the message teahouse.v1.RoomCreateRequest.
 * Use `create(RoomCreateRequestSchema)` to create a new message.
 */
export declare const RoomCreateRequestSchema: GenMessage<RoomCreateRequest>;
/**
 * @generated from message teahouse.v1.RoomEnterRequest
 */
export type RoomEnterRequest = Message<"teahouse.v1.RoomEnterRequest"> & {
    /**
     * @generated from field: uint64 number = 1;
     */
    number: bigint;
    /**
     * @generated from field: uint32 code = 2;
     */
    code: number;
    /**
     * the code is from room.list: ROOM_GONE or ROOM_FULL unless the list would still show the room
     *
     * @generated from field: bool listed = 3;
     */
    listed: boolean;
};
/**
 * Describes the message teahouse.v1.RoomEnterRequest.
 * Use `create(RoomEnterRequestSchema)` to create a new message.
 */
export declare const RoomEnterRequestSchema: GenMessage<RoomEnterRequest>;
/**
 * @generated from message teahouse.v1.RoomPublishRequest
 */
export type RoomPublishRequest = Message<"teahouse.v1.RoomPublishRequest"> & {
    /**
     * @generated from field: uint64 number = 1;
     */
    number: bigint;
    /**
     * @generated from field: bool listed = 2;
     */
    listed: boolean;
};
/**
 * Describes the message teahouse.v1.RoomPublishRequest.
 * Use `create(RoomPublishRequestSchema)` to create a new message.
 */
export declare const RoomPublishRequestSchema: GenMessage<RoomPublishRequest>;
/**
 * @generated from message teahouse.v1.RoomListRequest
 */
export type RoomListRequest = Message<"teahouse.v1.RoomListRequest"> & {
    /**
     * empty = all games
     *
     * @generated from field: string game = 1;
     */
    game: string;
    /**
     * rooms to skip; the list may change between two pages
     *
     * @generated from field: uint32 offset = 2;
     */
    offset: number;
    /**
     * 1..50; 0 = 20
     *
     * @generated from field: uint32 limit = 3;
     */
    limit: number;
};
/**
 * Describes the message teahouse.v1.RoomListRequest.
 * Use `create(RoomListRequestSchema)` to create a new message.
 */
export declare const RoomListRequestSchema: GenMessage<RoomListRequest>;
/**
 * @generated from message teahouse.v1.RoomListReply
 */
export type RoomListReply = Message<"teahouse.v1.RoomListReply"> & {
    /**
     * each client network's oldest listing first, then each one's second, and so on
     *
     * @generated from field: repeated teahouse.v1.ListedRoom rooms = 1;
     */
    rooms: ListedRoom[];
    /**
     * number of rooms on all pages
     *
     * @generated from field: uint32 total = 2;
     */
    total: number;
    /**
     * offset of the next page; 0 = this is the last
     *
     * @generated from field: uint32 next = 3;
     */
    next: number;
};
/**
 * Describes the message teahouse.v1.RoomListReply.
 * Use `create(RoomListReplySchema)` to create a new message.
 */
export declare const RoomListReplySchema: GenMessage<RoomListReply>;
/**
 * ListedRoom is a room as room.list shows it. It has no text from a player except the host's name.
 *
 * @generated from message teahouse.v1.ListedRoom
 */
export type ListedRoom = Message<"teahouse.v1.ListedRoom"> & {
    /**
     * @generated from field: uint32 code = 1;
     */
    code: number;
    /**
     * @generated from field: teahouse.v1.Person host = 2;
     */
    host?: Person | undefined;
    /**
     * seats taken, out of play.seats
     *
     * @generated from field: uint32 taken = 3;
     */
    taken: number;
    /**
     * The settings, without help. The rules contain only booleans, numbers and lists of them that differ from the game's defaults.
     *
     * @generated from field: teahouse.v1.RoomPlay play = 4;
     */
    play?: RoomPlay | undefined;
    /**
     * other options differ too, or the host has passed data
     *
     * @generated from field: bool more_options = 5;
     */
    moreOptions: boolean;
};
/**
 * Describes the message teahouse.v1.ListedRoom.
 * Use `create(ListedRoomSchema)` to create a new message.
 */
export declare const ListedRoomSchema: GenMessage<ListedRoom>;
/**
 * @generated from message teahouse.v1.RoomInvitationRequest
 */
export type RoomInvitationRequest = Message<"teahouse.v1.RoomInvitationRequest"> & {
    /**
     * @generated from field: uint32 code = 1;
     */
    code: number;
};
/**
 * Describes the message teahouse.v1.RoomInvitationRequest.
 * Use `create(RoomInvitationRequestSchema)` to create a new message.
 */
export declare const RoomInvitationRequestSchema: GenMessage<RoomInvitationRequest>;
/**
 * @generated from message teahouse.v1.RoomInvitationReply
 */
export type RoomInvitationReply = Message<"teahouse.v1.RoomInvitationReply"> & {
    /**
     * the host's name
     *
     * @generated from field: string host = 1;
     */
    host: string;
    /**
     * @generated from field: string game = 2;
     */
    game: string;
    /**
     * as in ModeInfo
     *
     * @generated from field: string title = 3;
     */
    title: string;
};
/**
 * Describes the message teahouse.v1.RoomInvitationReply.
 * Use `create(RoomInvitationReplySchema)` to create a new message.
 */
export declare const RoomInvitationReplySchema: GenMessage<RoomInvitationReply>;
/**
 * @generated from message teahouse.v1.RoomLeaveRequest
 */
export type RoomLeaveRequest = Message<"teahouse.v1.RoomLeaveRequest"> & {
    /**
     * @generated from field: uint64 number = 1;
     */
    number: bigint;
};
/**
 * Describes the message teahouse.v1.RoomLeaveRequest.
 * Use `create(RoomLeaveRequestSchema)` to create a new message.
 */
export declare const RoomLeaveRequestSchema: GenMessage<RoomLeaveRequest>;
/**
 * @generated from message teahouse.v1.RoomReadyRequest
 */
export type RoomReadyRequest = Message<"teahouse.v1.RoomReadyRequest"> & {
    /**
     * @generated from field: uint64 number = 1;
     */
    number: bigint;
    /**
     * the Room.play_revision that the player saw
     *
     * @generated from field: uint64 play_revision = 2;
     */
    playRevision: bigint;
    /**
     * withdraw readiness
     *
     * @generated from field: bool not = 3;
     */
    not: boolean;
    /**
     * must be set to accept RoomPlay.correspondence
     *
     * @generated from field: bool correspondence = 4;
     */
    correspondence: boolean;
};
/**
 * Describes the message teahouse.v1.RoomReadyRequest.
 * Use `create(RoomReadyRequestSchema)` to create a new message.
 */
export declare const RoomReadyRequestSchema: GenMessage<RoomReadyRequest>;
/**
 * @generated from message teahouse.v1.RoomChangeRequest
 */
export type RoomChangeRequest = Message<"teahouse.v1.RoomChangeRequest"> & {
    /**
     * @generated from field: uint64 number = 1;
     */
    number: bigint;
    /**
     * @generated from field: teahouse.v1.RoomPlay play = 2;
     */
    play?: RoomPlay | undefined;
};
/**
 * Describes the message teahouse.v1.RoomChangeRequest.
 * Use `create(RoomChangeRequestSchema)` to create a new message.
 */
export declare const RoomChangeRequestSchema: GenMessage<RoomChangeRequest>;
/**
 * @generated from message teahouse.v1.RoomSeatRequest
 */
export type RoomSeatRequest = Message<"teahouse.v1.RoomSeatRequest"> & {
    /**
     * @generated from field: uint64 number = 1;
     */
    number: bigint;
    /**
     * from 0; absent = any free seat
     *
     * @generated from field: optional uint32 seat = 2;
     */
    seat?: number | undefined;
};
/**
 * Describes the message teahouse.v1.RoomSeatRequest.
 * Use `create(RoomSeatRequestSchema)` to create a new message.
 */
export declare const RoomSeatRequestSchema: GenMessage<RoomSeatRequest>;
/**
 * @generated from message teahouse.v1.RoomKickRequest
 */
export type RoomKickRequest = Message<"teahouse.v1.RoomKickRequest"> & {
    /**
     * @generated from field: uint64 number = 1;
     */
    number: bigint;
    /**
     * @generated from field: uint64 player = 2;
     */
    player: bigint;
};
/**
 * Describes the message teahouse.v1.RoomKickRequest.
 * Use `create(RoomKickRequestSchema)` to create a new message.
 */
export declare const RoomKickRequestSchema: GenMessage<RoomKickRequest>;
/**
 * @generated from message teahouse.v1.RoomStartRequest
 */
export type RoomStartRequest = Message<"teahouse.v1.RoomStartRequest"> & {
    /**
     * @generated from field: uint64 number = 1;
     */
    number: bigint;
    /**
     * as in RoomReadyRequest
     *
     * @generated from field: bool correspondence = 2;
     */
    correspondence: boolean;
    /**
     * If the room has fewer members, the start gets ROOM_UNREADY, so that no bot replaces a member that has just left. Needs cluster level 13.
     *
     * @generated from field: uint32 min_members = 3;
     */
    minMembers: number;
};
/**
 * Describes the message teahouse.v1.RoomStartRequest.
 * Use `create(RoomStartRequestSchema)` to create a new message.
 */
export declare const RoomStartRequestSchema: GenMessage<RoomStartRequest>;
/**
 * @generated from message teahouse.v1.RoomRematchRequest
 */
export type RoomRematchRequest = Message<"teahouse.v1.RoomRematchRequest"> & {
    /**
     * @generated from field: uint64 number = 1;
     */
    number: bigint;
    /**
     * the player's last table, whose results may still be unsettled
     *
     * @generated from field: uint64 table = 2;
     */
    table: bigint;
};
/**
 * Describes the message teahouse.v1.RoomRematchRequest.
 * Use `create(RoomRematchRequestSchema)` to create a new message.
 */
export declare const RoomRematchRequestSchema: GenMessage<RoomRematchRequest>;
/**
 * @generated from message teahouse.v1.RoomDeclineRequest
 */
export type RoomDeclineRequest = Message<"teahouse.v1.RoomDeclineRequest"> & {
    /**
     * @generated from field: uint64 table = 1;
     */
    table: bigint;
};
/**
 * Describes the message teahouse.v1.RoomDeclineRequest.
 * Use `create(RoomDeclineRequestSchema)` to create a new message.
 */
export declare const RoomDeclineRequestSchema: GenMessage<RoomDeclineRequest>;
/**
 * @generated from message teahouse.v1.RoomDeclineReply
 */
export type RoomDeclineReply = Message<"teahouse.v1.RoomDeclineReply"> & {};
/**
 * Describes the message teahouse.v1.RoomDeclineReply.
 * Use `create(RoomDeclineReplySchema)` to create a new message.
 */
export declare const RoomDeclineReplySchema: GenMessage<RoomDeclineReply>;
/**
 * @generated from message teahouse.v1.RoomSitRequest
 */
export type RoomSitRequest = Message<"teahouse.v1.RoomSitRequest"> & {
    /**
     * @generated from field: uint64 number = 1;
     */
    number: bigint;
};
/**
 * Describes the message teahouse.v1.RoomSitRequest.
 * Use `create(RoomSitRequestSchema)` to create a new message.
 */
export declare const RoomSitRequestSchema: GenMessage<RoomSitRequest>;
/**
 * @generated from message teahouse.v1.RoomShowRequest
 */
export type RoomShowRequest = Message<"teahouse.v1.RoomShowRequest"> & {};
/**
 * Describes the message teahouse.v1.RoomShowRequest.
 * Use `create(RoomShowRequestSchema)` to create a new message.
 */
export declare const RoomShowRequestSchema: GenMessage<RoomShowRequest>;
/**
 * Screen is the playback state that a room shares.
 *
 * @generated from message teahouse.v1.Screen
 */
export type Screen = Message<"teahouse.v1.Screen"> & {
    /**
     * the replay's link, for archive.shared; empty = none
     *
     * @generated from field: string link = 1;
     */
    link: string;
    /**
     * position: a replay's step, or milliseconds into a clip
     *
     * @generated from field: uint32 step = 2;
     */
    step: number;
    /**
     * percent; 0 = paused
     *
     * @generated from field: uint32 speed = 3;
     */
    speed: number;
    /**
     * the player who set it; replies only
     *
     * @generated from field: uint64 player = 4;
     */
    player: bigint;
    /**
     * time since it was set; replies only
     *
     * @generated from field: uint32 since_ms = 5;
     */
    sinceMs: number;
    /**
     * instead of link: a clip id, served at /clips/ID by any gateway
     *
     * @generated from field: string clip = 6;
     */
    clip: string;
};
/**
 * Describes the message teahouse.v1.Screen.
 * Use `create(ScreenSchema)` to create a new message.
 */
export declare const ScreenSchema: GenMessage<Screen>;
/**
 * @generated from message teahouse.v1.ScreenRequest
 */
export type ScreenRequest = Message<"teahouse.v1.ScreenRequest"> & {
    /**
     * absent = read only
     *
     * @generated from field: teahouse.v1.Screen screen = 1;
     */
    screen?: Screen | undefined;
};
/**
 * Describes the message teahouse.v1.ScreenRequest.
 * Use `create(ScreenRequestSchema)` to create a new message.
 */
export declare const ScreenRequestSchema: GenMessage<ScreenRequest>;
/**
 * @generated from message teahouse.v1.ScreenReply
 */
export type ScreenReply = Message<"teahouse.v1.ScreenReply"> & {
    /**
     * absent = nothing has been shown yet
     *
     * @generated from field: teahouse.v1.Screen screen = 1;
     */
    screen?: Screen | undefined;
};
/**
 * Describes the message teahouse.v1.ScreenReply.
 * Use `create(ScreenReplySchema)` to create a new message.
 */
export declare const ScreenReplySchema: GenMessage<ScreenReply>;
