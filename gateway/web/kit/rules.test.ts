import { expect, expectTypeOf, test } from "vitest";
import { findFunctions } from "./functions";
import { answer, description, PUBLIC, Reject, type Game } from "./rules";
import type { Inventory, InventoryChange, serve } from "./worker";

type State = { hands: string[]; extra?: unknown };

const base: Game<State, string> = {
  name: "test", minSeats: 2,
  setup: ({ seats }) => ({ hands: Array(seats).fill("") }),
  active: (state, seat) => state.hands[seat] === "",
  move(_table, state, seat, move) {
    state.hands[seat] = move;
  },
  view(state, seat) {
    state.hands = state.hands.map((hand, owner) => (owner === seat || !hand ? hand : "?"));
    return state;
  },
  result: (state) => state.hands.every(Boolean) && state.hands.map((hand) => hand.length),
};

async function ask(changes: Partial<typeof base>, request: object = {}) {
  const usual = { id: 7, op: "move", seats: 2, dealer: 0, version: 1, options: {}, seed: "00", state: { hands: ["", ""] }, seat: 0, move: "茶\n🀄" };
  return JSON.parse(await answer({ ...base, ...changes }, JSON.stringify({ ...usual, ...request })));
}
const store = (value: unknown): Partial<typeof base> => ({ move: (_table, state) => void (state.extra = value) });

test("the description lists settings and optional functions", () => {
  expect(JSON.parse(description({ ...base, limitMs: 5, options: { n: { default: 1, min: 0, max: 2 } }, moves: () => [] }))).toEqual({
    protocol: 1, check: true, name: "test", min_seats: 2, limit_ms: 5, options: [{ key: "n", default: 1, min: 0, max: 2 }],
    moves: true, partial_moves: false, bot: false, timeout: false, resign: false,
  });
  expect(() => description({ ...base, view: undefined as never })).toThrow('needs a function "view"');
});

test("signalTo and chatTo go with each position, and are checked", async () => {
  const audiences: Partial<typeof base> = { signalTo: async (_state, seat) => [1 - seat, PUBLIC], chatTo: (state, seat) => (state.hands[seat] ? [] : [0]) };
  expect(JSON.parse(description({ ...base, ...audiences }))).toMatchObject({ protocol: 4, signal_to: true, chat_to: true });
  expect(await ask(audiences)).toMatchObject({ signal_to: [[1, -1], [0, -1]], chat_to: [[], [0]] });
  expect(await ask({ chatTo: () => [] })).not.toHaveProperty("signal_to");
  for (const wrong of [undefined, 1, [2], [-2], [0.5], ["1"], new Array(1), new Set([1])]) {
    expect((await ask({ chatTo: () => wrong as never })).error).toContain("chatTo must return an array of seats from 0 to 1, or PUBLIC, but for seat 0");
  }
  expect(() => description({ ...base, chatto: () => [] } as never)).toThrow('did you mean "chatTo"');
});

test("a view may redact its state in place", async () => {
  expect(await ask({ moves: async () => ["a"], stage: () => 4 })).toEqual({
    id: 7, state: { hands: ["茶\n🀄", ""] }, public: { hands: ["?", ""] }, views: [{ hands: ["茶\n🀄", ""] }, null], active: [1], moves: [null, ["a"]], stage: 4,
  });
});

test("check shows a stored state, with null for a view field that has lost its value", async () => {
  const view = (state: State) => ({ hands: state.hands, extra: state.extra });
  const state = { hands: ["a", ""] };
  expect(await ask({ view }, { op: "check", state })).toEqual({ id: 7, state, public: { ...state, extra: null }, active: [1] });
});

test("a result ends the hand", async () => {
  expect(await ask({}, { state: { hands: ["", "bb"] }, move: "a" })).toMatchObject({ active: [], result: [1, 2] });
});

test("bot, timeout and resign reach their functions", async () => {
  expect(await ask({ bot: (_view, moves) => moves[1]! }, { op: "bot", view: {}, moves: ["a", "b"] })).toEqual({ id: 7, move: "b" });
  for (const op of ["timeout", "resign"]) {
    expect((await ask({ [op]: (_: unknown, state: State, seat: number) => (state.hands[seat] = op) }, { op, seat: 1 })).state).toEqual({ hands: ["", op] });
    expect((await ask({}, { op })).error).toContain("unsupported request");
  }
});

