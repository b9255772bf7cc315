// Werewolf: a secret night, a day on which votes can change until the deadline, and a pause after each.
import { serve } from "teahouse-client/worker";

/**
 * @typedef {object} State
 * @property {"night" | "dawn" | "day" | "dusk"} step Dawn and dusk are pauses that show the news.
 * @property {number} wolf
 * @property {number[]} alive
 * @property {Record<number, number>} choices The seat that each seat has chosen in this step.
 * @property {string} news
 * @property {number} seats
 * @property {Record<State["step"], number>} seconds
 */

const NEXT = /** @type {const} */ ({ night: "dawn", dawn: "day", day: "dusk", dusk: "night" });

serve({
  name: "werewolf",
  title: "Werewolf",
  help: "One of you is a wolf, who attacks each night.\nBy day, vote to banish a suspect; you can change your vote until the time is up. The wolf wins when only two are left.",
  minSeats: 4,
  maxSeats: 8,
  hands: 1,
  options: {
    night: { label: "Seconds per night", default: 20, min: 1, max: 600 },
    day: { label: "Seconds per day", default: 60, min: 1, max: 600 },
    pause: { label: "Seconds per pause", default: 5, min: 1, max: 60 },
  },

  /** @returns {State} */
  setup({ seats, players, options, random }) {
    const cast = players.findIndex((player) => player.data === "wolf"); // only a backend can pass this
    return {
      step: "night",
      wolf: cast >= 0 ? cast : random.int(seats),
      alive: [...Array(seats).keys()],
      choices: {},
      news: "",
      seats,
      seconds: { night: options.night, dawn: options.pause, day: options.day, dusk: options.pause },
    };
  },

  active: (state, seat) => (state.step === "night" ? seat === state.wolf : state.step === "day" && state.alive.includes(seat)),
  prompt: (state) => ({ optional: true, secret: state.step === "night" }),
  moves: (state, seat) => others(state, seat).map((other) => ({ seat: other })),
  move(_table, state, seat, /** @type {{ seat: number }} */ choice) {
    state.choices[seat] = choice.seat;
  },

  // Every step runs to its deadline. A night that ended with the attack would show how long the wolf took.
  phase: (state) => ({ key: state.step, limitMs: 1000 * state.seconds[state.step] }),
  expire({ random }, state) {
    if (state.step === "night") {
      const victim = state.choices[state.wolf] ?? random.shuffle(others(state, state.wolf))[0];
      remove(state, victim, "was attacked");
    } else if (state.step === "day") {
      const suspect = mostVoted(state);
      if (suspect === undefined) state.news = "Nobody was banished.";
      else remove(state, suspect, "was banished");
    }
    state.choices = {};
    state.step = NEXT[state.step];
  },

  resign(_table, state, seat) {
    if (state.alive.includes(seat)) remove(state, seat, "has left");
  },

  view: (state, seat) => ({
    step: state.step,
    news: state.news,
    alive: state.alive,
    ...(seat >= 0 && { role: seat === state.wolf ? "wolf" : "villager" }),
    ...((state.step === "day" || seat === state.wolf) && { choices: state.choices }),
    ...(winner(state) && { winner: winner(state), wolf: state.wolf }),
  }),

  result(state) {
    const side = winner(state);
    return side && Array.from({ length: state.seats }, (_, seat) => Number((seat === state.wolf) === (side === "wolf")));
  },
}, { api: 2 });

/** @type {(state: State, seat: number) => number[]} */
function others(state, seat) {
  return state.alive.filter((other) => other !== seat);
}

/**
 * Takes a seat out of the game, with the choices by and of that seat.
 * @type {(state: State, seat: number, fate: string) => void}
 */
function remove(state, seat, fate) {
  state.alive = others(state, seat);
  state.choices = Object.fromEntries(Object.entries(state.choices).filter(([by, of]) => Number(by) !== seat && of !== seat));
  state.news = `Seat ${seat} ${fate}.`;
}

/**
 * Returns the seat with the most votes, or undefined after a tie.
 * @type {(state: State) => number | undefined}
 */
function mostVoted({ alive, choices }) {
  const votes = alive.map((seat) => Object.values(choices).filter((choice) => choice === seat).length);
  const leaders = alive.filter((_, i) => votes[i] === Math.max(...votes));
  return leaders.length === 1 ? leaders[0] : undefined;
}

/** @type {(state: State) => "village" | "wolf" | undefined} */
function winner({ alive, wolf }) {
  if (!alive.includes(wolf)) return "village";
  return alive.length <= 2 ? "wolf" : undefined;
}
