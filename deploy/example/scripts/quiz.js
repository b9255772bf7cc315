// All players guess a hidden number at once, and the closest score a point.
import { serve } from "teahouse-client/worker";

serve({
  name: "quiz", minSeats: 2, maxSeats: 12,
  options: { questions: { default: 3, min: 1, max: 20 } },
  setup: ({ seats, options }) => ({ left: options.questions, guesses: Array(seats).fill(0), points: Array(seats).fill(0), answer: 0 }),
  active: (state, seat) => state.guesses[seat] === 0,
  moves: () => [1, 2, 3, 4, 5, 6, 7, 8, 9, 10],
  move(table, state, seat, guess) {
    state.guesses[seat] = guess;
    if (state.guesses.includes(0)) return;
    state.answer = 1 + table.random.int(10);
    state.left--;
    const misses = state.guesses.map((guess) => Math.abs(guess - state.answer));
    state.points = state.points.map((points, seat) => points + Number(misses[seat] === Math.min(...misses)));
    state.guesses.fill(0);
  },
  view: ({ left, points, answer }) => ({ left, points, answer }),
  result: (state) => state.left === 0 && state.points,
}, { api: 2 });
