import type { TableState } from "../../model/state";
import { nameOf } from "../lobby/names.svelte";
import { t } from "./words";

/** The name of what a table plays. The built-in games have translated names. */
export function playedAt(table: TableState): string {
  if (table.game === "mahjong") return nameOf(String(table.rules.mode ?? table.game));
  return (table.game !== "gomoku" && table.title) || nameOf(table.game);
}

/** Names a hand. The limit of an open-ended round is not its length. */
export function handName(hand: number, round: { game: string; hands: number; openEnded?: boolean }): string {
  return round.openEnded ? t("handNumber", { hand }, round.game) : t("handOf", { hand, hands: round.hands }, round.game);
}
