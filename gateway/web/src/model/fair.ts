// Whether a deal was fixed before the players could influence it, and whether they did: what a seat can recompute once the
// seeds are revealed. PROTOCOL.md, "Fair deals", has the arithmetic.
//
//	const verdicts = await verify(state)

import { Meld_Type, Win_How, type Event, type HandOver, type Swapped } from "../proto/mahjong";
import type { Revealed } from "../proto/wire";
import { seats, sorted, without } from "./mahjong";
import type { DealRecord, TableState } from "./state";

/** What this seat can prove of a deal. */
export interface Verdict {
  hand: number;
  committed: boolean; // the seed was fixed before the deal; false = this client was not there
  mixed: boolean; // the own nonce is in the deal; false = none was sent, or this client does not know it any more
  tiles: boolean; // the own tiles, and the direction of the swap, are those of the revealed wall
  whole: boolean; // so are all draws, and the tiles of the other seats; false = this client has missed a part of the hand
  wrong?: "commitment" | "nonce" | "tiles" | "direction" | "draws" | "hands"; // what contradicts the table: it has cheated, or is broken
}

type Told = Pick<TableState, "id" | "match" | "seat" | "game" | "rules" | "chairs">;

/** Checks the revealed deals of a round against what this seat was told. */
export function verify(t: Told & Pick<TableState, "deals" | "revealed">): Promise<Verdict[]> {
  return Promise.all(t.revealed.map((r) => judge(t, r, t.deals.find((d) => d.hand === r.hand))));
}

async function judge(t: Told, r: Revealed, told: DealRecord | undefined): Promise<Verdict> {
  const v: Verdict = { hand: r.hand, committed: false, mixed: false, tiles: false, whole: false };
  if (told?.commitment) {
    if (!same(await commitment(r.seed, t.match ?? t.id, r.hand), told.commitment)) return { ...v, wrong: "commitment" };
    v.committed = true;
  }
  const seat = t.chairs ? (told?.seat ?? -1) : t.seat;
  if (seat < 0) { // the player watched this hand of an open table, or this client does not know
    return { ...v, mixed: r.nonces.some((nonce) => !!told?.nonce && same(nonce, told.nonce)) };
  }
  if (told?.nonce) {
    if (!same(r.nonces[seat] ?? new Uint8Array(), told.nonce)) return { ...v, wrong: "nonce" };
    v.mixed = true;
  }
  if (told?.tiles && t.game === "mahjong") {
    const { wall, direction } = shuffled(await mix(r.seed, r.nonces));
    if (dealt(wall, r.dealer, seat).join() !== told.tiles.join()) return { ...v, wrong: "tiles" };
    const drawn = !t.rules["swap_dir"]; // else the rules say it
    if (drawn && told.direction !== 0 && told.direction !== direction) return { ...v, wrong: "direction" };
    return { ...v, tiles: true, ...follows(wall, r.dealer, seat, t.rules["mode"] === "xueliu", told.events ?? []) };
  }
  return v;
}

/** Whether a hand was played with this wall: each seat must have laid down or shown what the wall has given it, and nothing else. */
export function follows(wall: readonly number[], dealer: number, own: number, xueliu: boolean, events: readonly Event[]): Pick<Verdict, "whole" | "wrong"> {
  const deal = Array.from({ length: seats }, (_, seat) => dealt(wall, dealer, seat));
  const got = deal.map((tiles) => [...tiles]);
  const seen = deal.map((): number[] => []);
  let next = got.flat().length;
  let swap: Swapped | undefined, over: HandOver | undefined;
  for (const { body: b } of events) {
    if (b.case === "draw") {
      const kind = Math.floor(wall[next++]! / 4); // not by Draw.wall: two draws of one step both say what is left after the second
      if ((b.value.tile ?? kind) !== kind) return { whole: false, wrong: "draws" };
      got[b.value.seat]!.push(kind);
    } else if (b.case === "discard" || b.case === "buGangDeclared" || (b.case === "win" && xueliu && b.value.how === Win_How.ZIMO)) {
      seen[b.value.seat]!.push(b.value.tile!);
    } else if (b.case === "swapped") swap = b.value;
    else if (b.case === "handOver") over = b.value;
  }
  if (!over) return { whole: false };
  for (const [seat, tiles] of seen.entries()) {
    tiles.push(...over.hands[seat]!.tiles);
    for (const { type, kind } of over.melds[seat]!.melds) {
      tiles.push(...Array<number>(type === Meld_Type.AN_GANG ? 4 : type === Meld_Type.ZHI_GANG ? 3 : 2).fill(kind!));
    }
  }
  /** What a seat has passed on, if it has received that; undefined = it cannot be. */
  const passed = (seat: number, received: readonly number[] | undefined) => {
    const rest = received && less([...got[seat]!, ...received], seen[seat]!);
    return rest && rest.length === received.length && less(deal[seat]!, rest) ? rest : undefined;
  };
  /** Whether tiles that a seat has received come round to it again. */
  const circles = (first: number, received: readonly number[]) => {
    let [seat, tiles]: [number, readonly number[] | undefined] = [first, received];
    do {
      tiles = passed(seat, tiles);
      seat = (seat + (swap?.direction ?? 1)) % seats;
    } while (seat !== first);
    return tiles?.join() === sorted(received).join();
  };
  // Of a swap across the table, this seat has seen nothing of the other pair's: any three tiles will do.
  const others = swap?.direction !== 2 || threes(deal[(own + 3) % seats]!).some((tiles) => circles((own + 1) % seats, tiles));
  return others && circles(own, swap?.received ?? []) ? { whole: true } : { whole: false, wrong: "hands" };
}

