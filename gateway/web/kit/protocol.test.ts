import { readFileSync } from "node:fs";
import { create, fromBinary, toBinary, type DescMessage, type MessageInitShape } from "@bufbuild/protobuf";
import { afterEach, beforeAll, beforeEach, expect, test, vi } from "vitest";
import type { Ears } from "../src/net/line";
import { Code, GameClient, openClient, protocol } from "./index";

beforeAll(() => import("../src/model/games"));
beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

const pass = () => vi.advanceTimersByTimeAsync(0);
const bytes = <D extends DescMessage>(schema: D, message: MessageInitShape<D>) => toBinary(schema, create(schema, message));
const read = (path: string) => readFileSync(new URL(`../../../pkg/${path}`, import.meta.url), "utf8");
const methods = [...read("wire/protocol/calls.md").matchAll(/^\| \[([a-z]+\.[a-z*]+)\].*?\[(\w+)\].*?\[(\w+)\]/gm)].map(([, name, ...messages]) => ({ name: name!, messages }));
const bob = { player: 2n, name: "Bob" };

/** Logs in at a gateway that answers each call with OK, and with an empty reply unless `replies` has one. */
async function online(login: MessageInitShape<typeof protocol.LoginReplySchema> = {}, enter = (core: GameClient["core"]) => core.resume()) {
  const calls: protocol.Call[] = [];
  const replies: Record<string, Uint8Array> = {
    "auth.resume": bytes(protocol.LoginReplySchema, Object.assign({ player: 1n, token: "t" }, login)),
    "room.create": bytes(protocol.RoomReplySchema, { room: { code: 42, revision: 1n, members: [bob], play: { game: "quiz" } } }),
    "table.attach": bytes(protocol.AttachReplySchema, { nextNumber: 1n, lastEvent: 1n }),
    "match.list": bytes(protocol.MatchListReplySchema, { matches: [{ id: 1n, state: protocol.Match_State.FINISHED }, { id: 2n, table: 8n, state: protocol.Match_State.OPEN }] }),
  };
  const codes: Code[] = []; // of the next replies
  let ears: Ears;
  const send = (body: MessageInitShape<typeof protocol.EnvelopeSchema>["body"]) => ears.received(bytes(protocol.EnvelopeSchema, { body }));
  function answer(data: Uint8Array): void {
    const { body } = fromBinary(protocol.EnvelopeSchema, data);
    if (body.case === "hello") send({ case: "welcome", value: { version: 2, maxFrame: 65536 } });
    if (body.case !== "call") return;
    const { id, method, table } = body.value;
    calls.push(body.value);
    send({ case: "reply", value: { id, code: codes.shift(), payload: replies[method] } });
    const view = bytes(protocol.TableViewSchema, { opened: { game: "quiz", json: true, chairs: 2, seats: [{ player: 1n }, bob] } });
    if (method === "table.attach") send({ case: "push", value: { kind: protocol.Push_Kind.SNAPSHOT, table, number: 1n, payload: view } });
  }
  const client = new GameClient(openClient({
    url: "http://test", token: "t",
    socket: (given) => {
      ears = given;
      queueMicrotask(() => ears.opened());
      return { send: (data) => queueMicrotask(() => answer(data)), close() {} };
    },
  }));
  await enter(client.core);
  await pass();
  const notice = (body: MessageInitShape<typeof protocol.NoticeSchema>["body"]) =>
    send({ case: "push", value: { kind: protocol.Push_Kind.NOTICE, payload: bytes(protocol.NoticeSchema, { body }) } });
  return { client, calls, replies, codes, notice };
}

