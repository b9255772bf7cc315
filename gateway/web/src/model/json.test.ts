import { create, type MessageInitShape } from "@bufbuild/protobuf";
import { expect, test } from "vitest";
import { Code, Ending, TableEventSchema, TableViewSchema } from "../proto/wire";
import { placeOf } from "./standings";
import type { TableState } from "./state";
import { heard, shown, sitDown } from "./table";
import { timeLeft } from "./time";

const json = (value: unknown) => new TextEncoder().encode(JSON.stringify(value));
const when = { at: 0, late: false };
const opened = { game: "quiz", json: true, scoring: "points", hands: 1, seats: [{ player: 1n }, { player: 2n }, { player: 3n }] };
const prompt = { game: json({ moves: [1, "two"] }) };
const tell = (t: TableState, number: bigint, body: MessageInitShape<typeof TableEventSchema>["body"]) =>
  heard(t, create(TableEventSchema, { body }), number, when);

test("a JSON game's prompt stays open across views until the table closes it", () => {
  let t = tell(sitDown(7n, 0), 1n, { case: "opened", value: opened });
  t = tell(t, 2n, { case: "prompt", value: prompt });
  t = tell(t, 3n, { case: "game", value: json({ left: 2 }) });
  t = tell(t, 4n, { case: "closed", value: { prompt: 1n } });
  expect([t.view, t.question?.number, t.question?.moves]).toEqual([{ left: 2 }, 2n, [1, "two"]]);
  expect(tell(t, 5n, { case: "closed", value: { prompt: 2n } }).question).toBeUndefined();
});

test("a snapshot has the view, the moves and who has resigned", () => {
  const view = { opened, hand: 1, game: json({ left: 1 }), prompt: { number: 9n, prompt }, totals: [1n, 5n, 1n], resigned: [false, true, false] };
  const t = shown(sitDown(7n, 0), create(TableViewSchema, view), when);
  expect([t.view, t.question?.moves, t.between]).toEqual([{ left: 1 }, [1, "two"], false]);
  expect([0, 1, 2].map((seat) => placeOf(t, seat))).toEqual([1, 3, 1]);
  const ended = tell(t, 10n, { case: "roundEnded", value: { places: [2, 3, 1] } });
  expect([0, 1, 2].map((seat) => placeOf(ended, seat))).toEqual([2, 3, 1]);
});

const teams = { ...opened, title: "Wolves", seats: [1, 2, 1].map((team) => ({ player: 1n, team })) };

test("only a running clock loses time, its limit before its reserve", () => {
  const clocks = [{ limitMs: 2000, reserveMs: 60_000, running: true }, { reserveMs: 41_000 }];
  const turn = { seats: [0], clocks, phaseMs: 6000 };
  const at = { at: 1000, late: false };
  const byEvent = heard(sitDown(7n, 0), create(TableEventSchema, { turn }), 1n, at).turn!;
  expect(shown(sitDown(7n, 0), create(TableViewSchema, { opened, turn }), at).turn).toEqual(byEvent);
  expect(byEvent.phaseEnds).toBe(7000);
  const left = (now: number) => byEvent.clocks!.flatMap((clock) => Object.values(timeLeft(clock, now)));
  expect(left(0)).toEqual([2000, 60_000, 0, 41_000]);
  expect(left(2500)).toEqual([500, 60_000, 0, 41_000]);
  expect(left(13_000)).toEqual([0, 50_000, 0, 41_000]);
  expect(left(99_000)).toEqual([0, 0, 0, 41_000]);
});

test("a chess clock without a limit per move is not untimed", () => {
  const untimed = (reserveMs: number) => tell(sitDown(7n, 0), 1n, { case: "opened", value: { ...opened, limits: [{ limitMs: 0 }], reserveMs } }).untimed;
  expect([untimed(0), untimed(300_000)]).toEqual([true, false]);
});

test("an optional prompt has no deadline", () => {
  const t = tell(tell(sitDown(7n, 0), 1n, { case: "opened", value: opened }), 2n, { case: "prompt", value: { ...prompt, optional: true } });
  expect(t.question).toMatchObject({ optional: true, deadline: 0, reserveUntil: 0 });
});

test("the end of a team round is the same after a reload", () => {
  const end = { ending: Ending.TIMEOUT, places: [1, 2, 1], totals: [0n, 5n, 0n], unratedReason: "bots", lostOnTime: [1] };
  const live = tell(tell(sitDown(7n, 0), 1n, { case: "opened", value: teams }), 2n, { case: "roundEnded", value: { ...end, view: json({ wolf: 1 }) } });
  const reloaded = shown(sitDown(7n, 0), create(TableViewSchema, { ...end, opened: teams, roundEnded: true, finalView: json({ wolf: 1 }) }), when);
  for (const t of [live, reloaded]) {
    expect([t.title, t.ending, t.finalView]).toEqual(["Wolves", "timeout", { wolf: 1 }]);
    expect([t.unratedReason, t.lostOnTime]).toEqual(["bots", [1]]);
    expect(t.seats.map((s) => [s.team, placeOf(t, s.seat)])).toEqual([[1, 1], [2, 2], [1, 1]]);
  }
});

test("a late end shows, by event or snapshot, until the round ends", () => {
  const byEvent = tell(tell(sitDown(7n, 0), 1n, { case: "opened", value: opened }), 2n, { case: "endDelayed", value: {} });
  const bySnapshot = shown(sitDown(7n, 0), create(TableViewSchema, { opened, hand: 1, endDelayed: true }), when);
  for (const t of [byEvent, bySnapshot]) {
    expect([t.delayed, t.endDelayed, t.ended]).toEqual([Code.SETTLEMENT_DELAYED, true, false]);
    const ended = [tell(t, 3n, { case: "roundEnded", value: {} }), shown(t, create(TableViewSchema, { opened, roundEnded: true }), when)];
    for (const { delayed, endDelayed } of ended) expect([delayed, endDelayed]).toEqual([undefined, undefined]);
  }
});
