import { create, fromBinary, toBinary, type DescMessage, type MessageInitShape } from "@bufbuild/protobuf";
import { afterEach, beforeAll, beforeEach, expect, test, vi } from "vitest";
import type { Ears } from "../src/net/line";
import { openClient } from "../src/net/open";
import { Match_State, MatchJoinRequestSchema, MatchListRequestSchema, MatchSeenRequestSchema, MatchTalkRequestSchema, type MatchSchema } from "../src/proto/matches";
import {
  Code, EnvelopeSchema, MatchChanged_Kind, NoticeSchema, Push_Kind, RoomReadyRequestSchema, TableEventSchema, TableViewSchema, type Call,
} from "../src/proto/wire";
import { method } from "../test/scripts";
import { GameClient } from "./game";

beforeAll(() => import("../src/model/games"));
beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

const json = (value: unknown) => new TextEncoder().encode(JSON.stringify(value));
const pass = (ms = 0) => vi.advanceTimersByTimeAsync(ms);
const live = 5n;

/** A gateway whose player has the matches 10 and 20, and the result of 30. Each table's view is its id. */
class Cluster {
  calls: Call[] = [];
  matches: MessageInitShape<typeof MatchSchema>[] = [
    { id: 10n, table: 10n, state: Match_State.OPEN }, { id: 20n, table: 20n, state: Match_State.OPEN }, { id: 30n, state: Match_State.FINISHED },
  ];
  bound = 0n;
  silent = ""; // the method that gets no reply
  refusal = Code.OK; // the reply to every call, unless it is OK
  restored = 0n;
  ears!: Ears;
  readonly client = new GameClient(openClient({
    url: "http://test", token: "t",
    socket: (ears) => {
      this.ears = ears;
      queueMicrotask(() => ears.opened());
      return { send: (data) => queueMicrotask(() => this.answer(data)), close() {} };
    },
  }));

  static async online(bound = 0n): Promise<Cluster> {
    const c = new Cluster();
    c.bound = bound;
    await c.client.core.resume();
    await pass();
    return c;
  }

  send(body: MessageInitShape<typeof EnvelopeSchema>["body"]): void {
    this.ears.received(toBinary(EnvelopeSchema, create(EnvelopeSchema, { body })));
  }

  push<D extends DescMessage>(kind: Push_Kind, table: bigint, number: bigint, schema: D, message: MessageInitShape<D>): void {
    this.send({ case: "push", value: { kind, table, number, payload: toBinary(schema, create(schema, message)) } });
  }

  notice(body: MessageInitShape<typeof NoticeSchema>["body"]): void {
    this.push(Push_Kind.NOTICE, 0n, 0n, NoticeSchema, { body });
  }

  /** The table calls since the last look. */
  tableCalls(): string[] {
    return this.calls.splice(0).filter((call) => call.table !== 0n).map((call) => `${call.method} ${call.table}`);
  }

  private answer(data: Uint8Array): void {
    const { body } = fromBinary(EnvelopeSchema, data);
    if (body.case === "hello") this.send({ case: "welcome", value: { version: 2, heartbeatMs: 600_000, idleMs: 1_800_000, maxFrame: 65536 } });
    if (body.case !== "call") return;
    const { id, table, method: name, payload } = body.value;
    this.calls.push(body.value);
    if (name === this.silent) return;
    const refuse = (code: Code) => this.send({ case: "reply", value: { id, code } });
    if (this.refusal !== Code.OK) return refuse(this.refusal);
    const reply = (message: Record<string, unknown> = {}) => {
      const output = name.startsWith("room.") ? undefined : method(name).output;
      this.send({ case: "reply", value: { id, payload: output && toBinary(output, create(output, message)) } });
    };
    const opened = (match?: bigint) => ({ game: "quiz", json: true, match, seats: [{ player: 1n, name: "Ann" }, { player: 2n, name: "Bob" }] });
    const match = this.matches.find((m) => m.table === table)?.id;
    switch (name) {
      case "auth.resume":
        return reply({ player: 1n, token: "t", table: this.bound });
      case "match.list":
        return reply({ matches: this.matches });
      case "match.join":
        return reply({ ticket: 7n });
      case "match.result": {
        const wanted = fromBinary(MatchSeenRequestSchema, payload).id;
        if (!this.matches.some((m) => m.id === wanted)) return refuse(Code.NOT_FOUND);
        return reply({ view: { opened: opened(), seat: 1, places: [1, 2], finalView: json("final") } });
      }
      case "table.attach":
        if (!match && table !== this.bound) return refuse(Code.TABLE_GONE);
        reply({ nextNumber: 1n, lastEvent: 3n, match });
        return this.push(Push_Kind.SNAPSHOT, table, 3n, TableViewSchema, {
          opened: opened(match), hand: 1, game: json(Number(table)), prompt: { number: 3n, prompt: { game: json({}) } }, restoredUnixMs: this.restored,
        });
    }
    reply();
  }
}

