import type { Ticket } from "../../net/client";
import { texts } from "../texts";
import { en } from "./en";
import { zh } from "./zh";

export const t = texts(en, zh);

/** Says that the ticket waits for an earlier table, or for capacity and where in line; "" = it does not. */
export function delayText(ticket: Ticket | undefined): string {
  if (ticket?.progress?.unsettled) return t("unsettled");
  return ticket?.progress?.full ? t("full", { place: ticket.progress.place }) : "";
}
