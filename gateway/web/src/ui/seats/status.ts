// What a table says about the player's own seat, about draw offers and about time credits.
import { sitsOut } from "../../model/offers";
import type { TableState } from "../../model/state";
import { playerName } from "../texts";
import { t } from "./words";

export const unseated: Record<string, "youWereAbsent" | "youTimedOut" | "youWereRemoved"> = { absent: "youWereAbsent", timeout: "youTimedOut", removed: "youWereRemoved" };

/** Why the player is not playing as usual; "" = nothing to say. */
export function seatStatus(table: TableState, player: bigint): string {
  const own = table.seats[table.seat];
  if (table.ended) return "";
  if (!table.chairs) return own?.finished ? t("youFinished") : "";
  if (own?.finished) return t("youBust");
  if (table.released) return t(unseated[table.unseated ?? ""] ?? "youLeft");
  if (sitsOut(table, player)) return t(own && !table.between ? "youWillSitOut" : "youSitOut", {}, table.game);
  if (table.tooFew) return t(table.moveOffered ? "moveOffered" : "tooFew");
  return own ? "" : t("youJoin", {}, table.game);
}

/** Which other players have a time credit; "" = none. A returning player also receives the turns that listed its own seat. */
export function creditStatus(table: TableState): string {
  const names = (table.turn?.reconnecting ?? []).filter((seat) => seat !== table.seat).map((seat) => playerName(table.seats[seat]?.name));
  return names.length > 0 ? t("reconnecting", { names: names.join(t("listed")), n: names.length }) : "";
}

/** What the table's wait for the database delays; "" = it does not wait. */
export function delayStatus(table: TableState): string {
  if (table.endDelayed) return t("endDelayed");
  return table.delayed ? t("delayed") : "";
}

/** The open draw offer, or its refusal if nothing has happened since; "" = neither. */
export function drawStatus(table: TableState): string {
  const nameOf = (seat: number | undefined): string => playerName(table.seats[seat ?? -1]?.name);
  if (table.drawOffer) return table.drawOffer.includes(table.seat) ? t("youOffered") : t("drawOffered", { name: nameOf(table.drawOffer[0]) });
  const line = table.log.at(-1);
  const last = line?.id === table.gapAfter ? undefined : line?.what;
  const declined = last?.kind === "draw-declined" && last.seat !== table.seat && !table.between;
  const offer = table.log.findLast(({ what }) => what.kind === "draw-offered")?.what;
  return declined && offer?.kind === "draw-offered" && offer.seat === table.seat ? t("drawDeclined", { name: nameOf(last.seat) }) : "";
}
