// The game of rules.go.
import { Reject, serve } from "teahouse-client/worker";

/** @type {Record<string, [rockets: number, coins: number, cards: string[]]>} */
const effects = {
  walk: [0, 1, []], run: [0, 5, ["prize"]], rocket: [-1, 50, ["prize"]],
  sell: [-1, 7, []], buy: [0, -4, ["bought"]], bonus: [0, 2, []],
};

serve({
  name: "rockets-js", minSeats: 2, hands: 1,
  inventory: {
    initial: { rockets: 1, coins: 10, cards: [] },
    change(own, request) {
      const [rockets, coins, cards] = effects[request];
      if (own.rockets + rockets < 0 || own.coins + coins < 0) throw new Reject("you cannot afford that");
      return { ...own, rockets: own.rockets + rockets, coins: own.coins + coins, cards: [...own.cards, ...cards] };
    },
  },
  setup: ({ players }) => ({ own: players[0].inventory, move: "" }),
  active: (_state, seat) => seat === 0,
  moves: ({ own }) => (own.rockets > 0 ? ["walk", "run", "rocket"] : ["walk", "run"]),
  move(_table, state, _seat, move) { state.move = move; },
  view: () => ({}),
  result: ({ move }) => move !== "" && (move === "walk" ? [0, 1] : [1, 0]),
  afterHand(_table, { own, move }) {
    const [rockets, coins, cards] = effects[move];
    return { changes: [{ add: { rockets, coins }, set: { cards: [...own.cards, ...cards] } }, null] };
  },
}, { api: 3 });
