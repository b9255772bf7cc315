// Player scripts, which decide what the simulated players of a load test do.

import { inspect } from "node:util";
import { answerLines } from "./pipes";
import { seeded, type Random, type Untyped } from "./rules";
import { watchForSlowness } from "./watchdog";

/** A simulated player, with the game's view V and move M. */
export interface SimulatedPlayer<V = Untyped, M = Untyped, Memory = Untyped> {
  /** Numbers the swarm's players from 0. */
  id: number;
  game: string;
  table: string;
  /** From 1. */
  hand: number;
  seat: number;
  view: V;
  /** Absent unless the player may move now. moves are those that the rules list. */
  prompt?: { moves: M[]; optional: boolean };
  /** The latest 256 since the previous call. With cleared, the seat has cleared its kept signals. */
  signals: { seat: number; value: unknown; cleared: boolean }[];
  /** Starts empty, and lasts for the whole run. */
  memory: Partial<Memory>;
  random: Random;
}

/** What a simulated player does. */
export interface Action<M = Untyped> {
  /** It needs a prompt. */
  move?: M;
  signals?: unknown[];
  /** Makes the signals kept ones. */
  keep?: boolean;
  /** Clears the earlier kept signals first. */
  clear?: boolean;
  chat?: string;
  /** Asks for another call after so many milliseconds, and at least 10. It replaces the previous call's. */
  wakeMs?: number;
}

type Decide<V, M, Memory> = (player: SimulatedPlayer<V, M, Memory>) => Action<M> | undefined;

type Call = Pick<SimulatedPlayer, "id" | "prompt"> & Partial<Pick<SimulatedPlayer, "view" | "signals">> & { seed?: string; place?: object };

/** Returns the function that answers a request of bench. */
export function answerer(decide: Decide<Untyped, Untyped, Untyped>): (line: string) => string {
  const players = new Map<number, SimulatedPlayer>();
  function act({ id, seed, place, view, prompt, signals = [] }: Call): string {
    if (seed) players.set(id, { id, memory: {}, random: seeded(seed) } as SimulatedPlayer);
    const player = Object.assign(players.get(id)!, place, view !== undefined && { view }, { prompt, signals });
    const action = decide(player);
    if (action instanceof Promise) throw new TypeError("the function must not be async; to wait, return { wakeMs }");
    return JSON.stringify(action || null); // at once, because the next call may change its values
  }
  return (line) => {
    try {
      return `{"actions":[${(JSON.parse(line) as Call[]).map(act).join()}]}`;
    } catch (error) {
      return JSON.stringify({ error: inspect(error) });
    }
  };
}

/**
 * Makes this script the players of `bench swarm --player`. decide is called for a player when its view has changed, when it has thought
 * about a prompt for the swarm's pace, and after Action.wakeMs.
 */
export function play<V = Untyped, M = Untyped, Memory = Untyped>(decide: Decide<V, M, Memory>): void {
  if (typeof decide !== "function") throw new TypeError(`play needs a function, not ${inspect(decide)}`);
  if (!process.env.TEAHOUSE_WORKER) {
    console.error(`This script is a Teahouse player script. Start it with: teahouse-bench swarm --player "node ${process.argv[1]}"`);
    process.exit(2);
  }
  answerLines("--player", `{"player":1}`, watchForSlowness(answerer(decide)));
}
