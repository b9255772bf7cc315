// A card game for two. The higher card takes the trick, tricks earn coins, and coins buy higher cards.
import { Reject, serve } from "teahouse-client/worker";

/** @type {import("teahouse-client/worker").Inventory<{ coins: number, cards: number[], deck: number[] }>} */
const inventory = {
  initial: { coins: 5, cards: [1, 2, 3], deck: [1, 2, 3] },
  // A request is any JSON that a client sends, so check all of it.
  change(own, { buy, deck }) {
    if (buy !== undefined) {
      if (!Number.isInteger(buy) || buy < 1 || buy > 99 || own.cards.includes(buy)) throw new Reject("that card is not for sale");
      if (own.coins < buy) throw new Reject(`that card costs ${buy} coins`);
      return { ...own, coins: own.coins - buy, cards: [...own.cards, buy] };
    }
    const owned = Array.isArray(deck) && deck.every((card) => own.cards.includes(card));
    if (!owned || deck.length !== 3 || new Set(deck).size !== 3) throw new Reject("a deck is three of your cards");
    return { ...own, deck };
  },
};

serve({
  name: "duel", minSeats: 2, hands: 1, inventory,
  setup: ({ players }) => ({
    hands: players.map((player) => player.inventory.deck),
    coins: players.map((player) => player.inventory.coins),
    played: [0, 0], tricks: [0, 0],
  }),
  active: (state, seat) => state.played[seat] === 0,
  moves: (state, seat) => state.hands[seat],
  move(_table, state, seat, card) {
    state.played[seat] = card;
    if (state.played.includes(0)) return;
    const [first, second] = state.played;
    if (first !== second) state.tricks[first > second ? 0 : 1]++;
    state.hands = state.hands.map((hand, owner) => hand.filter((held) => held !== state.played[owner]));
    state.played = [0, 0];
  },
  view: (state, seat) => (seat < 0 ? { tricks: state.tricks } : { hand: state.hands[seat], coins: state.coins[seat], tricks: state.tricks }),
  result: (state) => state.hands[0].length === 0 && state.tricks,
  afterHand: (_table, _state, { scores, resigned }) => ({
    changes: scores.map((score, seat) => (resigned.includes(seat) ? null : { add: { coins: 2 + 3 * score } })),
  }),
}, { api: 3 });
