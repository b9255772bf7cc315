import { create, type MessageInitShape } from "@bufbuild/protobuf";
import { expect, test } from "vitest";
import { Call, Fan } from "../../proto/mahjong";
import { Hint_Reason, HintSchema } from "../../proto/hints";
import { settings } from "../settings.svelte";
import { sentence, touched } from "./hint";

type Init = Exclude<MessageInitShape<typeof HintSchema>, { $typeName: string }>;
const hint = (h: Init) => create(HintSchema, { move: { answer: { case: "discard", value: 17 } }, suit: 1, instead: 3, waits: [9, 12], tiles: 5, away: 2, aim: [Fan.QING_YI_SE], now: 250n, later: -125n, ...h });

test.each(["en", "zh"] as const)("every reason is a sentence in %s", (language) => {
  settings.language = language;
  const all = Object.values(Hint_Reason).filter((why): why is Hint_Reason => typeof why === "number" && why !== 0);
  const said = all.map((why) => sentence(hint({ why }), 1));
  expect(new Set(said).size).toBe(all.length);
  for (const text of said) expect(text).not.toMatch(/undefined|[{}]/);
  if (language === "en") {
    expect(sentence(hint({ why: Hint_Reason.READY }), 1)).toBe("Discard 9 Dots: you will be waiting for 1 Dots, 4 Dots (5 left).");
    expect(sentence(hint({ why: Hint_Reason.PLAY_ON, move: { answer: { case: "call", value: Call.PASS } } }), 20)).toBe(
      "Pass: playing on averages about −25, while this win pays 50.",
    );
  }
});

test("what comes before play", () => {
  settings.language = "en";
  const why = Hint_Reason.LEAST_SUIT;
  expect(sentence(hint({ why, move: { answer: { case: "void", value: 1 } } }), 1)).toBe("Void Dots: Dots is your weakest suit, with 5 in hand.");
  expect(sentence(hint({ why, move: { answer: { case: "swap", value: { tiles: [9, 10, 11] } } } }), 1)).toMatch(/^Swap 1 Dots, 2 Dots, 3 Dots: /);
});

test("the tiles that an answer is about", () => {
  expect(touched(hint({}))).toEqual([17]);
  expect(touched(hint({ move: { answer: { case: "call", value: Call.PENG } } }), 4)).toEqual([4, 4]);
  expect(touched(hint({ move: { answer: { case: "call", value: Call.GANG } } }), 4)).toEqual([4, 4, 4]);
  expect(touched(hint({ move: { answer: { case: "call", value: Call.PASS } } }), 4)).toEqual([]);
  expect(touched(hint({ move: { answer: { case: "anGang", value: 4 } } }))).toEqual([4, 4, 4, 4]);
});
