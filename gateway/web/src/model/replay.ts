// A finished hand as a list of moments. In each, every seat has the state that it had at the table, so what a screen shows of a seat then is
// what its player saw; all of them together are the open hands.

import { create, type MessageInitShape } from "@bufbuild/protobuf";
import { TableEventSchema } from "../proto/wire";
import type { HandEvent, HandInfo, SeatsTold } from "../proto/replay";
import type { LogLine, TableState } from "./state";
import { happened, sitDown } from "./table";

export interface Moment {
  at: number; // ms since the deal
  step: number; // see HandEvent
  seats: readonly TableState[]; // by seat
  line: LogLine; // what has just happened, as who knows most of it was told
  by?: number; // the seat that did it
}

/** Calls are what interrupts the round of draws and discards. */
export type Call = "peng" | "gang" | "won";

/** A partial hand has only the events of hand.seat, so every seat of a moment then has that seat's state. */
export function moments(hand: HandInfo, events: readonly HandEvent[]): Moment[] {
  const opened = hand.opened!;
  const viewers = opened.seats.map((_, seat) => (hand.partial ? hand.seat - 1 : seat));
  const tell = (t: TableState, body: MessageInitShape<typeof TableEventSchema>["body"], at: number) =>
    happened(t, create(TableEventSchema, { body }), 0n, { at, late: false });
  let seats = viewers.map((own) => {
    let t = tell(sitDown(hand.table, own), { case: "opened", value: opened }, 0);
    t = tell(t, { case: "handStarted", value: { hand: hand.hand, dealer: hand.dealer } }, 0);
    return { ...t, seats: t.seats.map((s) => ({ ...s, here: true })) };
  });
  const all: Moment[] = [];
  const views: (SeatsTold | undefined)[][] = []; // of a JSON game, by moment and seat
  for (const e of joined(events)) {
    if (e.autoPlay) {
      const { autoPlay } = e;
      seats = seats.map((t) => tell(t, { case: "autoPlay", value: autoPlay }, e.atMs));
      continue;
    }
    // Who alone is told something knows most of it.
    const knows = e.told.toSorted((a, b) => (a.seats.length || 99) - (b.seats.length || 99))[0]?.seats[0] ?? 0;
    const versions = viewers.map((seat) => e.told.find((told) => told.seats.length === 0 || told.seats.includes(seat)));
    seats = seats.map((t, i) => {
      const told = versions[i];
      return told ? tell(t, { case: "game", value: opened.json ? emptyView : told.game }, e.atMs) : t;
    });
    if (opened.json) views.push(versions.map((told, i) => told ?? views.at(-1)?.[i]));
    const line = seats[knows]!.log.at(-1)!;
    all.push({ at: e.atMs, step: e.step, seats, line, by: actor(line, knows) });
  }
  const last = all.at(-1);
  if (last) {
    const scores = hand.scores;
    const ended = { hand: hand.hand, scores, totals: scores, game: hand.summary };
    last.seats = last.seats.map((t) => tell(t, { case: "handEnded", value: ended }, last.at));
  }
  views.forEach((versions, at) => (all[at]!.seats = all[at]!.seats.map((t, i) => withView(t, versions[i]))));
  return all;
}

const emptyView = new TextEncoder().encode("{}");

/** Parses a JSON game's view only when it is read, because those of a long hand do not fit in memory together. */
function withView(t: TableState, told: SeatsTold | undefined): TableState {
  if (!told) return t;
  return {
    ...t,
    get view(): unknown {
      return JSON.parse(new TextDecoder().decode(told.game)) as unknown;
    },
  };
}

/** Rejoins the large events that the node has split by seat, and drops empty ones. */
function joined(events: readonly HandEvent[]): HandEvent[] {
  const all: HandEvent[] = [];
  for (const e of events) {
    const [last, told] = [all.at(-1), e.told[0]];
    const others = ({ seats }: SeatsTold): boolean => seats.length > 0 && !seats.some((seat) => told!.seats.includes(seat));
    if (told?.delta && told.seats.length > 0 && e.told.length === 1 && last?.step === e.step && !last.autoPlay && last.told.every(others)) {
      all[all.length - 1] = { ...last, told: [...last.told, told] };
    } else if (told || e.autoPlay) all.push(e);
  }
  return all;
}

function actor({ what }: LogLine, knows: number): number | undefined {
  if (what.kind === "answered") return knows;
  if (what.kind === "won") return what.win.seat;
  if (what.kind === "gomoku") return what.event.body.case === "placed" ? what.event.body.value.seat : undefined;
  return "seat" in what ? what.seat : undefined;
}

export function call({ line: { what } }: Moment): Call | undefined {
  return what.kind === "peng" || what.kind === "gang" || what.kind === "won" ? what.kind : undefined;
}

/** By moment, what a seat has won or lost in the hand so far, with the table's stake. */
export function points(all: readonly Moment[], seat: number): number[] {
  return all.map(({ seats }) => {
    const s = seats[seat]!.seats[seat]!;
    return s.total + s.score;
  });
}
