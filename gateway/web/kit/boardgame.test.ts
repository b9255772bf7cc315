import type { Game } from "boardgame.io";
import { INVALID_MOVE, PlayerView } from "boardgame.io/core";
import { PluginPlayer } from "boardgame.io/plugins";
import { beforeEach, expect, test, vi } from "vitest";
import { adapt } from "./bgio/adapter";
import { loadEngine } from "./bgio/engine";
import { engines, forVersion, games, PACKAGES, seat } from "./bgio/games.fixture";
import { fromBoardgame } from "./boardgame";
import { description } from "./rules";

beforeEach(() => void vi.spyOn(console, "error").mockImplementation(() => {}).mockClear());

type Cards = { secret: number[]; players: Record<string, number[]>; pile: number[] };

/** Each player draws a card. Then the first player attacks, the others discard at once, and the highest card wins. */
const cards = (): Game<Cards> => ({
  name: "cards", minPlayers: 2, maxPlayers: 4,
  setup: ({ ctx, random }) => ({ secret: random.Shuffle(Array.from({ length: 20 }, (_, i) => 9000 + i)), players: Object.fromEntries(ctx.playOrder.map((id) => [id, []])), pile: [] }),
  playerView: PlayerView.STRIP_SECRETS,
  phases: {
    draw: {
      start: true, next: "fight", turn: { minMoves: 1, maxMoves: 1 },
      moves: { draw: ({ G, playerID }) => void G.players[playerID]!.push(G.secret.pop()!) },
      endIf: ({ G }) => Object.values(G.players).every((hand) => hand.length > 0),
    },
    fight: {
      moves: { attack: ({ events }) => events.setActivePlayers({ all: "discard", minMoves: 1, maxMoves: 1 }) },
      turn: {
        stages: {
          discard: {
            moves: {
              discard({ G, playerID }, card) {
                if (!G.players[playerID]!.includes(card.valueOf())) return INVALID_MOVE;
                G.pile[Number(playerID)] = card;
              },
            },
          },
        },
      },
    },
  },
  endIf: ({ G, ctx }) => G.pile.filter(Boolean).length === ctx.numPlayers && { winner: `${G.pile.indexOf(Math.max(...G.pile))}` },
  ai: { enumerate: (G, _ctx, id) => [{ move: "draw" }, { move: "attack" }, ...G.players[id]!.map((card) => ({ move: "discard", args: [card] }))] },
});

type Settings = Parameters<typeof fromBoardgame>[1];
const table = <G>(game: Game<G>, settings: Settings = {}, seed = "01") => seat(fromBoardgame(game as Game, settings), { seed });

test("phases, stages and endIf work, and no secret is sent", async () => {
  const t = await table(cards());
  const { seed } = t.now.state.plugins.random.data;
  const phases = [];
  while (!t.now.result) {
    const { state, active, views, moves } = t.now;
    const hidden = (seat: number): number[] => Object.entries<number[]>(state.G.players).flatMap(([id, hand]) => (id === `${seat}` ? [] : hand));
    for (const seat of [-1, 0, 1, 2]) {
      const sent = JSON.stringify([views[seat] ?? t.now.public, moves[seat]]);
      for (const card of [...state.G.secret, ...hidden(seat)]) if (!state.G.pile.includes(card)) expect(sent).not.toContain(`${card}`);
      for (const word of [seed, "prngstate", "deltalog", "_undo"]) expect(sent).not.toContain(word);
    }
    phases.push(`${state.ctx.phase} ${active.length}`);
    expect(moves[active.at(-1)]).toHaveLength(1);
    expect(await t.send(active.at(-1), moves[active.at(-1)][0])).toHaveProperty("state");
  }
  expect(phases).toEqual(["draw 1", "draw 1", "draw 1", "fight 1", "fight 3", "fight 2", "fight 1"]);
  const { pile } = t.now.public.G;
  expect(t.now.result).toEqual(pile.map((card: number) => Number(card === Math.max(...pile))));
});

