import { expect, test } from "vitest";
import { meant, read } from "./command";

test.each([
  [":Ban  Old\u3000Zhou ", { verb: "ban", of: "Old Zhou" }],
  [":ban", { verb: "ban", of: "" }],
  [":Audit", { page: "audit" }],
  [":audit log", undefined],
  [":kill node-1", undefined],
])("%s", (text, want) => expect(read(text, ["audit"], { demo: false })).toEqual(want));

test("a name means a player only if it is the whole name of one", () => {
  const found = ["Alice", "Alicia", "Bob", "bob", "1", "0"].map((name, i) => ({ player: String(i + 1), name, account: false, banned: false }));
  expect(meant("alice", found)).toBe(found[0]);
  expect(meant("1", found), "digits are an ID").toBe(found[0]);
  expect(meant("0", found)).toEqual([found[5]]);
  expect(meant("Bob", found)).toEqual(found.slice(2, 4));
  expect(meant("Ali", found.slice(0, 1))).toEqual(found.slice(0, 1));
});
