// The game of cards_test.go. Its argument is "afterHand" or "carry".
import { serve } from "../../../../gateway/web/kit/worker";

const playing = (state) => state.cards.flatMap((card, seat) => (card && !state.folded.includes(seat) ? [seat] : []));
const chosen = (state) => playing(state)[state.next % playing(state).length];
const over = (state) => state.waiting.length === 0;

function out(state) {
  const finishes = ["knockout", "race"].includes(state.mode) && over(state) && playing(state).length > 1;
  return finishes ? [...state.out, chosen(state)] : state.out;
}

function result(state) {
  if (!over(state)) return null;
  const scores = state.cards.map(() => 0);
  const gain = state.mode === "knockout" ? -1 : 1;
  state.cards.forEach((card, seat) => {
    if (!card || playing(state).length === 0) return;
    const paid = state.folded.includes(seat) ? 2 : gain;
    scores[seat] -= paid;
    scores[chosen(state)] += paid;
  });
  return scores;
}

const carry = (_table, state) => ({ next: state.next, out: out(state) });
const roundOver = (table, state) => table.hand >= 5 || out(state).length >= table.seats - 1;
const afterHand = (table, state, ending) => ({
  carry: { ...carry(table, state), last: ending.reason }, roundOver: roundOver(table, state), places: state.mode === "golf" ? table.totals : null,
});

serve({
  name: "cards", minSeats: 2, maxSeats: 4, scoring: "zero_sum", drawOffers: true,
  ...(process.argv[2] === "carry" ? { carry, roundOver } : { afterHand }),
  setup(table) {
    const state = { next: table.data.first, out: [], last: "", ...table.carried, mode: table.data.mode, hand: table.hand, folded: [] };
    const decided = state.next % 7 === 0;
    state.cards = table.players.map((_, seat) => (state.out.includes(seat) ? 0 : state.next++));
    state.waiting = decided ? [] : playing(state);
    return state;
  },
  active: (state, seat) => state.waiting[0] === seat,
  move: (_table, state) => void state.waiting.shift(),
  resign(_table, state, seat) {
    state.folded.push(seat);
    state.waiting = state.waiting.filter((other) => other !== seat);
  },
  view: (state, seat) => ({ hand: state.hand, last: state.last, card: state.cards[seat] ?? 0, scores: result(state) }),
  result,
  finished: (state, seat) => out(state).includes(seat),
}, { api: 2 });
