import { expect, test } from "vitest";
import { address, place, start } from "./route.svelte";

test("an address leads to its page and back", () => {
  for (const at of [
    { page: "lobby", of: "" },
    { page: "table", of: "" },
    { page: "rules", of: "a/b c.血战" },
  ] as const) {
    expect(place(address(at.page, at.of))).toEqual(at);
  }
});

test("what a page keeps behind a ? is its own", () => {
  expect(place("#/replay/7.1?step=3&seat=2")).toEqual({ page: "replay", of: "7.1" });
});

test("what nobody knows is the lobby", () => {
  for (const hash of ["", "#", "#/", "#/nowhere/x", "#rules%"]) expect(place(hash).page).toBe("lobby");
  expect(place("#/rules/%E0%A4%A")).toEqual({ page: "rules", of: "" });
});

test("a shared link is a replay until one goes elsewhere", () => {
  expect(start({ pathname: "/r/ABC2", hash: "" })).toEqual({ page: "replay", of: "ABC2" });
  expect(start({ pathname: "/r/ABC2", hash: "#/rules" }).page).toBe("rules");
  expect(start({ pathname: "/r/a/b", hash: "" }).page).toBe("lobby");
  expect(start({ pathname: "/watch/77", hash: "" })).toEqual({ page: "watch", of: "77" });
  expect(start({ pathname: "/watch/3-77", hash: "" })).toEqual({ page: "watch", of: "3-77" });
  expect(start({ pathname: "/challenge/MFRGG2LT", hash: "" })).toEqual({ page: "challenge", of: "MFRGG2LT" });
  expect(start({ pathname: "/room/012345", hash: "" })).toEqual({ page: "room", of: "012345" });
});
