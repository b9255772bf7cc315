// A match in words.
import { Match_State, type Match } from "../../proto/matches";
import { Ending } from "../../proto/wire";
import { nameOf } from "../lobby/names.svelte";
import { t as common } from "../texts";
import { t } from "./words";

export const isFinished = (m: Match): boolean => m.state === Match_State.FINISHED;

export const isYourTurn = (m: Match): boolean => m.state === Match_State.OPEN && m.yourTurn;

/** The other players, or only those at the given seats. */
export const names = (m: Match, seats = m.seats.map((_, seat) => seat)): string =>
  seats.flatMap((seat) => (seat === m.seat ? [] : (m.seats[seat]?.name ?? []))).join(common("listed"));

export function titleOf(m: Match): string {
  if (!m.game) return t("unknownGame", { id: String(m.id) });
  const game = (!["gomoku", "mahjong"].includes(m.game) && m.title) || nameOf(m.game);
  return names(m) ? t("against", { game, names: names(m) }) : game;
}

export function resultOf({ places, seat, seats, ending }: Match): string {
  const place = places[seat];
  if (place === undefined) return t("voided");
  const kinds = new Set(places).size;
  const result = kinds === 1 && seats.length > 1 ? t("draw") : place === 1 ? t("won") : kinds === 2 ? t("lost") : t("placed", { place, seats: seats.length });
  return ending === Ending.TIMEOUT ? `${result} · ${t("byTimeout")}` : ending === Ending.RESIGNATION ? `${result} · ${t("byResignation")}` : result;
}