test.each([false, true, "taken", 0, null])("a move that returns %o in place of G is refused", async (returned) => {
  const t = await table<object>({ name: "g", minPlayers: 3, maxPlayers: 3, setup: () => ({}), moves: { play: () => returned as never } });
  expect(await t.send(0, { move: "play" })).toMatchObject({ reject: "invalid move" });
});

test("the shuffle follows from the node's seed, unless the game has its own", async () => {
  const deck = async (game: Game<Cards>, seed: string) => (await table(game, {}, seed)).now.state.G.secret;
  expect(await deck(cards(), "01")).toEqual(await deck(cards(), "01"));
  expect(await deck(cards(), "01")).not.toEqual(await deck(cards(), "02"));
  expect(await deck({ ...cards(), seed: 1 }, "01")).toEqual(await deck({ ...cards(), seed: 1 }, "02"));
});

test.each<[number, unknown, string]>([
  [1, { move: "draw" }, "not your turn"],
  [0, { move: "attack" }, "not allowed"],
  [0, { move: "constructor" }, "not allowed"],
  [0, { event: "constructor" }, "not allowed"],
  [0, { event: "endGame", args: [{ winner: "0" }] }, "not allowed"],
  [0, { event: "setPhase", args: ["fight"] }, "not allowed"],
  [0, { event: "setStage", args: ["x"] }, "not allowed"],
  [0, { event: "endPhase" }, "not allowed"],
  [0, { event: "pass" }, "not allowed"],
  [0, { event: "endTurn", args: [{ next: "0" }] }, "not allowed"],
  [0, { event: "endTurn" }, "no effect"],
  [0, { event: "setActivePlayers", args: [["7"]] }, "no player active"],
  [0, { event: "setActivePlayers" }, "invalid move"],
  [0, { type: "RESET", state: {} }, "a move is"],
  [0, { move: "draw", args: 1 }, "a move is"],
  [0, null, "a move is"],
])("seat %d cannot send %j", async (seat, move, reason) => {
  const t = await table({ ...cards(), events: { setPhase: false, setActivePlayers: true } });
  expect((await t.send(seat, move)).reject).toContain(reason);
});

test("INVALID_MOVE and an exception are rejections", async () => {
  const t = await table(cards());
  for (let i = 0; i < 4; i++) await t.send(t.now.active[0], undefined, "timeout");
  expect(t.now.active).toEqual([0, 1, 2]);
  expect(await t.send(1, { move: "discard", args: [1] })).toEqual({ id: 1, reject: "invalid move" });
  expect(await t.send(1, { move: "discard", args: [null] })).toEqual({ id: 1, reject: "invalid move" });
  expect(console.error).toHaveBeenLastCalledWith(expect.stringContaining("discard"), expect.any(TypeError));
});

test("clients can call enabled events", async () => {
  const t = await table({ events: { endGame: true } });
  expect(await t.send(0, { event: "endTurn" })).toMatchObject({ active: [1], stage: 2 });
  expect(await t.send(1, { event: "endGame", args: [{ winner: "2" }] })).toMatchObject({ result: [0, 0, 1] });
});

test("clients can call the events that ai.enumerate lists", async () => {
  const t = await table({ ai: { enumerate: () => [{ event: "setStage", args: ["a"] }] } });
  expect((await t.send(0, { event: "setStage", args: ["b"] })).reject).toContain("not allowed");
  expect((await t.send(0, t.now.moves[0][0])).public.ctx.activePlayers).toEqual({ 0: "a" });
});

const ended = async (gameover: unknown, settings?: Settings) =>
  (await table({ moves: { end: ({ events }) => events.endGame(gameover) } }, settings)).send(0, { move: "end" });