test("every method is called, or omitted on purpose", async () => {
  const sent = new Set<string>();
  async function collect(gateway: ReturnType<typeof online>, ...uses: ((client: GameClient) => Promise<unknown>)[]): Promise<void> {
    const { client, calls } = await gateway;
    for (const use of uses) {
      use(client).catch(() => undefined); // most replies are empty
      await pass();
    }
    client.close();
    for (const { method } of calls) sent.add(method.replace("app.echo", "app.*"));
  }
  await collect(online({}, (core) => core.guest("Ann")));
  await collect(online({}, (core) => core.enter("login", { name: "Ann", password: "p" })));
  await collect(online({}, (core) => core.enter("oidc", { idToken: "t" })));
  await collect(online({ ticket: 5n }), (c) => c.cancel());
  await collect(online({ table: 9n }), (c) => c.say("Hi"), (c) => c.offerDraw(), (c) => c.leave(), (c) => c.rematch());
  await collect(online(), (c) => c.openMatch(2n), async (c) => c.closeMatch());
  await collect(
    online(),
    (c) => c.createRoom({ game: "quiz" }), (c) => c.inviteFriend(2n), (c) => c.say("Hi"), (c) => c.publishRoom(), (c) => c.listRooms(), (c) => c.joinRoom(1),
    (c) => c.changeRoom({ game: "quiz" }), (c) => c.chooseSeat(), (c) => c.ready(), (c) => c.start(), (c) => c.takeSeat(), (c) => c.kick(2n), (c) => c.leaveRoom(),
    (c) => c.queues(), (c) => c.join("quiz"), (c) => c.app("echo"), (c) => c.leaderboard(), (c) => c.block(2n), (c) => c.blocked(),
    (c) => c.inventory("duel"), (c) => c.changeInventory("duel", 1),
    (c) => c.friends(), (c) => c.addFriend(2n), (c) => c.removeFriend(2n),
    (c) => c.watch(9n).then((spectator) => spectator.say("Hi").finally(() => spectator.close())),
    (c) => c.joinMatch("quiz"), (c) => c.cancelMatch(1n), (c) => c.openMatch(1n), (c) => c.matchChat(1n), (c) => c.dismissMatch(1n),
    (c) => c.sendChallenge({ queue: "quiz" }), (c) => c.challengeRematch(1n), (c) => c.showChallenge(1n), (c) => c.acceptChallenge(1n),
    (c) => c.declineChallenge(1n), (c) => c.withdrawChallenge(1n), (c) => c.dismissChallenge(1n),
  );
  const entries = read("client/testdata/omitted.txt").split("\n").map((line) => line.split("#")[0]!.split(":"));
  const omitted = entries.flatMap(([clients, names]) => (clients!.split(" ").includes("npm") ? names!.trim().split(" ") : []));
  expect(methods.map(({ name }) => name).filter((name) => !sent.has(name)).sort()).toEqual(omitted.sort());
});

test("a spectator gets no message of a blocked player", async () => {
  const { client, replies, notice } = await online();
  replies["chat.blocked"] = bytes(protocol.BlockedReplySchema, { players: [bob] });
  const spectator = await client.watch(9n);
  const heard: string[] = [];
  spectator.on("chat", ({ text }) => heard.push(text));
  const say = (key: bigint) => notice({ case: "watched", value: { table: 9n, said: [2n, 3n].map((player) => ({ player, key, text: `${key} by ${player}` })) } });
  say(1n);
  await client.unblock(2n);
  await client.block(3n);
  say(2n);
  await pass();
  expect(heard).toEqual(["1 by 3", "2 by 2"]);
  client.close();
});

test("a spectator gets each kept signal once, also with a late listener", async () => {
  const { client, replies, notice } = await online();
  const items = [{ body: { case: "view" as const, value: { opened: { game: "sketch", json: true } } } }];
  replies["table.watch"] = bytes(protocol.WatchReplySchema, { watched: { table: 9n, hand: 1, items } });
  const spectator = await client.watch(9n);
  const signal = (number: bigint, text: string) => ({ seat: 2, series: number && 5n, number, clear: !text, value: new TextEncoder().encode(text) });
  const send = (...signals: ReturnType<typeof signal>[]) => notice({ case: "watched", value: { table: 9n, hand: 1, from: 1, signals } });
  send(signal(1n, "1"), signal(0n, "0"));
  await pass();
  const got: unknown[] = [];
  spectator.on("signal", (...values) => got.push(values));
  spectator.on("signalsCleared", (seat) => got.push(seat));
  send(signal(1n, "1"), signal(0n, "[]"), signal(2n, ""), signal(3n, "3"));
  notice({ case: "watched", value: { table: 9n, hand: 2, items } });
  await pass();
  expect(got).toEqual([[1, 2, true], [[], 2, false], 2, [3, 2, true], 2]);
  client.close();
});

test("the package exports the messages that core.ask needs after a login", () => {
  expect(methods.length).toBeGreaterThan(90);
  const incomplete = methods.filter(({ messages }) => messages.some((name) => !(`${name}Schema` in protocol)));
  expect(incomplete.map(({ name }) => name).sort(), "only logins and the load tests' echo").toEqual(["auth.recover", "auth.register", "bench.echo"]);
});

