import { expect, test } from "vitest";
import { loadOf, t } from "./words";

test("one of something is singular", () => {
  expect([1, 2].map((n) => t("h_costs", { n, unknown: 0 }))).toEqual(["1 request retried · 0 lost", "2 requests retried · 0 lost"]);
  expect(t("behind", { n: 1 })).toBe("1 entry behind");
});

test("a node's load names its resource, and a missing report is not 0 %", () => {
  expect(loadOf({ load: 0.874, load_resource: "workers", load_game: "quiz" })).toEqual({ percent: "87 %", resource: "quiz workers" });
  expect(loadOf({ load: 0, load_resource: "CPU", load_game: "" })).toEqual({ percent: "0 %", resource: "CPU" });
  expect(loadOf({ load: 1, load_resource: "disk", load_game: "" }).resource).toBe("disk");
  expect(loadOf({ load: -1, load_resource: "", load_game: "" })).toEqual({ percent: "–", resource: "" });
});