test.each<[unknown, number[], number[], number[]]>([
  [{ winner: 0 }, [1, 0, 0], [1, 2, 2], [2, -1, -1]],
  ["1", [0, 1, 0], [2, 1, 2], [-1, 2, -1]],
  [{ winners: ["0", "2"], draw: false }, [1, 0, 1], [1, 3, 1], [1, -2, 1]],
  [{ winner: [0, 2], draw: true }, [1, 0, 1], [1, 3, 1], [1, -2, 1]],
  [{ loser: "1" }, [1, 0, 1], [1, 3, 1], [1, -2, 1]],
  [{ scores: { 0: 4, 1: -3, 2: -1 } }, [4, -3, -1], [1, 3, 2], [4, -3, -1]],
  [{ scores: [2.6, 0, 1] }, [3, 0, 1], [1, 3, 2], [5, -4, -1]],
  [{ scores: [1.2, 1.4, 1.2] }, [0, 2, 0], [2, 1, 2], [-2, 4, -2]],
  ...[{ draw: true }, "draw", { winner: "Tie" }, { draw: true, winner: null }].map((draw): never => [draw, [0, 0, 0], [1, 1, 1], [0, 0, 0]] as never),
])("gameover %j scores %j", async (gameover, points, ranks, zero_sum) => {
  for (const [scoring, result] of Object.entries({ points, ranks, zero_sum })) {
    const reply = await ended(gameover, { scoring } as Settings);
    expect([reply.result, reply.unrated], scoring).toEqual([result, undefined]);
  }
});

test.each<[unknown]>([
  ["w"], [true], [1], [null], [["0", "1"]], [{}], [{ winner: "red" }], [{ winner: 3 }], [{ winner: null }], [{ winners: [] }], [{ winners: ["0", "Ann"] }],
  [{ winner: { id: "0" } }], [{ winner: "0", draw: true }], [{ draw: false }], [{ winner: "red", scores: [1, 2, 3] }], [{ scores: { 0: 4, 2: -1 } }],
  [{ scores: [2, {}, 1] }], [{ scores: { red: 1, blue: 2 } }], [{ scoreboard: [{ id: "0", points: 3 }] }],
])("gameover %j is unrated", async (gameover) => {
  expect(await ended(gameover)).toMatchObject({ result: [0, 0, 0], unrated: true, warnings: expect.arrayContaining([expect.stringContaining("Set result")]) });
  expect(await ended(gameover, { scoring: "ranks" })).toMatchObject({ result: [1, 1, 1], unrated: true });
});

test("the setting result can read any gameover, or leave it unrated", async () => {
  const result: Settings = { result: ({ ctx }) => (ctx.gameover === "w" ? [1, 0, 0] : undefined) };
  expect(await ended("w", result)).toEqual(expect.not.objectContaining({ unrated: true }));
  expect(await ended("?", result)).toMatchObject({ unrated: true });
});

test("options become setupData, and result overrides the scores", async () => {
  const game: Game = { setup: (_, data) => data, endIf: () => true, validateSetupData: (data) => (data ? undefined : "no data") };
  expect((await table(game, { options: { n: { default: 1, min: 1, max: 9 } }, result: () => [3, 2, 1] })).now).toMatchObject({ state: { G: { n: 5 } }, result: [3, 2, 1] });
  expect((await table(game)).now.error).toContain("no data");
});

test("a plugin's playerView applies", async () => {
  const t = await table({ plugins: [PluginPlayer({ setup: (id) => `hand ${id}`, playerView: (players, id) => (id ? { [id]: players[id] } : {}) })] });
  expect([t.now.public.plugins, t.now.views[1].plugins]).toEqual([{ player: { players: {} } }, { player: { players: { 1: "hand 1" } } }]);
});

test("ai.enumerate sees secrets only on a timeout", async () => {
  const t = await table<{ secret: { code: number }; opened?: number }>({
    setup: () => ({ secret: { code: 42 } }), playerView: PlayerView.STRIP_SECRETS,
    moves: { open: ({ G }, code) => void (G.opened = code) },
    ai: { enumerate: (G) => [{ move: "open", args: [G.secret.code] }] },
  });
  expect(t.now.moves[0]).toEqual([]);
  expect((await t.send(0, undefined, "timeout")).state.G.opened).toBe(42);
});

