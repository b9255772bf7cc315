import { expect, test } from "vitest";
import { read } from "./command";
import { en } from "./en";
import { join, Messages } from "./stream";
import { zh } from "./zh";

test("a stream is read however it is cut", () => {
  const text = 'id: a-1\ndata: {"x":1}\n\nid: a-2\ndata: {"x":"茶"}\n\n: nothing\n\n';
  for (let cut = 0; cut <= text.length; cut++) {
    const m = new Messages();
    expect([...m.take(text.slice(0, cut)), ...m.take(text.slice(cut))]).toEqual(['{"x":1}', '{"x":"茶"}']);
    expect(m.last).toBe("a-2");
  }
});

test("half a message is no part of the next stream", () => {
  const m = new Messages();
  expect(m.take("id: a-1\ndata: 1\n\nid: a-2\ndata: ha")).toEqual(["1"]);
  m.broken();
  expect([m.last, ...m.take("id: a-2\ndata: 2\n\n")]).toEqual(["a-1", "2"]);
});

test("samples are joined by time, and bounded", () => {
  const at = (...times: number[]) => times.map((at_ms) => ({ at_ms }));
  expect(join(at(1, 2), at(2, 3), 9)).toEqual(at(1, 2, 3));
  expect(join(at(1, 2), at(3, 4), 3)).toEqual(at(2, 3, 4));
});

test("both languages fill in the same", () => {
  const holes = (text: unknown) => [...JSON.stringify(text).matchAll(/\{(\w+)\}/g)].map((m) => m[1]).sort();
  for (const key of Object.keys(en) as (keyof typeof en)[]) expect([...new Set(holes(zh[key]))], key).toEqual([...new Set(holes(en[key]))]);
});

test("a command is read whole or not at all", () => {
  const pages = ["nodes", "audit"] as const;
  expect(read(":nodes", pages, { demo: false })).toEqual({ page: "nodes" });
  expect(read(": drain  node-2 ", pages, { demo: false })).toEqual({ verb: "drain", of: "node-2" });
  expect(read(":kill node-2", pages, { demo: true })).toEqual({ verb: "kill", of: "node-2" });
  expect(read(":add", pages, { demo: true })).toEqual({ verb: "add", of: "" });
  expect(read(":add", pages, { demo: true, autoscales: true })).toBeUndefined();
  expect(read(":kill node-2", pages, { demo: true, autoscales: true })).toEqual({ verb: "kill", of: "node-2" });
  for (const text of [":", ":kill node-2", ":add", ":nodes now", ":constructor x"]) expect(read(text, pages, { demo: false }), text).toBeUndefined();
});
