import { create, fromBinary, toBinary, type DescMessage, type MessageInitShape } from "@bufbuild/protobuf";
import { afterEach, beforeAll, beforeEach, expect, test, vi } from "vitest";
import type { Ears } from "../src/net/line";
import { openClient } from "../src/net/open";
import {
  AttachReplySchema, Code, EnvelopeSchema, LoginReplySchema, NoticeSchema, Push_Kind, RoomEnterRequestSchema, RoomListReplySchema, RoomListRequestSchema,
  RoomPublishRequestSchema, RoomReplySchema, TableViewSchema, type Call,
} from "../src/proto/wire";
import { wishOf } from "./challenges";
import { GameClient, type Events } from "./game";

beforeAll(() => import("../src/model/games"));
beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

type Login = Omit<MessageInitShape<typeof LoginReplySchema>, "$typeName">;

const json = (value: unknown) => new TextEncoder().encode(JSON.stringify(value));
const pass = (ms = 0) => vi.advanceTimersByTimeAsync(ms);
const [ann, bob] = [{ player: 1n, name: "Ann" }, { player: 2n, name: "Bob" }];
const missedResult = { table: 5n, game: "quiz", seats: [ann, bob], seat: 0, totals: [-3n, 3n], places: [2, 1] };
const leftRoom = { reason: Code.WAS_AWAY, code: 4217, host: true, revision: 8n };

/** A gateway whose player is Ann. It lists Bob's room. */
class Gateway {
  calls: Call[] = [];
  login: Login = {};
  refusals: Record<string, Code> = {};
  roundEnded = false;
  ears!: Ears;
  readonly client = new GameClient(openClient({
    url: "http://test", token: "t",
    socket: (ears) => {
      this.ears = ears;
      queueMicrotask(() => ears.opened());
      return { send: (data) => queueMicrotask(() => this.answer(data)), close() {} };
    },
  }));

  static async online(login: Login = {}, roundEnded = false): Promise<Gateway> {
    const gateway = Object.assign(new Gateway(), { login, roundEnded });
    await gateway.client.core.resume();
    await pass();
    return gateway;
  }

  async reconnect(login: Login): Promise<void> {
    this.login = login;
    this.ears.closed(new Error("cut"));
    await pass(10_000);
  }

  /** Collects the arguments of an event. */
  events(name: keyof Events<unknown, unknown>): unknown[] {
    const all: unknown[] = [];
    this.client.on(name, (value: unknown) => void all.push(value));
    return all;
  }

  request<D extends DescMessage>(method: string, schema: D) {
    return fromBinary(schema, this.calls.findLast((call) => call.method === method)!.payload);
  }

  async notice(body: MessageInitShape<typeof NoticeSchema>["body"]): Promise<void> {
    this.send({ case: "push", value: { kind: Push_Kind.NOTICE, payload: toBinary(NoticeSchema, create(NoticeSchema, { body })) } });
    await pass();
  }

  private send(body: MessageInitShape<typeof EnvelopeSchema>["body"]): void {
    this.ears.received(toBinary(EnvelopeSchema, create(EnvelopeSchema, { body })));
  }