/** The tiles without some, in ascending order; undefined = they are not among them. */
function less(tiles: readonly number[], some: readonly number[]): number[] | undefined {
  const rest = some.reduce((left, kind) => without(left, kind, 1), sorted(tiles));
  return rest.length === tiles.length - some.length ? rest : undefined;
}

const threes = (tiles: readonly number[]) => tiles.flatMap((a, i) => tiles.slice(0, i).flatMap((b, j) => tiles.slice(0, j).map((c) => [a, b, c])));

/** SHA-256 over the seed, the table's id and the hand's number. */
export async function commitment(seed: Uint8Array, table: bigint, hand: number): Promise<Uint8Array> {
  const data = new Uint8Array(seed.length + 12);
  data.set(seed);
  const view = new DataView(data.buffer, seed.length);
  view.setBigUint64(0, table);
  view.setUint32(8, hand);
  return new Uint8Array(await crypto.subtle.digest("SHA-256", data));
}

/** HMAC-SHA256 with the seed as key over the nonces of all seats, each behind its length. */
export async function mix(seed: Uint8Array, nonces: readonly Uint8Array[]): Promise<Uint8Array> {
  const key = await crypto.subtle.importKey("raw", new Uint8Array(seed), { name: "HMAC", hash: "SHA-256" }, false, ["sign"]);
  const data = Uint8Array.from(nonces.flatMap((n) => [n.length, ...n]));
  return new Uint8Array(await crypto.subtle.sign("HMAC", key, data));
}

/** The wall of 108 tiles in the order in which they are drawn, and the direction of the swap. */
export function shuffled(mixed: Uint8Array): { wall: number[]; direction: number } {
  const stream = chacha8(mixed);
  const below = (n: number) => {
    const limit = 2n ** 64n % BigInt(n); // draws below it are the surplus
    for (;;) {
      const v = stream.next().value;
      if (v >= limit) return Number(v % BigInt(n));
    }
  };
  const wall = Array.from({ length: 108 }, (_, i) => i);
  for (let i = 107; i > 0; i--) {
    const j = below(i + 1);
    [wall[i], wall[j]] = [wall[j]!, wall[i]!];
  }
  return { wall, direction: 1 + below(3) };
}

/** The kinds that a seat is dealt: three times four, one, and one more for the dealer. */
export function dealt(wall: readonly number[], dealer: number, seat: number): number[] {
  const turn = (seat - dealer + seats) % seats;
  const at = [0, 1, 2].flatMap((round) => [0, 1, 2, 3].map((i) => round * 16 + turn * 4 + i));
  at.push(48 + turn);
  if (turn === 0) at.push(52);
  return sorted(at.map((i) => Math.floor(wall[i]! / 4)));
}

function same(a: Uint8Array, b: Uint8Array): boolean {
  return a.length === b.length && a.every((x, i) => x === b[i]);
}

const lanes = 4; // blocks that are computed side by side, as in the specification
const block = 16 * lanes; // words of output at a time
const reseed = 8; // the last words are the next key and are not put out

/** 64-bit numbers as https://c2sp.org/chacha8rand has them. */
function* chacha8(seed: Uint8Array): Generator<bigint, never> {
  const from = new DataView(seed.buffer, seed.byteOffset);
  let key = Uint32Array.from({ length: 8 }, (_, i) => from.getUint32(4 * i, true));
  for (;;) {
    const out = new Uint32Array(4 * block);
    for (let counter = 0; counter < 16; counter++) {
      const words = chachaBlock(key, counter);
      // Blocks are interleaved by four: word by word, lane by lane.
      const group = Math.floor(counter / lanes) * block;
      for (let i = 0; i < 16; i++) out[group + i * lanes + (counter % lanes)] = words[i]!;
    }
    for (let i = 0; i < out.length - reseed; i += 2) yield BigInt(out[i]!) | (BigInt(out[i + 1]!) << 32n);
    key = out.slice(-reseed);
  }
}

/** Eight rounds of ChaCha, in which only the key is added at the end. */
function chachaBlock(key: Uint32Array, counter: number): Uint32Array {
  const x = new Uint32Array(16);
  x.set([0x61707865, 0x3320646e, 0x79622d32, 0x6b206574]);
  x.set(key, 4);
  x[12] = counter;
  const step = (a: number, b: number, d: number, by: number) => {
    x[a] = x[a]! + x[b]!;
    const v = x[d]! ^ x[a]!;
    x[d] = (v << by) | (v >>> (32 - by));
  };
  const quarter = (a: number, b: number, c: number, d: number) => {
    step(a, b, d, 16);
    step(c, d, b, 12);
    step(a, b, d, 8);
    step(c, d, b, 7);
  };
  for (let round = 0; round < 4; round++) {
    for (let i = 0; i < 4; i++) quarter(i, 4 + i, 8 + i, 12 + i);
    for (let i = 0; i < 4; i++) quarter(i, 4 + ((i + 1) % 4), 8 + ((i + 2) % 4), 12 + ((i + 3) % 4));
  }
  for (let i = 0; i < 8; i++) x[4 + i] = x[4 + i]! + key[i]!;
  return x;
}
