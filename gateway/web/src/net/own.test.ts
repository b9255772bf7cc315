import { expect, test } from "vitest";
import { ownData } from "./own";

test("a copy of one's data has every page of every list", async () => {
  const talks = Array.from({ length: 130 }, (_, i) => ({ with: String(500 - i), timeMs: "7" }));
  const data = await ownData(async (path) => {
    const { pathname, searchParams: query } = new URL(path, "http://x");
    switch (pathname.replace("/api/v1/", "")) {
      case "chat/talks":
        return { talks: talks.filter((t) => !query.has("with") || Number(t.with) < Number(query.get("with"))).slice(0, 100) };
      case "chat/lines":
        return { lines: query.get("before") === "0" ? [{ number: "1" }] : [] };
      case "chat/said":
        if (query.has("inMatches")) return { lines: [{ timeMs: query.get("from") }], matches: ["77"], next: query.get("from") === "0" ? "5" : "0" };
        return query.get("from") === "0" ? { lines: [{ number: "12" }], next: "5" } : { lines: [{ number: "3" }], next: "0" };
      default:
        return { path: pathname };
    }
  });
  expect(data.talks.map((t) => [t.with, t.lines.length])).toEqual(talks.map((t) => [t.with, 1]));
  expect(data.lobby.map((l) => l.number)).toEqual(["3", "12"]);
  expect(data.inMatches).toEqual([{ match: "77", timeMs: "0" }, { match: "77", timeMs: "5" }]);
  expect(data.links).toEqual({ path: "/api/v1/archive/links" });
});
