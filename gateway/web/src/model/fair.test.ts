import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { recorded } from "../../test/fixtures";
import { delimited, unzipped } from "../../test/recorded";
import { vector } from "../../test/scripts";
import { Push_Kind, PushSchema } from "../proto/wire";
import { commitment, follows, mix, shuffled, verify } from "./fair";
import type { TableState } from "./state";
import { dealt, sitDown, take } from "./table";

const bytes = (hex: string) => Uint8Array.from(hex.match(/../g) ?? [], (h) => parseInt(h, 16));
const hex = (b: Uint8Array) => Array.from(b, (x) => x.toString(16).padStart(2, "0")).join("");

interface Hand {
  table: string;
  hand: number;
  seed: string;
  commitment: string;
  nonces: string[];
  mixed: string;
  wall: number[];
  direction: number;
}

test("commitments, mixes and walls are those of the protocol's vectors", async () => {
  const hands = vector("fair.json")["hands"] as unknown as Hand[];
  expect(hands.length).toBeGreaterThan(0);
  for (const h of hands) {
    expect(hex(await commitment(bytes(h.seed), BigInt(h.table), h.hand))).toBe(h.commitment);
    const mixed = await mix(bytes(h.seed), h.nonces.map(bytes));
    expect(hex(mixed)).toBe(h.mixed);
    expect(shuffled(mixed)).toEqual({ wall: h.wall, direction: h.direction });
  }
});

/** Recorded rounds with the nonces that their first seat has sent. */
function rounds(): TableState[] {
  return [...recorded()].map(([, pushes]) => {
    let t = sitDown(pushes[0]!.table, 0);
    for (const p of pushes) t = take(t, p, { at: 0, late: false });
    for (const r of t.revealed) t = dealt(t, r.hand, () => ({ nonce: r.nonces[0]! }));
    return t;
  });
}

const mahjong = () => rounds().find((t) => t.game === "mahjong")!;

test("the deals of recorded rounds are proved", async () => {
  for (const t of rounds()) {
    const verdicts = await verify(t);
    expect(verdicts.length).toBe(t.hand);
    for (const v of verdicts) expect(v).toEqual({ hand: v.hand, committed: true, mixed: true, tiles: t.game === "mahjong", whole: t.game === "mahjong" });
  }
});

test("a restored match is checked against the id of its first table", async () => {
  const t = mahjong();
  expect(await verify({ ...t, id: t.id + 1n, match: t.id })).toEqual(await verify(t));
});

test("a table that has cheated is found", async () => {
  const t = mahjong();
  const wrong = async (change: Partial<TableState["deals"][0]>) => (await verify(dealt(t, 1, () => change)))[0]!.wrong;
  const tiles = t.deals[0]!.tiles!;
  expect(await wrong({ commitment: new Uint8Array(32) })).toBe("commitment");
  expect(await wrong({ nonce: new Uint8Array(8) })).toBe("nonce");
  expect(await wrong({ tiles: [...tiles.slice(1), 26] })).toBe("tiles");
  expect(await wrong({ direction: (t.deals[0]!.direction % 3) + 1 })).toBe("direction");
  expect(await wrong({})).toBeUndefined();
});

test("who was not there can prove nothing, and accuses nobody", async () => {
  const t = { ...mahjong(), deals: [] };
  expect((await verify(t))[0]).toEqual({ hand: 1, committed: false, mixed: false, tiles: false, whole: false });
});

test("sample games follow from their walls, and from none in which a tile that was given out is another", () => {
  const games = readFileSync(new URL("../../../../pkg/mahjong/testdata/games.jsonl", import.meta.url), "utf8").trim().split("\n");
  const pushes = delimited(PushSchema, unzipped("samples.gz"));
  for (const [n, line] of games.entries()) {
    const { wall, dealer } = JSON.parse(line) as { wall: number[]; dealer: number };
    const t = pushes.filter((p) => p.table === BigInt(n)).reduce((t, p) => take(t, p, { at: 0, late: false }), sitDown(BigInt(n), n % 4));
    const judged = (tiles: number[]) => follows(tiles, dealer, t.seat, t.rules["mode"] === "xueliu", t.deals[0]!.events!);
    expect(judged(wall), `game ${n}`).toEqual({ whole: true });
    for (let at = n % 9; at < wall.length - t.mahjong!.wall; at += 9) {
      expect(judged(wall.with(at, (wall[at]! + 4) % 108)).wrong, `game ${n}, tile ${at}`).toBeDefined();
    }
  }
}, 120_000);

test("who has missed a part of a hand keeps nothing behind the gap", () => {
  const pushes = delimited(PushSchema, unzipped("snapshots.gz")).slice(0, 200);
  const kept = (told: typeof pushes) => told.reduce((t, p) => take(t, p, { at: 0, late: false }), sitDown(told[0]!.table, 0)).deals[0]!.events!.length;
  expect(kept(pushes)).toBe(0);
  expect(kept(pushes.filter((p) => p.kind === Push_Kind.EVENT))).toBeGreaterThan(10);
});
