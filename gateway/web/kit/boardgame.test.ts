import type { Game } from "boardgame.io";
import { INVALID_MOVE, PlayerView } from "boardgame.io/core";
import { PluginPlayer } from "boardgame.io/plugins";
import { beforeEach, expect, test, vi } from "vitest";
import { fromBoardgame } from "./boardgame";
import { answer } from "./rules";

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

/** Sets up three seats, and sends each later request with the last accepted state, as a node does. */
async function table<G>(game: Game<G>, settings: Parameters<typeof fromBoardgame>[1] = {}, seed = "01") {
  const rules = fromBoardgame(game as Game, settings);
  const ask = async (request: object) => JSON.parse(await answer(rules, JSON.stringify({ id: 1, seats: 3, dealer: 0, version: 1, options: { n: 5 }, seed, ...request })));
  const t = {
    now: await ask({ op: "setup" }),
    async send(seat: number, move: unknown, op = "move") {
      const reply = await ask({ op, seat, move, state: t.now.state });
      if (reply.state) t.now = reply;
      return reply;
    },
  };
  return t;
}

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

test.each<[unknown, number[]]>([
  [{ winner: 0 }, [1, 0, 0]], ["1", [0, 1, 0]], [{ winners: ["0", "2"] }, [1, 0, 1]], [{ loser: "1" }, [1, 0, 1]],
  [{ scores: { 0: 4, 2: -1 } }, [4, 0, -1]], [{ scores: [2.6, {}, 1] }, [3, 0, 1]], [{ draw: true }, [0, 0, 0]], [true, [0, 0, 0]],
])("gameover %j scores %j", async (gameover, scores) => {
  const t = await table({ moves: { end: ({ events }) => events.endGame(gameover) } });
  expect((await t.send(0, { move: "end" })).result).toEqual(scores);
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

test.each([["points", [0, 1, 1]], ["ranks", [3, 1, 1]], ["zero_sum", [-2, 1, 1]]] as const)("a timeout without a valid move forfeits in %s", async (scoring, result) => {
  const t = await table({ turn: { minMoves: 1 }, ai: { enumerate: () => [] } }, { scoring, result: () => [0, 0, 0] });
  expect(await t.send(0, undefined, "timeout")).toMatchObject({ result });
});

test("a long list of moves is thinned to fit, and the others stay legal", async () => {
  const t = await table({ moves: { pick: (_, n) => ({ n }) }, ai: { enumerate: () => Array.from({ length: 5000 }, (_, n) => ({ move: "pick", args: [n] })) } });
  expect(t.now.moves[0]).toHaveLength(625);
  expect((await t.send(0, { move: "pick", args: [0] })).state.G).toEqual({ n: 0 });
});
