// From what a table tells a seat to what a screen shows: pure, one push after another.
//
//	let state = sitDown(id, seat)
//	state = take(state, push, { at: localTimeOf(push.timeMs), late: false })
//
// After n events the state is that of a snapshot at n, but for what only who was there can know: the log,
// results, what was told of earlier deals. A push that no table would send throws Nonsense and changes nothing.

import { fromBinary } from "@bufbuild/protobuf";
import * as five from "../proto/gomoku";
import * as mj from "../proto/mahjong";
import {
  AutoPlayChanged_Reason, Code, Push_Kind, TableEventSchema, TableViewSchema,
  type DrawOffer, type HandEnded, type Opened, type PreviousHand as PreviousMessage, type Prompt, type Push, type Released, type RoundEnded, type SeatInfo,
  type Seating, type SeatStatus, type TableEvent, type TableView, type Turn as TurnMessage,
} from "../proto/wire";
import * as gomoku from "./gomoku";
import * as mahjong from "./mahjong";
import { endings, seatResultOf } from "./standings";
import type { DealRecord, Discarded, Happening, HandResult, LogLine, PreviousHand, Question, Seat, TableState, Turn } from "./state";

/** When a push happened. */
export interface When {
  at: number; // Date.now() of it
  late: boolean; // told after a reconnect
  replayed?: boolean; // see LogLine
}

const logLines = 400;
const keptHands = 16; // a table reveals no more seeds than that

const lateEnd = { delayed: Code.SETTLEMENT_DELAYED, endDelayed: true };

/** The seat of who only watches. */
export const nowhere = -1;

export function sitDown(id: bigint, seat: number): TableState {
  return {
    id, seat, game: "", rules: {}, stake: 1, hands: 0, reserveMs: 0, seats: [], hand: 0, dealer: 0, between: true, log: [],
    results: [], deals: [], revealed: [], waiting: false, moving: false, ended: false, voided: false, released: false,
  };
}

export function take(t: TableState, push: Push, when: When): TableState {
  if (push.kind === Push_Kind.SNAPSHOT) return shown(t, fromBinary(TableViewSchema, push.payload), when);
  if (push.kind !== Push_Kind.EVENT) return t;
  return heard(t, fromBinary(TableEventSchema, push.payload), push.number, when);
}

/** Takes one event, and whom the table waits for from then on. */
export function heard(t: TableState, e: TableEvent, number: bigint, when: When): TableState {
  t = happened(t, e, number, when);
  return e.turn ? { ...t, turn: waitsFor(e.turn, when.at) } : t;
}

const parse = (text: Uint8Array): unknown => JSON.parse(new TextDecoder().decode(text));

function opened(t: TableState, o: Opened): TableState {
  const rules: unknown = o.rules.length > 0 ? parse(o.rules) : {};
  return {
    ...t, game: o.game, rules: rules as TableState["rules"], hands: o.hands, stake: o.stake, reserveMs: o.reserveMs,
    untimed: o.reserveMs === 0 && o.limits.length > 0 && o.limits.every((l) => l.limitMs === 0),
    ...(o.match !== 0n && { match: o.match }), ...(o.json && { json: true }), ...(o.scoring && { scoring: o.scoring }),
    ...(o.title && { title: o.title }), ...(o.incrementMs > 0 && { incrementMs: o.incrementMs }), ...(o.waits && { waits: true }),
    ...(o.drawOffers && { drawOffers: true }), ...(o.aborts && { aborts: true }), ...(o.openEnded && { openEnded: true }),
    ...(o.chairs > 0 && { chairs: o.chairs, minSeats: o.minSeats }), ...(o.unwatched && { unwatched: true }),
    seats: o.seats.map(newSeat),
  };
}

function newSeat(s: SeatInfo, seat: number): Seat {
  return {
    seat, player: s.player, name: s.name, strength: s.strength, rating: Number(s.rating), here: s.player === 0n, ready: false, autoPlay: false,
    autoPlayWhy: AutoPlayChanged_Reason.REASON_UNSPECIFIED, total: 0, score: 0, ...(s.team > 0 && { team: s.team }), ...(s.chair > 0 && { chair: s.chair }),
  };
}

