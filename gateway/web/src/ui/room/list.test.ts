import { create } from "@bufbuild/protobuf";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { Refused } from "../../engine/outcome";
import type { Client } from "../../net/client";
import { isRead } from "../../net/reads";
import { Code, ListedRoomSchema, RoomListReplySchema } from "../../proto/wire";
import { invitation } from "../door/invitation";
import { settings } from "../settings.svelte";
import { options } from "./facts";
import { followPage, refreshMs, stillRefused, type Page, type Query } from "./list";

beforeEach(() => {
  vi.useFakeTimers();
  settings.language = "en";
});
afterEach(() => void vi.useRealTimers());

/** Follows a page of a list that has `total` rooms. */
function follow(offset: number, total: number) {
  const list = { total, refusal: Code.OK, visible: true, asked: [] as number[], shown: [] as Page[] };
  async function ask(_method: string, _schema: unknown, query: Query) {
    list.asked.push(query.offset);
    if (list.refusal !== Code.OK) throw new Refused(list.refusal);
    return create(RoomListReplySchema, { total: list.total, rooms: query.offset < list.total ? [{ code: 1 }] : [] });
  }
  const stop = followPage({ ask } as Pick<Client, "ask">, { game: "", offset }, () => list.visible, (page) => list.shown.push(page));
  return { list, stop };
}

const refresh = (times = 1) => vi.advanceTimersByTimeAsync(times * refreshMs);

test("a page beyond a list that has shrunk gives way to the first, for good", async () => {
  const { list } = follow(5, 6);
  list.total = 2;
  await refresh(2);
  expect(list.asked).toEqual([5, 5, 0, 0]);
  expect(list.shown).toMatchObject([{ offset: 5 }, { offset: 0 }, { offset: 0 }]);
});

test.each([Code.UNKNOWN_METHOD, Code.LEVEL_LOW])("a failure is retried, and a cluster without the list is not asked again: code %i", async (off) => {
  const { list } = follow(0, 1);
  list.refusal = Code.UNAVAILABLE;
  await refresh();
  list.refusal = off;
  await refresh(5);
  expect(list.shown.slice(1)).toEqual(["failed", "off"]);
});

test("a hidden page does not read, and an answer after the stop is dropped", async () => {
  const { list } = follow(0, 1);
  list.visible = false;
  await refresh(3);
  list.visible = true;
  await refresh();
  expect(list.asked).toHaveLength(2);

  const stopped = follow(0, 1);
  stopped.stop();
  await refresh(3);
  expect([stopped.list.asked.length, stopped.list.shown.length]).toEqual([1, 0]);
});

test("a page on standby reads the list without taking the session", () => {
  expect(isRead("room.list")).toBe(true);
});

test("a listed room's options have the catalogue's words, or else the game's keys", () => {
  const room = (game: string, rules: string, moreOptions = false) => create(ListedRoomSchema, { play: { game, rules: new TextEncoder().encode(rules) }, moreOptions });
  expect(options(room("quiz", '{"hints":false,"size":0,"odds":[1,2]}', true))).toEqual(["hints: no", "size: 0", "odds: 1, 2", "other custom rules"]);
  expect(options(room("quiz", ""))).toEqual([]);
  expect(options(room("mahjong", '{"cap":6}'))).toEqual([expect.stringMatching(/^[A-Z].*: 6 fan$/)]);
});

test("an invitation is called invalid only if the cluster says so", async () => {
  const says = async (json: () => Promise<unknown>) => (await invitation(4217, { json }))();
  expect(await says(async () => ({ host: "Ann", game: "quiz", title: "Pub quiz" }))).toBe("Ann invites you to play Pub quiz.");
  expect(await says(async () => ({ host: "guest-7", game: "mahjong", title: "mahjong" }))).toBe("Guest 7 invites you to play Sichuan mahjong.");
  expect(await says(() => Promise.reject(new Refused(Code.ROOM_UNKNOWN)))).toMatch(/no longer valid/);
  expect(await says(() => Promise.reject(new Refused(Code.ROOM_TRIES)))).toBe("You are invited to a room.");
});

test("a room that refuses the player stays hidden for as long as it is listed", () => {
  const refused = [{ code: 1, outcome: Code.ROOM_GONE }, { code: 2, outcome: Code.ROOM_GONE }, { code: 3, outcome: Code.ROOM_FULL }];
  const page = { ...create(RoomListReplySchema, { rooms: [{ code: 1 }, { code: 3 }] }), offset: 0 };
  expect(stillRefused(refused, page)).toEqual([refused[0]]);
  expect(stillRefused(refused, "failed")).toEqual(refused);
});
