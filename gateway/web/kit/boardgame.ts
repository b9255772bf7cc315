// The entry point teahouse-client/boardgame.io: runs a boardgame.io 0.50 Game through that package's reducer.

import { createRequire } from "node:module";
import type { Ctx, Game as BoardGame, State } from "boardgame.io";
import { notJSON, PUBLIC, Reject, type Game, type Options, type OptionValues, type Settings } from "./rules";
import { serve } from "./worker";

// Node.js cannot import boardgame.io's subpaths, which are directories.
const { CreateGameReducer, getFilterPlayerView, InitializeGame, ProcessGameConfig }: typeof import("boardgame.io/internal") =
  createRequire(import.meta.url)("boardgame.io/internal");

/** What a client sends as its move. It is also the form of the entries of ai.enumerate. */
export type Action = { move: string; args?: unknown[] } | { event: string; args?: unknown[] };

/** What a client sees: G and the data of the game's own plugins after their playerView, and the documented fields of ctx. */
export interface View<G = unknown> {
  G: G;
  ctx: Ctx;
  plugins?: Record<string, unknown>;
}

/** Name and seats default to the game's name, minPlayers and maxPlayers, or else to two seats. */
export interface BoardgameSettings<G, O extends Options> extends Partial<Settings<O>> {
  /** Returns the second argument of the game's setup. Default: the options if there are any, else undefined. */
  setupData?(options: OptionValues<O>, seats: number): unknown;
  /** Returns the scores by seat once ctx.gameover is set. Default: read from its winner, winners, loser or scores. */
  result?(final: { G: G; ctx: Ctx }): number[];
}

/** The part of boardgame.io's state that lasts between moves: no log and no undo stack. */
type Saved = Pick<State, "G" | "ctx" | "plugins" | "_stateID"> & {
  /** The seat that has lost the hand, because nothing could be played for it after a timeout. */
  forfeit?: number;
};

const MAX_LISTED_BYTES = 20 << 10; // below the protocol's limit for a list of moves

/** Runs a boardgame.io game as a worker. */
export function serveBoardgame<G, P extends Record<string, unknown>, D, O extends Options>(game: BoardGame<G, P, D>, settings: BoardgameSettings<G, O> = {}): void {
  serve(fromBoardgame(game, settings));
}