/** Takes the players of an open table. */
function withSeating(t: TableState, s: Seating): TableState {
  const seat = (info: SeatInfo, i: number): Seat => {
    const known = t.seats[i];
    const stays = !s.reseated && known?.player === info.player;
    return { ...(stays ? known : newSeat(info, i)), total: Number(s.totals[i] ?? 0n) };
  };
  return {
    ...t, seat: s.seat ?? nowhere, seats: s.seats.map(seat), tooFew: s.tooFew || undefined, moveOffered: s.moveOffered || undefined,
    bystanders: s.bystanders.flatMap(({ info, total, sitsOut }) =>
      (info ? [{ player: info.player, name: info.name, chair: info.chair, total: Number(total), sitsOut }] : [])),
  };
}

function seatingChanged(t: TableState, s: Seating, when: When): TableState {
  const before = t;
  t = withSeating(t, s);
  if (s.reseated) {
    t = logged(t, when, { kind: "reseated" });
    t = {
      ...t, log: t.log.slice(-1), view: undefined, mahjong: undefined, gomoku: undefined, lastDiscard: undefined, question: undefined, turn: undefined,
      drawOffer: undefined,
    };
  }
  return before.bystanders ? cameAndWent(before, t, when) : t; // the first Seating reports no arrivals
}

/** Logs the players who have come to an open table, or have left it, between two states. */
function cameAndWent(before: TableState, t: TableState, when: When): TableState {
  const present = ({ seats, bystanders = [] }: TableState) => [...seats.filter((s) => s.player !== 0n && !s.left), ...bystanders];
  const [old, now] = [present(before), present(t)];
  for (const [kind, these, others] of [["departed", old, now], ["arrived", now, old]] as const) {
    for (const { player, name } of these) if (!others.some((other) => other.player === player)) t = logged(t, when, { kind, player, name });
  }
  return t;
}

function withStatus(t: TableState, { seat, finished, left, sitsOut, moved }: SeatStatus): TableState {
  return seated(t, seat, { finished: finished || undefined, left: left || undefined, sitsOut: sitsOut || undefined, moved: moved || undefined });
}

function statusChanged(t: TableState, status: SeatStatus, when: When): TableState {
  const before = t;
  t = withStatus(t, status);
  if (status.left && status.seat === t.seat) t = { ...t, question: undefined };
  if (status.finished && !before.seats[status.seat]!.finished) t = logged(t, when, { kind: "finished", seat: status.seat });
  return t.chairs ? cameAndWent(before, t, when) : t;
}

const unseated = (r?: Released): Partial<TableState> => (r?.reason ? { unseated: r.reason, moveOffered: undefined } : {});

const agreed = (offer?: DrawOffer): number[] | undefined => (offer?.seats.length ? offer.seats : undefined);

function offerChanged(t: TableState, offer: DrawOffer, when: When): TableState {
  const offered = t.drawOffer ? undefined : offer.seats[0];
  t = { ...t, drawOffer: agreed(offer) };
  if (offer.declinedBy !== undefined) return logged(t, when, { kind: "draw-declined", seat: offer.declinedBy });
  return offered === undefined ? t : logged(t, when, { kind: "draw-offered", seat: offered });
}

function resultOf(t: TableState, { hand, scores, totals, game, drawn }: HandEnded): HandResult {
  return {
    hand, scores: scores.map(Number), totals: totals.map(Number), settled: false,
    mahjong: t.game === "mahjong" ? fromBinary(mj.SummarySchema, game) : undefined, ...(drawn && { drawn }), ...(t.chairs && { seats: t.seats }),
  };
}

function previousOf(t: TableState, { ended, view }: PreviousMessage): PreviousHand | undefined {
  if (!ended) return undefined;
  const previous: PreviousHand = resultOf(t, ended);
  if (view.length > 0 && t.json) previous.view = parse(view);
  if (view.length > 0 && t.game === "gomoku") previous.gomoku = fromBinary(five.ViewSchema, view);
  return previous;
}

function handStarted(t: TableState, hand: number, dealer: number): TableState {
  const last = t.results.at(-1);
  const previous = t.match && last?.hand === hand - 1 ? { ...last, view: t.view, gomoku: t.gomoku } : undefined;
  if (t.chairs) t = dealt(t, hand, () => ({ seat: t.seat }));
  return {
    ...t, hand, dealer, between: false, delayed: undefined, question: undefined, lastDiscard: undefined, drawn: undefined, previous, gapAfter: undefined,
    mahjong: undefined, gomoku: undefined, seats: t.seats.map((s) => ({ ...s, ready: false, score: 0 })), log: t.log.filter((l) => l.hand >= hand - 1),
  };
}

