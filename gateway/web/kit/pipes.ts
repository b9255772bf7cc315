// The pipes between a worker and the program that has started it.

import { Socket } from "node:net";

const REQUESTS = 3; // file descriptors
export const REPLIES = 4;

/** Writes the first line, answers each further line in order, and exits the process when the other end closes. flag names the option that starts the worker. */
export function answerLines(flag: string, first: string, answer: (line: string) => string | Promise<string>): void {
  let requests: Socket, replies: Socket;
  try {
    requests = new Socket({ fd: REQUESTS, readable: true, writable: false });
    replies = new Socket({ fd: REPLIES, readable: false, writable: true });
  } catch (cause) {
    throw new Error(`file descriptors 3 and 4 are not pipes; ${flag} must run node directly, because npm and npx close them`, { cause });
  }
  replies.on("error", () => process.exit(0)); // the other end is gone
  replies.write(`${first}\n`);

  let partial = "";
  let previous: Promise<unknown> = Promise.resolve();
  requests.setEncoding("utf8").on("data", (chunk: string) => {
    const lines = chunk.split("\n");
    lines[0] = partial + lines[0];
    partial = lines.pop()!;
    for (const line of lines) previous = previous.then(async () => replies.write(`${await answer(line)}\n`));
  });
  // Exit even if the script has timers or connections open, or a function of it never returns.
  requests.on("close", () => process.exit(0));
}
