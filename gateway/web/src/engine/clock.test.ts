import { create } from "@bufbuild/protobuf";
import { expect, test } from "vitest";
import { PongSchema } from "../proto/wire";
import { Clock } from "./clock";

const pong = (nonce: bigint, time: number) => create(PongSchema, { nonce, timeMs: BigInt(time) });

/** A Ping with its answer; theirs is the gateway's clock when it answers. */
function exchange(c: Clock, sent: number, there: number, back: number, theirs: number): void {
  c.pong(pong(c.ping(sent), theirs), sent + there + back);
}

test("an estimate is no further off than half of the round trip that it names", () => {
  let seed = 7;
  const random = (n: number) => (seed = (seed * 48271) % 0x7fffffff) % n;
  for (let run = 0; run < 300; run++) {
    const c = new Clock();
    const apart = random(1e9);
    let now = 1e6;
    for (let i = 0; i < 30; i++) {
      now += random(1000);
      const there = random(400);
      exchange(c, now, there, random(400), now + there + apart);
      const when = now + random(3_600_000);
      expect(Math.abs(c.local(BigInt(when + apart))! - when)).toBeLessThanOrEqual(c.roundTrip()! / 2 + 1);
    }
  }
});

test("the shortest of the last eight exchanges is believed", () => {
  const c = new Clock();
  exchange(c, 1000, 10, 10, 1010);
  for (let i = 1; i < 8; i++) exchange(c, 1000 + i * 1000, 100, 0, 1100 + i * 1000);
  expect(c.roundTrip()).toBe(20);
  exchange(c, 10_000, 100, 0, 10_100);
  expect(c.roundTrip()).toBe(100);
});

test.each([1000, -1000, 3.6e9])("a clock that was set by %d ms makes the past worthless", (step) => {
  const c = new Clock();
  exchange(c, 1e11, 0, 0, 1e11);
  exchange(c, 1e11 + 1000, 40, 40, 1e11 + 1040 + step);
  expect(c.local(BigInt(1e11 + 1000 + step))).toBe(1e11 + 1000);
});

test("nonsense is not heard", () => {
  const good = 1.7e12;
  for (const [nonce, time] of [[0n, good], [2n, good], [5n, good], [1n, 0], [1n, 2 ** 43 + 2]] as const) {
    const c = new Clock();
    c.ping(good);
    c.pong(pong(nonce, time), good + 1000);
    expect(c.roundTrip()).toBeUndefined();
  }
  const c = new Clock();
  expect(c.local(BigInt(good))).toBeUndefined();
  exchange(c, good, 0, 0, good);
  for (const ms of [0n, 1n, BigInt(good + 1e9), 2n ** 43n, 2n ** 64n - 1n]) expect(c.local(ms)).toBeUndefined();
});

test("Pings without answers are forgotten, the oldest first", () => {
  const c = new Clock();
  const first = c.ping(1000);
  for (let i = 0; i < 3; i++) c.ping(1000);
  const last = c.ping(1000);
  c.pong(pong(first, 5), 1000);
  expect(c.roundTrip()).toBeUndefined();
  c.pong(pong(last, 5), 1000);
  expect(c.roundTrip()).toBe(0);
});

test("a prompt that is replayed after two weeks keeps its time", () => {
  const [now, weeks] = [1.7e12, 14 * 86_400_000];
  const c = new Clock();
  exchange(c, now, 0, 0, now);
  expect(c.local(BigInt(now - weeks))).toBe(now - weeks);
});
