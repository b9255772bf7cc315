import { expect, test } from "vitest";
import { placeShown } from "./place";

/** A round's hands, newest first, among those of another table. */
const round = (game: string, place: number, ...scores: number[]) => [
  ...scores.map((score, i) => ({ table: 7n, game, hand: i + 1, score: BigInt(score), place: i === scores.length - 1 ? place : 0 })).reverse(),
  { table: 6n, game, hand: 1, score: 5n, place: 1 },
];

test.each([
  ["a drawn game", round("gomoku", 1, 0), "draw"],
  ["a won game", round("gomoku", 1, 1), 1],
  ["a lost game", round("gomoku", 2, -1), 2],
  ["a resignation at level totals", round("gomoku", 2, 1, -1), 2],
  ["a won round whose last hand is drawn", round("gomoku", 1, 1, 0), 1],
  ["a round that the opponent has leveled", round("gomoku", 1, 1, -1), "draw"],
  ["a round that the player has leveled, or that the opponent has resigned", round("gomoku", 1, -1, 1), undefined],
  ["a game whose rules may set the places", round("cards", 1, 0), undefined],
  ["a round of which a hand is not listed", round("gomoku", 1, 1, 0).toSpliced(1, 1), 1],
  ["a hand that ends no round", round("gomoku", 0, 0), undefined],
])("the history's place for %s", (_, lines, want) => {
  expect(placeShown(lines[0]!, lines)).toBe(want);
});
