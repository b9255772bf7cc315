// Open tables, offers and long rounds.
import { create, type MessageInitShape } from "@bufbuild/protobuf";
import { expect, test } from "vitest";
import { HandEventSchema, HandInfoSchema } from "../proto/replay";
import { TableEventSchema, TableViewSchema } from "../proto/wire";
import { commitment, verify } from "./fair";
import { mayAbort, mayAcceptDraw, mayLeave, mayOfferDraw, sitsOut } from "./offers";
import { moments } from "./replay";
import type { TableState } from "./state";
import { dealt, heard, nowhere, shown, sitDown } from "./table";

type Body = MessageInitShape<typeof TableEventSchema>["body"];

const when = { at: 0, late: false };
const json = (value: unknown) => new TextEncoder().encode(JSON.stringify(value));
const after = (t: TableState, ...bodies: Body[]) => bodies.reduce((t, body) => heard(t, create(TableEventSchema, { body }), 1n, when), t);
const snapshot = (view: MessageInitShape<typeof TableViewSchema>) => shown(sitDown(9n, 0), create(TableViewSchema, view), when);
const [ann, bo, cy] = [{ player: 1n, name: "Ann", chair: 1 }, { player: 2n, name: "Bo", chair: 2 }, { player: 3n, name: "Cy", chair: 3 }];
const open = { game: "poker", json: true, chairs: 3, minSeats: 2 };
const duel = { game: "draughts", json: true, seats: [ann, bo], drawOffers: true, aborts: true };

test("a newcomer watches, is dealt in, and inherits nothing by seat", () => {
  let t = snapshot({ opened: open, hand: 4, game: json("public"), autoPlay: [true, false], seating: { seats: [ann, bo], totals: [5n, -5n], bystanders: [{ info: cy }] } });
  expect(t).toMatchObject({ seat: nowhere, view: "public", seats: [{ total: 5, autoPlay: true }, { total: -5 }], bystanders: [{ name: "Cy", chair: 3 }] });
  t = after(t, { case: "seatStatus", value: { seat: 0, left: true } }, { case: "handEnded", value: { hand: 4, totals: [6n, -6n] } });
  expect(t.log.map((l) => l.what)).toEqual([{ kind: "departed", player: 1n, name: "Ann" }]);
  t = after(t, { case: "seating", value: { seats: [bo, cy], totals: [-6n, 0n], seat: 1, reseated: true } });
  expect([t.seat, t.view, t.bystanders, t.log.map((l) => [l.id, l.what.kind])]).toEqual([1, undefined, [], [[2, "reseated"]]]);
  expect(t.seats.map(({ name, total, autoPlay, left }) => [name, total, autoPlay, left])).toEqual([["Bo", -6, false, undefined], ["Cy", 0, false, undefined]]);
  expect(t.results[0]!.seats!.map((s) => s.name)).toEqual(["Ann", "Bo"]);

  t = after(t, { case: "seatStatus", value: { seat: 1, sitsOut: true } }, { case: "seating", value: { seats: [bo, cy], seat: 1, bystanders: [{ info: ann }], tooFew: true } });
  expect([sitsOut(t, 3n), sitsOut(t, 1n), t.tooFew, mayLeave(t), t.log.at(-1)!.what]).toEqual([true, false, true, true, { kind: "arrived", player: 1n, name: "Ann" }]);
});

