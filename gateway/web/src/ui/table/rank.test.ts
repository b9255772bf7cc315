import { expect, test } from "vitest";
import reference from "../../../../../pkg/wire/protocol/pushes.md?raw";
import { rank } from "../../model/rank";
import { en } from "./en";
import { zh } from "./zh";

test("ranks are those of the protocol's reference", () => {
  const ranks = [...reference.matchAll(/(\w+)\s(\p{Script=Han}+)\sfrom\s(\d+)/gu)];
  expect(ranks.length).toBe(rank(Infinity));
  for (const [i, [, english, chinese, floor]] of ranks.entries()) {
    const key = `tier${(i + 1) as 1}` as const;
    expect([rank(Number(floor) - 1), rank(Number(floor)), en[key], zh[key]]).toEqual([i, i + 1, english, chinese]);
  }
});
