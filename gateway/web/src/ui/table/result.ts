// The sentences about a result, from the side of the player or spectator that reads them.
import { placeOf } from "../../model/standings";
import type { TableState } from "../../model/state";
import { Over_Reason, type Over } from "../../proto/gomoku";
import { standing } from "../seats/outcome";
import { t as seats } from "../seats/words";
import { sitters, type Sitter } from "./seat";
import { t } from "./words";

const subject = (sitter: Sitter | undefined): string => (sitter?.own ? t("youSubject") : (sitter?.name ?? ""));

/** How a hand of gomoku has ended. */
export function gomokuResult({ reason, winner }: Over, people: readonly Sitter[]): string {
  if (winner === undefined) return t("draw");
  const names = { winner: subject(people[winner]), loser: subject(people[1 - winner]) };
  if (reason === Over_Reason.RESIGNED) return t("wonResigned", names);
  return t(reason === Over_Reason.TIMED_OUT ? "wonTime" : "wonRow", names);
}

/** The result that stands beside a gomoku board. After the round it is the round's, which the last hand's may contradict. */
export function boardResult(table: TableState): string {
  const over = table.gomoku?.over;
  const onlyHand = table.hands === 1 && over !== undefined;
  if (table.ended && !onlyHand) return roundResult(table).join(" · ");
  if (table.drawn && table.between) return seats("drawn");
  return over ? gomokuResult(over, sitters(table)) : "";
}

/** Who has won a round, and what has ended it early; nothing for a voided round. */
export function roundResult(table: TableState): string[] {
  if (table.voided) return [];
  const places = table.seats.map(({ seat }) => placeOf(table, seat));
  const level = new Set(places).size === 1;
  if (table.drawn && level) return [seats("drawn")];
  const winners = sitters(table).filter(({ seat }) => places[seat] === 1);
  const watching = table.seat < 0 && !level;
  const outcome = watching ? t("othersWon", { names: winners.map(subject).join(t("listed")) }) : standing(places, table.seat, table.seats);
  return [outcome, table.drawn ? t("lastHandDrawn") : earlyEnd(table)].filter(Boolean);
}

function earlyEnd(table: TableState): string {
  const { ending } = table;
  if (ending !== "timeout" && ending !== "resignation") return "";
  const seat = endedBy(table);
  return seat === undefined ? t(`ending_${ending}`) : t(`endingBy_${ending}`, { name: subject(sitters(table)[seat]) });
}

/** The seat whose resignation or timeout has ended the round, if the table's state tells. */
function endedBy(table: TableState): number | undefined {
  const out = table.seats.filter((seat) => seat.resigned);
  // Among more players, the seat that is out may have resigned long before another's time ran out.
  const certain = table.ending === "resignation" || table.seats.length === 2;
  if (out.length > 0) return out.length === 1 && certain ? out[0]!.seat : undefined;
  const over = table.gomoku?.over;
  const reason = table.ending === "timeout" ? Over_Reason.TIMED_OUT : Over_Reason.RESIGNED;
  return over?.reason === reason && over.winner !== undefined ? 1 - over.winner : undefined;
}
