import { expect, test } from "vitest";
import { hints } from "../../model/waits";
import { sitDown, take } from "../../model/table";
import { End_Status, Fan } from "../../proto/mahjong";
import { en } from "./en";
import { events, fits, mentioned, stops } from "./script";

/** The table as it stands at a stop. */
const at = (text: string) => {
  const { after } = stops.find((s) => s.text === text)!;
  return events.filter(({ number }) => Number(number) <= after).reduce((t, p) => take(t, p, { at: 0, late: true }), sitDown(1n, 0));
};

test("whoever stops is told why, and what speaks against another answer", () => {
  expect(stops.length).toBeGreaterThan(10);
  for (const { text, answer } of stops) {
    expect(en).toHaveProperty(text);
    if (answer) expect(en).toHaveProperty(`${text}Not`);
    expect(at(text).question !== undefined, text).toBe(answer !== undefined || ["suits", "goal", "swapped", "kongs"].includes(text));
  }
});

// The texts speak of these tiles and points.
test("what the texts say is so", () => {
  const none: number[] = [];
  const kinds = (text: string) => at(text).mahjong!.hand;
  expect(kinds("swap").filter((k) => k < 9)).toEqual([0, 4, 8]);
  expect(at("swapped").mahjong!.received).toEqual([11, 12, 15]);
  expect(kinds("void").filter((k) => k < 9)).toEqual(none);
  expect(at("voidFirst").question!.mahjong!.discard).toEqual([5]);
  expect([...hints(at("ready").mahjong!).discards.keys()]).toEqual([25]); // no other discard leaves a hand that is ready
  expect(hints(at("waits").mahjong!).waits.map(({ tile }) => tile)).toEqual([10, 13]);
  expect(at("kong").question!.mahjong!.buGang).toEqual(mentioned.kong);
  expect(at("kongs").seats[0]!.score).toBe(3);
  expect([mentioned.swap, mentioned.swapped, mentioned.ready, mentioned.waits]).toEqual([[0, 4, 8], [11, 12, 15], [25], [10, 13]]);
  const [win] = at("hu").question!.mahjong!.previews;
  expect([win!.fan, Number(win!.payers[0]!.points), win!.fans.filter((f) => f.fan > 0).map((f) => f.id)]).toEqual([3, 8, [Fan.QING_YI_SE, Fan.GEN]]);
  expect(at("checks").mahjong!.wall).toBe(0);
  const end = events.reduce((t, p) => take(t, p, { at: 0, late: true }), sitDown(1n, 0));
  expect(end.mahjong!.end!.status).toEqual([End_Status.WON, End_Status.PIG, End_Status.NOT_READY, End_Status.READY]);
  expect(end.ended).toBe(false); // the result of the hand is the last thing that is shown
});

test("three tiles may be picked in any order", () => {
  const { answer } = stops.find((s) => s.text === "swap")!;
  expect(fits({ case: "swap", value: { tiles: [8, 0, 4] } }, answer)).toBe(true);
  expect(fits({ case: "swap", value: { tiles: [8, 0, 9] } }, answer)).toBe(false);
  expect(fits({ case: "void", value: 0 }, answer)).toBe(false);
});
