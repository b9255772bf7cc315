// Which answers to a resent call end the doubt about its earlier attempts. pkg/wire/doubt.go makes the same decisions.

import { reads } from "../proto/reads";
import { Code } from "../proto/wire";
import { again, codeOf, inDoubt, Refused } from "./outcome";

/** The server has not looked at the request. */
const unexamined = [Code.INTERNAL, Code.UNKNOWN_METHOD, Code.LEVEL_LOW, Code.SUPERSEDED, Code.LOGGED_OUT, Code.TABLE_GONE, Code.NOT_SEATED];

/** These may have become true since an earlier attempt, or through it. */
const changeable = [
  Code.NOT_FOUND, Code.NO_ACCOUNT, Code.LOGIN_WRONG, Code.MUTED, Code.AT_TABLE, Code.NO_TICKET, Code.NO_ROOM, Code.CHALLENGE_GONE, Code.QUEUE_UNKNOWN,
  Code.HANDS_UNKNOWN, Code.RULES_INVALID,
];

/** Whether a method has an effect that outlasts the connection. */
export const writes = (method: string): boolean => !reads.includes(method) && method !== "table.attach" && method !== "table.watch";

/** Returns what to report for a call that has ended with err after an attempt in doubt. The server recognizes a numbered call's repeat first. */
export function afterDoubt(method: string, err: unknown, numbered = false): unknown {
  const code = codeOf(err);
  const hasLeft = method === "table.leave" && code === Code.TABLE_GONE;
  if (!writes(method) || inDoubt(code) || hasLeft) return err;
  const overtaken = !numbered && changeable.includes(code);
  return again(err) || unexamined.includes(code) || overtaken ? stillUnknown(method, err) : err;
}

/** The error for a call in doubt that has ended for another reason. */
export function stillUnknown(method: string, cause: unknown): Refused {
  return new Refused(Code.OUTCOME_UNKNOWN, `${method} was given up, and may have taken effect`, { cause });
}
