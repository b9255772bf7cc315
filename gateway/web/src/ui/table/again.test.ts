import { expect, test } from "vitest";
import { sitDown } from "../../model/table";
import type { Queue } from "../lobby/offers";
import { wishOf } from "./again";

const mode = (name: string, game: string, rules: object) => ({ name, game, rules: new TextEncoder().encode(JSON.stringify(rules)) });
const queue = { name: "standard", modes: [mode("cards", "cards", {}), mode("small", "gomoku", { size: 9 }), mode("large", "gomoku", { size: 19 })], stakes: [1, 5], hands: [4, 1] } as Queue;
const table = { ...sitDown(1n, 0), game: "gomoku", rules: { size: 19 }, stake: 5, hands: 1 };

test("a table's settings lead back to its mode, stake and hands", () => {
  expect(wishOf(table, queue)).toEqual({ queue: "standard", mode: "large", stake: 5, hands: 1 });
  expect(wishOf({ ...table, rules: { size: 15 } }, queue)).toBeUndefined();
});