test("a playerView that needs a playerID shows spectators nothing", async () => {
  const t = await table<{ hands: number[][] }>({ setup: () => ({ hands: [[7], [8], [9]] }), playerView: ({ G, playerID }) => ({ card: G.hands[playerID as never]![0] }) });
  expect([t.now.public.G, t.now.public.ctx.turn, t.now.views[1].G]).toEqual([{}, 1, { card: 8 }]);
});

test("a random move is not the game's own timeout", () => {
  const game = fromBoardgame({ ...cards(), ai: { enumerate: () => [] } });
  expect(JSON.parse(description(game))).toMatchObject({ timeout: true, bot_timeout: true });
  expect(JSON.parse(description({ ...game, timeout() {} })).bot_timeout).toBeUndefined();
});

test("a launcher can declare draw offers, and an open table that plays one match after another", () => {
  const described = JSON.parse(description(fromBoardgame(cards(), { drawOffers: true, openSeats: true, openReplays: true })));
  expect([described.draw_offers, described.open_seats, described.open_replays, described.hands, described.warnings]).toEqual([true, true, true, undefined, undefined]);
});

test("a timeout without a valid move forfeits", async () => {
  const t = await table({ turn: { minMoves: 1 }, ai: { enumerate: () => [] } });
  expect(await t.send(0, undefined, "timeout")).toEqual({ id: 1, forfeit: true });
});

test("a long list of moves is thinned to fit, and the others stay legal", async () => {
  const t = await table({ moves: { pick: (_, n) => ({ n }) }, ai: { enumerate: () => Array.from({ length: 5000 }, (_, n) => ({ move: "pick", args: [n] })) } });
  expect(t.now.moves[0]).toHaveLength(625);
  expect((await t.send(0, { move: "pick", args: [0] })).state.G).toEqual({ n: 0 });
});

type Roles = { open: string; roles: string[] };
const masked = (G: Roles, id: string | null) => ({ ...G, roles: G.roles.map((role, seat) => (`${seat}` === id ? role : "villager")) });
const roles = (playerView: (G: Roles, id: string | null) => unknown): Game<Roles> =>
  ({ setup: () => ({ open: "day", roles: ["villager", "WOLF", "SEER"] }), playerView: ({ G, playerID }) => playerView(G, playerID) });
const villagers = { open: "day", roles: ["villager", "villager", "villager"] };

test.each<[string, Parameters<typeof roles>[0], object]>([
  ["masks for null too", masked, villagers],
  ["returns G for null", (G, id) => (id === null ? G : masked(G, id)), villagers],
  ["returns G for anyone without a seat", (G, id) => (G.roles[id as never] ? masked(G, id) : G), {}],
  ["takes null for a seat", (G, id) => masked(G, id ?? "1"), villagers],
  ["takes anyone without a seat for a seat", (G, id) => ({ open: G.open, mine: G.roles[id as never] ?? G.roles[1] }), {}],
  ["hides a part from every player", (G, id) => (id === null ? G : { open: G.open }), { open: "day" }],
  ["adds a part for spectators", (G, id) => ({ open: G.open, all: G.roles[id as never] ? undefined : G.roles }), {}],
  ["hides each role from its own player only", (G, id) => ({ roles: G.roles.map((role, seat) => (`${seat}` === id ? "?" : role)) }), {}],
  ["redacts in place", (G, id) => Object.assign(G, masked(G, id)), villagers],
])("spectators get no secret from a playerView that %s", async (_, playerView, G) => {
  const t = await table(roles(playerView));
  expect([t.now.public.G, t.now.public.hidden]).toEqual([G, "open" in G ? undefined : true]);
  expect(t.view(2).G).toEqual(playerView({ open: "day", roles: ["villager", "WOLF", "SEER"] }, "2"));
});

test("spectatorView opts in or out", async () => {
  const game = () => roles((G, id) => (id === null ? G : masked(G, id)));
  expect((await table(game(), { spectatorView: "playerView" })).now.public.G.roles).toContain("WOLF");
  expect((await table(game(), { spectatorView: "empty" })).now.public.G).toEqual({});
  expect(() => fromBoardgame(game(), { spectatorView: "all" as never })).toThrow("spectatorView");
});

