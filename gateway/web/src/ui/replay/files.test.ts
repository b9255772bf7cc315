import { create } from "@bufbuild/protobuf";
import { expect, test } from "vitest";
import { delimited, unzipped } from "../../../test/recorded";
import { EventsReplySchema } from "../../proto/replay";
import { base64, handsOf, readable } from "./files";

test("a hand as JSON says everything in words", () => {
  const { hand, events } = delimited(EventsReplySchema, unzipped("replays.gz"))[11]!;
  const file = readable(hand!, events) as { opened: { rules: object }; scores: string[]; events: { told: { seats?: number[]; event: object }[] }[] };
  expect(file.opened.rules).toHaveProperty("mode");
  expect(file.scores.map(Number)).toEqual(hand!.scores.map(Number));
  expect(file.events.length).toBe(events.length);
  expect(file.events[0]!.told.map((t) => Object.keys(t.event))).toEqual([["deal"], ["deal"], ["deal"], ["deal"]]);
  expect(file.events.at(-1)!.told[0]!.event).toHaveProperty("handOver");
  expect(JSON.parse(JSON.stringify(file))).toEqual(file);
});

test("a hand of a JSON game keeps its views", () => {
  const game = new TextEncoder().encode('{"hand":[7]}');
  const { hand, events } = create(EventsReplySchema, { hand: { opened: { game: "cards", json: true } }, events: [{ told: [{ seats: [1], game }] }] });
  expect(readable(hand!, events)).toMatchObject({ events: [{ told: [{ seats: [1], event: { hand: [7] } }] }] });
});

test("a file has one hand, or one a line", () => {
  const texts = (file: string) => handsOf(new TextEncoder().encode(file)).map((hand) => new TextDecoder().decode(hand));
  const kept = { table: "5", events: [], record: base64(new Uint8Array([8, 1, 255])) };
  expect(kept.record).toBe("CAH/");
  expect(texts(JSON.stringify(kept, null, 1))).toEqual(['{"record":"CAH/"}']);
  expect(texts('{"wall":[1]}\n{"wall":[2]}\n\n{"wa')).toEqual(['{"wall":[1]}', '{"wall":[2]}', '{"wa']);
  expect(handsOf(new Uint8Array([8, 1]))).toEqual([new Uint8Array([8, 1])]);
});
