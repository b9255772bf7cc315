// What a room can play, from queue.list. Pure.
import type { Mode, Queue } from "../lobby/offers";

/** The number of hands with which a room for this game begins. */
export const roomHands = (mode: Mode | undefined): number => (mode?.openEnded ? 0 : mode?.hands || (mode?.json ? 1 : 4));

/** The same for a challenge, in which a hand takes days. */
export const matchHands = (mode: Mode | undefined): number => (mode?.openEnded ? 0 : mode?.hands || 1);

/** The number of hands that stands for no limit. */
export const openEndedHands = 10_000;

/** The games that a room can play: the enabled built-in ones unless the cluster lists none of them, then each JSON game. */
export function roomGames(queues: readonly Queue[], enabled: (game: "mahjong" | "gomoku") => boolean): string[] {
  const modes = queues.flatMap((queue) => queue.modes);
  const json = [...new Set(modes.filter((m) => m.json).map((m) => m.game))];
  const builtIn: string[] = (["mahjong", "gomoku"] as const).filter(enabled);
  return json.length === 0 || modes.some((m) => builtIn.includes(m.game)) ? [...builtIn, ...json] : json;
}
