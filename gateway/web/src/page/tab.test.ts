import { afterEach, expect, test, vi } from "vitest";
import { browserTab } from "./tab";

afterEach(() => {
  vi.unstubAllGlobals();
  vi.restoreAllMocks();
});

const hour = 3_600_000;

test.for([
  { name: "a reload", pauseMs: 100, loadMs: 300, lagMs: 0, inherits: true },
  { name: "a reload that takes long", pauseMs: 100, loadMs: 20_000, lagMs: 0, inherits: true },
  { name: "a reload after a sleep", pauseMs: 100, loadMs: 300, lagMs: hour, inherits: true },
  { name: "a later visit", pauseMs: 3000, loadMs: 300, lagMs: 0, inherits: false },
  { name: "a visit after a sleep", pauseMs: hour, loadMs: 300, lagMs: hour, inherits: false },
  { name: "a visit after the clock was set back", pauseMs: -hour, loadMs: 300, lagMs: 0, inherits: false },
])("$name inherits the session: $inherits", ({ pauseMs, loadMs, lagMs, inherits }) => {
  const stored = new Map<string, string>();
  vi.stubGlobal("sessionStorage", { getItem: stored.get.bind(stored), setItem: stored.set.bind(stored), removeItem: stored.delete.bind(stored) });
  const closed = 1_800_000_000_000;
  const clock = vi.spyOn(Date, "now").mockReturnValue(closed);
  browserTab("gateway").bequeath("7");

  clock.mockReturnValue(closed + pauseMs + loadMs);
  vi.stubGlobal("performance", { timeOrigin: closed + pauseMs - lagMs, now: () => loadMs });
  expect(browserTab("gateway").inherits("7")).toBe(inherits);
});
