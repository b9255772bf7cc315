// The game of hostile_test.go: it accepts any move, and shows each seat's last one.
import { serve } from "../../../../gateway/web/kit/worker";

serve({
  name: "echo", minSeats: 2, partialMoves: true,
  setup: () => ({ said: [0, 0], over: false }),
  active: () => true,
  prompt: () => ({ optional: true }),
  moves: () => ["hello"],
  move(_table, state, seat, move) { state.said[seat] = move; },
  phase: () => ({ key: "talk", limitMs: 60_000 }),
  expire(_table, state) { state.over = true; },
  view: (state) => ({ said: state.said }),
  result: (state) => state.over && [1, 0],
}, { api: 2 });
