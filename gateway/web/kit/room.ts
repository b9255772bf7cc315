// Rooms and parties as plain objects.

import type { MessageInitShape } from "@bufbuild/protobuf";
import { Refused } from "../src/engine/outcome";
import type { ClientState } from "../src/net/client";
import { Code, type RoomLeft, type RoomListReply, type RoomPlay, type RoomPlaySchema } from "../src/proto/wire";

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
  absentHost?: { player: bigint; name: string };
}

/** A room that any player can join. */
export interface ListedRoom {
  code: string;
  /** Show the name as plain text. */
  host: { player: bigint; name: string };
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

const codeText = (code: number): string => `${code}`.padStart(6, "0");

const KEYS: readonly string[] = [
  "game", "rules", "data", "seats", "minSeats", "hands", "bots", "untimed", "correspondence", "turnMs", "reserveMs", "incrementMs", "unwatched", "watchDelayS",
  "openSeats",
] satisfies (keyof RoomSettings)[];

export function playOf(settings: RoomSettings): MessageInitShape<typeof RoomPlaySchema> {
  if (typeof settings?.game !== "string") throw new Refused(Code.NOT_SENT, "the room's settings need the name of a game");
  const unknown = Object.keys(settings).find((key) => !KEYS.includes(key));
  if (unknown) throw new Refused(Code.NOT_SENT, `"${unknown}" is not a room setting; they are ${KEYS.join(", ")}`);
  const { rules, data, watchDelayS, ...rest } = settings;
  return { ...rest, watchS: watchDelayS, rules: json("rules", rules), data: json("data", data) };
}

function json(name: string, value: unknown): Uint8Array | undefined {
  try {
    return value === undefined ? undefined : new TextEncoder().encode(JSON.stringify(value));
  } catch (cause) {
    throw new Refused(Code.NOT_SENT, `${name} is not JSON: ${cause}`, { cause });
  }
}

export function settingsOf(play: RoomPlay): RoomSettings {
  const { game, rules, seats, minSeats, hands, bots, untimed, turnMs, reserveMs, incrementMs, unwatched, watchS, correspondence, openSeats } = play;
  return {
    game, rules: JSON.parse(new TextDecoder().decode(rules) || "{}"), seats, minSeats: minSeats || seats, hands, bots,
    untimed, turnMs, reserveMs, incrementMs, unwatched, watchDelayS: watchS || undefined, ...(correspondence && { correspondence }),
    ...(openSeats !== undefined && { openSeats }),
  };
}

export function roomOf({ room, player }: ClientState): Room | undefined {
  if (!room?.play) return undefined;
  return {
    code: codeText(room.code),
    isHost: room.members[0]?.player === player?.id,
    members: room.members.map(({ player, name, ready, away, playing, seat }) => ({ player, name, ready, away, playing, seat })),
    settings: settingsOf(room.play),
    queue: room.play.queue || undefined,
    table: room.table || undefined,
    ...(room.listed && { listed: true }),
    ...(room.absentHost && { absentHost: { player: room.absentHost.player, name: room.absentHost.name } }),
  };
}

export function roomListOf({ rooms, total, next }: RoomListReply): RoomList {
  const listed = rooms.map(({ code, host, taken, play, moreOptions }) => ({
    code: codeText(code), host: { player: host?.player ?? 0n, name: host?.name ?? "" }, title: play?.title || play?.game || "", taken,
    settings: play ? settingsOf(play) : { game: "" }, moreOptions,
  }));
  return { rooms: listed, total, ...(next > 0 && { next }) };
}

export function leftRoomOf({ reason, code, host }: RoomLeft): LeftRoom {
  return { reason: reason === Code.KICKED ? "kicked" : "away", ...(code > 0 && { code: codeText(code) }), isHost: host };
}
