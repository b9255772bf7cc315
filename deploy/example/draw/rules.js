// Draw and guess. A hand is one picture. Guesses are moves; strokes are signals, which the rules never see.
import { PUBLIC, Reject } from "teahouse-client/worker";

/**
 * @typedef {object} State
 * @property {string} word
 * @property {number} drawer
 * @property {number[]} guessing The seats that have yet to find the word.
 * @property {number[]} solved The seats that have found it, the quickest first.
 * @property {{ seat: number, text: string }[]} wrong The latest wrong guesses.
 * @property {number[]} seats
 * @property {number} seconds
 * @property {boolean} over
 */
/** @typedef {Pick<State, "word" | "drawer" | "solved" | "wrong" | "over">} View */

const WORDS = ["anchor", "bicycle", "bridge", "candle", "dragon", "glasses", "kite", "ladder", "lantern", "snail", "teapot", "umbrella"];
const options = { seconds: { label: "Seconds per picture", default: 80, min: 5, max: 600 } };

/** @type {import("teahouse-client/worker").Game<State, { guess: string }, View, typeof options>} */
export const game = {
  name: "draw",
  title: "Draw and guess",
  minSeats: 2,
  maxSeats: 8,
  openSeats: true,
  moveShape: { guess: "string" },
  options,

  setup({ seats: count, dealer, options, random }) {
    const seats = [...Array(count).keys()];
    const word = WORDS[random.int(WORDS.length)];
    const guessing = seats.filter((seat) => seat !== dealer);
    return { word, drawer: dealer, guessing, solved: [], wrong: [], seats, seconds: options.seconds, over: false };
  },

  // Only the drawer sends signals, and everybody gets them.
  signalTo: (state, seat) => (seat === state.drawer ? [...state.seats, PUBLIC] : []),
  // Those who know the word talk only among themselves.
  chatTo: (state, seat) => (knows(state, seat) ? [state.drawer, ...state.solved] : [...state.seats, PUBLIC]),

  active: (state, seat) => state.guessing.includes(seat),
  prompt: () => ({ optional: true }),
  move(_table, state, seat, { guess }) {
    const text = guess.trim().toLowerCase();
    if (text === "" || text.length > 40) throw new Reject("a guess has 1 to 40 characters");
    if (text !== state.word) {
      state.wrong = [...state.wrong, { seat, text }].slice(-5);
      return;
    }
    state.solved.push(seat);
    stopGuessing(state, seat);
  },
  bot: (_view, _moves, random) => ({ guess: WORDS[random.int(WORDS.length)] }),

  phase: (state) => ({ key: "drawing", limitMs: 1000 * state.seconds }),
  expire(_table, state) {
    state.over = true;
  },
  resign(_table, state, seat) {
    stopGuessing(state, seat);
    state.over ||= seat === state.drawer;
  },

  view(state, seat) {
    const { word, drawer, solved, wrong, over } = state;
    return { word: over || knows(state, seat) ? word : "_".repeat(word.length), drawer, solved, wrong, over };
  },
  result: (state) => state.over && state.seats.map((seat) => points(state, seat)),
};

/** @type {(state: State, seat: number) => boolean} */
function knows({ drawer, solved }, seat) {
  return seat === drawer || solved.includes(seat);
}

/** @type {(state: State, seat: number) => void} */
function stopGuessing(state, seat) {
  state.guessing = state.guessing.filter((other) => other !== seat);
  state.over = state.guessing.length === 0;
}

/**
 * The drawer earns a point for each player who has found the word. A guesser earns more for being early.
 * @type {(state: State, seat: number) => number}
 */
function points({ drawer, solved, seats }, seat) {
  if (seat === drawer) return solved.length;
  return solved.includes(seat) ? seats.length - solved.indexOf(seat) : 0;
}
