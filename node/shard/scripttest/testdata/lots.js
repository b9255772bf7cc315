// The game of lots_test.go.
import { serve } from "../../../../gateway/web/kit/worker";

function failIf(table, name, missed) {
  if (table.data === name && missed) throw new Error("a bid is missing");
}

serve({
  name: "lots", minSeats: 2, hands: 1,
  ...(process.argv[2] !== "shapeless" && { moveShape: { bid: "integer" } }),
  setup: (table) => ({ lot: 0, bids: [null, null], points: [0, 0], missed: false, timed: table.data !== "timeout" }),
  active: (state, seat) => state.bids[seat] === null,
  phase: (state) => (state.timed ? { key: state.lot, limitMs: 5000 } : null),
  move(_table, state, seat, move) { state.bids[seat] = move.bid; },
  timeout(table, state, seat) {
    failIf(table, "timeout", true);
    state.bids[seat] = 0;
  },
  expire(table, state) {
    state.missed = state.bids.includes(null);
    failIf(table, "expire", state.missed);
    failIf(table, "always", true);
    const [first, second] = state.bids.map((bid) => Number((bid ?? 0).toFixed()));
    if (first !== second) state.points[first > second ? 0 : 1] += 10;
    state.bids = [null, null];
    state.lot++;
  },
  view: ({ points }) => ({ points }),
  result: (state) => state.lot === 2 && state.points,
  afterHand(table, state) { failIf(table, "afterHand", state.missed); },
});
