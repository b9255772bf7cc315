// The state that a table keeps between the moves of a boardgame.io match.

import type { State } from "boardgame.io";
import type { Log } from "./log";

export type Position = Pick<State, "G" | "ctx" | "plugins">;

/** A position that the seat can return to with undo or redo. */
export type Step = Position & { seat: number };

/** A table that release 0.3.0 started has none of the optional members. */
export type Saved = Position & Pick<State, "_stateID"> & {
  log?: Log;
  /** Oldest first. */
  undo?: Step[];
  redo?: Step[];
  /** How often each seat has used undo. */
  undone?: Record<number, number>;
  /** The table was created at cluster level 11 or later, so it has optional prompts, phases and large views. */
  policy?: true;
  untimed?: true;
  /** The seats that have let idleMs pass although they can move. Their timers run. */
  overdue?: number[];
  /** The match has ended because no player moved. */
  idle?: true;
  /** Set it in a resign or timeout function of your own to end the hand with this seat as its only loser. */
  forfeit?: number;
};

const MAX_STATE_BYTES = 256 << 10;

/** Returns the JSON text of a state. The oldest undo steps and log entries give way, so that they never void a table. */
export function encodeState(state: Saved): string {
  for (;;) {
    const text = JSON.stringify(state);
    if (text.length * 3 <= MAX_STATE_BYTES || Buffer.byteLength(text) <= MAX_STATE_BYTES) return text;
    if (state.undo?.length) state.undo = state.undo.slice(1);
    else if (state.redo?.length) state.redo = state.redo.slice(1);
    else if (state.log?.length) state.log = state.log.slice(Math.ceil(state.log.length / 2));
    else return text;
  }
}

/** Converts as boardgame.io's transport does: undefined in an array and NaN become null. */
export const copy = <T>(value: T): T => (value === undefined ? value : JSON.parse(JSON.stringify(value)));

/** Copies plain objects and arrays, in a fraction of the time of copy. */
export function clone<T>(value: T): T {
  if (typeof value !== "object" || value === null) return value;
  if (Array.isArray(value)) return value.map(clone) as T;
  if (Object.getPrototypeOf(value) !== Object.prototype) return copy(value);
  const out = { ...value };
  for (const key in out) if (typeof out[key] === "object") out[key] = clone(out[key]);
  return out;
}