test("only a Reject in a move is shown to the player", async () => {
  const refuse = () => Promise.reject(new Reject("taken"));
  expect(await ask({ move: refuse })).toEqual({ id: 7, reject: "taken" });
  expect(await ask({ setup: refuse }, { op: "setup" })).toEqual({ id: 7, error: expect.stringContaining("taken") });
  expect(await ask({ move: () => Promise.reject(new Error("secret")) })).toEqual({ id: 7, error: expect.stringMatching(/secret\n.*rules\.test/) });
});

const circular: unknown[] = [];
circular.push(circular);

test.each<[Partial<typeof base>, string]>([
  [store(NaN), "state.extra is NaN"],
  [store({ a: [1, undefined] }), "state.extra.a[1] is undefined"],
  [store(new Set()), "state.extra is an instance of Set"],
  [store(new Date()), "state.extra is an instance of Date"],
  [store(1n), "state.extra is 1n"],
  [store(circular), "is circular"],
  [{ view: (_state, seat) => (seat === PUBLIC ? [] : {}) }, "view of seat -1 must be an object"],
  [{ result: () => [0.5, 1] }, "result must return 2 whole numbers"],
  [{ active: () => false }, "no seat is active"],
])("a value that cannot be sent is named (%#)", async (changes, message) => {
  expect((await ask(changes)).error).toContain(message);
});

test("random numbers follow from the seed and are uniform", async () => {
  const draw = async (seed: string): Promise<string[]> =>
    (await ask({ move: ({ random }, state) => void (state.extra = Array.from({ length: 3000 }, () => random.shuffle([1, 2, 3]).join(""))) }, { seed })).state.extra;
  const orders = await draw("01");
  expect(await draw("01")).toEqual(orders);
  expect(await draw("02")).not.toEqual(orders);
  for (const order of ["123", "132", "213", "231", "312", "321"]) expect(Math.abs(orders.filter((o) => o === order).length - 500)).toBeLessThan(100);
});

const copy = (_table: unknown, state: State) => ({ ...state, hands: ["a", ""] });

test.each<[string, (table: unknown, state: State) => unknown, boolean]>([
  ["a new state", copy, false],
  ["false", (_table, state) => (state.extra = false), false],
  ["false, later", async () => false, false],
  ["an error", () => new Reject("no"), false],
  ["a reason", () => "taken", false],
  ["an object with a reason", () => ({ error: "taken" }), false],
  ["a status", () => { return 0; }, false],
  ["true", () => { return true; }, true],
  ["the state", (_table, state) => state, true],
  ["the object that it has assigned", (_table, state) => (state.extra = { hands: [] }), true],
  ["the text that it has assigned", (_table, state) => (state.hands[0] = "rock"), true],
  ["the length after a push", (_table, state) => state.hands.push("a"), true],
])("a function that returns %s", async (_, member, accepted) => {
  for (const op of ["move", "timeout", "resign", "expire"]) {
    const reply = await ask({ phase: () => null, expire() {}, [op]: member }, { op });
    if (accepted) expect(reply.state).toBeDefined();
    else expect(reply).toEqual({ id: 7, error: expect.stringContaining(`${op} must change the state in place`) });
  }
});

test.each<[object, string | RegExp]>([
  [{ maxPlayers: 4 }, 'did you mean "maxSeats"'],
  [{ max_seats: 4 }, 'did you mean "maxSeats"'],
  [{ timeLimit: 4 }, 'did you mean "limitMs"'],
  [{ increment: 4 }, 'did you mean "incrementMs"'],
  [{ titel: "T" }, 'did you mean "title"'],
  [{ onTimeout() {} }, 'did you mean "timeout"'],
  [{ minPlayers: 4 }, '"minPlayers" is not a setting'],
  [{ options: { n: { default: true, lable: "N" } } }, 'option "n": "lable" is not a setting'],
  [{ limitMs: Infinity }, '"limitMs" cannot be Infinity'],
  [{ limitMs: () => 5 }, '"limitMs" needs a value'],
  [{ hands: () => [], active(this: { hands(): boolean }) { return this.hands(); } }, '"hands" needs a value'],
  [{ drawOffers: [] }, "true or false"],
  [{ hands: ["rock"], teams: ["red"], help: { en: "Guess" } }, /"help" needs a string.*\n"hands" needs.*\n"teams" needs/],
])("a setting that would have no effect is an error: %o", (extra, error) => {
  expect(() => description({ ...base, ...extra })).toThrow(error);
});

