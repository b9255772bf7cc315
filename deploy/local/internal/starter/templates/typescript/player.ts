// The simulated players of a load test: teahouse-bench swarm --player "node player.ts"
import { play } from "teahouse-client/worker";

// A player gets its prompt once it has thought for --pace. It can also return signals, chat and wakeMs.
play<{ answer: number }, number>(({ view, prompt, random }) => {
  if (!prompt) return;
  const repeatsAnswer = view.answer > 0 && random.float() < 0.2;
  return { move: repeatsAnswer ? view.answer : prompt.moves[random.int(prompt.moves.length)] };
});