test("matches open one after another, and a reconnect returns to the open one only", async () => {
  const c = await Cluster.online(live);
  const views: unknown[] = [];
  c.client.on("view", (view) => views.push(view));
  expect((await c.client.openMatch(10n)).match).toBe(10n);
  await c.client.openMatch("20");
  expect(c.tableCalls().filter((call) => call.includes("attach"))).toEqual(["table.attach 5", "table.attach 10", "table.attach 20"]);
  c.ears.closed(new Error("cut"));
  await pass(1000);
  expect(c.tableCalls()).toEqual(["table.attach 20"]);
  c.client.closeMatch();
  await pass();
  expect([c.client.table?.id, c.client.core.state.bound, c.client.core.state.notices]).toEqual([live, live, []]);
  expect([...new Set(views)]).toEqual([5, 10, 20]);
});

test.each([{ resigned: [true, false] }, { statuses: [{ seat: 0, left: true }] }])("a player who has gone is not on auto-play: %j", async (gone) => {
  const c = await Cluster.online(live);
  const view = { opened: { game: "quiz", json: true, seats: [{ player: 1n }, { player: 2n }] }, hand: 1, game: json(5), autoPlay: [true, false] };
  c.push(Push_Kind.SNAPSHOT, live, 4n, TableViewSchema, view);
  await pass();
  expect(c.client.autoPlay).toBe(true);
  c.push(Push_Kind.SNAPSHOT, live, 5n, TableViewSchema, { ...view, ...gone });
  await pass();
  expect(c.client.autoPlay).toBe(false);
});

test("closing a match detaches, and its move in doubt is still resent", async () => {
  const c = await Cluster.online();
  await c.client.openMatch(10n);
  c.silent = "table.move";
  const moved = c.client.move(1);
  c.client.closeMatch();
  await pass();
  c.silent = "";
  c.ears.closed(new Error("cut"));
  await pass(1000);
  expect(await moved).toBe(true);
  expect(c.tableCalls()).toEqual(["table.attach 10", "table.move 10", "table.detach 10", "table.move 10"]);
  expect(c.client.table).toBeUndefined();
});

test("an unknown match is refused without disturbing the live table", async () => {
  const c = await Cluster.online(live);
  await expect(c.client.openMatch(99n)).rejects.toMatchObject({ code: Code.NOT_FOUND });
  await expect(c.client.openMatch("ten")).rejects.toMatchObject({ code: Code.NOT_SENT });
  expect([c.tableCalls(), c.client.table?.id]).toEqual([["table.attach 5"], live]);
});

test("the match that was asked for last is opened", async () => {
  const c = await Cluster.online();
  const [first, second] = await Promise.allSettled([c.client.openMatch(10n), c.client.openMatch(20n)]);
  expect([first.status, second.status, c.tableCalls()]).toEqual(["rejected", "fulfilled", ["table.attach 20"]]);
});

test("a new live table closes the open match", async () => {
  const c = await Cluster.online();
  await c.client.openMatch(10n);
  c.bound = live;
  c.notice({ case: "matched", value: { table: live } });
  await pass();
  expect([c.client.table?.id, c.client.core.state.match]).toEqual([live, undefined]);
});

test("a restored match is followed to its new table, and says so until the player moves", async () => {
  const c = await Cluster.online();
  const notices: unknown[] = [];
  c.client.on("match", (notice) => notices.push(notice));
  await c.client.openMatch(10n);
  [c.matches[0]!.table, c.restored] = [0n, 1_700_000_000_000n];
  c.ears.closed(new Error("cut"));
  await pass(3000);
  expect(c.client.table).toBeUndefined();
  c.matches[0]!.table = 11n;
  await pass(5000);
  expect(c.client.table).toMatchObject({ id: 11n, match: 10n, restoredAt: 1_700_000_000_000 });
  c.matches[0]!.table = 12n;
  c.notice({ case: "matchChanged", value: { kind: MatchChanged_Kind.STARTED, id: 10n, table: 12n } });
  await pass();
  expect([c.client.table?.id, notices]).toEqual([12n, [{ kind: "started", id: 10n }]]);
  await c.client.move(1);
  expect(c.client.table?.restoredAt).toBeUndefined();
});

