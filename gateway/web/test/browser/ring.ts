// The game of seats.browser.ts: each seat has a secret and moves once. A seat that drops out has finished, and the last one wins.
import { PUBLIC, serve } from "../../kit/worker";

serve({
  name: "ring", title: "Ring", minSeats: 2, maxSeats: 3, hands: 1, limitMs: 3_600_000,
  setup: ({ players }) => ({ turn: 0, out: [] as number[], secrets: players.map((p) => `secret-of-${p.name}`) }),
  active: (state, seat) => seat === state.turn,
  moves: () => ["pass", "drop"],
  move(_, state, seat, move) {
    if (move === "drop") state.out.push(seat);
    state.turn++;
  },
  finished: (state, seat) => state.out.includes(seat),
  view: ({ turn, secrets }, seat) => ({ turn, secret: seat === PUBLIC ? "none" : secrets[seat] }),
  result: ({ turn, out, secrets }) => turn === secrets.length && secrets.map((_, seat) => (out.includes(seat) ? 0 : seat + 1)),
});
