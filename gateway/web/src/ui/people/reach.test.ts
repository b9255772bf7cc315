import { expect, test } from "vitest";
import { isReachable, mayRematch } from "./reach";

const [me, ann, bob] = ["Me", "Ann", "Bob"].map((name, i) => ({ player: BigInt(i + 1), name }));
const [bot, deleted] = [{ player: 0n, name: "bot-1" }, { player: 9n, name: "deleted" }];

test("bots and deleted players cannot be addressed", () => {
  expect([ann!, bot, deleted].map(isReachable)).toEqual([true, false, false]);
});

test("a rematch needs an opponent, and none that is deleted or blocked", () => {
  const tables = [[ann!], [ann!, bot], [bot], [deleted], [ann!, deleted], [bob!], [ann!, bob!]];
  expect(tables.map((others) => mayRematch([me!, ...others], 0, [bob!]))).toEqual([true, true, false, false, false, false, false]);
});