test("a paused match has no prompt until it continues", async () => {
  const c = await Cluster.online();
  await c.client.openMatch(10n);
  const prompts: boolean[] = [];
  c.client.on("prompt", (prompt) => prompts.push(!!prompt));
  for (const [number, over] of [[4n, false], [5n, true]] as const) {
    c.push(Push_Kind.EVENT, 10n, number, TableEventSchema, { body: { case: "paused", value: { over } } });
    await pass();
  }
  expect(prompts).toEqual([true, false, true]);
});

test("resigning a paused match returns although the table does not release the player", async () => {
  const c = await Cluster.online();
  c.matches[0] = { id: 10n, table: 10n, state: Match_State.PAUSED, yourTurn: true, turn: [0] };
  expect((await c.client.matches()).matches[0]).toMatchObject({ state: "paused", yourTurn: false, turn: [] });
  await c.client.openMatch(10n);
  c.push(Push_Kind.EVENT, 10n, 4n, TableEventSchema, { body: { case: "paused", value: {} } });
  const returned = vi.fn();
  void c.client.resign().then(returned);
  await pass(1500);
  expect([returned.mock.calls.length, c.client.table]).toEqual([1, undefined]);
  await c.client.openMatch(20n);
  expect(c.client.table?.id).toBe(20n);
});

test("a result is shown without a table, and counts as seen once it is left", async () => {
  const c = await Cluster.online();
  const ends: unknown[] = [];
  c.client.on("end", (result) => ends.push(result));
  await c.client.openMatch(30n);
  await pass();
  expect(ends).toMatchObject([{ seat: 1, view: "final", standings: [{ name: "Ann", place: 1 }, { name: "Bob", place: 2 }] }]);
  c.silent = "match.seen";
  await c.client.leave();
  expect((await c.client.matches()).matches.map((m) => m.id)).toEqual([10n, 20n]);
  expect(c.calls.filter((call) => call.method === "match.seen").map((call) => fromBinary(MatchSeenRequestSchema, call.payload).id)).toEqual([30n]);
  expect([c.tableCalls(), c.client.table]).toEqual([[], undefined]);
});

test("a match that ends at the table is marked as seen only after Released", async () => {
  const c = await Cluster.online();
  await c.client.openMatch(10n);
  c.push(Push_Kind.EVENT, 10n, 4n, TableEventSchema, { body: { case: "roundEnded", value: {} } });
  c.calls = [];
  const left = c.client.leave();
  await pass(100);
  expect(c.calls).toEqual([]);
  expect((await c.client.matches()).matches.map((m) => m.id)).toEqual([20n, 30n]);
  c.calls = [];
  c.push(Push_Kind.EVENT, 10n, 5n, TableEventSchema, { body: { case: "released", value: {} } });
  await left;
  await pass(1000);
  expect([c.calls.map((call) => call.method), c.client.core.state.match]).toEqual([["table.leave", "match.seen"], undefined]);
});

test("a resignation leaves the result unseen", async () => {
  const c = await Cluster.online();
  await c.client.openMatch(10n);
  const resigned = c.client.resign();
  await pass();
  c.push(Push_Kind.EVENT, 10n, 4n, TableEventSchema, { body: { case: "roundEnded", value: {} } });
  c.push(Push_Kind.EVENT, 10n, 5n, TableEventSchema, { body: { case: "released", value: {} } });
  await resigned;
  await pass(1000);
  expect(c.calls.map((call) => call.method)).not.toContain("match.seen");
});

test("finished matches are listed a page at a time", async () => {
  const c = await Cluster.online();
  c.matches = c.matches.slice(2);
  expect(await c.client.finishedMatches("40")).toMatchObject([{ id: 30n, state: "finished" }]);
  expect(fromBinary(MatchListRequestSchema, c.calls.at(-1)!.payload)).toMatchObject({ finished: true, before: 40n });
});

test("a join keeps its key across a reconnect, and the next has another", async () => {
  const c = await Cluster.online();
  c.silent = "match.join";
  const ticket = c.client.joinMatch("correspondence");
  await pass();
  c.silent = "";
  c.ears.closed(new Error("cut"));
  await pass(1000);
  expect(await ticket).toBe(7n);
  await c.client.joinMatch("correspondence");
  const [first, retry, next] = c.calls.filter((call) => call.method === "match.join").map((call) => fromBinary(MatchJoinRequestSchema, call.payload).key);
  expect([first === retry, first === next, next === 0n]).toEqual([true, false, false]);
});

