// A match in words.
import { seatResultOf } from "../../model/standings";
import { Match_State, type Match } from "../../proto/matches";
import { Ending, Out } from "../../proto/wire";
import { nameOf } from "../lobby/names.svelte";
import { quitResult, standing } from "../seats/outcome";
import { count, playerName, t as common } from "../texts";
import { t } from "./words";

export const isFinished = (m: Match): boolean => m.state === Match_State.FINISHED;

export const isPaused = (m: Match): boolean => m.state === Match_State.PAUSED && !m.out;

export const isYourTurn = (m: Match): boolean => m.state === Match_State.OPEN && m.yourTurn;

/** The other players, or only those at the given seats. */
export const names = (m: Match, seats = m.seats.map((_, seat) => seat)): string =>
  seats.filter((seat) => seat !== m.seat).map((seat) => playerName(m.seats[seat]?.name)).join(common("listed"));

const builtIn = [{ id: "gomoku", title: "Gomoku" }, { id: "mahjong", title: "Sichuan mahjong" }];

/** A game's name for players. The built-in games have translated ones. A notice may have only the title, and then game is "". */
export function gameName(game: string, title: string): string {
  const known = builtIn.find((g) => (game ? g.id === game : g.title === title));
  return known ? nameOf(known.id) : title || nameOf(game);
}

export function titleOf(m: Match): string {
  if (!m.game) return t("unknownGame", { id: String(m.id) });
  const game = gameName(m.game, m.title);
  return names(m) ? t("against", { game, names: names(m) }) : game;
}

/** Why the player is out of a match; "" = the player is not. */
export function outOf(out: Out): string {
  if (out === Out.UNSPECIFIED) return "";
  return t(out === Out.RESIGNED ? "outResigned" : out === Out.TIMEOUT ? "outTimeout" : "outFinished");
}

/** The score so far; "" in a match of one hand without points. */
export function scoreOf({ totals, seat, seats, hands }: Match): string {
  if (seats.length === 0 || (hands === 1 && totals.every((total) => total === 0n))) return "";
  const [own, other] = [totals[seat] ?? 0n, totals[1 - seat] ?? 0n];
  return seats.length === 2 ? t("score", { own: count(own), other: count(other) }) : t("ownScore", { score: count(own) });
}

/** The opponents' ratings, as far as they are known. */
export function ratingsOf(m: Match): string {
  const ratings = m.seats.filter(({ rating }, seat) => seat !== m.seat && rating > 0n).map(({ rating }) => count(rating));
  return ratings.length > 0 ? t("ratings", { n: ratings.length, ratings: ratings.join(" / ") }) : "";
}

/** A finished match's result, from the player's side. */
export function resultOf(m: Match): string {
  if (m.places[m.seat] === undefined) return t(m.aborted ? "aborted" : "voided");
  const quit = quitResult({ places: m.places, seat: m.seat, seats: m.seats, results: m.seatResults.map(seatResultOf) }, causeOf(m) !== "");
  if (quit) return quit;
  if (m.drawn && new Set(m.places).size === 1) return t("agreed");
  return [standing(m.places, m.seat, m.seats), causeOf(m)].filter(Boolean).join(" · ");
}

/** The resignation or timeout that has put the player out or has ended the match; "" = none. */
function causeOf(m: Match): string {
  if (m.out === Out.RESIGNED || m.out === Out.TIMEOUT) return outOf(m.out);
  if (m.lostOnTime.includes(m.seat)) return t("youTimedOut");
  if (m.lostOnTime.length > 0) return t("theyTimedOut", { name: names(m, m.lostOnTime) });
  const resigned = m.ending === Ending.RESIGNATION;
  if (!resigned && m.ending !== Ending.TIMEOUT) return "";
  // Only here is the loser certain to be the cause: a JSON game may let a seat win whose time has run out.
  const duel = m.seats.length === 2 && m.hands === 1 && m.places[0] !== m.places[1];
  const byLoser = duel && (resigned || m.game === "gomoku");
  if (!byLoser) return t(resigned ? "byResignation" : "byTimeout");
  if (m.places[m.seat] !== 1) return t(resigned ? "outResigned" : "youTimedOut");
  return t(resigned ? "theyResigned" : "theyTimedOut", { name: names(m) });
}
