import { create, type MessageInitShape } from "@bufbuild/protobuf";
import { expect, test } from "vitest";
import { TableEventSchema, TableViewSchema } from "../proto/wire";
import { placeOf } from "./standings";
import type { TableState } from "./state";
import { heard, shown, sitDown } from "./table";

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
