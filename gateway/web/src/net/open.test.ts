import { create, fromBinary, toBinary, type DescMessage, type MessageInitShape } from "@bufbuild/protobuf";
import { afterEach, beforeAll, beforeEach, expect, test, vi } from "vitest";
import { recorded } from "../../test/fixtures";
import {
  AttachReplySchema, AttachRequestSchema, CancelReplySchema, Code, EnvelopeSchema, LoginReplySchema, MoveReplySchema, MoveRequestSchema, NoticeSchema, Push_Kind,
  PushSchema, RoomReplySchema, TableEventSchema, type Call, type Envelope, type LoginReply, type Push,
} from "../proto/wire";
import { listOf } from "../ui/matches/list.svelte";
import { peopleOf } from "../ui/people/people.svelte";
import type { Ears } from "./line";
import { openClient } from "./open";

beforeAll(() => import("../model/games")); // as a page has it that has been open for a moment
beforeEach(() => {
  vi.useFakeTimers();
  vi.spyOn(Math, "random").mockReturnValue(0.5); // a pause that is drawn could be over at once
});
afterEach(() => {
  vi.useRealTimers();
  vi.restoreAllMocks();
});

const hand = [...recorded()].find(([name]) => name.startsWith("xuezhan"))![1];
const table = hand[0]!.table;
const asked = hand.findIndex((p) => p.number > 8n && p.payload[0] === 0x22); // a Prompt
const tick = () => vi.advanceTimersByTimeAsync(0);

/** A cluster with one player, who sits at a recorded table. */
class Cluster {
  sockets: { ears: Ears; open: boolean; gateway: string }[] = [];
  calls: Call[] = [];
  login: Partial<LoginReply> = { player: 11n, name: "Li", token: "t", epoch: 1n };
  gateway = "gateway-1";
  told = 0; // events of the table so far
  slow = ""; // method that is answered only by late
  late: (() => void)[] = [];
  clock: (() => number) | undefined; // of the gateway; undefined = Pings are not answered
  roundTrip = 0;

  readonly client = openClient({
    url: "http://test", token: "t",
    socket: (ears) => {
      const socket = { ears, open: true, gateway: this.gateway };
      this.sockets.push(socket);
      queueMicrotask(() => ears.opened());
      return {
        send: (data) => queueMicrotask(() => socket.open && this.answer(socket, fromBinary(EnvelopeSchema, data))),
        close: () => void (socket.open = false),
      };
    },
  });

  get last() {
    return this.sockets.at(-1)!;
  }

  send(body: Envelope["body"], socket = this.last): void {
    socket.ears.received(toBinary(EnvelopeSchema, create(EnvelopeSchema, { body })));
  }

  private answer(socket: Cluster["last"], { body }: Envelope): void {
    if (body.case === "hello") {
      const value = { $typeName: "teahouse.v1.Welcome", version: 2, gateway: socket.gateway, heartbeatMs: 10_000, idleMs: 30_000, maxFrame: 65536 } as const;
      this.send({ case: "welcome", value }, socket);
    }
    if (body.case === "ping" && this.clock) {
      const value = { $typeName: "teahouse.v1.Pong", nonce: body.value.nonce, timeMs: BigInt(Math.round(this.clock() + this.roundTrip / 2)) } as const;
      setTimeout(() => this.send({ case: "pong", value }, socket), this.roundTrip);
    }
    if (body.case !== "call") return;
    const call = body.value;
    this.calls.push(call);
    if (call.method === this.slow) this.late.push(() => this.done(socket, call));
    else this.done(socket, call);
  }

  private done(socket: Cluster["last"], call: Call): void {
    const reply = <D extends DescMessage>(schema: D, m: MessageInitShape<D>) =>
      this.send({ case: "reply", value: { $typeName: "teahouse.v1.Reply", id: call.id, code: Code.OK, detail: "", payload: toBinary(schema, create(schema, m)) } }, socket);
    if (call.method === "auth.resume") reply(LoginReplySchema, this.login as MessageInitShape<typeof LoginReplySchema>);
    if (call.method === "table.attach") {
      const { lastEvent } = fromBinary(AttachRequestSchema, call.payload);
      reply(AttachReplySchema, { seat: 0, nextNumber: 1n, lastEvent: BigInt(this.told) });
      for (const p of hand.slice(Math.min(Number(lastEvent), this.told), this.told)) this.push(p, socket);
    }
    if (call.method === "queue.cancel") reply(CancelReplySchema, {});
    if (call.method === "table.move") reply(MoveReplySchema, { nextNumber: fromBinary(MoveRequestSchema, call.payload).number + 1n });
  }