/** Closes the own prompt. In a match that means that the seat has moved, so the previous hand is no news any more. */
const unasked = (t: TableState): TableState => (t.question ? { ...t, question: undefined, previous: undefined } : t);

/** What an event of a table changes but for its turn. */
export function happened(t: TableState, e: TableEvent, number: bigint, when: When): TableState {
  const b = e.body;
  switch (b.case) {
    case "opened":
      return opened(t, b.value);
    case "handStarted":
      return handStarted(t, b.value.hand, b.value.dealer);
    case "seating":
      return seatingChanged(t, b.value, when);
    case "seatStatus":
      return statusChanged(t, b.value, when);
    case "drawOffer":
      return offerChanged(t, b.value, when);
    case "game":
      return played(t, b.value, when);
    case "prompt":
      return { ...t, question: asked(t, number, b.value, when.at) };
    case "closed":
      return t.question?.number === b.value.prompt ? unasked(t) : t;
    case "resigned": {
      const { seat } = b.value;
      t = seated(seat === t.seat ? { ...t, question: undefined } : t, seat, { resigned: true });
      return logged(t, when, { kind: "resigned", seat });
    }
    case "autoPlay": {
      const { seat, on, reason } = b.value;
      t = seated(t, seat, { autoPlay: on, autoPlayWhy: reason });
      return logged(t, when, { kind: "auto-play", seat, on, why: reason });
    }
    case "handEnded": {
      const result = resultOf(t, b.value);
      return {
        ...t, between: true, question: undefined, turn: undefined, results: [...t.results, result].slice(-keptHands),
        drawOffer: undefined, drawn: result.drawn, previous: undefined,
        seats: t.seats.map((s, i) => ({ ...s, total: result.totals[i] ?? s.total, score: 0 })),
      };
    }
    case "handSettled": {
      const hand = b.value.hand;
      t = { ...t, results: t.results.map((r) => (r.hand === hand ? { ...r, settled: true } : r)) };
      return logged(t, when, { kind: "settled", hand });
    }
    case "roundEnded":
      return roundEnded(t, b.value, when);
    case "paused":
      return { ...t, paused: b.value.over ? undefined : true };
    case "released":
      return { ...t, released: true, ...unseated(b.value) };
    case "committed": {
      const { hand, commitment, waitMs } = b.value;
      t = { ...t, committed: { hand, commitment, dealBy: when.at + waitMs } };
      // The first one counts: a later one for the same hand would be a table that has changed its mind.
      t = dealt(t, hand, (d) => (d.commitment ? {} : { commitment }));
      return logged(t, when, { kind: "committed" });
    }
    case "delayed":
      return logged({ ...t, delayed: b.value.code }, when, { kind: "delayed", code: b.value.code });
    case "endDelayed":
      return { ...t, ...lateEnd };
    case "seatChanged": {
      const { seat, here } = b.value;
      t = seated(here ? t : creditEnded(t, seat), seat, { here });
      return logged(t, when, { kind: "here", seat, here });
    }
    case "ready":
      return logged(seated(t, b.value.seat, { ready: true }), when, { kind: "ready", seat: b.value.seat, hand: b.value.hand });
    case "prolonged": {
      const { prompt, limitMs, reserveMs } = b.value;
      const time = until(when.at, limitMs, reserveMs);
      if (prompt === 0n) return t.turn ? { ...t, turn: { ...t.turn, since: when.at, ...time } } : t;
      return t.question?.number === prompt ? { ...t, question: { ...t.question, askedAt: when.at, ...time } } : t;
    }
  }
  return e.turn ? t : logged(t, when, { kind: "unknown" });
}

/** A time credit that runs out brings no new Turn: the table only reports the player as absent. */
function creditEnded(t: TableState, seat: number): TableState {
  if (!t.turn?.reconnecting?.includes(seat)) return t;
  const others = t.turn.reconnecting.filter((s) => s !== seat);
  return { ...t, turn: { ...t.turn, reconnecting: others.length > 0 ? others : undefined } };
}