test.each([
  [Code.UNAVAILABLE, Code.OUTCOME_UNKNOWN], [Code.TOO_OFTEN, Code.OUTCOME_UNKNOWN], [Code.INTERNAL, Code.OUTCOME_UNKNOWN],
  [Code.NOT_FOUND, Code.OUTCOME_UNKNOWN], [Code.APP_REFUSED, Code.APP_REFUSED],
])("a write in doubt whose resend gets code %i throws code %i", async (resent, thrown) => {
  const { client, codes } = await online();
  async function failure(call: () => Promise<unknown>, ...answers: Code[]): Promise<unknown> {
    codes.push(...answers);
    return call().catch((err: { code: Code }) => err.code);
  }
  expect(await failure(() => client.changeInventory("duel", 1), Code.OUTCOME_UNKNOWN, resent)).toBe(thrown);
  expect(await failure(() => client.addFriend(2n), Code.OUTCOME_UNKNOWN, resent)).toBe(thrown);
  expect(await failure(() => client.changeInventory("duel", 1), resent), "without a doubt").toBe(resent);
  expect(await failure(() => client.inventory("duel"), Code.OUTCOME_UNKNOWN, resent), "a read").toBe(resent);
  client.close();
});

test("a purchase in flight is unknown when the client is closed", async () => {
  const { client } = await online();
  const buying = client.changeInventory("duel", 1);
  client.close();
  await expect(buying).rejects.toMatchObject({ code: Code.OUTCOME_UNKNOWN });
});

test("inventories, and the rating pools of queues", async () => {
  const { client, calls, replies } = await online();
  replies["inventory.get"] = replies["inventory.change"] = bytes(protocol.InventoryReplySchema, { json: '{"coins":1}' });
  expect(await client.inventory("duel")).toEqual({ coins: 1 });
  for (const options of [undefined, undefined, { idempotencyKey: "own" }]) expect(await client.changeInventory("duel", { buy: 4 }, options)).toEqual({ coins: 1 });
  const sent = calls.slice(-3).map((call) => fromBinary(protocol.InventoryChangeRequestSchema, call.payload));
  expect(sent[2]).toMatchObject({ game: "duel", json: '{"buy":4}', idempotencyKey: "own" });
  expect(sent[0]!.idempotencyKey).not.toBe(sent[1]!.idempotencyKey);

  replies["queue.list"] = bytes(protocol.ListReplySchema, { queues: [{ modes: [{ ratingMode: "blitz" }] }] });
  expect((await client.queues())[0]!.modes[0]!.ratingMode).toBe("blitz");
  client.close();
});

test("friends, their presence and their invitations", async () => {
  const { client, calls, replies, notice } = await online();
  const { FRIENDS, ASKS } = protocol.Friend_State;
  const events: unknown[] = [];
  client.on("friend", (friend) => events.push(friend));
  client.on("invited", (invitation) => events.push(invitation));
  notice({ case: "friend", value: { ...bob, state: ASKS } });
  notice({ case: "friend", value: { ...bob, state: FRIENDS, presence: protocol.Friend_Presence.WAITING } });
  notice({ case: "friend", value: bob });
  notice({ case: "invited", value: { by: bob, room: 42 } });
  await pass();
  expect(events).toEqual([{ ...bob, state: "incoming", presence: "offline" }, { ...bob, state: "friend", presence: "queued" }, { by: bob, code: "000042" }]);

  replies["friend.list"] = bytes(protocol.FriendsReplySchema, { friends: [{ ...bob, state: FRIENDS, presence: protocol.Friend_Presence.PLAYING, table: 9n }, bob] });
  expect(await client.friends()).toEqual([{ ...bob, state: "friend", presence: "playing", table: 9n }]);
  await client.addFriendByName("Cy");
  expect(fromBinary(protocol.AskFriendRequestSchema, calls.at(-1)!.payload)).toMatchObject({ name: "Cy", player: 0n });
  for (const call of [client.addFriend("Cy"), client.addFriendByName("")]) await expect(call).rejects.toMatchObject({ code: Code.NOT_SENT });

  await expect(client.inviteFriend(2n)).rejects.toMatchObject({ code: Code.NO_ROOM });
  await client.createRoom({ game: "quiz" });
  expect(await client.inviteFriend("2")).toBe(false);
  expect(fromBinary(protocol.InviteRequestSchema, calls.at(-1)!.payload)).toMatchObject({ player: 2n, room: 42 });
  client.close();
});
