// The game of scenarios.mjs, on a release's worker library: node picks.mjs NAME LOG. picks.py is the same game.
// Each player picks a number, in the order of the names, and scores it. A move's "effect" provokes an ending.
// The variant "teams" has no resign function, and "after" has afterHand instead of carry and roundOver.
import { appendFileSync } from "node:fs";
import { serve } from "./gateway/web/kit/dist/worker.js";

const [name, log] = process.argv.slice(2); // the log lacks its extension, because local watches the files in a command
const staying = (state) => state.names.filter((player) => !state.out.includes(player));
const next = (state) => staying(state).sort().find((player) => !(player in state.picks));
const paused = (state) => ["pause", "fault"].includes(state.effect);
const over = (state) => !next(state) || staying(state).length < 2;

function note(call, { players, hand, totals, carried, openSeats, late }, more) {
  appendFileSync(`${log}.jsonl`, `${JSON.stringify({ call, ids: players.map(({ id }) => id), hand, totals, carried, openSeats, late, ...more })}\n`);
}

const game = {
  name, minSeats: 2, maxSeats: 4, limitMs: 600_000, absence: "wait", drawOffers: true, perfectInformation: true,
  setup(table) {
    note("setup", table);
    const names = table.players.map((player) => (player.id ? player.name : "bot"));
    return { names, picks: table.carried === "deal" ? Object.fromEntries(names.map((player) => [player, 1])) : {}, out: [], finished: [], effect: "" };
  },
  active: (state, seat) => !paused(state) && state.names[seat] === next(state),
  view: ({ picks, out, effect }) => ({ picks, out, effect }),
  result: (state) => over(state) && state.names.map((player) => state.picks[player] ?? 0),
  bot: () => ({ pick: 1, effect: "" }),
  prompt: (state) => ["timeout", "forfeit"].includes(state.effect) && { limitMs: 200 },
  phase: (state) => paused(state) && { key: "pause", limitMs: 200 },
  finished: (state, seat) => state.finished.includes(state.names[seat]),
  move(table, state, seat, move) {
    note("move", table, { state, seat, move });
    state.picks[state.names[seat]] = move.pick;
    state.effect = move.effect;
    if (move.effect === "finish") state.finished.push(state.names[seat]);
  },
  timeout(table, state, seat) {
    note("timeout", table, { state, seat });
    if (state.effect === "forfeit") table.forfeit();
    state.picks[state.names[seat]] = 0;
    state.effect = "";
  },
  expire(table, state) {
    note("expire", table, { state });
    if (state.effect === "fault") throw new Error("a deliberate fault");
    state.picks[next(state)] = 0;
    state.effect = "";
  },
};

if (name.endsWith("teams")) {
  Object.assign(game, { minSeats: 4, teams: [[0, 2], [1, 3]] });
} else {
  game.resign = (table, state, seat) => {
    note("resign", table, { state, seat });
    state.out.push(state.names[seat]);
    state.effect = "";
  };
}
if (name.endsWith("after")) {
  game.afterHand = (table, state, ending) => {
    note("afterHand", table, { state, ...ending });
    return { carry: state.effect || null, roundOver: state.effect === "last" };
  };
} else {
  game.carry = (table, state) => {
    note("carry", table, { state });
    return state.effect || null;
  };
  game.roundOver = (table, state) => {
    note("roundOver", table, { state });
    if (state.effect === "strict" && !over(state)) throw new Error("the state has no result");
    return state.effect === "last";
  };
}
if (name.endsWith("after")) serve(game, { api: 2 });
else serve(game);
