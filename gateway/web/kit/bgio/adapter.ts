// Makes a Teahouse game of a boardgame.io game.

import { inspect } from "node:util";
import type { Game as BoardGame } from "boardgame.io";
import { asBot, notJSON, PUBLIC, Reject, type Game, type Options, type OptionValues } from "../rules";
import { trySetup, type Engine } from "./engine";
import { everySeat, Master, nameOf, parse } from "./master";
import { inScoring, scoresOf } from "./result";
import { checkSettings, identity, type BoardgameSettings } from "./settings";
import { copy, encodeState, type Saved } from "./state";
import type { Action, View } from "./view";
import { viewer, type Views } from "./views";

const MAX_LISTED_BYTES = 20 << 10; // below the protocol's limit for a list of moves
const UNTIMED_IDLE_MS = 24 * 3600_000; // optional prompts need a phase, and this is the longest

export function adapt<G, O extends Options>(engine: Engine, original: BoardGame, settings: BoardgameSettings<G, O>): Game<Saved, Action, View<G>, O> {
  if (typeof original !== "object" || original === null) throw new TypeError(`expected a boardgame.io Game object, not ${typeof original}`);
  checkSettings(settings);
  const { setupData, result, events = [], spectatorView, mustMove, idleMs = 600_000, logBytes = 16 << 10, ...common } = settings;
  const { warnings, ...declared } = identity(original, settings);
  const scoring = settings.scoring ?? "points";

  const dataFor = (options: OptionValues<O>, seats: number, data?: unknown): unknown =>
    setupData ? setupData(options, seats, data) : (data ?? (settings.options && options));

  const defaults = Object.fromEntries(Object.entries(settings.options ?? {}).map(([key, option]) => [key, option.default])) as OptionValues<O>;
  const failure = trySetup(engine, original, declared.minSeats, () => dataFor(defaults, declared.minSeats));
  if (failure) {
    warnings.push(`a trial setup for ${declared.minSeats} players on boardgame.io ${engine.version} failed; check the seats, setupData and that version: ${failure}`);
  }

  const warned = new Set<string>();
  function warnOnce(text: string, detail?: unknown): void {
    if (!warned.has(text)) warnings.push(detail === undefined ? text : `${text}: ${detail}`);
    warned.add(text);
  }

  const master = new Master(engine, original, logBytes);
  const { game } = master;
  const { ai } = game;
  const viewsOf = viewer(engine, game, !!original.playerView, spectatorView, warnOnce);

  /** The views that encode has just computed, which moves needs next. */
  let last: { state: Saved; position: unknown; views: Views } | undefined;
  const views = (state: Saved): Views => (last?.state === state && last.position === state.ctx ? last.views : viewsOf(state));
  function view(state: Saved, seat: number): View<G> {
    const all = viewsOf(state);
    return JSON.parse(seat === PUBLIC ? all.public : all.views[seat]!);
  }

  function enumerate(state: Saved, G: unknown, seat: number): Action[] {
    const actions = ai!.enumerate(G, state.ctx, `${seat}`).map((entry): Action => {
      const given = "payload" in entry ? entry.payload.args : entry.args;
      const args = given === undefined || Array.isArray(given) ? given : [given];
      if ("payload" in entry) return entry.type === "MAKE_MOVE" ? { move: entry.payload.type, args } : { event: entry.payload.type, args };
      return "move" in entry ? { move: entry.move, args } : { event: entry.event, args };
    }).filter((action) => master.allowed(state, seat, action));
    return notJSON(actions) ? copy(actions) : actions;
  }

  /** The seat is sent this list, so it must follow from the seat's view alone. */
  function moves(state: Saved, seat: number): Action[] {
    let actions: Action[];
    try {
      const G = views(state).G[seat];
      actions = enumerate(state, G === state.G ? copy(G) : G, seat);
    } catch (err) {
      warnOnce("ai.enumerate failed on a player's view of G, so the player gets no list of moves", err);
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
    if (events.includes(event) || (game.events as Record<string, unknown> | undefined)?.[event] === true) return true;
    if (args.length === 0 && (event === "endTurn" || event === "endStage")) return true;
    const text = JSON.stringify(args);
    return !!ai && moves(state, seat).some((listed) => "event" in listed && listed.event === event && JSON.stringify(listed.args ?? []) === text);
  }

  /**
   * Lists the seats that the match waits for. Games keep players active who are only waiting, so among several that can move this
   * is certain only if each has a number of moves to make.
   */
  function required(state: Saved): number[] {
    const { G, ctx } = state;
    const active = everySeat(ctx).filter((seat) => master.active(state, seat));
    if (!state.policy) return active;
    if (mustMove) return active.filter((seat) => mustMove({ G, ctx, playerID: `${seat}` }));
    if (active.length === 1) return active;
    if (state.overdue?.length) return state.overdue;
    const able = active.filter((seat) => game.moveNames.some((name) => master.move(ctx, seat, name)));
    const counted = (seat: number): boolean =>
      !!ctx._activePlayersMaxMoves?.[seat] || (ctx._activePlayersNumMoves?.[seat] ?? 0) < (ctx._activePlayersMinMoves?.[seat] ?? 0);
    return able.length === 1 || able.every(counted) ? able : [];
  }

  /** Reports whether the rules accept one of the actions that ai.enumerate lists for a seat. */
  function canMove(state: Saved, seat: number): boolean {
    if (!ai || !master.active(state, seat)) return false;
    return moves(state, seat).some((action) => {
      try {
        master.apply({ ...state }, seat, action);
        return true;
      } catch {
        return false;
      }
    });
  }

  function play(state: Saved, seat: number, action: Action): void {
    master.apply(state, seat, action);
    state.overdue &&= state.overdue.filter((other) => other !== seat && canMove(state, other));
  }

  /** Returns the scores of a match that is over, or undefined if they are unknown. */
  function scores({ G, ctx, forfeit, idle }: Saved): number[] | undefined {
    if (forfeit !== undefined) return inScoring(everySeat(ctx).map((seat) => Number(seat !== forfeit)), scoring);
    if (idle) return undefined;
    if (result) return result({ G, ctx }) ?? undefined;
    const known = scoresOf(copy(ctx.gameover), ctx.numPlayers, scoring);
    if (!known) {
      warnOnce("ctx.gameover names neither a seat as winner nor a draw, so such matches are unrated. Set result in the launcher. The first was",
        inspect(ctx.gameover, { depth: 1, maxArrayLength: 16, maxStringLength: 64, breakLength: Infinity }));
    }
    return known;
  }

  const over = ({ ctx, forfeit, idle }: Saved): boolean => ctx.gameover !== undefined || forfeit !== undefined || !!idle;

  return {
    hands: settings.openSeats ? undefined : 1, untimedRooms: true, absence: "wait", ...common, ...declared, warnings,
    validate({ options, seats, data }) {
      const given = dataFor(options, seats, data);
      const problem = game.validateSetupData?.(given, seats);
      if (problem !== undefined) throw new Reject(`${problem}`);
      try {
        engine.InitializeGame({ game, numPlayers: seats, setupData: given });
      } catch (err) {
        console.error("setup threw, so the table was not started:", err);
        throw new Reject(`the game cannot be set up for ${seats} players with this data`);
      }
    },
    setup({ seats, options, random, data, players, untimed }) {
      const given = dataFor(options, seats, data);
      const problem = game.validateSetupData?.(given, seats);
      if (problem !== undefined) throw new Error(`validateSetupData: ${problem}`);
      // boardgame.io's default seed is the time, which a player can guess.
      const seed = game.seed ?? [random.float(), random.float(), random.float()].join();
      const { G, ctx, plugins, _stateID } = engine.InitializeGame({ game: { ...game, seed }, numPlayers: seats, setupData: given });
      return { G, ctx, plugins, _stateID, ...(players.some(({ id }) => id) && { policy: true }), ...(untimed && { untimed }) };
    },
    active: (state, seat) => master.active(state, seat),
    move(_table, state, seat, input) {
      const action = parse(input);
      if ("event" in action && !offered(state, seat, action)) {
        throw new Reject(`${action.event} is not allowed unless the launcher's or the game's events enable it, or ai.enumerate lists it`);
      }
      try {
        play(state, seat, action);
      } catch (err) {
        if (err instanceof Reject) throw err;
        // Few games validate the types of their arguments. If this counted as a failure, a losing player could void the table.
        console.error(`${JSON.stringify(nameOf(action))} threw and was rejected:`, err);
        throw new Reject("invalid move");
      }
    },
    view,
    encode(state) {
      const text = encodeState(state);
      if (this.view !== view) return void Object.assign(state, JSON.parse(text)); // the launcher has replaced view
      last = { state, position: state.ctx, views: viewsOf(state) };
      return { state: text, public: last.views.public, views: last.views.views };
    },
    result: (state) => over(state) && (scores(state) ?? inScoring(everySeat(state.ctx).map(() => 0), scoring)),
    unrated: (state) => over(state) && !scores(state),
    stage: ({ ctx }) => ctx.turn,
    prompt: (state, seat) => (required(state).includes(seat) ? undefined : { optional: true }),
    phase: (state) => (required(state).length > 0 ? undefined : { key: `${state._stateID}`, limitMs: state.untimed ? UNTIMED_IDLE_MS : idleMs, keepPrompts: true }),
    expire(_table, state) { // a losing player who could move must not get an unrated end by waiting
      const overdue = mustMove || state.untimed ? [] : everySeat(state.ctx).filter((seat) => canMove(state, seat));
      Object.assign(state, overdue.length > 0 ? { overdue } : { idle: true });
    },
    partialMoves: true,
    moves: ai && moves,
    timeout: ai && asBot<Saved, O>((table, state, seat) => {
      if (state.overdue?.includes(seat)) return table.forfeit(); // with a random move, it could make the others wait as long again
      const late = required(state).includes(seat); // otherwise a bot has found no move, and may wait
      const skip = { event: state.ctx.activePlayers ? "endStage" : "endTurn" };
      for (const action of [...table.random.shuffle(enumerate(state, copy(state.G), seat)), ...(late ? [skip] : [])]) {
        try {
          return play(state, seat, action);
        } catch (err) {
          if (!(err instanceof Reject)) throw err;
        }
      }
      if (!late) return;
      // An exception would let a losing player void the table by waiting in a phase that ai.enumerate does not cover.
      console.error(`player ${seat} forfeits: ai.enumerate lists no valid move, and ${skip.event} is not possible`);
      table.forfeit();
    }),
  };
}