test("a long round keeps 16 hands, and verifies each by its own seat", async () => {
  let t = after(sitDown(9n, 0), { case: "opened", value: open });
  const seed = new Uint8Array(32);
  const nonce = (hand: number) => Uint8Array.of(hand);
  const seatIn = (hand: number) => [0, 1, undefined][hand % 3];
  for (let hand = 1; hand <= 41; hand++) {
    t = after(t, { case: "committed", value: { hand, commitment: await commitment(seed, 9n, hand) } });
    t = dealt(t, hand, () => ({ nonce: nonce(hand) }));
    if (hand === 41) break;
    t = after(t, { case: "seating", value: { seats: [ann, bo], seat: seatIn(hand), reseated: true } }, { case: "handStarted", value: { hand } }, { case: "handEnded", value: { hand } });
  }
  expect([t.results.length, t.deals.length]).toEqual([16, 17]);
  const hands = Array.from({ length: 16 }, (_, i) => 25 + i);
  const ended = (seatOf: typeof seatIn) => after(t, {
    case: "roundEnded", value: { revealed: hands.map((hand) => ({ hand, seed, nonces: [0, 1].map((seat) => nonce(seat === seatOf(hand) ? hand : 0)) })) },
  });
  expect((await verify(ended(seatIn))).map((v) => [v.committed, v.mixed, v.wrong])).toEqual(hands.map((hand) => [true, seatIn(hand) !== undefined, undefined]));
  expect((await verify(ended(() => 0))).filter((v) => v.wrong === "nonce").map((v) => v.hand)).toEqual(hands.filter((hand) => seatIn(hand) === 1));
});

test("an offer leaves the prompt open, and ends with the hand", () => {
  let t = after(sitDown(9n, 0), { case: "opened", value: duel }, { case: "handStarted", value: { hand: 1 } }, { case: "prompt", value: { game: json({}) } });
  const may = () => [mayOfferDraw(t), mayAcceptDraw(t), mayAbort(t), mayLeave(t)];
  expect(may()).toEqual([true, false, true, false]);
  t = after(t, { case: "seatStatus", value: { seat: 0, moved: true } }, { case: "drawOffer", value: { seats: [1] } });
  expect([may(), t.question?.number]).toEqual([[false, true, false, false], 1n]);
  expect(snapshot({ opened: duel, hand: 1, statuses: [{ seat: 0, moved: true }], drawOffer: { seats: [1] } })).toMatchObject({ drawOffer: [1], seats: [{ moved: true }, {}] });
  t = after(t, { case: "drawOffer", value: { declinedBy: 0 } }, { case: "drawOffer", value: { seats: [0] } });
  expect(t.log.map((l) => l.what)).toEqual([{ kind: "draw-offered", seat: 1 }, { kind: "draw-declined", seat: 0 }, { kind: "draw-offered", seat: 0 }]);
  t = after(t, { case: "handEnded", value: { hand: 1, drawn: true } });
  expect([t.drawOffer, t.drawn, after(t, { case: "handStarted", value: { hand: 2 } }).drawn]).toEqual([undefined, true, undefined]);
  expect(mayLeave(after(t, { case: "seatStatus", value: { seat: 0, finished: true } }))).toBe(true);
});

test("a match shows the previous hand until the seat has moved", () => {
  const opened = { ...duel, match: 9n };
  const ended = { hand: 1, scores: [1n, -1n] };
  const byEvents = after(sitDown(9n, 0), { case: "opened", value: opened }, { case: "game", value: json("end") }, { case: "handEnded", value: ended },
    { case: "handStarted", value: { hand: 2 } }, { case: "game", value: json("deal") }, { case: "prompt", value: { game: json({}) } });
  for (const t of [byEvents, snapshot({ opened, hand: 2, previous: { ended, view: json("end") }, prompt: { number: 1n, prompt: { game: json({}) } } })]) {
    expect(t.previous).toMatchObject({ hand: 1, scores: [1, -1], view: "end" });
    expect(after(t, { case: "closed", value: { prompt: 1n } }).previous).toBeUndefined();
  }
});

test("a replay of the own seat shows that seat's view throughout", () => {
  const hand = create(HandInfoSchema, { opened: duel, hand: 1, seat: 2, partial: true });
  const all = moments(hand, [create(HandEventSchema, { told: [{ seats: [1], game: json("own") }] })]);
  expect(all[0]!.seats.map((t) => [t.seat, t.view])).toEqual([[1, "own"], [1, "own"]]);
});
