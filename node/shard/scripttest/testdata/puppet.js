// The game of conformance_test.go. Its arguments are the variant's settings and the names of its optional functions.
import { Reject, serve } from "../../../../gateway/web/kit/worker";

const [settings, names] = process.argv.slice(2).map((text) => JSON.parse(text));
const camelCase = (object) => object && Object.fromEntries(Object.entries(object).map(([key, value]) => [key.replace(/_(.)/g, (_, c) => c.toUpperCase()), value]));

function leave(state, seat, patch) {
  state.active = state.active.filter((other) => other !== seat);
  if (state.active.length === 0) Object.assign(state, patch);
}

const optional = {
  moves: (state) => state.moves ?? [],
  stage: (state) => state.stage ?? 0,
  prompt: (state, seat) => camelCase(state.prompts?.[seat]),
  phase: (state) => camelCase(state.phase),
  expire: (_table, state) => void Object.assign(state, state.on_expire),
  unrated: (state) => !!state.unrated,
  carry: (table, state) => (state.pad ? "<".repeat(state.pad) : state.carry && [state.carry, table.totals]),
  round_over: (table, state) => Math.max(...table.totals) >= state.goal,
  finished: (state, seat) => !!state.finished?.includes(seat),
  resign: (_table, state, seat) => leave(state, seat, state.on_resign),
  timeout(table, state, seat) {
    state.note ??= `seat ${seat} first of ${table.late.join()} after ${table.elapsedMs}`;
    if (!state.on_timeout) table.forfeit();
    leave(state, seat, state.on_timeout);
  },
  validate(table) {
    if (table.data.reject) throw new Reject(`${table.data.reject} for ${table.seats}`);
  },
};

serve({
  ...camelCase(settings),
  ...camelCase(Object.fromEntries(names.map((name) => [name, optional[name]]))),
  setup: (table) => table.data,
  active: (state, seat) => state.active.includes(seat),
  move(table, state, seat, move) {
    Object.assign(state, move);
    if (move.reject) throw new Reject(move.reject);
    const { id, name, team, data } = table.players[seat];
    if (move.look) state.note = JSON.stringify([id, name, team, data ?? null, table.data.active, table.elapsedMs, table.untimed]);
    if (move.recall) state.note = JSON.stringify([table.hand, table.totals, table.carried ?? null, table.openSeats, table.players[seat].chair]);
    if (move.offer) table.noIncrement();
  },
  view: (state, seat) => ({ note: state.note ?? "", own: (seat >= 0 && state.own?.[seat]) || "" }),
  result: (state) => state.result,
}, { api: 2 });
