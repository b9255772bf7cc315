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
      case "me/records":
        return { inventories: [{ game: "duel", json: '{"coins":9007199254740993}' }], ratings: [{ mode: "duel", rating: "1040" }] };
      case "me/matches":
        if (!query.has("finished")) return { matches: [{ id: "9", state: "OPEN" }, { id: "8", state: "FINISHED" }], tickets: [{ queue: "daily" }] };
        return { matches: { "0": [{ id: "8" }, { id: "7" }], "7": [{ id: "3" }] }[query.get("before")!] ?? [] };
      default:
        return { path: pathname };
    }
  });
  expect(data.talks.map((t) => [t.with, t.lines.length])).toEqual(talks.map((t) => [t.with, 1]));
  expect(data.lobby.map((l) => l.number)).toEqual(["3", "12"]);
  expect(data.inMatches).toEqual([{ match: "77", timeMs: "0" }, { match: "77", timeMs: "5" }]);
  expect(data.inventories).toEqual([{ game: "duel", json: '{"coins":9007199254740993}' }]);
  expect(data.ratings).toEqual([{ mode: "duel", rating: "1040" }]);
  expect(data.correspondence).toEqual({ matches: [{ id: "9", state: "OPEN" }, { id: "8" }, { id: "7" }, { id: "3" }], tickets: [{ queue: "daily" }] });
  expect(data.links).toEqual({ path: "/api/v1/archive/links" });
});