function seated(t: TableState, at: number, how: Partial<Seat>): TableState {
  if (at >= t.seats.length) throw new mahjong.Nonsense(`no seat ${at}`);
  return { ...t, seats: t.seats.map((s, i) => (i === at ? { ...s, ...how } : s)) };
}

/** Adds to what is known of a deal. */
export function dealt(t: TableState, hand: number, how: (d: DealRecord) => Partial<DealRecord>): TableState {
  const known = t.deals.find((d) => d.hand === hand);
  if (known) return { ...t, deals: t.deals.map((d) => (d === known ? { ...d, ...how(d) } : d)) };
  const d = { hand, dealer: 0, direction: 0 };
  return { ...t, deals: [...t.deals.slice(-keptHands), { ...d, ...how(d) }] }; // and the next one, which may never be dealt
}

function logged(t: TableState, when: When, what: Happening, items: mj.Item[] = []): TableState {
  const id = (t.log.at(-1)?.id ?? 0) + 1;
  const line: LogLine = { id, ...when, hand: t.hand, what, items };
  return { ...t, log: [...(t.log.length < logLines ? t.log : t.log.slice(1 - logLines)), line] };
}

function until(at: number, limitMs: number, reserveMs: number): { deadline: number; reserveUntil: number } {
  if (limitMs === 0 && reserveMs === 0) return { deadline: 0, reserveUntil: 0 };
  return { deadline: at + limitMs, reserveUntil: at + limitMs + reserveMs };
}

function waitsFor(m: TurnMessage, at: number): Turn {
  const turn: Turn = { seats: m.seats, since: at, ...until(at, m.limitMs, m.reserveMs) };
  if (m.clocks.length > 0) turn.clocks = m.clocks.map(({ limitMs, reserveMs, running }) => ({ at, limitMs, reserveMs, running }));
  if (m.phaseMs > 0) turn.phaseEnds = at + m.phaseMs;
  if (m.reconnecting.length > 0) turn.reconnecting = m.reconnecting;
  return turn;
}

function asked({ game, json }: TableState, number: bigint, p: Prompt, at: number): Question {
  const q: Question = { number, askedAt: at, ...until(at, p.limitMs, p.reserveMs) };
  if (p.optional) q.optional = true;
  if (game === "mahjong") q.mahjong = fromBinary(mj.PromptSchema, p.game);
  if (game === "gomoku") q.gomoku = true;
  if (json) q.moves = (parse(p.game) as { moves?: unknown[] }).moves;
  return q;
}

/** What both the last event and a snapshot say about the end of a round. */
function outcome(t: TableState, { ending, places, unrated, unratedReason, lostOnTime, seatResults, drawn, aborted }: RoundEnded | TableView, view: Uint8Array): Partial<TableState> {
  return {
    ...(endings[ending] && { ending: endings[ending] }), ...(places.length > 0 && { places }), ...(unrated && { unrated }),
    ...(unratedReason && { unratedReason }), ...(lostOnTime.length > 0 && { lostOnTime }), ...(seatResults.length > 0 && { seatResults: seatResults.map(seatResultOf) }),
    ...(drawn && { drawn }), ...(aborted && { aborted }), ...(t.json && view.length > 0 && { finalView: parse(view) }),
  };
}

function roundEnded(t: TableState, r: RoundEnded, when: When): TableState {
  const totals = r.totals.map(Number);
  t = {
    ...t, ended: true, voided: r.voided, ...(r.reason && { reason: r.reason }), between: true, revealed: r.revealed, question: undefined, turn: undefined, delayed: undefined,
    endDelayed: undefined, drawOffer: undefined, drawn: undefined, previous: undefined, ...outcome(t, r, r.view), ...(r.voided && !t.between && { unfinished: true }),
    seats: t.seats.map((s, i) => ({ ...s, total: totals[i] ?? s.total, score: 0 })),
  };
  return logged(t, when, { kind: "ended", totals, voided: r.voided });
}

