import { type Random, type Untyped } from "./rules.js";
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
    prompt?: {
        moves: M[];
        optional: boolean;
    };
    /** The latest 256 since the previous call. With cleared, the seat has cleared its kept signals. */
    signals: {
        seat: number;
        value: unknown;
        cleared: boolean;
    }[];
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
/** Returns the function that answers a request of bench. */
export declare function answerer(decide: Decide<Untyped, Untyped, Untyped>): (line: string) => string;
/**
 * Makes this script the players of `bench swarm --player`. decide is called for a player when its view has changed, when it has thought
 * about a prompt for the swarm's pace, and after Action.wakeMs.
 */
export declare function play<V = Untyped, M = Untyped, Memory = Untyped>(decide: Decide<V, M, Memory>): void;
export {};
