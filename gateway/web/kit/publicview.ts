// Keeps a seat's secrets out of the spectators' view. hands[-1] is undefined, but hands.at(-1) and hands.slice(-1) give the last
// seat's cards. The seat is a plain number, so an index that follows from it is told from log.at(-1) by the calls of other seats' views.

import { inspect } from "node:util";

/** A call of a method that counts a negative index from the end. */
interface Call {
  method: string;
  items: string;
  index: number;
}

/** Sees such a call, and returns whether it must find no items. */
type Spy = (method: string, items: unknown[] | string, index: number) => boolean;

type Methods = Record<string, (this: unknown, ...args: unknown[]) => unknown>;

const FROM_THE_END = [
  ...["at", "slice", "splice"].map((method) => ({ owner: Array.prototype as unknown as Methods, method })),
  ...["at", "slice"].map((method) => ({ owner: String.prototype as unknown as Methods, method })),
].map(({ owner, method }) => ({ owner, method, original: owner[method]! }));

/** Runs a function with a spy, until it returns or first awaits. */
function spied<T>(run: () => T, spy: Spy): T {
  for (const { owner, method, original } of FROM_THE_END) {
    owner[method] = function (...args) {
      const hidden = typeof args[0] === "number" && spy(method, this as unknown[] | string, args[0]);
      if (!hidden) return original.apply(this, args);
      return original.apply(typeof this === "string" ? "" : [], args);
    };
  }
  try {
    return run();
  } finally {
    for (const { owner, method, original } of FROM_THE_END) owner[method] = original;
  }
}

const textOf = (value: unknown): string => JSON.stringify(value, (_key, part: unknown) => (typeof part === "bigint" ? `${part}` : part));
const alike = (call: Call, method: string, items: unknown): boolean => call.method === method && call.items === textOf(items);

/** Returns those of the spectators' calls whose index moves in equal steps with the seat. */
async function bySeat(view: (seat: number) => unknown, seats: number, calls: Call[]): Promise<Call[]> {
  const steps: Set<number>[][] = []; // by seat and call
  for (let seat = 0; seat < Math.min(seats, 2); seat++) {
    const seen = calls.map(() => new Set<number>());
    await spied(() => view(seat), (method, items, index) => {
      for (const [i, call] of calls.entries()) {
        if (index > call.index && alike(call, method, items)) seen[i]!.add((index - call.index) / (seat + 1));
      }
      return false;
    });
    steps.push(seen);
  }
  return calls.filter((_, i) => [...steps[0]![i]!].some((step) => steps.every((seen) => seen[i]!.has(step))));
}

/** Returns the spectators' view, and a warning if it has treated them as a seat. `view` must use a new copy of the state each time. */
export async function publicView(view: (seat: number) => unknown, seats: number): Promise<{ shown: unknown; warning?: string }> {
  const advice = "Spectators are seat -1, so test for seat === PUBLIC first";
  try {
    const calls: Call[] = [];
    const plain = await spied(() => view(-1), (method, items, index) => {
      if (index < 0) calls.push({ method, items: textOf(items), index });
      return false;
    });
    const mistakes = calls.length > 0 ? await bySeat(view, seats, calls) : [];
    if (mistakes.length === 0) return { shown: plain };
    const shown = await spied(() => view(-1), (method, items, index) => mistakes.some((call) => call.index === index && alike(call, method, items)));
    if (textOf(shown) === textOf(plain)) return { shown };
    return { shown, warning: `view uses the spectators' seat as an index in ${mistakes[0]!.method}(), which finds nothing. ${advice}` };
  } catch (err) {
    return { shown: {}, warning: `view failed for spectators, so their view is empty. ${advice}\n${inspect(err)}` };
  }
}
