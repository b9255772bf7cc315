import { Refused } from "./outcome.js";
/** Whether a method has an effect that outlasts the connection. */
export declare const writes: (method: string) => boolean;
/** Returns what to report for a call that has ended with err after an attempt in doubt. The server recognizes a numbered call's repeat first. */
export declare function afterDoubt(method: string, err: unknown, numbered?: boolean): unknown;
/** The error for a call in doubt that has ended for another reason. */
export declare function stillUnknown(method: string, cause: unknown): Refused;
