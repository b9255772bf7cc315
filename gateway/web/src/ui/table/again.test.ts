import { expect, test } from "vitest";
import type { TableState } from "../../model/state";
import { sitDown } from "../../model/table";
import type { Client } from "../../net/client";
import { offered } from "../lobby/names.svelte";
import type { Queue } from "../lobby/offers";
import { settings } from "../settings.svelte";
import { rememberJoin, wishOf } from "./again";

const mode = (name: string, game: string, rules: object, more = {}) => ({ name, game, seats: 2, rules: new TextEncoder().encode(JSON.stringify(rules)), ...more });
const queue = { name: "standard", modes: [mode("cards", "cards", {}), mode("small", "gomoku", { size: 9 }), mode("large", "gomoku", { size: 19 })], stakes: [1, 5], hands: [4, 1] } as Queue;
const table = { ...sitDown(1n, 0), game: "gomoku", rules: { size: 19 }, stake: 5, hands: 1, seats: [{}, {}] as TableState["seats"] };

test("a table's settings lead back to its mode, stake and hands", () => {
  expect(wishOf(table, queue)).toEqual({ queue: "standard", mode: "large", stake: 5, hands: 1 });
  expect(wishOf({ ...table, rules: { size: 15 } }, queue)).toBeUndefined();
});

test("modes with the same rules differ by their seats", () => {
  const modes = [mode("open", "gomoku", {}, { openSeats: true }), mode("two", "gomoku", {}), mode("many", "gomoku", {}, { minSeats: 3, seats: 5 })];
  const modeOf = (more: object) => wishOf({ ...table, ...more }, { ...queue, modes } as Queue)?.mode;
  expect([modeOf({}), modeOf({ seats: [{}, {}, {}] }), modeOf({ chairs: 2 })]).toEqual(["two", "many", "open"]);
});

test.each([true, false])("the last join keeps its mode and takes the table's stake and hands (queues loaded: %s)", async (loaded) => {
  const twins = { ...queue, modes: [mode("first", "gomoku", {}), mode("second", "gomoku", {})] } as Queue;
  const client = { hands: async () => [{ table: 1n, queue: "standard" }], ask: async () => ({ queues: [twins] }) } as unknown as Client;
  offered.queues = loaded ? [twins] : [];
  settings.wish = { queue: "standard", mode: "second", stake: 1, hands: 4 };
  await rememberJoin(client, table);
  expect(settings.wish).toEqual({ queue: "standard", mode: "second", stake: 5, hands: 1 });
});
