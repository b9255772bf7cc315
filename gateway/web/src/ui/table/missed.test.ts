// A page that gets a snapshot may know less than one that has seen every event, but it must say nothing else.
import { expect, test } from "vitest";
import { delimited, unzipped } from "../../../test/recorded";
import type { TableState } from "../../model/state";
import { sitDown, take } from "../../model/table";
import { Push_Kind, PushSchema, type Push } from "../../proto/wire";
import { members } from "../seats/members";
import { drawStatus, seatStatus } from "../seats/status";
import { settings } from "../settings.svelte";
import { boardResult, replayedHands, roundResult } from "./result";
import { sitters } from "./seat";
import { isSaved, settled } from "./settle";
import { handName } from "./title";

settings.language = "en";
const player = 11n;

/** The events of one command, and a snapshot after them. */
interface Step {
  events: Push[];
  snapshot: Push;
}

function roundsOf(file: string): Step[][] {
  const rounds: Step[][] = [];
  let events: Push[] = [];
  for (const push of delimited(PushSchema, unzipped(file))) {
    if (push.kind === Push_Kind.EVENT) {
      if (push.number === 1n) rounds.push([]);
      events.push(push);
    } else {
      rounds.at(-1)!.push({ events, snapshot: push });
      events = [];
    }
  }
  return rounds;
}

const after = (table: TableState, pushes: Push[]): TableState => pushes.reduce((t, p) => take(t, p, { at: Number(p.timeMs), late: false }), table);
const blank = (steps: Step[]): TableState => sitDown(steps[0]!.snapshot.table, 0);

/** The states of a page that sees every event. */
function witnessed(steps: Step[]): TableState[] {
  let table = blank(steps);
  return steps.map(({ events }) => (table = after(table, events)));
}

/** What the screens say about a table, by topic. A topic on which they say nothing is absent. */
function statements(table: TableState): Record<string, unknown> {
  const people = sitters(table);
  const said: Record<string, unknown> = {
    hand: handName(table.hand, table), between: table.between, asked: !!table.question, view: table.voided ? undefined : table.view,
    seat: seatStatus(table, player), members: members(table).map((m) => [m.name, m.part, m.total]), draw: drawStatus(table) || undefined,
    board: table.game === "gomoku" && !table.voided ? boardResult(table) : undefined,
  };
  for (const { seat, name, score, state, won, void: suit } of people) {
    said[`plate ${seat}`] = [name, score, state];
    said[`void ${seat}`] = suit;
    if (!table.voided) said[`winner ${seat}`] = won !== 0;
    if (won > 0) said[`place ${seat}`] = won;
  }
  const rows = table.between ? settled(table, people, () => "") : [];
  for (const { seat, rank, score, total, title, items } of rows) {
    said[`row ${seat}`] = [rank, score, total, title];
    said[`payments ${seat}`] = items;
  }
  if (rows.length > 0) said.saved = isSaved(table);
  if (table.ended) said.round = roundResult(table);
  if (table.ended && !table.chairs) said.replays = replayedHands(table, player, []);
  return Object.fromEntries(Object.entries(said).filter(([, what]) => what !== undefined));
}

/** Every state of a page that sees the events up to one step, gets a snapshot at a later one, and then sees some more events. */
function* returns(steps: Step[], seen: TableState[]): Generator<[at: number, table: TableState]> {
  for (const [i, { snapshot }] of steps.entries()) {
    for (const missed of [1, 3, 20, Infinity]) {
      let table = after(seen[i - missed] ?? blank(steps), [snapshot]);
      yield [i, table];
      const end = Math.min(i + 12, steps.length - 1);
      for (const { events } of steps.slice(i + 1, end + 1)) table = after(table, events);
      yield [end, table];
    }
  }
}

const current = roundsOf("kinds.gz");
const older = roundsOf("snapshots.gz"); // of tables below cluster level 14, whose snapshots lack the end of the hand

