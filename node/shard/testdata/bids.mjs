// The game sealedBids of stuck_test.go.
import { serve } from "../../../gateway/web/kit/dist/worker.js";

function compare({ bids: [first, second] }) {
  if (first === null || second === null) return null;
  if (typeof first !== typeof second) throw new TypeError("the bids cannot be compared");
  return [Number(first > second), Number(second > first)];
}

const phased = {
  phase: () => ({ key: "bids", limitMs: 30000 }),
  expire(_table, state) { state.scores = compare(state) ?? [0, 0]; },
  result: (state) => state.scores,
};

serve({
  name: "tiny", minSeats: 2, limitMs: 60000,
  setup: () => ({ bids: [null, null], scores: null }),
  active: (state, seat) => state.bids[seat] === null,
  move(_table, state, seat, move) { state.bids[seat] = move.bid.valueOf(); },
  view: () => ({}),
  result: compare,
  ...(process.argv[2] === "phased" && phased),
});
