// What the table shows of a seat, by the state that the client keeps.
import { createContext } from "svelte";
import type { Meld, SeatView, Win } from "../../proto/mahjong";
import { Meld_Type, Win_How } from "../../proto/mahjong";
import type { TableState } from "../../model/state";
import { playerName } from "../texts";
import { t, tileName } from "./words";

/** Who taps a plate asks who sits there; the table answers. */
export const [asker, onAsk] = createContext<(seat: number) => void>();

/** Sitter is a seat's plate. */
export interface Sitter {
  seat: number;
  player: bigint;
  name: string;
  own?: boolean; // it is the seat of the player at this page
  whom: string; // the name within a sentence
  score: number; // of the round, the hand that is being played included
  dealer: boolean;
  void?: number;
  won: number; // in which place; 0 = not yet, -1 = not known in which
  state: string;
}

/** Laid is an open meld. */
export interface Laid {
  kind?: number; // absent: nobody may know
  size: 3 | 4;
  concealed: boolean; // only its fourth tile is shown, if any
  says: string;
}

export function laid(melds: readonly Meld[]): Laid[] {
  return melds.map((meld) => {
    const tile = meld.kind === undefined ? "" : tileName(meld.kind);
    const size = meld.type === Meld_Type.PENG ? 3 : 4;
    const says = tile === "" ? t("hiddenGang") : t(size === 3 ? "peng" : "gang", { tile });
    return { kind: meld.kind, size, concealed: meld.type === Meld_Type.AN_GANG, says };
  });
}

/** The seats that have won this hand, in order. Before its result, only the wins since the last snapshot are known to be in order. */
function knownWinners(table: TableState): number[] {
  const summary = table.results.find((r) => r.hand === table.hand)?.mahjong;
  if (summary?.wins.length) return summary.wins.map((win) => win.seat);
  const lines = table.log.filter(({ id, hand }) => hand === table.hand && id > (table.gapAfter ?? 0));
  const winners = lines.flatMap(({ what }) => (what.kind === "won" ? [what.win.seat] : []));
  // A seat that can win repeatedly may have had its first win in the gap.
  return winners.filter((seat) => table.mahjong?.seats[seat]?.wins.length === winners.filter((other) => other === seat).length);
}

/** The order in which the seats have won this hand: 1 for the first, 0 without a win, and -1 if this page cannot know. */
export function places(table: TableState): number[] {
  const won = (table.mahjong?.seats ?? []).map((seat) => seat.wins.length > 0);
  const seen = new Set(knownWinners(table));
  const before = won.filter((w, seat) => w && !seen.has(seat)).length;
  return won.map((w, seat) => {
    if (!w) return 0;
    if (seen.has(seat)) return before + [...seen].indexOf(seat) + 1;
    return before === 1 ? 1 : -1;
  });
}

export function sitters(table: TableState): Sitter[] {
  const view = table.mahjong;
  const won = places(table);
  return table.seats.map((seat) => {
    const name = playerName(seat.name);
    const shown = view?.seats[seat.seat];
    let state = "";
    if (shown?.out && won[seat.seat] === 0) state = t("out");
    else if (seat.resigned) state = t(table.lostOnTime?.includes(seat.seat) ? "outOfTime" : "hasResigned");
    else if (seat.left) state = t("hasLeft");
    else if (seat.finished) state = t("isOut");
    else if (!seat.here && !table.match) state = seat.autoPlay ? t("awayAuto") : t("away");
    else if (seat.autoPlay) state = t("auto");
    return {
      seat: seat.seat,
      player: seat.player === 0n ? BigInt(seat.seat + 1) * 7n : seat.player,
      name: seat.seat === table.seat ? t("you") : name,
      own: seat.seat === table.seat,
      whom: seat.seat === table.seat ? t("whomYou") : name,
      score: seat.total + seat.score,
      dealer: table.game === "mahjong" && table.hand > 0 && table.dealer === seat.seat,
      void: shown?.void ?? (seat.seat === table.seat ? view?.void : undefined),
      won: won[seat.seat] ?? 0,
      state,
    };
  });
}

/** Won is a tile that a seat has won with, and how often. */
export interface Won {
  kind: number;
  times: number;
}

export function winTiles(wins: readonly Win[]): Won[] {
  const times = new Map<number, number>();
  for (const { tile } of wins) if (tile !== undefined) times.set(tile, (times.get(tile) ?? 0) + 1);
  return [...times].map(([kind, n]) => ({ kind, times: n }));
}

/** heldBack is the number of tiles that lie hidden: a self-drawn tile that ended the hand is shown beside them. */
export function heldBack(seat: SeatView): number {
  const drawn = seat.out && !seat.locked && seat.wins.some((win) => win.how === Win_How.ZIMO);
  return seat.concealed - (drawn ? 1 : 0);
}
