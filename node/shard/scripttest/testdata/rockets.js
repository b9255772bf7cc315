// The game of inventory_test.go.
import { serve } from "../../../../gateway/web/kit/worker";

serve({
  name: "rockets", minSeats: 1, hands: 3,
  inventory: {
    initial: { rockets: 2, coins: 0 },
    change: ({ rockets, ...rest }) => ({ ...rest, coins: rest.coins + 7 * rockets }),
  },
  setup: ({ players }) => [players[0].inventory.rockets],
  active: (state) => state.length === 1,
  moves: () => [0],
  move(_table, state, _seat, move) { state.push(move); },
  view: () => ({}),
  result: (state) => state.length > 1 && [0],
  afterHand: ({ players }, state) => ({ changes: [{ add: { rockets: -Math.min(state[0], 1) }, set: { order: players[0].inventory.order } }] }),
}, { api: 2 });