test.each([
  { deck: [1], deal(this: { deck: number[] }) { return this.deck; } },
  { parry: () => 1, active(this: { parry(): boolean }) { return this.parry(); } },
  { SIZE: 3, _cache: {}, winner() {}, hand() {}, turn() {} },
])("the author's own members have no effect: %o", (extra) => {
  expect(description({ ...base, ...extra })).toEqual(description(base));
});

test.each<[object, string]>([
  [{ prompt: () => ({ hidden: true }) }, "keys limitMs, optional, secret"],
  [{ prompt: () => 5000 }, "prompt must return nothing or an object"],
  [{ phase: () => ({ key: "day" }), expire() {} }, "limitMs of a phase"],
  [{ phase: () => ({ limitMs: 5 }), expire() {} }, "key of a phase"],
  [{ move: (table: { forfeit(): void }) => table.forfeit() }, "only timeout"],
])("a wrong prompt, phase or forfeit is an error (%#)", async (changes, message) => {
  expect((await ask(changes)).error).toContain(message);
});

test("validate cannot refuse by its return value", async () => {
  expect((await ask({ validate: (() => false) as never }, { op: "validate" })).error).toContain("throw Reject");
});

test("a function is called although the game calls something of its name", async () => {
  const engine = { roundOver: () => true, carry: () => 5, finished: () => true, prompt: () => ({ text: "Guess!" }) };
  const game = {
    ...base, roundOver: () => engine.roundOver(), carry: () => engine.carry(), finished: () => engine.finished(), validate() {},
    view: (): object => ({ all: [engine.roundOver(), engine.carry(), engine.finished(), engine.prompt()], checked: game.validate() }),
  };
  const reply = async (served: typeof base, op: string) =>
    JSON.parse(await answer(served, JSON.stringify({ id: 7, op, seats: 2, state: {} })));
  const described = JSON.parse(description(game));
  expect([described.carries, described.ends_round, described.validate, described.warnings]).toEqual([true, true, true, undefined]);
  expect(await reply(game, "conclude")).toMatchObject({ ends_round: true, carry: 5 });
  expect((await reply(game, "setup")).finished_seats).toEqual([0, 1]);

  const prompting = { ...game, prompt: engine.prompt } as never;
  expect((await reply(prompting, "setup")).error).toContain("keys limitMs");
});

test("a member that cannot be its function stops the script", () => {
  expect(() => findFunctions({ phase: () => "day" })).toThrow("expire(table, state)");
  expect(() => findFunctions({ prompt: "Guess!" })).toThrow("rename it");
  expect(() => findFunctions({ validate: (a: number, b: number) => a + b })).toThrow("validate(table)");
  expect(() => findFunctions({ carry: (state: State) => state })).toThrow("carry(table, state)");
  expect(() => findFunctions({ timeout: (state: State, seat: number) => state.hands[seat] })).toThrow("timeout(table, state, seat)");
});

test("a carried value must be JSON", async () => {
  expect((await ask({ carry: () => ({ seen: new Set() }) }, { op: "conclude" })).error).toContain("carry.seen is an instance of Set");
});

test("validate may call a schema's method of the same name", () => {
  const schema = { validate: (data: unknown) => void data };
  expect(JSON.parse(description({ ...base, validate: ({ data }) => schema.validate(data) })).validate).toBe(true);
});

test("afterHand gets the ending, and its answer is checked", async () => {
  const conclude = async (afterHand: unknown, request: object = {}) => {
    const game = { ...base, afterHand } as never;
    return JSON.parse(await answer(game, JSON.stringify({ id: 7, op: "conclude", seats: 2, state: {}, ...request })));
  };
  const echo = (_table: unknown, _state: unknown, ending: unknown) => ({ carry: ending, roundOver: true, places: [7, -1] });
  expect(await conclude(echo, { ending: { reason: "draw", scores: [0, 0] } })).toEqual({
    id: 7, ends_round: true, places: [7, -1], carry: { reason: "draw", seats: [], scores: [0, 0], resigned: [] },
  });
  expect((await conclude(echo, { cut_short: true })).carry.reason).toBe("forfeit");
  expect(await conclude(() => {})).toEqual({ id: 7, ends_round: false, carry: null, places: null });
  for (const wrong of [true, [], { round_over: true }]) expect((await conclude(() => wrong)).error).toContain("keys carry, roundOver, places");
  expect((await conclude(() => ({ carried: 1 }))).error).toContain('"carried" is not one of them');
  for (const roundOver of [0, 12, "no", []]) expect((await conclude(() => ({ roundOver }))).error).toContain("roundOver must be true or false");
  for (const places of [[1], [1, 1.5], [1, Infinity], "12"]) expect((await conclude(() => ({ places }))).error).toContain("2 whole numbers");

  expect(() => findFunctions({ afterHand: echo, carry: () => 1 })).toThrow("cannot have both");
});

