import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { measuring, overlapping, type Open } from "./opening";

beforeEach(() => void vi.useFakeTimers());
afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

const dead = Infinity;
const refuses = 0;

/** Connects until a socket opens. The sockets take these seconds in turn. Returns when that was, and how many are left. */
async function connect(wrap: (open: Open) => Open, seconds: number[]) {
  const began = Date.now();
  const seen = { at: 0, left: 0 };
  let turn = 0;
  let most = 0;
  const open = wrap((ears) => {
    const takes = seconds[turn++ % seconds.length]!;
    most = Math.max(most, ++seen.left);
    const timer = takes === dead ? undefined : setTimeout(() => (takes === refuses ? ears.closed(new Error("refused")) : ears.opened()), takes * 1000);
    const close = () => {
      seen.left--;
      clearTimeout(timer);
    };
    return { send: () => undefined, close };
  });
  const again = () => void open({ opened: () => (seen.at = Math.round((Date.now() - began) / 1000)), received: () => undefined, closed: again });
  again();
  await vi.advanceTimersByTimeAsync(120_000);
  expect(most).toBeLessThanOrEqual(3);
  return seen;
}

test.each([
  [[32], 32], [[dead, 1], 9], [[dead, dead, dead, dead, 1], 33], [[dead, 20], 28], [[dead, refuses, 1], 9], [[20, refuses], 20],
])("overlapping sockets that take %j s open after %i s", async (seconds, at) => {
  expect(await connect(overlapping, seconds)).toEqual({ at, left: 1 });
});

test.each([
  [[9], 3, 9], [[24], 8, 32], [[dead, dead, 1], 0.1, 17], [[dead, dead, dead, 1], dead, 25],
])("a page's sockets that take %j s, where HTTP takes %d s, open after %i s", async (seconds, http, at) => {
  vi.stubGlobal("fetch", () => new Promise((answer) => http !== dead && setTimeout(() => answer({ ok: true }), http * 1000)));
  expect(await connect((open) => measuring("http://a", open), seconds)).toEqual({ at, left: 1 });
});
