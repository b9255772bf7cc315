// The sentences about a result, from the side of the player or spectator that reads them.
import { placeOf } from "../../model/standings";
import type { Ending, SeatResult, TableState } from "../../model/state";
import { Over_Reason, type Over } from "../../proto/gomoku";
import type { HandLine, Room } from "../../proto/wire";
import { quitResult, standing } from "../seats/outcome";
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
  if (table.ended && (!onlyHand || withQuitters(table))) return roundResult(table).join(" · ");
  if (table.drawn && table.between) return seats("drawn");
  return over ? gomokuResult(over, sitters(table)) : "";
}

/** How the last of a gomoku round's several hands has ended, which the round's result does not say; "" = there is nothing to add. */
export function lastGameResult(table: TableState): string {
  const over = table.gomoku?.over;
  if (!over || !table.ended || table.voided || table.hands === 1) return "";
  return t("lastGame", { result: gomokuResult(over, sitters(table)) });
}

/** What a table without a hand to show waits for. */
export const awaitsDeal = ({ hand, tooFew }: TableState): "sitting" | "nextHandSoon" => (hand === 0 || tooFew ? "sitting" : "nextHandSoon");

/** Who has won a round, and what has ended it early; nothing for a voided round. */
export function roundResult(table: TableState): string[] {
  if (table.voided) return [];
  const quit = withQuitters(table);
  if (quit) return [quit];
  const places = table.seats.map(({ seat }) => placeOf(table, seat));
  const level = new Set(places).size === 1;
  if (table.drawn && level) return [seats("drawn")];
  const winners = sitters(table).filter(({ seat }) => places[seat] === 1);
  const watching = table.seat < 0 && !level;
  const outcome = watching ? t("othersWon", { names: winners.map(subject).join(t("listed")) }) : standing(places, table.seat, table.seats);
  return [outcome, table.drawn ? t("lastHandDrawn", {}, table.game) : earlyEnd(table)].filter(Boolean);
}

function withQuitters(table: TableState): string {
  const places = table.seats.map(({ seat }) => placeOf(table, seat));
  return quitResult({ places, seat: table.seat, seats: table.seats, results: table.seatResults ?? [] }, earlyEnd(table) !== "");
}

/** How a seat's player has taken part in an ended round. A voided round blames no player. */
export function conductOf(table: TableState, seat: number): { result: SeatResult; lostOnTime?: boolean } {
  if (table.voided) return { result: {} };
  return { result: { resigned: table.seats[seat]?.resigned, ...table.seatResults?.[seat] }, lostOnTime: table.lostOnTime?.includes(seat) };
}

/** What a confirmation of Resign says about the rating; "" = none is at stake. A table reports that only at its end, so the warning is conditional. */
export function ratingAtStake({ id, untimed, unrated, chairs }: TableState, room?: Room): string {
  const isPrivate = room?.table === id && !room.play?.queue;
  return untimed || unrated || chairs || isPrivate ? "" : t("resignIfRated");
}

/** What the notice about auto-play says. A room's table need not report that it is unrated, so the warning is conditional. */
export function autoPlaySays({ untimed, unrated, chairs }: TableState): string {
  return t(untimed || unrated || chairs ? "autoOnSays" : "autoOnRated");
}

export const mostReplays = 16; // at a live table, whose round may have hundreds of hands

/** The hands of an ended round that the player can replay. At an open table only history, the player's newest hands, lists them all. */
export function replayedHands(table: TableState, player: bigint | undefined, history: readonly Pick<HandLine, "table" | "hand">[]): number[] {
  const all = Array.from({ length: table.hand - (table.unfinished ? 1 : 0) }, (_, i) => i + 1);
  if (table.match) return all;
  const seen = (hand: number): boolean => table.results.some((r) => r.hand === hand && r.seats?.some((s) => s.player === player));
  const stored = (hand: number): boolean => history.some((line) => line.table === table.id && line.hand === hand);
  return all.filter((hand) => !table.chairs || seen(hand) || stored(hand)).slice(-mostReplays);
}

/** The sentence about a round that has changed no rating. */
export function whyUnrated({ unratedReason }: TableState): string {
  if (unratedReason === "bots") return t("unratedBots");
  return t(unratedReason === "idle" ? "unratedIdle" : "unrated");
}

/** The resignation or timeout that has ended a round; "" = none. */
function earlyEnd(table: TableState): string {
  const late = table.lostOnTime ?? [];
  const conceded = table.ending === "resignation" && table.seats.some(({ seat, resigned }) => resigned && !late.includes(seat));
  if (late.length > 0 && !conceded) return late.length > 1 ? t("ending_timeout") : t("endingBy_timeout", { name: subject(sitters(table)[late[0]!]) });
  const forfeit = forfeitOf(table.gomoku?.over);
  // To the table, resigning a hand of gomoku is a move like any other.
  const ending = table.hands === 1 && forfeit ? forfeit.ending : table.ending;
  if (ending !== "timeout" && ending !== "resignation") return "";
  const by = (seat: number): string => t(`endingBy_${ending}`, { name: subject(sitters(table)[seat]) });
  const out = table.seats.filter((seat) => seat.resigned);
  if (out.length === 0 && forfeit?.ending === ending) return by(forfeit.seat);
  // Among more players, the seat that is out may have resigned long before another's time ran out.
  const certain = ending === "resignation" || table.seats.length === 2;
  return out.length === 1 && certain ? by(out[0]!.seat) : t(`ending_${ending}`);
}

/** The seat that has lost a hand of gomoku by resignation or on time. */
function forfeitOf(over: Over | undefined): { seat: number; ending: Ending } | undefined {
  if (over?.winner === undefined || over.reason === Over_Reason.ROW) return undefined;
  return { seat: 1 - over.winner, ending: over.reason === Over_Reason.TIMED_OUT ? "timeout" : "resignation" };
}