/** Returns the definition that serveBoardgame serves. Add a bot or a resign function to it, and pass it to serve. */
export function fromBoardgame<G, P extends Record<string, unknown>, D, O extends Options>(
  original: BoardGame<G, P, D>, settings: BoardgameSettings<G, O> = {},
): Game<Saved, Action, View<G>, O> {
  if (typeof original !== "object" || original === null) throw new TypeError(`expected a boardgame.io Game object, not ${typeof original}`);
  const game = ProcessGameConfig({ ...(original as BoardGame), disableUndo: true });
  const reduce = CreateGameReducer({ game });
  const filter = getFilterPlayerView(game);
  const { flow, ai } = game;
  const events: string[] = flow.enabledEventNames; // boardgame.io checks these only in its client

  const active = ({ G, ctx }: Saved, seat: number): boolean => flow.isPlayerActive(G, ctx, `${seat}`);

  // getMove alone also finds the members of Object.prototype, and "constructor" would copy the plugins' secrets into G.
  const allowed = ({ ctx }: Saved, seat: number, action: Action): boolean =>
    "move" in action ? game.moveNames.includes(action.move) && !!flow.getMove(ctx, action.move, `${seat}`) : events.includes(action.event);

  /** Returns the state after an action, or throws. The reducer changes parts of its input, so it gets a copy. */
  function apply(state: Saved, seat: number, action: Action): Saved {
    const name = "move" in action ? action.move : action.event;
    if (state.ctx.gameover !== undefined || !active(state, seat)) throw new Reject("it is not your turn");
    if (!allowed(state, seat, action)) throw new Reject(`${name} is not allowed now`);
    const payload = { type: name, args: action.args ?? [], playerID: `${seat}`, credentials: "" };
    const next = reduce(restored(copy(state)), "move" in action ? { type: "MAKE_MOVE", payload } : { type: "GAME_EVENT", payload });
    if (next.transients?.error) throw new Reject("invalid move"); // a plugin's reason may hold secrets, and the reducer has logged it
    // An event without effect would restart the player's timer for free.
    if ("event" in action && JSON.stringify([next.G, next.ctx]) === JSON.stringify([state.G, state.ctx])) throw new Reject(`${name} has no effect now`);
    if (next.ctx.gameover === undefined && !everySeat(state.ctx).some((other) => active(next, other))) throw new Reject(`${name} would leave no player active`);
    return saved(next);
  }

  const warned = new Set<string>();
  function warnOnce(text: string, err: unknown): void {
    if (!warned.has(text)) console.error(text, err);
    warned.add(text);
  }

  /** Applies playerView. Many games never had a spectator, and their playerView throws without a playerID. */
  function filtered(state: Saved, seat: number): Pick<State, "G" | "ctx" | "plugins"> {
    try {
      return filter(seat === PUBLIC ? null : `${seat}`, { type: "update", args: ["", restored(state)] }).args[1] as State;
    } catch (err) {
      if (seat !== PUBLIC) throw err;
      warnOnce("playerView failed for playerID null, so spectators see an empty G:", err);
      return { G: {}, ctx: state.ctx, plugins: {} };
    }
  }

  function view(state: Saved, seat: number): View<G> {
    const { G, ctx, plugins } = filtered(state, seat);
    const { numPlayers, playOrder, playOrderPos, activePlayers, currentPlayer, numMoves, gameover, turn, phase } = ctx;
    return plain({
      G, ctx: { numPlayers, playOrder, playOrderPos, activePlayers, currentPlayer, numMoves, gameover, turn, phase },
      plugins: game.pluginNames.length > 0 ? Object.fromEntries(game.pluginNames.map((name) => [name, plugins[name]?.data])) : undefined,
    });
  }

  function enumerate(state: Saved, G: unknown, seat: number): Action[] {
    const actions = ai!.enumerate(G, state.ctx, `${seat}`).map((entry): Action => {
      const args = "payload" in entry ? entry.payload.args : entry.args;
      const rest = args === undefined ? {} : { args: Array.isArray(args) ? args : [args] };
      if ("payload" in entry) return entry.type === "MAKE_MOVE" ? { move: entry.payload.type, ...rest } : { event: entry.payload.type, ...rest };
      return "move" in entry ? { move: entry.move, ...rest } : { event: entry.event, ...rest };
    });
    return plain(actions.filter((action) => allowed(state, seat, action)));
  }

  /** The seat is sent this list, so it must follow from the seat's view alone. */
  function moves(state: Saved, seat: number): Action[] {
    let actions: Action[];
    try {
      actions = enumerate(state, game.playerView!({ G: copy(state.G), ctx: state.ctx, playerID: `${seat}` }), seat);
    } catch (err) {
      warnOnce("ai.enumerate failed on a player's view of G, so the player gets no list of moves:", err);
      return [];
    }
    while (Buffer.byteLength(JSON.stringify(actions)) > MAX_LISTED_BYTES) actions = actions.filter((_, i) => i % 2 === 1);
    return actions;
  }

  /**
   * Reports whether a player may send an event. boardgame.io enables them all by default, but with endGame a player could declare
   * any result, and with setStage or endTurn({ next }) keep the turn forever.
   */
  function offered(state: Saved, seat: number, { event, args = [] }: { event: string; args?: unknown[] }): boolean {
    if ((game.events as Record<string, unknown> | undefined)?.[event] === true) return true;
    if (args.length === 0 && (event === "endTurn" || event === "endStage")) return true;
    const text = JSON.stringify(args);
    return !!ai && moves(state, seat).some((listed) => "event" in listed && listed.event === event && JSON.stringify(listed.args ?? []) === text);
  }

  const { setupData, result, ...common } = settings;
  const minSeats = settings.minSeats ?? game.minPlayers ?? Math.min(2, settings.maxSeats ?? game.maxPlayers ?? 2);
  return {
    ...common,
    name: settings.name ?? game.name!,
    minSeats,
    maxSeats: settings.maxSeats ?? Math.min(16, game.maxPlayers ?? minSeats),
    setup({ seats, options, random }) {
      const data = setupData ? setupData(options, seats) : settings.options && options;
      const problem = game.validateSetupData?.(data, seats);
      if (problem !== undefined) throw new Error(`validateSetupData: ${problem}`);
      // boardgame.io's default seed is the time, which a player can guess.
      const seed = game.seed ?? [random.float(), random.float(), random.float()].join();
      return saved(InitializeGame({ game: { ...game, seed }, numPlayers: seats, setupData: data }));
    },
    active,
    move(_table, state, seat, input) {
      const action = parse(input);
      if ("event" in action && !offered(state, seat, action)) throw new Reject(`${action.event} is not allowed unless the game's events enable it or ai.enumerate lists it`);
      try {
        Object.assign(state, apply(state, seat, action));
      } catch (err) {
        if (err instanceof Reject) throw err;
        // Few games validate the types of their arguments. If this counted as a failure, a losing player could void the table.
        console.error(`${JSON.stringify("move" in action ? action.move : action.event)} threw and was rejected:`, err);
        throw new Reject("invalid move");
      }
    },
    view,
    result({ G, ctx, forfeit }) {
      if (forfeit === undefined) return ctx.gameover !== undefined && (result ? result({ G, ctx }) : scores(ctx));
      const [win, lose] = ({ points: [1, 0], ranks: [1, ctx.numPlayers], zero_sum: [1, 1 - ctx.numPlayers] } as const)[settings.scoring ?? "points"];
      return everySeat(ctx).map((seat) => (seat === forfeit ? lose : win));
    },
    stage: ({ ctx }) => ctx.turn,
    partialMoves: true,
    moves: ai && moves,
    timeout: ai && (({ random }, state, seat) => {
      const skip = { event: state.ctx.activePlayers ? "endStage" : "endTurn" };
      for (const action of [...random.shuffle(enumerate(state, copy(state.G), seat)), skip]) {
        try {
          Object.assign(state, apply(state, seat, action));
          return;
        } catch (err) {
          if (!(err instanceof Reject)) throw err;
        }
      }
      // An exception would let a losing player void the table by waiting in a phase that ai.enumerate does not cover.
      console.error(`player ${seat} forfeits: ai.enumerate lists no valid move, and ${skip.event} is not possible`);
      state.forfeit = seat;
    }),
  };
}