test("spectators get no secret from a plugin", async () => {
  const t = await table({ plugins: [PluginPlayer({ setup: (id) => `hand ${id}`, playerView: (players, id) => (id ? { [id]: players[id] } : players) })] });
  expect(JSON.stringify(t.now.public)).not.toContain("hand");
});

test("a view that the launcher replaces applies", async () => {
  const rules = fromBoardgame(games.race!(""));
  expect((await seat({ ...rules, view: (state, seat) => ({ turn: rules.view(state, seat) && 1 }) })).now.public).toEqual({ turn: 1 });
});

test.each(PACKAGES)("%s names a game of the other version", (name) => {
  const other = PACKAGES.find((one) => one !== name)!;
  const mismatch = new RegExp(`written for boardgame.io ${engines[other]!.version.slice(0, 4)}.*${engines[name]!.version} is installed`);
  for (const game of Object.values(games)) {
    expect(() => adapt(engines[name]!, forVersion(other, game(name)), {})).toThrow(mismatch);
    expect(adapt(engines[name]!, forVersion(name, game(name)), { name: "game", minSeats: 3, maxSeats: 3 }).warnings).toEqual([]);
  }
  // Minified code has no parameter names.
  const setup = engines[other]!.positional ? (e: { numPlayers: number }) => Array(e.numPlayers) : (e: { ctx: { numPlayers: number } }) => Array(e.ctx.numPlayers);
  expect(() => adapt(engines[name]!, { setup } as never, {})).toThrow(mismatch);
});

test("an unsupported version is named", () => {
  expect(() => loadEngine((() => ({ version: "0.48.0" })) as never)).toThrow("0.48.0 is installed");
});

test.each<[Game, Settings, string[]]>([
  [{}, {}, ['called "default"', "no minPlayers and no maxPlayers, so it gets 2 seats"]],
  [{ name: "a", minPlayers: 3 }, {}, ["no maxPlayers, so it gets 3 seats"]],
  [{ name: "a", minPlayers: 3, maxPlayers: 20 }, {}, ["at most 16 seats, so it gets 3 to 16 seats"]],
  [{ setup: (_, data) => data.map }, { name: "a", minSeats: 2, maxSeats: 4 }, ["a trial setup for 2 players"]],
])("what is assumed for %j is reported", (game, settings, warnings) => {
  expect(fromBoardgame(game, settings)).toMatchObject({ hands: 1, untimedRooms: true, absence: "wait", warnings: warnings.map((text) => expect.stringContaining(text)) });
});

test("the data of a room or backend is validated and becomes setupData", async () => {
  const game: Game = { setup: (_, data) => ({ size: data.map.length }), validateSetupData: (data) => (data ? undefined : "no map") };
  const rules = fromBoardgame(game);
  const t = await seat(rules, { data: { map: "abc" } });
  expect([t.now.public.G, (await t.ask({ op: "validate" })).reject]).toEqual([{ size: 3 }, null]);
  expect((await t.ask({ op: "validate", data: undefined })).reject).toBe("no map");
  expect((await t.ask({ op: "validate", data: {} })).reject).toContain("cannot be set up");
});

const stages = { play: { moves: { act() {} } }, chat: { moves: { act() {} } }, wait: { moves: {} } };

test.each<[object | undefined, Settings, number[]]>([
  [undefined, {}, [0]],
  [{ all: "play" }, {}, []],
  [{ currentPlayer: "play", others: "chat" }, {}, []],
  [{ currentPlayer: "chat", others: { stage: "play", maxMoves: 1 } }, {}, []],
  [{ currentPlayer: "play", others: "wait" }, {}, [0]],
  [{ all: "play", minMoves: 1, maxMoves: 1 }, {}, [0, 1, 2]],
  [{ currentPlayer: "wait", others: { stage: "play", maxMoves: 1 } }, {}, [1, 2]],
  [{ all: "play" }, { mustMove: ({ playerID }) => playerID === "1" }, [1]],
])("with the activePlayers %j and %j, the timers of %j run", async (activePlayers, settings, timed) => {
  const { now } = await table({ turn: { activePlayers, stages } }, settings);
  expect(now.active.filter((seat: number) => !now.prompts?.[seat]?.optional)).toEqual(timed);
  expect(!!now.phase).toBe(timed.length === 0);
});