  replyEmpty(call: Call, code: Code): void {
    this.send({ case: "reply", value: { $typeName: "teahouse.v1.Reply", id: call.id, code, detail: "", payload: new Uint8Array() } });
  }

  push(p: Push, socket = this.last): void {
    this.send({ case: "push", value: { ...p, timeMs: BigInt(Math.round(this.clock?.() ?? 0)) } }, socket);
  }

  notice(body: MessageInitShape<typeof NoticeSchema>["body"]): void {
    this.push(create(PushSchema, { kind: Push_Kind.NOTICE, payload: toBinary(NoticeSchema, create(NoticeSchema, { body })) }));
  }

  tell(until: number): void {
    while (this.told < until) this.push(hand[this.told++]!);
  }

  /** A player who is asked something. */
  static async seated(clock?: () => number): Promise<Cluster> {
    const c = new Cluster();
    c.clock = clock;
    c.login.table = table;
    c.told = asked + 1;
    await c.client.resume();
    await tick();
    return c;
  }
}

test("a match leads to the table, with a nonce of one's own for the deal", async () => {
  const c = new Cluster();
  await c.client.resume();
  await tick();
  expect(c.client.state).toMatchObject({ connection: { stage: "online" }, player: { id: 11n, name: "Li" }, bound: 0n });
  c.notice({ case: "matched", value: { ticket: 1n, table } });
  await tick();
  c.tell(3);
  await tick();
  expect(c.client.state.table?.seats[0]!.name).toBe("Li Wei");
  const move = fromBinary(MoveRequestSchema, c.calls.find((q) => q.method === "table.move")!.payload);
  expect([move.hand, move.nonce.length]).toEqual([1, 16]);
  expect(c.client.state.table?.deals[0]!.nonce).toEqual(move.nonce);
});

test("who comes back sees how things stand, and not the hand once more", async () => {
  const c = new Cluster();
  c.login.table = table;
  c.told = asked + 1;
  const logs = new Set<number>();
  c.client.subscribe((s) => s.table && logs.add(s.table.log.length));
  await c.client.resume();
  await tick();
  expect(c.client.state.table?.question?.number).toBe(hand[asked]!.number);
  expect([...logs]).toHaveLength(1);
});

test("an answer is sent once and shown until it is acknowledged, also over a broken connection", async () => {
  const c = await Cluster.seated();
  const done = c.client.answer({ case: "void", value: 1 });
  expect(c.client.state.sending?.answer).toEqual({ case: "void", value: 1 });
  const second = c.client.answer({ case: "void", value: 2 });
  c.last.open = false;
  c.last.ears.closed(new Error("cut"));
  await tick();
  expect(c.client.state).toMatchObject({ connection: { stage: "connecting" }, sending: { unsure: true }, table: { id: table } });
  await vi.advanceTimersByTimeAsync(100);
  expect(await second).toBe(Code.MOVE_IN_FLIGHT);
  expect(await done).toBe(Code.OK);
  expect(c.calls.filter((q) => q.method === "table.move").map((q) => fromBinary(MoveRequestSchema, q.payload).prompt).filter((p) => p > 0n))
    .toEqual([hand[asked]!.number]);
  expect(c.client.state.sending).toBeUndefined();
  expect(c.client.state.notices).toEqual([]);
});

test("another window takes the session, and this one takes it back", async () => {
  const c = await Cluster.seated();
  c.send({ case: "bye", value: { $typeName: "teahouse.v1.Bye", code: Code.SUPERSEDED, detail: "", reconnect: false, afterMs: 0 } });
  await vi.advanceTimersByTimeAsync(60_000);
  expect(c.client.state).toMatchObject({ connection: { stage: "ended", code: Code.SUPERSEDED }, table: { id: table } });
  expect(c.sockets).toHaveLength(1);
  c.client.takeOver();
  await tick();
  expect(c.client.state).toMatchObject({ connection: { stage: "online" }, table: { id: table } });
});

