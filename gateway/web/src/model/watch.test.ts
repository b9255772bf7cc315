import { create, type MessageInitShape } from "@bufbuild/protobuf";
import { expect, test } from "vitest";
import { WatchedItemSchema, WatchedSchema } from "../proto/wire";
import { nowhere } from "./table";
import { stepwise, watch } from "./watch";

const view = (hand: number): MessageInitShape<typeof WatchedItemSchema> => ({
  body: { case: "view", value: { hand, opened: { game: "gomoku", hands: 2, seats: [{ player: 7n, name: "Ann" }, { player: 8n, name: "Bo" }] } } },
});
const here = (seat: number): MessageInitShape<typeof WatchedItemSchema> => ({
  body: { case: "event", value: { body: { case: "seatChanged", value: { seat, here: false } } } },
});
const part = (hand: number, from: number, ...items: MessageInitShape<typeof WatchedItemSchema>[]) => create(WatchedSchema, { table: 5n, hand, from, items });

test("a table is watched part by part, and nothing counts twice", () => {
  const first = watch(undefined, part(1, 0, view(1), here(0)), 1000)!;
  expect(first.table.seat).toBe(nowhere);
  expect(first.table.seats.map((s) => [s.name, s.here])).toEqual([["Ann", false], ["Bo", true]]);
  const again = watch(first, part(1, 1, here(0), here(1)), 2000)!;
  expect(again.items).toBe(3);
  expect(again.table.log.length).toBe(first.table.log.length + 1);
  expect(again.table.seats[1]!.here).toBe(false);
  expect(watch(again, part(1, 0, view(1)), 3000)!.table).toBe(again.table);
});

test("who misses a part has to ask anew, but a new hand begins by itself", () => {
  const seen = watch(undefined, part(1, 0, view(1)), 1000)!;
  expect(watch(seen, part(1, 2, here(0)), 2000)).toBeUndefined();
  expect(watch(seen, part(2, 1, here(0)), 2000)).toBeUndefined();
  const next = watch(seen, part(2, 0, view(1)), 2000)!;
  expect([next.hand, next.items, next.over]).toEqual([2, 1, false]);
  const last = watch(next, create(WatchedSchema, { table: 5n, hand: 2, from: 1, over: true }), 3000)!;
  expect(last.over).toBe(true);
});

test("step by step one comes to the same, and the end comes last", () => {
  const seen = watch(undefined, part(1, 0, view(1), here(0)), 1000)!;
  for (const [next, steps] of [[part(1, 1, here(0), here(1)), 1], [part(2, 0, view(2), here(0), here(1)), 3], [part(1, 2), 1], [part(1, 0, view(1)), 1]] as const) {
    next.over = true;
    const states = stepwise(seen, next, 2000)!;
    expect(states.map((s) => s.over)).toEqual([...Array<boolean>(steps - 1).fill(false), true]);
    expect(states.at(-1)).toEqual(watch(seen, next, 2000));
  }
  expect(stepwise(seen, part(1, 3, here(1)), 2000)).toBeUndefined();
  expect(stepwise(seen, part(2, 1, here(1)), 2000)).toBeUndefined();
});

test("a turn that is already running keeps the time that it has used", () => {
  const turn = { seats: [0], limitMs: 30_000, clocks: [{ limitMs: 30_000, running: true }] };
  const joined = part(1, 0, view(1), { body: { case: "event", value: { turn } } }, here(0));
  joined.turnAgeMs = 12_000;
  const { table } = watch(undefined, joined, 100_000)!;
  expect(table.turn).toMatchObject({ deadline: 118_000, clocks: [{ at: 88_000 }] });
  expect(table.log.at(-1)!.at).toBe(100_000);
});