function parse(input: unknown): Action {
  const { move, event, args = [] } = (input ?? {}) as Record<string, unknown>;
  if (Array.isArray(args) && typeof move === "string" && event === undefined) return { move, args };
  if (Array.isArray(args) && typeof event === "string" && move === undefined) return { event, args };
  throw new Reject('a move is {"move":NAME,"args":[...]} or {"event":NAME,"args":[...]}');
}

/** Reads the usual forms of ctx.gameover. Any other is a draw. */
function scores(ctx: Ctx): number[] {
  const seats = everySeat(ctx);
  const over = typeof ctx.gameover === "object" ? (ctx.gameover ?? {}) : { winner: ctx.gameover };
  const named = (ids: unknown): boolean[] => seats.map((seat) => [ids].flat().some((id) => id === seat || id === `${seat}`));
  const [won, lost] = [named(over.winner ?? over.winners), named(over.loser)];
  if (won.includes(true)) return won.map(Number);
  if (lost.includes(true)) return lost.map((is) => Number(!is));
  return seats.map((seat) => (Number.isFinite(over.scores?.[seat]) ? Math.round(over.scores[seat]) : 0));
}

const everySeat = (ctx: Ctx): number[] => Array.from({ length: ctx.numPlayers }, (_, seat) => seat);
const restored = (state: Saved): State => ({ ...state, _undo: [], _redo: [] });
const saved = ({ G, ctx, plugins, _stateID }: State): Saved => copy({ G, ctx, plugins, _stateID });

/** Converts as boardgame.io's transport does: undefined in an array and NaN become null. */
const copy = <T>(value: T): T => (value === undefined ? value : JSON.parse(JSON.stringify(value)));

/** The same for a value that will not be changed, so that it is copied only if necessary. */
const plain = <T>(value: T): T => (notJSON(value) ? copy(value) : value);