/** An event of the game. It ends the question, and the turn but for secret answers, of which the others do not learn. */
function played(t: TableState, payload: Uint8Array, when: When): TableState {
  if (t.json) return logged({ ...t, view: parse(payload) }, when, { kind: "view" }); // prompt and turn stay open
  if (t.game === "gomoku") {
    const event = fromBinary(five.EventSchema, payload);
    const view = gomoku.told(t.gomoku, event, t.rules["exact"] === true);
    return logged({ ...unasked(t), gomoku: view, turn: undefined }, when, { kind: "gomoku", event });
  }
  if (t.game !== "mahjong") return logged({ ...t, question: undefined, turn: undefined }, when, { kind: "unknown" });
  const event = fromBinary(mj.EventSchema, payload);
  const view = mahjong.told(t.mahjong, event, t.seat, t.rules);
  t = scored({ ...unasked(t), mahjong: view });
  if (event.body.case !== "answered") t.turn = undefined;
  t.lastDiscard = discard(t.lastDiscard, view, event);
  if (event.body.case === "deal") {
    const { dealer, hand: tiles } = event.body.value;
    t = dealt(t, t.hand, () => ({ dealer, tiles, events: [], gap: false }));
  } else if (t.deals.some((d) => d.hand === t.hand && d.events && !d.gap)) {
    t = dealt(t, t.hand, (d) => ({ events: [...d.events!, event] }));
  }
  if (event.body.case === "swapped") {
    const { direction } = event.body.value;
    t = dealt(t, t.hand, () => ({ direction }));
  }
  return logged(t, when, said(event), event.items);
}

/** Shows the scores of the hand with the stake, as the totals are. */
function scored(t: TableState): TableState {
  const of = (i: number) => (t.between ? 0 : Number(t.mahjong?.seats[i]?.score ?? 0n) * t.stake);
  if (t.seats.every((s, i) => s.score === of(i))) return t;
  return { ...t, seats: t.seats.map((s, i) => (s.score === of(i) ? s : { ...s, score: of(i) })) };
}

function discard(last: Discarded | undefined, v: mj.View, e: mj.Event): Discarded | undefined {
  if (e.body.case === "discard") return newest(v);
  if (!last || v.seats[last.seat]?.claimedBy[last.index] !== 0) return undefined;
  return last.open && e.body.case !== "answered" ? { ...last, open: false } : last;
}

/** The discard that may be claimed. */
function newest(v: mj.View): Discarded | undefined {
  const river = v.turn === undefined ? undefined : v.seats[v.turn]?.river;
  if (v.phase !== mj.View_Phase.CLAIM || !river?.length) return undefined;
  return { seat: v.turn!, tile: river.at(-1)!, index: river.length - 1, open: true };
}

/** An event as a line of the log. */
function said(e: mj.Event): Happening {
  const b = e.body;
  switch (b.case) {
    case "deal":
      return { kind: "dealt", dealer: b.value.dealer };
    case "answered":
      return { kind: "answered" };
    case "swapped":
      return { kind: "swapped", direction: b.value.direction, given: b.value.given, received: b.value.received };
    case "voids":
      return { kind: "voids", suits: b.value.suits };
    case "draw":
      return { kind: "drew", seat: b.value.seat, tile: b.value.tile, replacement: b.value.replacement, wall: b.value.wall };
    case "discard":
      return { kind: "discarded", seat: b.value.seat, tile: b.value.tile! };
    case "peng":
      return { kind: "peng", seat: b.value.seat, tile: b.value.meld!.kind!, from: b.value.meld!.from ?? 0 };
    case "buGangDeclared":
      return { kind: "declared", seat: b.value.seat, tile: b.value.tile ?? 0 };
    case "gang":
      return { kind: "gang", seat: b.value.seat, meld: b.value.meld! };
    case "win":
      return { kind: "won", win: b.value };
    case "left":
      return { kind: "left", seat: b.value.seat };
    case "handOver":
      return b.value.end ? { kind: "over", end: b.value.end } : { kind: "unknown" };
  }
  return { kind: "unknown", event: e };
}

/** The results after a snapshot: those that were known before, and the one that it reports. */
function resultsShown(t: TableState, known: HandResult[], { finished, roundEnded }: TableView): HandResult[] {
  const isOver = (r: HandResult): boolean => r.hand < t.hand || (r.hand === t.hand && t.between); // a restore can undo a result
  const results = known.filter(isOver).map((r) => (r.settled ? r : { ...r, settled: roundEnded, stale: !roundEnded }));
  if (!finished?.ended) return results;
  const last = { ...resultOf(t, finished.ended), settled: finished.settled };
  return [...results.filter((r) => r.hand !== last.hand), last].slice(-keptHands);
}