test("a game with an inventory declares protocol 3, and answers requests and rewards", async () => {
  const change = (own: object, request: unknown) => {
    if (request === "no") throw new Reject("too poor");
    return request === "nothing" ? (undefined as never) : { ...own, hat: request };
  };
  const game: typeof base = {
    ...base, inventory: { initial: { coins: 1 }, change, hostedChanges: true },
    afterHand: ({ players, origin, hand }) => ({ changes: hand === 1 ? [{ set: { origin, had: players[0]!.inventory } }, false] : [null] }),
  };
  const found = findFunctions(game);
  const call = async (request: object) => JSON.parse(await answer(game, JSON.stringify({ id: 1, seats: 2, ...request }), found));
  expect(JSON.parse(description(game, found))).toMatchObject({ protocol: 3, inventory: { initial: { coins: 1 }, change: true, hosted_changes: true } });
  expect(await call({ op: "inventory", inventory: { coins: 3 }, request: "cap" })).toEqual({ id: 1, inventory: { coins: 3, hat: "cap" } });
  expect(await call({ op: "inventory", inventory: {}, request: "no" })).toEqual({ id: 1, reject: "too poor" });
  expect((await call({ op: "inventory", inventory: {}, request: "nothing" })).error).toContain("must return the new inventory");
  const ended = { op: "conclude", hand: 1, origin: "room", players: [{ inventory: { coins: 3 } }, {}] };
  expect((await call(ended)).inventory_changes).toEqual([{ set: { origin: "room", had: { coins: 3 } } }, null]);
  expect((await call({ ...ended, hand: 2 })).error).toContain("each of the 2 seats");
});

test("the copies of an older table are completed, whatever fill says", async () => {
  const initial = { coins: 1, lamps: [5] };
  for (const fill of [true, false, undefined]) {
    const game: typeof base = { ...base, inventory: { initial, fill }, afterHand: ({ players }) => ({ carry: players.map((p) => p.inventory.lamps?.pop() ?? p.inventory.coins) }) };
    const found = findFunctions(game);
    const { protocol, inventory, warnings } = JSON.parse(description(game, found));
    const request = { id: 1, op: "conclude", seats: 2, players: [{ inventory: { coins: 3 } }, { inventory: { lamps: [2] } }] };
    const { carry } = JSON.parse(await answer(game, JSON.stringify(request), found));
    expect([protocol, inventory.fill, warnings, carry, initial.lamps]).toEqual([3, true, undefined, [5, 2], [5]]);
  }
});

// The type checker runs this test.
test("a declaration that names its type passes it to the rules, and any other leaves them untyped", () => {
  interface Wallet { coins: number; hat: string }
  const accept: typeof serve = () => {};
  const rules = { name: "g", active: () => true, move() {}, view: () => ({}), result: () => null };
  const inventory: Inventory<Wallet> = { initial: { coins: 1, hat: "cap" }, change: (own) => (expectTypeOf(own).toEqualTypeOf<Wallet>(), own) };
  accept({
    ...rules, inventory,
    setup: ({ players }) => [expectTypeOf(players[0]!.inventory).toEqualTypeOf<Wallet>()],
    afterHand: () => ({ changes: [{ add: { coins: 1 }, set: { hat: "fez" } }] }),
  });
  expectTypeOf<keyof NonNullable<InventoryChange<Wallet>["add"]>>().toEqualTypeOf<"coins">();
  accept({
    ...rules, inventory: { initial: { cards: [] }, change: (own: Wallet) => ({ ...own, shoes: 2 }) },
    setup: ({ players }) => [expectTypeOf(players[0]!.inventory).toBeAny()],
    afterHand: () => ({ changes: [{ add: { gems: 1 } }] }),
  });
});

test("an inventory that would be ignored is an error", () => {
  for (const inventory of [() => ({}), { sword: 1 }, ["sword"]]) {
    const game = { ...base, inventory: inventory as never };
    expect(() => description(game)).toThrow('"inventory" needs');
  }
});
