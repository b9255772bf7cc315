import { expect, test } from "vitest";
import { loadOf } from "./words";

test("a node's load names its resource, and a missing report is not 0 %", () => {
  expect(loadOf({ load: 0.874, load_resource: "workers", load_game: "quiz" })).toEqual({ percent: "87 %", resource: "quiz workers" });
  expect(loadOf({ load: 0, load_resource: "CPU", load_game: "" })).toEqual({ percent: "0 %", resource: "CPU" });
  expect(loadOf({ load: 1, load_resource: "disk", load_game: "" }).resource).toBe("disk");
  expect(loadOf({ load: -1, load_resource: "", load_game: "" })).toEqual({ percent: "–", resource: "" });
});