test.for([...current, ...older.slice(-2)].map((steps, n) => ({ steps, n })))("no snapshot contradicts the events of round $n", ({ steps, n }) => {
  const seen = witnessed(steps);
  const truth = seen.map(statements);
  const mayLack = n < current.length ? /^(draw|void|place)/ : /^(draw|void|place|payments|saved)/;
  for (const [at, table] of returns(steps, seen)) {
    const said = statements(table);
    const expected = Object.entries(truth[at]!).filter(([topic]) => topic in said || !mayLack.test(topic));
    const comparable = table.voided ? expected.filter(([topic]) => !/^(row|payments|saved)/.test(topic)) : expected; // a voided table drops its hand
    expect(said, `step ${at}`).toEqual(Object.fromEntries(comparable));
  }
});

test("a page that returns after the round lists the replay of each finished hand", () => {
  const replays = current.map((steps) => {
    const table = after(blank(steps), [steps.at(-1)!.snapshot]);
    return replayedHands(table, player, [{ table: table.id + 1n, hand: 3 }, { table: table.id, hand: 1 }]);
  });
  expect(replays).toEqual([[1, 2], [1], [1, 2, 3], [1, 2], [1, 2], [1, 2], [1, 2]]);
});

test("at an open table only the player's own hands have a replay", () => {
  const table = witnessed(current.at(-1)!).at(-1)!;
  expect(replayedHands(table, 13n, [{ table: table.id + 1n, hand: 1 }])).toEqual([2]);
});

test("a page that returns after a hand of mahjong has its payments and the order of its wins", () => {
  const steps = current[0]!;
  const table = after(blank(steps), [steps.at(-1)!.snapshot]);
  const rows = settled(table, sitters(table), () => "");
  expect(rows.map(({ items }) => items!.reduce((sum, { points }) => sum + points, 0))).toEqual(rows.map(({ score }) => score));
  expect(sitters(table).map(({ won }) => won).filter(Boolean).sort()).toEqual([1, 2, 3]);
  expect(isSaved(table)).toBe(true);
});

test("the log has a gap from a snapshot until the next deal", () => {
  const steps = current[0]!;
  const seen = witnessed(steps);
  const dealt = seen.findIndex(({ hand }) => hand === 2);
  const returned = after(seen[10]!, [steps[dealt - 1]!.snapshot]);
  expect(returned.gapAfter).toBe(seen[10]!.log.at(-1)!.id);
  expect(after(returned, steps[dealt]!.events).gapAfter).toBeUndefined();
  expect(after(seen.at(-1)!, [steps.at(-1)!.snapshot]).gapAfter).toBeUndefined();
});

test("a snapshot drops log lines about other seats, and results that a restore has undone", () => {
  const open = current.at(-1)!;
  const before = witnessed(open).findLast(({ hand }) => hand === 1)!;
  expect(after(before, [open.at(-1)!.snapshot]).log).not.toEqual([]);
  expect(after({ ...before, seats: before.seats.toReversed() }, [open.at(-1)!.snapshot]).log).toEqual([]);

  const match = current[3]!;
  const seen = witnessed(match);
  const restored = match[seen.findIndex(({ hand }) => hand === 2)]!.snapshot;
  expect(after(seen.at(-1)!, [restored]).results.map(({ hand }) => hand)).toEqual([1]);
});

test("a result that was being saved before a snapshot of an older table is not said to be so still", () => {
  const steps = older.at(-2)!;
  const saving = witnessed(steps).find(({ results }) => results.length > 0)!;
  expect(isSaved(saving)).toBe(false);
  expect(isSaved(after(saving, [steps.findLast(({ snapshot }) => !after(saving, [snapshot]).ended)!.snapshot]))).toBeUndefined();
});

test("gomoku counts games, and says that a seat has resigned", () => {
  const table = witnessed(current[2]!).at(-1)!;
  expect(handName(table.hand, table)).toBe("Game 3/4");
  expect(sitters(table).map(({ state }) => state)).toEqual(["", "Resigned"]);
  expect(sitters({ ...table, lostOnTime: [1] })[1]!.state).toBe("Out of time");
  expect(handName(1, { ...table, game: "mahjong" })).toBe("Hand 1/4");
});
