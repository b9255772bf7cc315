// The entry point teahouse-client/worker: game rules in JavaScript, run by a node with --game.

import { Socket } from "node:net";
import { findFunctions } from "./functions";
import { refuse, unknownKeys } from "./mistakes";
import { answer, description, type Game, type Options, type Untyped } from "./rules";

export { PUBLIC, Reject } from "./rules";
export type { Ending, Game, Inventory, InventoryChange, Option, Options, OptionValues, Outcome, Phase, Player, Prompt, Random, Settings, Shape, Table } from "./rules";

const [REQUESTS, REPLIES] = [3, 4]; // file descriptors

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
  let requests: Socket, replies: Socket;
  try {
    requests = new Socket({ fd: REQUESTS, readable: true, writable: false });
    replies = new Socket({ fd: REPLIES, readable: false, writable: true });
  } catch (cause) {
    throw new Error("file descriptors 3 and 4 are not pipes; --game must run node directly, because npm and npx close them", { cause });
  }
  replies.on("error", () => process.exit(0)); // the node is gone
  replies.write(`${first}\n`);

  let partial = "";
  let previous: Promise<unknown> = Promise.resolve();
  requests.setEncoding("utf8").on("data", (chunk: string) => {
    const lines = chunk.split("\n");
    lines[0] = partial + lines[0];
    partial = lines.pop()!;
    for (const line of lines) previous = previous.then(async () => replies.write(`${await answer(game, line, found)}\n`));
  });
  // Exit even if the game has timers or connections open, or a function of it never returns.
  requests.on("close", () => process.exit(0));
}
