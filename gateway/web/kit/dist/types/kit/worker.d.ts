import { type Game, type Options, type Untyped } from "./rules.js";
export { play } from "./player.js";
export type { Action, SimulatedPlayer } from "./player.js";
export { PUBLIC, Reject } from "./rules.js";
export type { Ending, Game, Inventory, InventoryChange, Option, Options, OptionValues, Outcome, Phase, Player, Prompt, Random, Settings, Shape, Table } from "./rules.js";
/**
 * Answers the node's requests with the game's functions, and exits the process when the node closes the pipe.
 * Each documented name of the game means its function, whatever api says.
 */
export declare function serve<S extends object, M, V extends object, O extends Options, I = Untyped>(typed: Game<S, M, V, O, I>, settings?: {
    api?: 1 | 2 | 3;
}): void;
