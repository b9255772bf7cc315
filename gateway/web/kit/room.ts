// Rooms and parties as plain objects.

import type { MessageInitShape } from "@bufbuild/protobuf";
import { Refused } from "../src/engine/outcome";
import type { ClientState } from "../src/net/client";
import { Code, type RoomPlay, type RoomPlaySchema } from "../src/proto/wire";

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
    code: `${room.code}`.padStart(6, "0"),
    isHost: room.members[0]?.player === player?.id,
    members: room.members.map(({ player, name, ready, away, playing, seat }) => ({ player, name, ready, away, playing, seat })),
    settings: settingsOf(room.play),
    queue: room.play.queue || undefined,
    table: room.table || undefined,
  };
}
