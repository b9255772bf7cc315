// Werewolf: a secret night, a day on which votes can change until the deadline, and a pause after each.
// The rules also govern the table's chat: only wolves talk at night, and the dead only to each other.
import { serve } from "teahouse-client/worker";

/**
 * @typedef {object} State
 * @property {"night" | "dawn" | "day" | "dusk"} step Dawn and dusk are pauses that show the news.
 * @property {number[]} wolves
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
  help: "One of you is a wolf, or two among six or more. Each night the wolves talk in secret, and attack.\nBy day, vote to banish a suspect; you can change your vote until the time is up. The wolves win when they are half of those left.",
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
    const alive = [...Array(seats).keys()];
    const cast = alive.filter((seat) => players[seat].data === "wolf"); // only a backend can pass this
    return {
      step: "night",
      wolves: cast.length > 0 ? cast : random.shuffle(alive).slice(0, seats < 6 ? 1 : 2),
      alive,
      choices: {},
      news: "",
      seats,
      seconds: { night: options.night, dawn: options.pause, day: options.day, dusk: options.pause },
    };
  },

  active: (state, seat) => state.alive.includes(seat) && (state.step === "night" ? state.wolves.includes(seat) : state.step === "day"),
  prompt: (state) => ({ optional: true, secret: state.step === "night" }),
  moves: (state, seat) => (state.step === "night" ? villagers(state) : others(state, seat)).map((other) => ({ seat: other })),
  move(_table, state, seat, /** @type {{ seat: number }} */ choice) {
    state.choices[seat] = choice.seat;
  },

  // Every step runs to its deadline. A night that ended with the attack would show how long the wolves took.
  phase: (state) => ({ key: state.step, limitMs: 1000 * state.seconds[state.step] }),
  expire({ random }, state) {
    if (state.step === "night") {
      const victim = random.shuffle(Object.values(state.choices))[0] ?? random.shuffle(villagers(state))[0];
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
    ...(seat >= 0 && { role: state.wolves.includes(seat) ? "wolf" : "villager" }),
    ...((state.step === "day" || state.wolves.includes(seat)) && { choices: state.choices }),
    ...(winner(state) && { winner: winner(state) }),
    ...((winner(state) || state.wolves.includes(seat)) && { wolves: state.wolves }),
  }),

  chatTo(state, seat) {
    const everybody = [...Array(state.seats).keys()];
    if (!state.alive.includes(seat)) return everybody.filter((other) => !state.alive.includes(other));
    if (state.step !== "night") return everybody;
    return state.wolves.includes(seat) ? state.wolves.filter((wolf) => state.alive.includes(wolf)) : [];
  },

  result(state) {
    const side = winner(state);
    return side && Array.from({ length: state.seats }, (_, seat) => Number(state.wolves.includes(seat) === (side === "wolves")));
  },
}, { api: 2 });

/** @type {(state: State, seat: number) => number[]} */
function others(state, seat) {
  return state.alive.filter((other) => other !== seat);
}

/** @type {(state: State) => number[]} */
function villagers(state) {
  return state.alive.filter((seat) => !state.wolves.includes(seat));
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

/** @type {(state: State) => "village" | "wolves" | undefined} */
function winner(state) {
  const wolves = state.alive.length - villagers(state).length;
  if (wolves === 0) return "village";
  return 2 * wolves >= state.alive.length ? "wolves" : undefined;
}
