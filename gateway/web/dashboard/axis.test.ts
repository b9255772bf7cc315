import { expect, test } from "vitest";
import { axisTop, timeTick } from "./axis";

test("an axis ends at a round number that holds every value", () => {
  expect([0, 1, 2, 3, 10, 11, 499, 501, 1000, 123_456].map(axisTop)).toEqual([1, 1, 2, 5, 10, 20, 500, 1000, 1000, 200_000]);
  expect([500, 1000, 500_000, 2_000_000].map(timeTick)).toEqual(["500 µs", "1 ms", "500 ms", "2 s"]);
});