test("a login that has ended leads to the front door", async () => {
  const c = await Cluster.seated();
  c.send({ case: "bye", value: { $typeName: "teahouse.v1.Bye", code: Code.LOGGED_OUT, detail: "", reconnect: false, afterMs: 0 } });
  await tick();
  expect(c.client.state).toMatchObject({ connection: { stage: "out", code: Code.LOGGED_OUT }, player: undefined, table: undefined });
});

test("a gateway that goes away is left for another one without a lost connection", async () => {
  const c = await Cluster.seated();
  c.gateway = "gateway-2";
  const stages = new Set<string>();
  c.client.subscribe((s) => stages.add(s.connection.stage));
  c.send({ case: "goingAway", value: { $typeName: "teahouse.v1.GoingAway", inMs: 5000 } });
  await vi.advanceTimersByTimeAsync(5000);
  expect(c.sockets.map((s) => s.open)).toEqual([false, true]);
  expect([...stages]).toEqual(["online"]);
  c.tell(c.told + 1);
  await tick();
  expect(c.client.state.table?.id).toBe(table);
});

test("nothing begins while the gateways change, so nothing is in doubt", async () => {
  const c = await Cluster.seated();
  const moves = () => c.calls.filter((q) => q.method === "table.move").length;
  const before = moves();
  c.gateway = "gateway-2";
  c.slow = "auth.resume";
  c.send({ case: "goingAway", value: { $typeName: "teahouse.v1.GoingAway", inMs: 5000 } });
  await vi.advanceTimersByTimeAsync(4000);
  const done = c.client.answer({ case: "void", value: 1 });
  await tick();
  expect([c.late.length, moves()]).toEqual([1, before]);
  c.late[0]!();
  expect(await done).toBe(Code.OK);
  expect(moves()).toBe(before + 1);
});

test("if there is no other gateway, the old one is kept until its end", async () => {
  const c = await Cluster.seated();
  c.send({ case: "goingAway", value: { $typeName: "teahouse.v1.GoingAway", inMs: 5000 } });
  await vi.advanceTimersByTimeAsync(5000);
  expect(c.sockets[0]!.open).toBe(true);
  expect(c.sockets.slice(1).some((s) => s.open)).toBe(false);
  expect(c.client.state.connection.stage).toBe("online");
});

test("a planned transfer leaves the screen although no event follows", async () => {
  const c = await Cluster.seated();
  c.notice({ case: "moving", value: { table } });
  await tick();
  expect(c.client.state.table?.moving).toBe(true);
  await vi.advanceTimersByTimeAsync(1000);
  expect(c.client.state.table).toMatchObject({ moving: false, question: { number: hand[asked]!.number } });
});

test("a listener learns that the table's node lacks its game", async () => {
  const c = await Cluster.seated();
  const kinds: unknown[] = [];
  c.client.listen((notice) => kinds.push(notice.case));
  c.notice({ case: "unplayable", value: { table } });
  await tick();
  expect(kinds).toEqual(["unplayable"]);
});

test.each([
  ["Released, then Matched", "moved matched", 1],
  ["Matched, then Released", "matched moved", 1],
  ["both just after a sleep", "sleep moved matched", 1],
  ["a new table after a lost chair", "absent matched", undefined],
])("a move to another open table is counted once: %s", async (_, steps, moves) => {
  const c = new Cluster();
  c.login.table = table;
  await c.client.resume();
  await tick();
  const event = (number: bigint, body: MessageInitShape<typeof TableEventSchema>["body"]) =>
    c.push(create(PushSchema, { kind: Push_Kind.EVENT, table, number, payload: toBinary(TableEventSchema, create(TableEventSchema, { body })) }));
  event(1n, { case: "opened", value: { game: "poker", json: true, chairs: 3, minSeats: 2, seats: [{ player: 11n, name: "Li", chair: 1 }] } });
  await tick();
  expect(c.client.state.table?.chairs).toBe(3);
  for (const step of steps.split(" ")) {
    if (step === "sleep") vi.setSystemTime(Date.now() + 8000);
    else if (step === "matched") c.notice({ case: "matched", value: { ticket: 2n, table: table + 1n } });
    else event(2n, { case: "released", value: { reason: step, ticket: step === "moved" ? 2n : 0n } });
    await tick();
  }
  await vi.advanceTimersByTimeAsync(2000);
  expect([c.client.state.bound, c.client.state.tableMoves]).toEqual([table + 1n, moves]);
});

