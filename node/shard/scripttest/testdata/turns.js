// The game of goTurns in lots_test.go.
import { serve } from "../../../../gateway/web/kit/worker";

serve({
  name: "lots", minSeats: 2,
  setup: (table) => ({ turn: 0, over: false, optional: table.data === "optional" }),
  active: (state, seat) => state.turn % 2 === seat,
  prompt: ({ optional }) => ({ optional }),
  phase: () => ({ key: "play", limitMs: 5000 }),
  move(_table, state) { state.turn++; },
  expire(table, state) {
    if (table.data) throw new Error("the turn is open");
    state.over = true;
  },
  view: () => ({}),
  result: (state) => state.over && [10, 0],
});
