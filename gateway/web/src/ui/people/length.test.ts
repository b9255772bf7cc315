import { expect, test } from "vitest";
import { fitMessage } from "./length";

test.each(["a", "胡", "🀄", "🇨🇳", "ที่"])("a message holds 200 of %s", (character) => {
  expect(fitMessage(character.repeat(200))).toBe(character.repeat(200));
  expect(fitMessage(character.repeat(201))).toBe(character.repeat(200));
});
