import { create, type DescMessage, type MessageInitShape } from "@bufbuild/protobuf";
import { beforeEach, expect, test } from "vitest";
import { Refused } from "../../engine/outcome";
import type { Client, Told } from "../../net/client";
import { starting } from "../../net/late";
import {
  BlockedReplySchema, ChatLineSchema, EnterChatReplySchema, Friend_State, FriendSchema, FriendsReplySchema, NewsReplySchema, SaidSchema, SayReplySchema, TalksReplySchema,
  type Said,
} from "../../proto/people";
import { Code } from "../../proto/wire";
import { fake } from "../../states/fake";
import { clear, toasts } from "../toasts.svelte";
import { peopleOf } from "./people.svelte";

beforeEach(clear);

/** A player who is online, and whose questions are answered by the test. */
function online() {
  const client = fake({ ...starting(), player: { id: 1n, name: "Li" }, connection: { ...starting().connection, stage: "online" } });
  const asked: { method: string; done: (m: unknown) => void; refused: (err: unknown) => void }[] = [];
  let tell = (_: Told) => {};
  client.listen = (run) => {
    tell = run;
    return () => {};
  };
  client.ask = ((method: string) => new Promise<never>((done, refused) => asked.push({ method, done: done as (m: unknown) => void, refused }))) as Client["ask"];
  const next = (method: string) => asked.splice(asked.findIndex((a) => a.method === method), 1)[0]!;
  const people = peopleOf(client);
  return {
    client, people, next,
    tell: (told: Told) => tell(told),
    says: (player: bigint, number: bigint, place: Said["place"]) =>
      tell({ case: "said", value: create(SaidSchema, { place, line: create(ChatLineSchema, { player, number, key: number, name: `player ${player}`, text: "!" }) }) }),
    async answer<D extends DescMessage>(method: string, schema: D, m: MessageInitShape<D>) {
      next(method).done(create(schema, m));
      await new Promise((done) => setTimeout(done));
    },
  };
}

test("what is told behind a list's answer is newer than the list", async () => {
  const o = online();
  await o.answer("friend.list", FriendsReplySchema, { friends: [] });
  o.tell({ case: "friend", value: create(FriendSchema, { player: 2n, name: "Bo", state: Friend_State.FRIENDS }) });
  await o.answer("chat.talks", TalksReplySchema, {});
  await o.answer("news.list", NewsReplySchema, {});
  expect(o.people.friends.map((f) => f.name)).toEqual(["Bo"]);
});

test("answers to who was here before count no more", async () => {
  const o = online();
  const before = o.next("friend.list");
  o.says(3n, 1n, { case: "private", value: 3n });
  expect(toasts).toHaveLength(1);
  o.client.set((s) => ({ ...s, player: { id: 2n, name: "Bo" } }));
  before.done(create(FriendsReplySchema, { friends: [{ player: 3n }] }));
  o.next("chat.talks").refused(new Error("logged out"));
  await o.answer("news.list", NewsReplySchema, {});
  expect([o.people.friends, o.people.talks, o.people.failed]).toEqual([[], [], false]);
  expect(toasts).toEqual([]);
});

test("a line that is heard before the lobby has answered stays", async () => {
  const o = online();
  void o.people.open(0n);
  o.says(2n, 8n, { case: "lobby", value: true });
  await o.answer("chat.enter", EnterChatReplySchema, { lines: [{ player: 2n, number: 6n, key: 6n }, { player: 2n, number: 7n, key: 7n }], last: 7n });
  expect(o.people.lines.lines.map((l) => l.number)).toEqual([6n, 7n, 8n]);
});

test("nobody hears at the table whom he has blocked, also before he has opened the chat", async () => {
  const o = online();
  o.client.set((s) => ({ ...s, table: { id: 5n } as never }));
  o.says(3n, 1n, { case: "table", value: 5n });
  await o.answer("chat.blocked", BlockedReplySchema, { players: [{ player: 3n }] });
  o.says(4n, 2n, { case: "table", value: 5n });
  await new Promise((done) => setTimeout(done));
  expect(toasts.map((toast) => toast.text)).toEqual(["player 4: !"]);
});

test("a message that is sent removes the toast about a rejected one", async () => {
  const o = online();
  o.people.at = 2n;
  const rejected = o.people.say({ text: "\u200b" });
  o.next("chat.say").refused(new Refused(Code.BAD_REQUEST));
  expect([await rejected, toasts.length]).toEqual([false, 1]);
  const sent = o.people.say({ text: "hi" });
  await o.answer("chat.say", SayReplySchema, {});
  expect([await sent, toasts.length]).toEqual([true, 0]);
});

test("a friend request to the own account is refused, but a guest may share an account's name", async () => {
  const o = online();
  const own = o.people.befriend({ name: "LI" });
  expect(toasts.map((toast) => toast.text)).toEqual(["You can't add yourself as a friend."]);
  expect(await own).toBe(false);
  clear();
  o.client.set((s) => ({ ...s, player: { id: 1n, name: "Li", guest: true } }));
  void o.people.befriend({ name: "Li" });
  expect([toasts.length, o.next("friend.ask").method]).toEqual([0, "friend.ask"]);
});
