// What can be played, from what queue.list tells. Pure.
import type { Wish } from "../settings.svelte";

interface Forming {
  stake: number;
  hands: number;
  waiting: number;
  people: number;
  waitMs: number;
}

interface Mode {
  name: string;
  game: string;
  seats: number;
  waiting: number;
  playing: number;
  forming: Forming[];
  floor: number;
  json?: boolean; // the generic table can show it
  noBots?: boolean;
  rules?: Uint8Array;
}

export interface Queue<M extends Mode = Mode> {
  name: string;
  modes: M[];
  botsAfterMs: number;
  stakes: number[];
  hands: number[];
  alone: boolean;
  untimed: boolean;
  openToBots: boolean;
}

/** Offer is one mode of one queue. */
export interface Offer<M extends Mode = Mode> {
  queue: Queue<M>;
  mode: M;
}

/** offers lists what people play: not the queue for measurements, nor games that this page has no table for. */
export function offers<M extends Mode>(queues: readonly Queue<M>[], games: readonly string[]): Offer<M>[] {
  return queues
    .filter((queue) => queue.name !== "bench")
    .flatMap((queue) => queue.modes.filter((m) => m.json || games.includes(m.game)).map((mode) => ({ queue, mode })));
}

/** The games that a room can play: the built-in ones unless the cluster lists none of them, then each JSON game. */
export function roomGames(queues: readonly Queue[]): string[] {
  const modes = queues.flatMap((queue) => queue.modes);
  const json = [...new Set(modes.filter((m) => m.json).map((m) => m.game))];
  const builtIn = ["mahjong", "gomoku"];
  return json.length === 0 || modes.some((m) => builtIn.includes(m.game)) ? [...builtIn, ...json] : json;
}

/**
 * chosen finds the wish, as far as it is still offered. Who has played nothing yet begins alone with bots: his first table
 * is there at once, and nobody waits for him.
 */
export function chosen<M extends Mode>(all: readonly Offer<M>[], wish: Wish | null): Offer<M> | undefined {
  return (
    all.find((o) => o.queue.name === wish?.queue && o.mode.name === wish.mode) ??
    (wish === null ? all.find((o) => o.queue.alone) : undefined) ??
    all[0]
  );
}

/** apart reports whether a queue is a place of its own, in which one chooses the mode, and not the usual one. */
export const apart = ({ alone, openToBots }: Pick<Queue, "alone" | "openToBots">): boolean => alone || openToBots;

/** others is a card for each mode that is played with people, and one for each queue apart. */
export function others<M extends Mode>(all: readonly Offer<M>[], of: Offer<M>): Offer<M>[] {
  const cards: Offer<M>[] = [];
  for (const o of all) {
    const shown = apart(o.queue) ? o.queue.name === of.queue.name || cards.some((c) => c.queue === o.queue) : o === of;
    if (!shown) cards.push(o);
  }
  return cards;
}

/** wished completes a wish: what the queue does not offer (any more) is its default. */
export function wished(of: Offer, wish: Partial<Wish> | null): Wish {
  const one = (list: number[], n: number | undefined) => (n !== undefined && list.includes(n) ? n : (list[0] ?? 1));
  return { queue: of.queue.name, mode: of.mode.name, stake: one(of.queue.stakes, wish?.stake), hands: one(of.queue.hands, wish?.hands) };
}

/** Wait is for how long who joins now will wait: ms, or for the bots, or nobody knows. */
export function wait(of: Offer, wish: Wish): { ms: number; bots: boolean } | null {
  if (of.queue.alone) return { ms: 0, bots: true };
  const ms = of.mode.forming.find((f) => f.stake === wish.stake && f.hands === wish.hands)?.waitMs ?? 0;
  if (ms > 0) return { ms, bots: false };
  return of.queue.botsAfterMs > 0 && !of.mode.noBots ? { ms: of.queue.botsAfterMs, bots: true } : null;
}
