import { type Api } from "./functions.js";
import { type Game, type Options, type Untyped } from "./rules.js";
export { PUBLIC, Reject } from "./rules.js";
export type { Ending, Game, Inventory, InventoryChange, Option, Options, OptionValues, Outcome, Phase, Player, Prompt, Random, Settings, Table } from "./rules.js";
/**
 * Answers the node's requests with the game's functions, and exits the process when the node closes the pipe.
 * Pass `{ api: 3 }`, so that each documented name means its function. Without it, a function that the game seems to call itself counts as a helper.
 */
export declare function serve<S extends object, M, V extends object, O extends Options, I = Untyped>(typed: Game<S, M, V, O, I>, settings?: {
    api?: Api;
}): void;