test("a program that knows only live tables does not accept a room's match", async () => {
  const c = await Cluster.online();
  c.notice({ case: "room", value: { code: 123456, revision: 1n, play: { game: "quiz", correspondence: true } } });
  await expect(c.client.ready()).rejects.toMatchObject({ code: Code.NOT_SENT });
  c.client.on("match", () => {});
  await c.client.ready();
  expect(fromBinary(RoomReadyRequestSchema, c.calls.at(-1)!.payload).correspondence).toBe(true);
});

test("a refusal without a reason names the call", async () => {
  const c = await Cluster.online();
  c.refusal = Code.QUEUE_UNKNOWN;
  await expect(c.client.joinMatch("daily")).rejects.toThrow('QUEUE_UNKNOWN: joining the correspondence queue "daily" was rejected');
  c.refusal = Code.NO_TICKET;
  await expect(c.client.cancelMatch(7n)).rejects.toThrow("NO_TICKET: withdrawing ticket 7 was rejected");
});

test("a finished seat leaves without resigning, and its place follows", async () => {
  const c = await Cluster.online(live);
  const seen: unknown[] = [];
  c.client.on("result", (result) => seen.push(result));
  await expect(c.client.leave()).rejects.toMatchObject({ code: Code.NOT_OVER });
  c.push(Push_Kind.EVENT, live, 4n, TableEventSchema, { body: { case: "seatStatus", value: { seat: 0, finished: true } } });
  await c.client.join("quiz");
  expect(c.calls.map((call) => call.method).slice(-3)).toEqual(["table.attach", "table.leave", "queue.join"]);
  c.notice({ case: "roundResult", value: { table: live, game: "quiz", seats: [{ name: "Ann" }, { name: "Bob" }], totals: [-1n, 1n], places: [2, 1] } });
  await pass();
  expect(seen).toMatchObject([{ table: live, seat: 0, standings: [{ name: "Bob", place: 1, score: 1 }, { name: "Ann", place: 2 }] }]);
});

test("a return to an open table attaches from the start, and loses no table", async () => {
  const c = await Cluster.online(live);
  const lost = vi.fn();
  c.client.on("lost", lost);
  c.push(Push_Kind.EVENT, live, 4n, TableEventSchema, { body: { case: "seating", value: { reseated: true } } });
  expect(c.client.table).toMatchObject({ seat: -1, seats: [] });
  c.notice({ case: "matched", value: { ticket: 8n, table: live } });
  await pass();
  expect(c.calls.filter((call) => call.method === "table.attach").map((call) => call.payload.length)).toEqual([0, 0]);
  expect([c.client.table?.seat, lost.mock.calls, c.client.core.state.notices]).toEqual([0, [], []]);
});

test("a message is retried with its key, and one that is shown at an open match is marked as read", async () => {
  const c = await Cluster.online();
  const talks = () => c.calls.filter((call) => call.method === "match.talk").map((call) => fromBinary(MatchTalkRequestSchema, call.payload).talk!);
  c.silent = "match.talk";
  void c.client.sayInMatch(20n, "Hello");
  await pass();
  c.ears.closed(new Error("cut"));
  await pass(1000);
  expect(talks()).toEqual([talks()[0], talks()[0]]);
  expect(talks()[0]!.key).not.toBe(0n);
  await c.client.openMatch(10n);
  c.client.on("chat", () => {});
  c.notice({ case: "said", value: { line: { number: 6n, player: 2n, text: "Hi" }, place: { case: "table", value: 10n } } });
  await pass();
  expect(talks()[2]).toMatchObject({ after: 6n, text: "" });
});

test("a malformed challenge is not sent", async () => {
  const c = await Cluster.online();
  for (const request of [{ linkSeats: 1 }, { queue: "q", settings: { game: "quiz" } }, { queue: "q", players: ["Bob"] }, { queue: "q", opponent: "Bob" }]) {
    await expect(c.client.sendChallenge(request)).rejects.toMatchObject({ code: Code.NOT_SENT });
  }
});

test("cancel stops a join that has not been sent yet", async () => {
  const c = await Cluster.online();
  const joined = c.client.join("standard").catch((err: { code: Code }) => err.code);
  expect(c.client.joining).toBe(true);
  await c.client.cancel();
  await pass();
  expect([await joined, c.client.joining, c.calls.some((call) => call.method === "queue.join")]).toEqual([Code.NO_TICKET, false, false]);
});

test("cancel withdraws a join that waits for admission", async () => {
  const c = await Cluster.online();
  c.silent = "queue.join";
  void c.client.join("standard").catch(() => {});
  await pass();
  expect(c.client.core.state.joining).toBe(true);
  void c.client.cancel().catch(() => {});
  await pass();
  expect(c.calls.at(-1)?.method).toBe("queue.withdraw");
});
