// A round's outcome in words, for the table, the lists and the toasts.
import type { RoundResult } from "../../proto/wire";
import { nameOf } from "../lobby/names.svelte";
import { t } from "./words";

/** What the final places mean for one seat; "" in a game for one player. */
export function standing(places: readonly number[], seat: number, seats: readonly { team?: number }[]): string {
  if (places.length < 2) return "";
  const distinct = new Set(places).size;
  if (distinct === 1) return t("draw");
  const place = places[seat]!;
  const team = seats[seat]?.team;
  const mates = places.filter((_, i) => team && seats[i]?.team === team);
  const together = mates.length > 1 && mates.every((other) => other === place); // a teammate that resigns takes last place alone
  if (place === 1) return t(together ? "teamWon" : "won");
  if (distinct === 2) return t(together ? "teamLost" : "lost");
  return t("placed", { place, seats: places.length });
}

/** The toast about a round that has ended after the player had left. */
export function announcement({ game, title, voided, places, seat, seats }: RoundResult): string {
  const about = { game: (game !== "gomoku" && game !== "mahjong" && title) || nameOf(game) };
  return voided ? t("resultVoided", about) : [t("result", about), standing(places, seat, seats)].filter(Boolean).join(" · ");
}

// The protocol has no code for the server's own reasons, which share a field with an operator's.
const serverReasons = {
  "This version of the game is no longer available.": "gameWithdrawn",
  "The table could not be started because of a server failure.": "serverFailed",
  "the game exceeded a limit: ": "gameFailed",
} as const;

/** Why a round was voided: the server's reason in the page's language, or an operator's as written. */
export function voidReason({ reason = "", aborted }: { reason?: string; aborted?: boolean }): string {
  if (aborted) return ""; // "aborted" says it all
  const known = Object.entries(serverReasons).find(([start]) => reason.startsWith(start));
  return known ? t(known[1]) : reason;
}
