// The game of tabs.browser.ts: a quiz that never ends, with the view that the page of a new project expects.
import { serve } from "../../kit/worker";

serve({
  name: "quiz", minSeats: 2, maxSeats: 2, limitMs: 3000,
  setup: () => ({ guessed: [false, false] }),
  active: (state, seat) => !state.guessed[seat],
  moves: () => [1, 2, 3],
  move(_, state, seat) {
    state.guessed[seat] = true;
    if (!state.guessed.includes(false)) state.guessed = [false, false];
  },
  view: () => ({ left: 1, points: [0, 0], answer: 0, guess: 0 }),
  result: () => false,
});
