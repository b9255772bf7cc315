// The game of spectators_test.go. The setup data is an expression for the view's "own".
import { PUBLIC, serve } from "../../../../gateway/web/kit/worker";

serve({
  name: "peek", minSeats: 2,
  setup: (table) => ({ own: table.data, hands: ["ace", "king"] }),
  active: (_state, seat) => seat === 0,
  move() {},
  view: ({ own, hands }, seat) => ({ pile: 7, own: new Function("hands", "seat", "PUBLIC", `return ${own}`)(hands, seat, PUBLIC) ?? null }),
  result: () => null,
});