test("a table that makes no sense is asked for anew", async () => {
  const c = await Cluster.seated();
  const error = vi.spyOn(console, "error").mockImplementation(() => undefined);
  c.push(create(PushSchema, { ...hand[c.told]!, payload: Uint8Array.of(0x1a, 2, 0x32, 0) })); // a discard of nothing
  await tick();
  const attach = c.calls.findLast((q) => q.method === "table.attach")!;
  expect(fromBinary(AttachRequestSchema, attach.payload).lastEvent).toBe(2n ** 63n);
  expect(error).toHaveBeenCalledOnce();
  for (let i = 0; i < 5; i++) {
    c.push(create(PushSchema, { kind: Push_Kind.SNAPSHOT, table, number: 9n })); // of no table
    await tick();
  }
  expect(c.client.state).toMatchObject({ table: undefined, notices: [{ code: Code.BAD_FRAME, about: "table" }] });
  expect(c.calls.filter((q) => q.method === "table.attach").length).toBeLessThan(6);
  error.mockRestore();
});

test("whoever follows the link of his own room is there, and of another one hears why not", async () => {
  const c = new Cluster();
  await c.client.resume();
  await tick();
  const enter = async (code: number) => {
    const done = c.client.room("enter", { code });
    await tick();
    const payload = toBinary(RoomReplySchema, create(RoomReplySchema, { room: { code: 123456, revision: 1n } }));
    c.send({ case: "reply", value: { $typeName: "teahouse.v1.Reply", id: c.calls.at(-1)!.id, code: Code.IN_ROOM, detail: "", payload } });
    return done;
  };
  expect(await enter(123456)).toBe(Code.OK);
  expect(c.client.state.notices).toEqual([]);
  expect(await enter(654321)).toBe(Code.IN_ROOM);
  expect(c.client.state).toMatchObject({ room: { code: 123456 }, notices: [{ code: Code.IN_ROOM, about: "room" }] });
});

test("entering a room ends the ticket, and a refusal keeps it", async () => {
  const c = new Cluster();
  await c.client.resume();
  await tick();
  const answer = async (done: Promise<Code>, code: Code, room: { code: number; revision: bigint; ticket?: bigint }) => {
    await tick();
    const payload = toBinary(RoomReplySchema, create(RoomReplySchema, { room }));
    c.send({ case: "reply", value: { $typeName: "teahouse.v1.Reply", id: c.calls.at(-1)!.id, code, detail: "", payload } });
    await done;
    await tick();
    return [c.client.state.ticket?.id, c.client.state.unqueued];
  };
  const party = { code: 1, revision: 1n, ticket: 4n };
  await answer(c.client.room("start", {}), Code.OK, party);
  expect(await answer(c.client.room("enter", { code: 2 }), Code.ROOM_FULL, party)).toEqual([4n, undefined]);
  expect(await answer(c.client.room("enter", { code: 2 }), Code.OK, { code: 2, revision: 2n })).toEqual([undefined, undefined]);
});

test("leaving no room is refused without a notice", async () => {
  const c = new Cluster();
  await c.client.resume();
  await tick();
  const done = c.client.room("leave", {});
  await tick();
  c.send({ case: "reply", value: { $typeName: "teahouse.v1.Reply", id: c.calls.at(-1)!.id, code: Code.NO_ROOM, detail: "", payload: new Uint8Array() } });
  expect([await done, c.client.state.notices]).toEqual([Code.NO_ROOM, []]);
});

