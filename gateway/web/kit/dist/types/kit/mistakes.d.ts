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
/**
 * Throws if a function that must change the state in place has returned what may be a refusal or a new state. An arrow function
 * without braces cannot help returning a value, such as the length after a push or what it has assigned.
 */
export declare function checkReturned(name: string, member: unknown, returned: unknown, state: object): void;
