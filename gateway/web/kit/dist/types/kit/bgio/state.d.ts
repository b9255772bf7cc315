import type { State } from "boardgame.io";
import type { Log } from "./log.js";
export type Position = Pick<State, "G" | "ctx" | "plugins">;
/** A position that the seat can return to with undo or redo. */
export type Step = Position & {
    seat: number;
};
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
/** Returns the JSON text of a state. The oldest undo steps and log entries give way, so that they never void a table. */
export declare function encodeState(state: Saved): string;
/** Converts as boardgame.io's transport does: undefined in an array and NaN become null. */
export declare const copy: <T>(value: T) => T;
/** Copies plain objects and arrays, in a fraction of the time of copy. */
export declare function clone<T>(value: T): T;