test("a page without a session reads the queues again only while it is in view", async () => {
  const fetched = vi.spyOn(globalThis, "fetch").mockRejectedValue(new TypeError("offline"));
  const tab = { visible: vi.fn(() => false), needsSession: () => false, listen: () => () => {}, post() {}, bequeath() {}, inherits: () => false };
  const stop = openClient({ url: "http://test", tab }).watchQueues();
  await vi.advanceTimersByTimeAsync(60_000);
  expect(fetched).toHaveBeenCalledTimes(1);
  tab.visible.mockReturnValue(true);
  await vi.advanceTimersByTimeAsync(2000);
  expect(fetched).toHaveBeenCalledTimes(2);
  stop();
});

test("a maintenance that has ended while nobody listened is over", async () => {
  const c = new Cluster();
  await c.client.resume();
  await tick();
  c.notice({ case: "maintenance", value: { inMs: 1000 } });
  await tick();
  expect(c.client.state.maintenance).toBeDefined();
  c.last.ears.closed(new Error("cut"));
  await vi.advanceTimersByTimeAsync(100);
  expect(c.client.state).toMatchObject({ connection: { stage: "online" } });
  expect(c.client.state.maintenance).toBeUndefined();
});

test("a refused resignation puts the table back on the screen", async () => {
  const c = await Cluster.seated();
  c.slow = "table.move";
  const done = c.client.resign();
  await tick();
  expect(c.client.state).toMatchObject({ table: undefined, bound: 0n });
  const call = c.calls.at(-1)!;
  expect(fromBinary(MoveRequestSchema, call.payload).resign).toBe(true);
  c.send({ case: "reply", value: { $typeName: "teahouse.v1.Reply", id: call.id, code: Code.NOT_OFFERED, detail: "", payload: new Uint8Array() } });
  expect(await done).toBe(Code.NOT_OFFERED);
  expect(c.client.state).toMatchObject({ table: { id: table }, bound: table });
});

test("no latency is shown while the gateway does not answer", async () => {
  const c = await Cluster.seated();
  expect(c.client.state.connection.ping).toBeGreaterThan(0);
  c.client.now();
  expect(c.client.state.connection).toMatchObject({ stage: "online", ping: 0 });
  c.tell(asked + 2);
  expect(c.client.state.connection.ping).toBeGreaterThan(0);
});

test("a canceled ticket leaves the screen", async () => {
  const c = new Cluster();
  c.login.ticket = 5n;
  await c.client.resume();
  await tick();
  expect(c.client.state.ticket?.id).toBe(5n);
  expect(await c.client.cancel()).toBe(Code.OK);
  expect(c.client.state.ticket).toBeUndefined();
});

test("an undecodable event is skipped by a snapshot, and if that fails too, the table is lost", async () => {
  const c = await Cluster.seated();
  c.slow = "table.attach";
  const attaches = (): bigint[] => c.calls.filter((q) => q.method === "table.attach").map((q) => fromBinary(AttachRequestSchema, q.payload).lastEvent);
  for (let i = 0; i < 4; i++) {
    expect(c.client.state.lost).toBeUndefined();
    c.last.ears.received(new Uint8Array([0xff]));
    await vi.advanceTimersByTimeAsync(1000);
  }
  expect(attaches()).toEqual([0n, hand[asked]!.number, 2n ** 63n, 2n ** 63n]);
  expect(c.client.state).toMatchObject({ connection: { stage: "online" }, table: undefined, bound: 0n, lost: { code: Code.BAD_FRAME } });
  expect(c.sockets).toHaveLength(5);
  c.last.ears.received(new Uint8Array([0xff]));
  expect(c.client.state.connection.nextTry - Date.now()).toBe(400); // logins have not reset the backoff
});

test.each([
  ["is set forward", 3_600_000, 0],
  ["is set back", -3_600_000, 0],
  ["has counted a sleep", 5000, 5000],
])("countdowns are right after the clock %s", async (_, jump, slept) => {
  let epoch = 1e12;
  const c = await Cluster.seated(() => epoch + performance.now());
  const left = () => [c.client.state.table!.question!.deadline - Date.now(), c.client.state.table!.question!.askedAt - Date.now()];
  const before = left();
  vi.setSystemTime(Date.now() + jump);
  epoch += slept;
  await vi.advanceTimersByTimeAsync(1100);
  expect(left()).toEqual(before.map((ms) => ms - 1100 - slept));
  expect(c.sockets).toHaveLength(1);
});

