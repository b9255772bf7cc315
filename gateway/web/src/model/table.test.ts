import { expect, test } from "vitest";
import { delimited, unzipped } from "../../test/recorded";
import { Push_Kind, PushSchema, type Push } from "../proto/wire";
import type { TableState } from "./state";
import { sitDown, take } from "./table";
import { timeLeft } from "./time";

const at = (p: Push) => ({ at: Number(p.timeMs), late: false });

/** What a snapshot tells too. */
function comparable(t: TableState, now: number): Partial<TableState> {
  const open = t.lastDiscard?.open ? t.lastDiscard : undefined;
  const seats = t.seats.map((s) => ({ ...s, autoPlayWhy: 0 }));
  // What is left of a limit and a reserve is told, not when they began.
  const question = t.question && { ...t.question, askedAt: 0 };
  const turn = t.turn && { ...t.turn, since: 0, clocks: t.turn.clocks?.map((clock) => ({ ...clock, ...timeLeft(clock, now), at: now })) };
  const committed = t.committed && { ...t.committed, dealBy: 0 };
  return { ...t, log: [], gapAfter: 0, results: [], deals: [], lastDiscard: open, seats, question, turn, committed };
}

test("after each step the state by events is that of a snapshot", () => {
  const pushes = delimited(PushSchema, unzipped("snapshots.gz"));
  let state = sitDown(1n, 0);
  let compared = 0;
  for (const p of pushes) {
    if (p.kind === Push_Kind.EVENT) {
      if (p.number === 1n) state = sitDown(p.table, 0);
      state = take(state, p, at(p));
      continue;
    }
    const snapshot = take(sitDown(p.table, 0), p, at(p));
    expect(comparable(state, at(p).at), `at ${p.number}`).toEqual(comparable(snapshot, at(p).at));
    compared++;
  }
  expect(compared).toBeGreaterThan(500);
});
