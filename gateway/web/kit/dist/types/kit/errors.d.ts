import type { Explain } from "../src/net/client.js";
import { Code } from "../src/proto/wire.js";
/** Makes a call that returns a code, and throws Refused with the server's reason unless the code is OK. `reasons` stand in where the server gives none. */
export declare function checked(what: string, call: (explain: Explain) => Promise<Code>, reasons?: Partial<Record<Code, string>>): Promise<void>;
/** Awaits a call that throws, and reduces the detail of its error to the server's reason. Without one, the detail names the call. */
export declare function explained<Reply>(what: string, call: Promise<Reply>): Promise<Reply>;
/** Reads an id that may be given as text. That of a table or a match may also be SHARD-NUMBER. */
export declare function idOf(what: string, id: bigint | string): bigint;
