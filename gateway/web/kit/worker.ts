// The entry point teahouse-client/worker: game rules in JavaScript, run by a node with --game, and player scripts for load tests.

import { findFunctions } from "./functions";
import { refuse, unknownKeys } from "./mistakes";
import { answerLines } from "./pipes";
import { answer, description, type Game, type Options, type Untyped } from "./rules";

export { play } from "./player";
export type { Action, SimulatedPlayer } from "./player";
export { PUBLIC, Reject } from "./rules";
export type { Ending, Game, Inventory, InventoryChange, Option, Options, OptionValues, Outcome, Phase, Player, Prompt, Random, Settings, Shape, Table } from "./rules";

/**
 * Answers the node's requests with the game's functions, and exits the process when the node closes the pipe.
 * Each documented name of the game means its function, whatever api says.
 */
export function serve<S extends object, M, V extends object, O extends Options, I = Untyped>(typed: Game<S, M, V, O, I>, settings: { api?: 1 | 2 | 3 } = {}): void {
  refuse(unknownKeys("serve", settings, ["api"]));
  if (![1, 2, 3].includes(settings.api ?? 2)) throw new TypeError(`this version of teahouse-client supports api 1 to 3, not ${JSON.stringify(settings.api)}`);
  const game = typed as Game<S, M, V, O>;
  const found = findFunctions(game);
  const first = description(game, found);
  if (!process.env.TEAHOUSE_WORKER) {
    console.error(`This script is a Teahouse game. Start it with: teahouse-local --game "node ${process.argv[1]}"`);
    process.exit(2);
  }
  answerLines("--game", first, (line) => answer(game, line, found));
}
