// A round's outcome in words, for the table, the lists and the toasts.
import { seatResultOf } from "../../model/standings";
import type { SeatResult } from "../../model/state";
import type { RoundResult } from "../../proto/wire";
import { nameOf } from "../lobby/names.svelte";
import { playerName } from "../texts";
import { t } from "./words";

export const isDraw = (places: readonly number[]): boolean => places.length > 1 && new Set(places).size === 1;

/** What the final places mean for one seat; "" in a game for one player. */
export function standing(places: readonly number[], seat: number, seats: readonly { team?: number }[]): string {
  if (places.length < 2) return "";
  if (isDraw(places)) return t("draw");
  const distinct = new Set(places).size;
  const place = places[seat]!;
  const team = seats[seat]?.team;
  const mates = places.filter((_, i) => team && seats[i]?.team === team);
  const together = mates.length > 1 && mates.every((other) => other === place); // a teammate that resigns takes last place alone
  const shared = places.some((other, i) => other === place && i !== seat && !(team && seats[i]?.team === team));
  if (place === 1 && shared) return t(together ? "teamSharedWin" : "sharedWin");
  if (place === 1) return t(together ? "teamWon" : "won");
  if (distinct === 2) return t(together ? "teamLost" : "lost");
  return t(shared ? "sharedPlace" : "placed", { place, seats: places.length });
}

interface Round {
  places: readonly number[];
  seat: number; // the reader's; a spectator's is negative
  seats: readonly { name: string; team?: number }[];
  results: readonly SeatResult[];
}

/**
 * The result of a rated round with quitters, who are rated as last whatever their places; "" = the places say it all.
 * explained means that the caller names the timeout or resignation that has ended the round.
 */
export function quitResult({ places, seat, seats, results }: Round, explained = false): string {
  const rated = results.some(({ ratingAfter }) => ratingAfter !== undefined);
  const all = [...places.keys()];
  const quit = (i: number): boolean => !!(results[i]?.forfeited || results[i]?.resigned);
  const quitters = all.filter(quit);
  if (!rated || all.length < 2 || quitters.length === 0) return "";
  const behind = quitters.every((q) => all.every((i) => quit(i) || places[i]! < places[q]!) && places[q] !== 1);
  if (behind && (explained || quitters.every((q) => !results[q]!.forfeited))) return "";
  if (quit(seat)) return t("youQuit");

  const names = quitters.map((i) => playerName(seats[i]?.name)).join(t("listed"));
  if (seat < 0) return t("theyQuit", { names });
  const allied = (a: number, b: number): boolean => a === b || (!!seats[a]?.team && seats[a].team === seats[b]?.team);
  const sideQuit = (i: number): boolean => quitters.some((q) => allied(i, q));
  const { ratingBefore, ratingAfter = 0 } = results[seat] ?? {};
  const gained = ratingBefore !== undefined && ratingAfter > ratingBefore; // auto-play has finished the round for the teammate
  if (sideQuit(seat) && !gained) return t("teamQuit", { names });
  const onlySide = !sideQuit(seat) && all.every((i) => allied(i, seat) || sideQuit(i));
  return `${onlySide ? t("won") : standing(places, seat, seats)} · ${t("theyQuit", { names })}`;
}

/** The toast about a round that has ended after the player had left. */
export function announcement({ game, title, voided, places, seat, seats, seatResults }: RoundResult): string {
  const about = { game: (game !== "gomoku" && game !== "mahjong" && title) || nameOf(game) };
  if (voided) return t("resultVoided", about);
  const outcome = quitResult({ places, seat, seats, results: seatResults.map(seatResultOf) }) || standing(places, seat, seats);
  return [t("result", about), outcome].filter(Boolean).join(" · ");
}

// The protocol has no code for the server's own reasons, which share a field with an operator's.
const serverReasons = {
  "This version of the game is no longer available.": "gameWithdrawn",
  "The table could not be started because of a server failure.": "serverFailed",
  "the game exceeded a limit: ": "gameFailed",
  "The game has failed": "gameFailed",
} as const;

/** Why a round was voided: the server's reason in the page's language, or an operator's as written. */
export function voidReason({ reason = "", aborted }: { reason?: string; aborted?: boolean }): string {
  if (aborted) return ""; // "aborted" says it all
  const known = Object.entries(serverReasons).find(([start]) => reason.startsWith(start));
  return known ? t(known[1]) : reason;
}
