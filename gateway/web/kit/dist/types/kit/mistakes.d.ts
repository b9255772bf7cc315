/** Reports whether the source of one of the game's functions has such a call. */
export declare function calls(game: object, call: RegExp): boolean;
/** Reports whether another of the game's functions calls a method of this name. */
export declare function isHelper(game: object, name: string): boolean;
/** Reports whether a function's first parameter is named state. */
export declare function takesStateFirst(member: unknown): boolean;
/**
 * Returns a warning for each key of a game that has no effect. A key in capitals or with a leading underscore is the author's own, and so
 * is a function, unless it resembles one that the game lacks and is never called.
 */
export declare function misspelt(game: object, functions: readonly string[], settings: readonly string[]): string[];
/** Returns a warning if a function that must change the state in place has returned a new state or a refusal, and otherwise "". */
export declare function ignoredReturn(name: string, returned: unknown, state: object): string;