test("a match in which nobody must move ends unrated once it is idle", async () => {
  const game = (): Game => ({ turn: { activePlayers: { all: "play" }, stages }, ai: { enumerate: () => [] } });
  const t = await table(game(), { idleMs: 5000 });
  const { key } = t.now.phase;
  expect(await t.send(1, undefined, "timeout"), "a bot without a move waits").toMatchObject({ active: [0, 1, 2], phase: { key } });
  expect((await t.send(1, { move: "act" })).phase).toEqual({ key: expect.not.stringMatching(`^${key}$`), limit_ms: 5000, keep_prompts: true });
  expect(await t.send(0, undefined, "expire")).toMatchObject({ result: [0, 0, 0], unrated: true, public: { idle: true } });
  expect((await seat(fromBoardgame(game()), { untimed: true })).now.phase.limit_ms).toBe(24 * 3600_000);
  expect((await seat(fromBoardgame(game()), { players: undefined })).now.phase, "below cluster level 11").toBeUndefined();
});

test("a player who has a move cannot wait for an unrated end", async () => {
  const t = await table<{ next: number }>({
    minPlayers: 3, setup: () => ({ next: 1 }), turn: { activePlayers: { all: "play" } },
    moves: { act: ({ G, playerID }) => (playerID === `${G.next}` ? void G.next++ : INVALID_MOVE) },
    ai: { enumerate: () => [{ move: "act" }] },
  });
  const timed = (): number[] => t.now.active.filter((seat: number) => !t.now.prompts?.[seat]?.optional);
  await t.send(0, undefined, "expire");
  expect([timed(), t.now.result, t.now.public.G]).toEqual([[1], undefined, { next: 1 }]);
  await t.send(1, { move: "act" });
  expect(timed()).toEqual([]);
  await t.send(0, undefined, "expire");
  expect(timed()).toEqual([2]);
  expect(await t.send(2, undefined, "timeout")).toMatchObject({ forfeit: true });
});

test("the launcher can allow events", async () => {
  const t = await table({}, { events: ["setStage"] });
  expect((await t.send(0, { event: "setStage", args: ["a"] })).public.ctx.activePlayers).toEqual({ 0: "a" });
});

test("the log and the undo steps give way before a limit is reached", async () => {
  const game = (size: number): Game => ({ setup: () => ({ map: "茶".repeat(size / 3) }), moves: { note: ({ G }, text) => void (G.last = text.length) } });
  for (const [size, players, limit] of [[252_000, [{ id: "1" }], 256 << 10], [90_000, [{ id: "1" }], 256 << 10], [30_000, undefined, 32 << 10]] as const) {
    const t = await seat(fromBoardgame(game(size)), { players });
    for (let i = 0; i < 25; i++) {
      const { state, public: view } = await t.send(0, { move: "note", args: ["x".repeat(1000)] });
      expect(Buffer.byteLength(JSON.stringify(state))).toBeLessThanOrEqual(256 << 10);
      expect(Buffer.byteLength(JSON.stringify(view))).toBeLessThanOrEqual(limit);
      expect(view.log.at(-1)[0]).toBe(i);
    }
    expect(t.now.public.log.length).toBeLessThanOrEqual(16);
    expect(!!(await t.send(0, { undo: true })).reject).toBe(size > 200_000);
  }
  expect((await (await table(game(3), { logBytes: 0 })).send(0, { move: "note", args: ["x"] })).public.log).toEqual([]);
});

test("undo is limited", async () => {
  const t = await table({ moves: { act() {} } });
  await t.send(0, { move: "act" });
  for (let i = 0; i < 400; i++) expect(await t.send(0, i % 2 ? { redo: true } : { undo: true })).toHaveProperty("state");
  expect((await t.send(0, { undo: true })).reject).toContain("at most 200");
});
