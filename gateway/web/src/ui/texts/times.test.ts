import { expect, test } from "vitest";
import { settings } from "../settings.svelte";
import { countdown, exact, roughly } from "./times";

const [hour, day] = [3_600_000, 86_400_000];

test("long times read as days and hours, and never promise more than is left", () => {
  settings.language = "en";
  expect([28 * day, 3 * day - 1, day - 1, 3 * hour, 3 * hour - 1000, 999].map(countdown)).toEqual(["28d", "2d 23h", "23h 59m", "3h", "2:59:59", "0:01"]);
  expect([day + hour, 90_000, -5].map((ms) => roughly(ms))).toEqual(["1 day 1 hour", "1 minute", "0 minutes"]);
  expect([14 * day, 36 * hour].map(exact)).toEqual(["14 days", "36 h"]);
  settings.language = "zh";
  expect(roughly(3 * day - 1)).toBe("2天23小时");
  expect([3 * day, hour, 60_000, 30_000].map(exact)).toEqual(["3天", "1小时", "1分钟", "30秒"]);
});