/** The log after a snapshot. Its lines name seats, so they are dropped if an open table has renumbered those. */
function logShown(t: TableState, old: TableState): Pick<TableState, "log" | "gapAfter"> {
  const sameSeats = old.seats.every((s, i) => s.player === t.seats[i]?.player);
  const log = sameSeats ? old.log : [];
  const missedNothing = t.hand === 0 || (old.hand === t.hand && old.between);
  return { log, gapAfter: missedNothing ? old.gapAfter : (log.at(-1)?.id ?? 0) };
}

/** Replaces the state with a snapshot. It keeps what only events report, such as the log and earlier results. */
export function shown(t: TableState, v: TableView, when: When): TableState {
  if (!v.opened) throw new mahjong.Nonsense("a view of no table");
  const old = t;
  t = opened(sitDown(t.id, t.seat === nowhere ? nowhere : v.seat), v.opened);
  if (v.seating) t = withSeating(t, v.seating);
  t = v.statuses.reduce(withStatus, t);
  t = {
    ...t, hand: v.hand, dealer: v.dealer, waiting: old.waiting, moving: old.moving,
    ...(v.paused && { paused: true }), ...(v.restoredUnixMs > 0n && { restoredAt: Number(v.restoredUnixMs) }),
    drawOffer: agreed(v.drawOffer), previous: v.previous && previousOf(t, v.previous), ...(old.places && { places: old.places }), ...outcome(t, v, v.finalView),
    deals: old.deals.map((d) => (d.events ? { ...d, gap: true } : d)),
    ended: v.roundEnded, voided: v.voided, ...(v.reason && { reason: v.reason }), released: v.released, ...unseated(v.release), revealed: v.revealed, delayed: v.delayed?.code,
    ...(v.endDelayed && lateEnd),
    seats: t.seats.map((s, i) => ({
      ...s, total: Number(v.totals[i] ?? s.total), autoPlay: v.autoPlay[i] ?? false, here: v.here[i] ?? true, ready: v.ready[i] ?? false,
      ...(v.resigned[i] && { resigned: true }),
      autoPlayWhy: v.autoPlay[i] && old.seats[i]?.autoPlay ? old.seats[i].autoPlayWhy : AutoPlayChanged_Reason.REASON_UNSPECIFIED,
    })),
  };
  if (v.committed) {
    const { hand, commitment, waitMs } = v.committed;
    t.committed = { hand, commitment, dealBy: when.at + waitMs };
    if (hand > v.hand) t = dealt(t, hand, (d) => (d.commitment ? {} : { commitment })); // else it was told after the deal, for all one knows
  }
  // A hand that the table has cut short, as for a draw by agreement, does not show its end in the game's view.
  t.between = v.hand === 0 || v.roundEnded || v.finished !== undefined || (v.committed?.hand ?? 0) > v.hand;
  if (v.game.length > 0 && t.game === "mahjong") {
    t.mahjong = fromBinary(mj.ViewSchema, v.game);
    t.between ||= t.mahjong.phase === mj.View_Phase.END;
    t.lastDiscard = newest(t.mahjong);
    t = scored(t);
  } else if (v.game.length > 0 && t.game === "gomoku") {
    t.gomoku = fromBinary(five.ViewSchema, v.game);
    t.between ||= t.gomoku.over !== undefined;
  } else if (v.game.length > 0 && t.json) {
    t.view = parse(v.game);
  }
  t = { ...t, ...logShown(t, old), results: resultsShown(t, old.results, v) };
  const isComplete = v.hand === 0 || v.finished !== undefined || t.results.at(-1)?.hand === v.hand;
  if (v.voided && !isComplete) t.unfinished = true;
  if (v.prompt?.prompt) t.question = asked(t, v.prompt.number, v.prompt.prompt, when.at);
  if (v.turn) t.turn = waitsFor(v.turn, when.at);
  return t;
}

/** What the notices Waiting and Moving say. */
export function paused(t: TableState, how: { waiting?: boolean; moving?: boolean }): TableState {
  return { ...t, ...how };
}

