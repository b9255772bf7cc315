// The simulated players of a load test: teahouse-bench swarm --player "node player.js" --pace 10s
import { play } from "teahouse-client/worker";

const SEND_EVERY_MS = 50; // as in web/picture.js
const GUESSES = ["anchor", "bicycle", "bridge", "candle", "cloud", "dragon", "house", "kite", "ladder", "snail", "teapot", "tree"];

/** @typedef {import("teahouse-client/worker").SimulatedPlayer<import("./rules.js").View, { guess: string }, { pen: number[] }>} Player */

/**
 * The drawer moves the pen a little, and lifts it for a second after about one stroke in 40.
 * @param {Player} player
 */
function draw({ memory, random }) {
  const trail = memory.pen ?? [random.int(600), random.int(400)];
  while (trail.length < 8) trail.push(Math.abs(trail[trail.length - 2] + random.int(21) - 10));
  const lifts = random.int(40) === 0;
  memory.pen = lifts ? undefined : trail.slice(-2);
  return { signals: [["#222222", ...trail]], keep: true, wakeMs: lifts ? 1000 : SEND_EVERY_MS };
}

play((/** @type {Player} */ player) => {
  const { view, seat, prompt, random } = player;
  if (view.over) return;
  if (seat === view.drawer) return draw(player);
  if (!prompt) return;
  return { move: { guess: GUESSES[random.int(GUESSES.length)] }, chat: random.int(20) === 0 ? "What is that?" : undefined };
});
