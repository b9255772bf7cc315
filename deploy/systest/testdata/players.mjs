// Players of the npm client for TestFrontDoors: node players.mjs URL COUNT
// For each line of input, every player logs in if necessary and completes a call. The reply is the number of connections lost so far.
import process from "node:process";
import { createInterface } from "node:readline";
import { setTimeout } from "node:timers/promises";
import { connect } from "../../../gateway/web/kit/dist/node.js";

const [url, count] = process.argv.slice(2);
let lost = 0;
let players;

async function logIn() {
  const client = await connect(url, { timeout: 180_000 });
  let online = true;
  client.on("connection", ({ stage }) => {
    if (online && stage !== "online") lost++;
    online = stage === "online";
  });
  return client;
}

async function call(player) {
  const client = await player;
  while (!(await client.queues().catch(() => undefined))) await setTimeout(100);
}

createInterface({ input: process.stdin }).on("line", async () => {
  players ??= Array.from({ length: Number(count) }, logIn);
  await Promise.all(players.map(call));
  process.stdout.write(`${lost}\n`);
});