test("a prompt that arrives just after a clock step has its full time", async () => {
  const c = await Cluster.seated(() => 1e12 + performance.now());
  vi.setSystemTime(Date.now() + 3_600_000);
  c.tell(hand.findIndex((p, i) => i > asked && p.payload[0] === 0x22) + 1);
  const askedAt = Date.now();
  await tick();
  expect(c.client.state.table!.question!.askedAt).toBe(askedAt);
  await vi.advanceTimersByTimeAsync(2000);
  expect(c.client.state.table!.question!.askedAt).toBe(askedAt);
});

test.each([0, 5000])("a prompt that was sent %i ms into a sleep has only its remaining time", async (sentAfter) => {
  let epoch = 1e12;
  const c = await Cluster.seated(() => epoch + performance.now());
  c.roundTrip = 40;
  const sentAt = Date.now() + sentAfter;
  vi.setSystemTime(Date.now() + 8000);
  epoch += sentAfter;
  c.tell(hand.findIndex((p, i) => i > asked && p.payload[0] === 0x22) + 1);
  epoch += 8000 - sentAfter;
  await vi.advanceTimersByTimeAsync(100);
  expect(c.client.state.table!.question!.askedAt).toBe(sentAt);
});

test("events are shown after a clock jump even if no Pong arrives", async () => {
  const c = await Cluster.seated();
  const before = c.client.state.table!.question;
  vi.setSystemTime(Date.now() + 8000);
  c.tell(hand.findIndex((p, i) => i > asked && p.payload[0] === 0x22) + 1);
  await vi.advanceTimersByTimeAsync(2000);
  expect(c.client.state.table!.question!.askedAt).toBeGreaterThan(before!.askedAt);
});

test("a listener that throws affects neither the other listeners nor the state", async () => {
  const c = await Cluster.seated();
  const queue = globalThis.queueMicrotask, thrown: unknown[] = [], heard: unknown[] = [];
  vi.spyOn(globalThis, "queueMicrotask").mockImplementation((task) => queue(() => {
    try {
      task();
    } catch (err) {
      thrown.push(err);
    }
  }));
  c.client.listen(() => {
    throw new Error("listen");
  });
  c.client.subscribe(({ maintenance }) => {
    if (maintenance) throw new Error("subscribe");
  });
  c.client.listen((told) => heard.push(told.case));
  c.client.subscribe(({ maintenance }) => maintenance && heard.push("state"));
  c.notice({ case: "maintenance", value: { inMs: 1000 } });
  await tick();
  expect(heard).toEqual(["maintenance", "state"]);
  expect(thrown).toEqual([new Error("listen"), new Error("subscribe")]);
});

test("the ping follows the Pongs while nothing else happens", async () => {
  const c = new Cluster();
  c.clock = () => 1e12 + performance.now();
  c.roundTrip = 376;
  await c.client.resume();
  await vi.advanceTimersByTimeAsync(400);
  expect(c.client.state.connection.ping).toBe(376);
  c.roundTrip = 2;
  await vi.advanceTimersByTimeAsync(10_000);
  expect(c.client.state.connection.ping).toBe(2);
});

test.each([Code.OK, Code.TABLE_GONE])("a seated page reads its lists only after its attach has got code %i", async (code) => {
  const c = await Cluster.seated();
  peopleOf(c.client);
  listOf(c.client);
  await tick();
  for (const call of c.calls.filter(({ method }) => method.endsWith(".list") || method === "chat.talks")) c.replyEmpty(call, Code.OK);
  await tick();
  c.calls = [];
  c.slow = "table.attach";
  c.last.ears.closed(new Error("reset"));
  await vi.advanceTimersByTimeAsync(1000);
  expect(c.calls.map((call) => call.method)).toEqual(["auth.resume", "table.attach"]);
  if (code === Code.OK) c.late.pop()!();
  else c.replyEmpty(c.calls[1]!, code);
  await tick();
  expect(c.calls.slice(2).map((call) => call.method).sort()).toEqual(["chat.talks", "friend.list", "match.list", "news.list"]);
});