  private answer(data: Uint8Array): void {
    const { body } = fromBinary(EnvelopeSchema, data);
    if (body.case === "hello") this.send({ case: "welcome", value: { version: 2, heartbeatMs: 600_000, idleMs: 1_800_000, maxFrame: 65536 } });
    if (body.case !== "call") return;
    const { id, table, method, payload } = body.value;
    this.calls.push(body.value);
    if (this.refusals[method]) return this.send({ case: "reply", value: { id, code: this.refusals[method] } });
    const reply = <D extends DescMessage>(schema: D, message: MessageInitShape<D>) =>
      this.send({ case: "reply", value: { id, payload: toBinary(schema, create(schema, message)) } });
    const room = { code: 4217, revision: BigInt(10 + this.calls.length), members: [ann], play: { game: "quiz", seats: 4 } };
    switch (method) {
      case "auth.resume":
        return reply(LoginReplySchema, { ...ann, token: "t", ...this.login });
      case "room.list":
        return reply(RoomListReplySchema, {
          total: 21, next: fromBinary(RoomListRequestSchema, payload).offset > 0 ? 0 : 20,
          rooms: [{ code: 4217, host: bob, taken: 1, play: { game: "quiz", title: "Quiz", seats: 4, rules: json({ questions: 5 }) }, moreOptions: true }],
        });
      case "room.enter":
        return reply(RoomReplySchema, { room: { ...room, absentHost: bob } });
      case "room.publish":
        return reply(RoomReplySchema, { room: fromBinary(RoomPublishRequestSchema, payload).listed ? { ...room, listed: true } : { ...room, code: 999 } });
      case "table.attach": {
        reply(AttachReplySchema, { nextNumber: 1n, lastEvent: 3n });
        const view = create(TableViewSchema, { opened: { game: "quiz", json: true, seats: [ann, bob] }, hand: 1, game: json({}), roundEnded: this.roundEnded });
        return this.send({ case: "push", value: { kind: Push_Kind.SNAPSHOT, table, number: 3n, payload: toBinary(TableViewSchema, view) } });
      }
    }
  }
}

test("only a join from the list is marked as one, and a late join throws its code", async () => {
  const gateway = await Gateway.online();
  const { client } = gateway;
  const list = await client.listRooms({ game: "quiz" });
  expect(list).toMatchObject({
    total: 21, next: 20, rooms: [{ code: "004217", host: bob, title: "Quiz", taken: 1, settings: { seats: 4, rules: { questions: 5 } }, moreOptions: true }],
  });
  expect(gateway.request("room.list", RoomListRequestSchema).game).toBe("quiz");
  expect(await client.listRooms({ offset: list.next })).not.toHaveProperty("next");

  expect((await client.joinRoom(list.rooms[0]!)).absentHost).toEqual(bob);
  expect(gateway.request("room.enter", RoomEnterRequestSchema)).toMatchObject({ code: 4217, listed: true });
  await client.joinRoom("004217");
  expect(gateway.request("room.enter", RoomEnterRequestSchema)).toMatchObject({ code: 4217, listed: false });
  await expect(client.joinRoom(null as never)).rejects.toMatchObject({ code: Code.NOT_SENT });

  gateway.refusals = { "room.enter": Code.ROOM_GONE, "room.list": Code.LEVEL_LOW };
  await expect(client.joinRoom(list.rooms[0]!)).rejects.toMatchObject({ code: Code.ROOM_GONE });
  await expect(client.listRooms()).rejects.toMatchObject({ code: Code.LEVEL_LOW });
});

test("publishRoom lists the room, and unlisting returns the new code", async () => {
  const { client } = await Gateway.online();
  expect(await client.publishRoom()).toMatchObject({ code: "004217", listed: true });
  const unlisted = await client.publishRoom(false);
  expect([unlisted.code, unlisted.listed]).toEqual(["000999", undefined]);
});

test("what a login reports of an absence reaches only the new events, once across reconnects", async () => {
  const gateway = await Gateway.online();
  const [left, missed] = [gateway.events("leftRoom"), gateway.events("missedResult")];
  const released = (["room", "result", "end", "lost", "table"] as const).map((name) => gateway.events(name));
  await gateway.reconnect({ leftRoom, missedResult });
  await gateway.reconnect({ leftRoom, missedResult });
  expect(left).toEqual([{ reason: "away", code: "004217", isHost: true }]);
  expect(missed).toMatchObject([{ table: 5n, seat: 0, standings: [{ name: "Bob", score: 3, place: 1 }, { name: "Ann", score: -3, place: 2 }] }]);
  expect([...released.flat(), ...gateway.client.core.state.notices]).toEqual([]);

  await gateway.client.joinRoom("004217");
  await pass();
  expect(left.slice(1)).toEqual([undefined]);
  expect(gateway.client.missedResult?.table).toBe(5n);
});

