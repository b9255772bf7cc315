// Applies a player's action with the checks of boardgame.io's Master, whose storage and transport Teahouse replaces.

import type { Ctx, Game, LogEntry, LongFormMove, State } from "boardgame.io";
import { Reject } from "../rules";
import { callWith, type Engine } from "./engine";
import { appended } from "./log";
import { isTree } from "./secrets";
import { clone, type Position, type Saved } from "./state";
import type { Action } from "./view";

export type Processed = ReturnType<Engine["ProcessGameConfig"]>;

/** Per seat and hand. Otherwise a losing player could undo and redo until the hand exceeds its limits and is voided. */
const MAX_UNDOS = 200;

/** Stands for the undo stack in the reducer, which empties it when a turn ends. */
const SAME_TURN = [{}] as State["_undo"];

export class Master {
  /** With disableUndo, because the reducer's stack would repeat G in every state. */
  readonly game: Processed;
  readonly #engine: Engine;
  readonly #reduce: ReturnType<Engine["CreateGameReducer"]>;
  readonly #undoEnabled: boolean;
  readonly #logBytes: number;

  constructor(engine: Engine, game: Game, logBytes: number) {
    this.game = engine.ProcessGameConfig({ ...game, disableUndo: true });
    this.#engine = engine;
    this.#reduce = engine.CreateGameReducer({ game: this.game });
    this.#undoEnabled = !game.disableUndo;
    this.#logBytes = logBytes;
  }

  active({ G, ctx }: Position, seat: number): boolean {
    return this.game.flow.isPlayerActive(G, ctx, `${seat}`);
  }

  /** getMove alone also finds the members of Object.prototype, and "constructor" would copy the plugins' secrets into G. */
  move(ctx: Ctx, seat: number, name: string): Partial<LongFormMove> | undefined {
    return (this.game.moveNames.includes(name) && (this.game.flow.getMove(ctx, name, `${seat}`) as LongFormMove | null)) || undefined;
  }

  allowed({ ctx }: Position, seat: number, action: Action): boolean {
    if ("move" in action) return !!this.move(ctx, seat, action.move);
    if ("event" in action) return this.game.flow.enabledEventNames.includes(action.event); // boardgame.io checks this only in its client
    if ("plugin" in action) return this.game.plugins!.some((plugin) => plugin.name === action.plugin && plugin.action);
    return this.#undoEnabled;
  }

  /** Applies an action to the state, or throws and leaves it unchanged. */
  apply(state: Saved, seat: number, action: Action): void {
    const name = nameOf(action);
    if (state.ctx.gameover !== undefined || !this.active(state, seat)) throw new Reject("it is not your turn");
    if (!this.allowed(state, seat, action)) throw new Reject(`${name} is not allowed now`);
    const move = "move" in action ? this.move(state.ctx, seat, name) : undefined;
    if ((action.stateID ?? state._stateID) !== state._stateID && !move?.ignoreStaleStateID) {
      throw new Reject(`${name} was based on an earlier state, and the game does not set ignoreStaleStateID for it`);
    }
    if ("undo" in action || "redo" in action) return this.#revert(state, seat, "undo" in action);

    const { G, ctx, plugins, _stateID } = state;
    const type = move ? "MAKE_MOVE" : "event" in action ? "GAME_EVENT" : "PLUGIN";
    const payload = { type: name, args: action.args ?? [], playerID: `${seat}` };
    // The reducer changes ctx and plugin data in place. G is protected by immer.
    const next = this.#reduce({ G, ctx: clone(ctx), plugins: clone(plugins), _stateID, _undo: SAME_TURN, _redo: [] }, { type, payload } as never);
    if (next.transients?.error) throw new Reject("invalid move"); // a plugin's reason may hold secrets, and the reducer has logged it
    // boardgame.io takes what a move returns for the new G, even false.
    if (isTree(G) && !isTree(next.G)) throw new TypeError("a move must return nothing, a new G or INVALID_MOVE");
    // An action without effect would restart the player's timer for free.
    if (!move && same(next.ctx, ctx) && same(next.G, G) && (type !== "PLUGIN" || same(next.plugins, plugins))) throw new Reject(`${name} has no effect now`);
    if (next.ctx.gameover === undefined && !everySeat(ctx).some((other) => this.active(next, other))) throw new Reject(`${name} would leave no player active`);

    if (type !== "PLUGIN") {
      // A step that its player cannot undo now never can be undone, and it bars the way to all earlier ones.
      const undoable = this.#undoEnabled && next._undo.length > 0 && this.#alone(next, seat) && this.#undoable(move, next);
      state.undo = undoable ? [...(state.undo ?? []), { G, ctx, plugins, seat }] : undefined;
      state.redo = undefined;
    }
    this.#advance(state, seat, next, next._stateID, next.deltalog ?? []);
  }

