/** Reports whether the source of one of the game's functions has such a call. */
export declare function calls(game: object, call: RegExp): boolean;
/** Reports whether another of the game's functions calls a method of this name. */
export declare function isHelper(game: object, name: string): boolean;
/** Reports whether a function's first parameter is named state. */
export declare function takesStateFirst(member: unknown): boolean;
/**
 * Describes each key of a game that has no effect. A key in capitals or with a leading underscore is the author's own. So is one that
 * resembles no setting that the game lacks, if it is a function or the game reads it, and any function that the game calls.
 */
export declare function misspelt(game: object, functions: readonly string[], settings: readonly string[]): string[];
/** Describes each key of an object of settings that is not among the known ones. */
export declare function unknownKeys(what: string, object: object, known: readonly string[]): string[];
/** Throws if there are any mistakes, and names all of them. */
export declare function refuse(mistakes: string[]): void;
/** Returns a warning if a function that must change the state in place has returned a new state or a refusal, and otherwise "". */
export declare function ignoredReturn(name: string, returned: unknown, state: object): string;
