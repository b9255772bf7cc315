import type { MessageInitShape } from "@bufbuild/protobuf";
import type { ClientState } from "../src/net/client.js";
import { type RoomPlay, type RoomPlaySchema } from "../src/proto/wire.js";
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
    /** Forbid spectators. */
    unwatched?: boolean;
    /** The spectators' delay, from 1 to 3,600 seconds. Default: the cluster's. */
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
}
export declare function playOf(settings: RoomSettings): MessageInitShape<typeof RoomPlaySchema>;
export declare function settingsOf(play: RoomPlay): RoomSettings;
export declare function roomOf({ room, player }: ClientState): Room | undefined;