  #undoable(move: Partial<LongFormMove> | undefined, { G, ctx }: Position): boolean {
    const { undoable = true } = move ?? {};
    try {
      return !!(typeof undoable === "function" ? callWith(this.#engine, undoable, G, ctx) : undoable);
    } catch {
      return false; // boardgame.io would fail on the undo, not on the move
    }
  }

  #alone(position: Position, seat: number): boolean {
    return this.active(position, seat) && Object.keys(position.ctx.activePlayers ?? {}).length <= 1;
  }

  #revert(state: Saved, seat: number, undo: boolean): void {
    const [from, to] = undo ? (["undo", "redo"] as const) : (["redo", "undo"] as const);
    const step = state[from]?.at(-1);
    if (step?.seat !== seat || !this.#alone(state, seat)) throw new Reject(`you have nothing to ${from}`);
    if (undo) {
      const count = (state.undone?.[seat] ?? 0) + 1;
      if (count > MAX_UNDOS) throw new Reject(`a player may undo at most ${MAX_UNDOS} times in a match`);
      state.undone = { ...state.undone, [seat]: count };
    }
    const { G, ctx, plugins, _stateID } = state;
    state[from] = state[from]!.slice(0, -1);
    state[to] = [...(state[to] ?? []), { G, ctx, plugins, seat }];
    const action = { type: undo ? "UNDO" : "REDO", payload: { type: null, args: null, playerID: `${seat}` } } as LogEntry["action"];
    this.#advance(state, seat, step, _stateID + 1, [{ action, _stateID, turn: ctx.turn, phase: ctx.phase }]);
  }

  #advance(state: Saved, seat: number, { G, ctx, plugins }: Position, _stateID: number, entries: LogEntry[]): void {
    Object.assign(state, { G, ctx, plugins, _stateID, log: appended(state.log ?? [], entries, seat, this.#logBytes) });
  }
}

const SEATS = Array.from({ length: 16 }, (_, seat) => seat);

export const everySeat = (ctx: Ctx): number[] => SEATS.slice(0, ctx.numPlayers);

export const nameOf = (action: Action): string =>
  "move" in action ? action.move : "event" in action ? action.event : "plugin" in action ? action.plugin : "undo" in action ? "undo" : "redo";

const same = (a: unknown, b: unknown): boolean => a === b || JSON.stringify(a) === JSON.stringify(b);

export function parse(input: unknown): Action {
  const { args = [], stateID, ...rest } = Object(input) as Record<string, unknown>;
  const [kind, ...others] = ["move", "event", "plugin", "undo", "redo"].filter((key) => rest[key] !== undefined);
  const named = kind === "undo" || kind === "redo" ? rest[kind] === true : typeof rest[kind!] === "string";
  if (named && others.length === 0 && Array.isArray(args) && (stateID === undefined || typeof stateID === "number")) return { [kind!]: rest[kind!], args, stateID } as Action;
  throw new Reject('a move is {"move":NAME,"args":[...]}, the same with "event" or "plugin", {"undo":true} or {"redo":true}');
}
