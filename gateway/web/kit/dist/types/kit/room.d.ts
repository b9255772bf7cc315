import type { MessageInitShape } from "@bufbuild/protobuf";
import type { ClientState } from "../src/net/client.js";
import { type RoomLeft, type RoomListReply, type RoomPlay, type RoomPlaySchema } from "../src/proto/wire.js";
/** The settings of a private table. An omitted one is the game's. */
export interface RoomSettings {
    game: string;
    /** The game's options that differ from their defaults. */
    rules?: Record<string, unknown>;
    /** JSON for the game's setup, which the game validates. The members are not shown it. */
    data?: unknown;
    /** The most players, within the game's range. */
    seats?: number;
    /** The players needed to start, and the number up to which bots fill. */
    minSeats?: number;
    hands?: number;
    /** Fill empty seats with bots. */
    bots?: boolean;
    untimed?: boolean;
    /** Start a correspondence match instead of a live table. */
    correspondence?: boolean;
    /** Let players come and go between hands. joinRoom and takeSeat then take a seat while the table runs. */
    openSeats?: boolean;
    /** Time per move. */
    turnMs?: number;
    /** Each seat's time bank per hand. */
    reserveMs?: number;
    /** Added to the time bank after each move. */
    incrementMs?: number;
    /** Forbid spectators in spite of watchDelayS. The settings of a room or challenge have it whenever nobody can watch. */
    unwatched?: boolean;
    /** Admits anyone as a spectator, with this delay of 1 to 3,600 seconds. Default: nobody can watch. */
    watchDelayS?: number;
}
export interface RoomMember {
    player: bigint;
    name: string;
    ready: boolean;
    /** Disconnected. */
    away: boolean;
    /** At a table. */
    playing: boolean;
    /** The seat that the member has chosen. */
    seat?: number;
}
export interface Room {
    /** Six digits. */
    code: string;
    /** This player is the host. */
    isHost: boolean;
    /** In order of joining. The first is the host. */
    members: RoomMember[];
    /** With the complete rules, and without the data. */
    settings: RoomSettings;
    /** Set for a party. */
    queue?: string;
    /** The members' running table. */
    table?: bigint;
    /** The host has published the room. */
    listed?: boolean;
    /** The disconnected host that the room is kept for. The first member stands in until that player joins again. */
    absentHost?: {
        player: bigint;
        name: string;
    };
}
/** A room that any player can join. */
export interface ListedRoom {
    code: string;
    /** Show the name as plain text. */
    host: {
        player: bigint;
        name: string;
    };
    /** The game's name for players. */
    title: string;
    /** The seats taken, of `settings.seats`. */
    taken: number;
    /** Its `rules` have only the booleans, numbers and lists of them that differ from the game's defaults. */
    settings: RoomSettings;
    /** Other options differ too, or the host has passed data. */
    moreOptions: boolean;
}
export interface RoomQuery {
    /** Default: all games. */
    game?: string;
    /** The `next` of the previous page. */
    offset?: number;
    /** Up to 50. Default: 20. */
    limit?: number;
}
export interface RoomList {
    rooms: ListedRoom[];
    /** On all pages. */
    total: number;
    /** The offset of the next page; absent on the last. */
    next?: number;
}
/** The player's removal from a room while disconnected. */
export interface LeftRoom {
    reason: "away" | "kicked";
    /** The way back, for joinRoom. Absent if the player was kicked, or the room has closed or has a new code. */
    code?: string;
    /** The room is kept for the player, who becomes its host again by joining. */
    isHost: boolean;
}
export declare function playOf(settings: RoomSettings): MessageInitShape<typeof RoomPlaySchema>;
export declare function settingsOf(play: RoomPlay): RoomSettings;
export declare function roomOf({ room, player }: ClientState): Room | undefined;
export declare function roomListOf({ rooms, total, next }: RoomListReply): RoomList;
export declare function leftRoomOf({ reason, code, host }: RoomLeft): LeftRoom;
