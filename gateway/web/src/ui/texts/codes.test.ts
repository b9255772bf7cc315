import { expect, test } from "vitest";
import reference from "../../../../../pkg/wire/protocol/codes.md?raw"; // generated from the descriptors, their options included
import { Code } from "../../proto/wire";
import { en } from "./en";
import { zh } from "./zh";

test("every code that a client can receive has its words", () => {
  const rows = [...reference.matchAll(/^\| (\d+) \| `(\w+)` \|.*\| ([^|]*) \|$/gm)];
  expect(rows.map(([, n, name]) => [Number(n), name])).toEqual(
    Object.entries(Code).flatMap(([name, n]) => (typeof n === "number" ? [[n, name]] : [])),
  );
  const received = rows.filter(([, , , where]) => where !== "no client");
  expect(received.length).toBeLessThan(rows.length);
  for (const [, , name] of received) {
    expect(en, name).toHaveProperty(name!);
    expect(zh, name).toHaveProperty(name!);
  }
});
