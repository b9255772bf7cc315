// Turns the full client's outcomes into the one kind of error that the package throws.

import { Refused } from "../src/engine/outcome";
import type { Explain } from "../src/net/client";
import { detailOf } from "../src/net/open";
import { tableID } from "../src/model/id";
import { Code } from "../src/proto/wire";

const commonReasons: Partial<Record<Code, string>> = { [Code.NOT_SEATED]: "the player is not at a table" };

/** Makes a call that returns a code, and throws Refused with the server's reason unless the code is OK. `reasons` stand in where the server gives none. */
export async function checked(what: string, call: (explain: Explain) => Promise<Code>, reasons: Partial<Record<Code, string>> = {}): Promise<void> {
  let reason: string | undefined;
  const code = await call((detail) => (reason = detail));
  if (code !== Code.OK) throw new Refused(code, reason ?? [`${what} was rejected`, reasons[code] ?? commonReasons[code]].filter(Boolean).join(": "));
}

/** Awaits a call that throws, and reduces the detail of its error to the server's reason. Without one, the detail names the call. */
export async function explained<Reply>(what: string, call: Promise<Reply>): Promise<Reply> {
  try {
    return await call;
  } catch (cause) {
    throw new Refused(cause instanceof Refused ? cause.code : Code.OUTCOME_UNKNOWN, detailOf(cause) || `${what} was rejected`, { cause });
  }
}

/** Reads an id that may be given as text. That of a table or a match may also be SHARD-NUMBER. */
export function idOf(what: string, id: bigint | string): bigint {
  const table = ["table", "match"].includes(what) && tableID(`${id}`);
  if (table) return table;
  if (!/^[1-9]\d*$/.test(`${id}`)) throw new Refused(Code.NOT_SENT, `"${id}" is not a ${what} id`);
  return BigInt(id);
}