test("the next table ends both reports", async () => {
  const gateway = await Gateway.online({ leftRoom: { reason: Code.KICKED, revision: 8n }, missedResult });
  expect(gateway.client.leftRoom).toEqual({ reason: "kicked", isHost: false });
  await gateway.notice({ case: "room", value: { revision: 8n, left: Code.KICKED } });
  expect(gateway.client.leftRoom).toBeDefined();
  await gateway.notice({ case: "matched", value: { ticket: 1n, table: 6n } });
  expect([gateway.client.leftRoom, gateway.client.missedResult]).toEqual([undefined, undefined]);
});

test("the way back ends when its own code is refused", async () => {
  const gateway = await Gateway.online({ leftRoom });
  gateway.refusals = { "room.enter": Code.ROOM_UNKNOWN };
  await expect(gateway.client.joinRoom("111111")).rejects.toThrow();
  expect(gateway.client.leftRoom?.code).toBe("004217");
  await expect(gateway.client.joinRoom("004217")).rejects.toThrow();
  expect(gateway.client.leftRoom).toEqual({ reason: "away", isHost: false });
});

test.each([
  ["has closed during the absence", false, 1],
  ["had shown its end", true, 0],
])("a result is missed only if the client has not seen it: the table %s", async (_, roundEnded, reports) => {
  const gateway = await Gateway.online({ table: 5n }, roundEnded);
  const missed = gateway.events("missedResult");
  gateway.refusals = { "table.attach": Code.TABLE_GONE };
  await gateway.reconnect({ missedResult });
  expect(missed).toHaveLength(reports);
});

test("a table that can still show its end reports it, and no missed result", async () => {
  const gateway = await Gateway.online({ table: 5n });
  const [missed, ends] = [gateway.events("missedResult"), gateway.events("end")];
  gateway.roundEnded = true;
  await gateway.reconnect({ missedResult });
  expect([missed.length, ends.length]).toEqual([0, 1]);
});

test("a result that has arrived as a notice is not missed", async () => {
  const gateway = await Gateway.online();
  await gateway.notice({ case: "roundResult", value: missedResult });
  await gateway.reconnect({ missedResult });
  expect(gateway.client.missedResult).toBeUndefined();
});

test("a room's ticket reports each place in line once, until the servers have capacity or the ticket ends", async () => {
  const gateway = await Gateway.online();
  const waits = gateway.events("capacityWait");
  const stages = gateway.events("queue");
  await gateway.notice({ case: "room", value: { code: 4217, revision: 2n, ticket: 9n, members: [bob, ann], play: { game: "quiz" } } });
  for (const place of [3, 3, 0, 1]) await gateway.notice({ case: "progress", value: { ticket: 9n, full: place > 0, place } });
  expect(gateway.client.capacityWait).toEqual({ place: 1 });
  await gateway.notice({ case: "unqueued", value: { ticket: 9n } });
  expect(waits).toEqual([{ place: 3 }, undefined, { place: 1 }, undefined]);
  expect(stages).toEqual(["waiting", undefined]);
});

test("a ticket reports its wait for an inventory once, until the changes are stored or the ticket ends", async () => {
  const gateway = await Gateway.online();
  const waits = gateway.events("inventoryWait");
  await gateway.notice({ case: "room", value: { code: 4217, revision: 2n, ticket: 9n, members: [bob, ann], play: { game: "quiz" } } });
  for (const unsettled of [true, true, false, true]) await gateway.notice({ case: "progress", value: { ticket: 9n, unsettled } });
  expect([gateway.client.inventoryWait, gateway.client.capacityWait]).toEqual([true, undefined]);
  await gateway.notice({ case: "unqueued", value: { ticket: 9n } });
  expect(waits).toEqual([true, false, true, false]);
});

test("a challenge admits spectators only with a delay", () => {
  expect(wishOf({ queue: "days" }).play?.watchS).toBeUndefined();
  expect(wishOf({ queue: { queue: "days", watchDelayS: 60 } }).play).toMatchObject({ queue: "days", watchS: 60 });
  expect(wishOf({ settings: { game: "quiz", watchDelayS: 60 } }).play).toMatchObject({ game: "quiz", watchS: 60 });
});
