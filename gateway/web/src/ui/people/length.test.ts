import { expect, test } from "vitest";
import { fitsMessage } from "./length";

test.each([["a", 200], ["胡", 200], ["🀄", 200], ["🇨🇳", 200], ["ที่", 200], ["🏳️‍🌈", 200], ["👨‍👩‍👧‍👦", 114]])("a message holds %s %d times", (character, most) => {
  expect([fitsMessage(character.repeat(most)), fitsMessage(character.repeat(most + 1))]).toEqual([true, false]);
});
