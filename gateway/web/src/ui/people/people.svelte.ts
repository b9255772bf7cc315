// Whom the player knows, what is said, and what operators tell: kept fresh by what is pushed, and read again where that may be lost.
//
//   const people = peopleOf(client) // the same for the whole page
//   people.open(player) // the drawer, with what was said with him
import type { DescMessage, MessageInitShape, MessageShape } from "@bufbuild/protobuf";
import { codeOf } from "../../engine/outcome";
import type { Client, MatchTalk, Told } from "../../net/client";
import {
  AskFriendReplySchema, AskFriendRequestSchema, BlockedReplySchema, BlockedRequestSchema, BlockReplySchema, BlockRequestSchema, DropFriendReplySchema,
  DropFriendRequestSchema, EnterChatReplySchema, EnterChatRequestSchema, Friend_State, FriendsReplySchema, FriendsRequestSchema, InviteReplySchema,
  InviteRequestSchema, LeaveChatReplySchema, LeaveChatRequestSchema, LinesReplySchema, LinesRequestSchema, NewsReplySchema, NewsRequestSchema,
  PersonReplySchema, PersonRequestSchema, ReadTalkReplySchema, ReadTalkRequestSchema, ReportLineReplySchema, ReportLineRequestSchema, SayReplySchema,
  SayRequestSchema, TalkReplySchema, TalkRequestSchema, TalksReplySchema, TalksRequestSchema, type ChatLine, type ChatLine_Emote, type Friend, type News, type Person, type PersonReply,
  type Moderated, type Removed, type TalkReply,
} from "../../proto/people";
import { Code } from "../../proto/wire";
import { entry } from "../account/entry.svelte";
import { listOf } from "../matches/list.svelte";
import { shownAt } from "../room/screen";
import { settings } from "../settings.svelte";
import { deadline, explain, playerName, type Call } from "../texts";
import * as calls from "../texts/calls";
import { clear, retract, toast } from "../toasts.svelte";
import { Draft } from "./draft.svelte";
import { heard, lacks, nothing, read, type Lines } from "./talk";
import { inOwnWords, inWords, t } from "./words";

/** Talk is one line in the list of talks. */
export interface Talk {
  with: bigint;
  name: string;
  unread: number;
  at: number;
}

/** The talks of those who sit at the player's table, and who are in his room. They have numbers below all players'. */
export const atTable = -1n;
export const inRoom = -2n;
const near = (at: bigint) => at < 0n;

const crowded = new Set([Code.BUSY, Code.TOO_OFTEN]);
const seenNews = "teahouse.news"; // the newest that was shown at the door

const all = new WeakMap<Client, People>();

export function peopleOf(client: Client): People {
  let people = all.get(client);
  if (!people) all.set(client, (people = new People(client)));
  return people;
}

export class People {
  friends: readonly Friend[] = $state.raw([]); // and who wants to be one
  talks: readonly Talk[] = $state.raw([]); // newest first
  news: readonly News[] = $state.raw([]);
  blocked: readonly Person[] = $state.raw([]);
  failed = $state(false); // the lists could not be read
  forgetful = $state(false); // the lobby is not kept
  mutedUntil = $state(0); // Unix ms; -1 = indefinitely, 0 = not muted

  table = $state(0n); // where the player sits, 0 = nowhere
  room = $state(0); // code of the one that he is in, 0 = none

  /** Whose talk the drawer shows: 0 = the lobby, atTable, inRoom, undefined = it is closed. */
  at: bigint | undefined = $state();
  lines: Lines = $state.raw(nothing); // of that talk

  unreadAtTable = $state(0); // of a live table; the server counts those of a correspondence match
  unreadInRoom = $state(0);
  readonly unread = $derived(this.talks.reduce((n, talk) => n + talk.unread, this.unreadAtTable + this.unreadInRoom));
  /** The conversation that an unread mark leads to. */
  readonly firstUnread = $derived(this.unreadAtTable > 0 ? atTable : this.unreadInRoom > 0 ? inRoom : this.talks.find((k) => k.unread > 0)?.with);

  #drafts: Record<string, Draft> = $state.raw({}); // by conversation
  readonly #client: Client;
  #online = false;
  #player: bigint | undefined; // whose all this is
  #match: bigint | undefined = $state(); // the correspondence match at that table
  #reading = false;
  #knowsBlocked = false;

  screen = $state(""); // address of what the room watches together, as far as this page has heard

  constructor(client: Client) {
    this.#client = client;
    client.listen((told) => this.#told(told));
    client.subscribe(({ connection, player, table, room }) => {
      if (player?.id !== this.#player) this.#forget(player?.id);
      this.#match = table?.match;
      this.#sit(table?.id ?? 0n, room?.code ?? 0);
      const online = connection.stage === "online" && !connection.returning;
      if (online && !this.#online) void this.load();
      this.#online = online;
    });
  }

  #ask<Q extends DescMessage, R extends DescMessage>(method: string, request: Q, about: MessageInitShape<Q>, reply: R): Promise<MessageShape<R>> {
    return this.#client.ask(method, request, about, reply);
  }

  /** Does something that may be refused, and says why. */
  async #try<T>(work: Promise<T>, call?: Call, about?: string): Promise<T | undefined> {
    try {
      return await work;
    } catch (err) {
      toast(this.refusal(err, call), { about });
      return undefined;
    }
  }

  /** Returns the player's unsent text in a conversation, by default the drawer's. */
  draft(conversation = this.#conversation()): Draft {
    return (this.#drafts[conversation] ??= new Draft(`teahouse.draft ${this.#player} ${conversation}`));
  }

  #conversation(): string {
    if (this.at === atTable) return `table ${this.#match ?? this.table}`;
    return this.at === inRoom ? `room ${this.room}` : `with ${this.at}`;
  }

  /** Describes the player's mute; "" = there is none. */
  muteText(now = Date.now()): string {
    return this.mutedUntil < 0 ? t("mutedIndefinitely") : this.mutedUntil > now ? t("mutedUntil", { when: deadline(this.mutedUntil) }) : "";
  }

  /** Explains a failed call, with the end of a mute or the limit on public chat. */
  refusal(err: unknown, call = calls.chat): string {
    return (codeOf(err) === Code.MUTED && this.muteText()) || explain(err, call);
  }

  #removed({ player, lobby, news }: Removed): void {
    for (const n of this.news) if (n.id === news) retract(inOwnWords(n));
    this.news = this.news.filter((n) => n.id !== news);
    if (this.at === undefined || this.at > 0n) return;
    const gone = (l: ChatLine) => l.player === player || (this.at === 0n && lobby !== 0n && l.number === lobby);
    this.lines = { ...this.lines, lines: this.lines.lines.filter((l) => !gone(l)) };
  }

  #moderated({ action }: Moderated): void {
    if (action.case === "mutedUntilMs") {
      retract(this.muteText());
      this.mutedUntil = Number(action.value);
      toast(this.muteText() || t("unmuted"));
    } else if (action.case === "renamed") {
      const { player, name } = action.value;
      this.lines = { ...this.lines, lines: this.lines.lines.map((l) => (l.player === player ? { ...l, name } : l)) };
      this.friends = this.friends.map((f) => (f.player === player ? { ...f, name } : f));
      this.talks = this.talks.map((k) => (k.with === player ? { ...k, name } : k));
      if (player === this.#player) toast(t("renamed", { name }), { ms: 15_000 });
    }
  }

  /** Another one plays here now, or nobody. */
  #forget(player: bigint | undefined): void {
    if (this.#player !== undefined) clear();
    this.#player = player;
    this.#online = false;
    this.mutedUntil = this.unreadAtTable = this.unreadInRoom = 0;
    this.#drafts = {};
    this.at = undefined;
    this.lines = nothing;
    this.friends = this.talks = this.blocked = [];
    this.failed = this.#knowsBlocked = false;
  }

  /** Reads all lists anew, and what is said where the drawer is open. */
  async load(): Promise<void> {
    const player = this.#player;
    let failed = false;
    // Each list counts from its own answer on: what is pushed behind that is newer.
    const take = async <T>(answer: Promise<T>, into: (all: T) => void) => {
      try {
        const all = await answer;
        if (player === this.#player) into(all);
      } catch (err) {
        if (codeOf(err) !== Code.UNKNOWN_METHOD) failed = true; // otherwise the feature is off
      }
    };
    await Promise.all([
      take(this.#ask("friend.list", FriendsRequestSchema, {}, FriendsReplySchema), ({ friends }) => (this.friends = friends)),
      take(this.#ask("chat.talks", TalksRequestSchema, {}, TalksReplySchema), ({ talks, mutedUntilMs }) => {
        this.mutedUntil = Number(mutedUntilMs);
        const open = this.talks.filter((k) => k.with === this.at && !talks.some((other) => other.with === k.with)); // nothing has been said there yet
        this.talks = [...open, ...talks.map((k) => ({ with: k.with, name: k.name, unread: k.unread, at: Number(k.timeMs) }))];
      }),
      take(this.#ask("news.list", NewsRequestSchema, {}, NewsReplySchema), ({ news }) => {
        this.news = news;
        this.#greet();
      }),
    ]);
    if (player !== this.#player) return;
    this.failed = failed;
    const { at } = this;
    if (at === undefined) return;
    this.markRead();
    await this.#enter(at, true);
  }

  /** Shows what was announced for whoever comes, once. */
  #greet(): void {
    let seen = 0n;
    try {
      seen = BigInt(localStorage.getItem(seenNews) ?? 0);
    } catch {
      // Then it is shown again.
    }
    const fresh = this.news.filter((n) => n.atLogin && n.id > seen);
    for (const n of fresh.toReversed()) this.#show(n);
  }

  #show(n: News): void {
    toast(inOwnWords(n), { ms: 15_000 });
    try {
      localStorage.setItem(seenNews, String(n.id));
    } catch {
      // As in greet.
    }
  }

  #sit(table: bigint, room: number): void {
    const gone = (this.at === atTable && table !== this.table) || (this.at === inRoom && room !== this.room);
    if (room !== this.room) this.screen = "";
    if (room !== this.room) this.unreadInRoom = 0;
    if (table !== this.table) this.unreadAtTable = 0;
    this.table = table;
    this.room = room;
    if (gone) this.close();
  }

  #told(told: Told): void {
    switch (told.case) {
      case "missed":
        void this.load();
        break;
      case "removed":
        this.#removed(told.value);
        break;
      case "moderated":
        this.#moderated(told.value);
        break;
      case "said": {
        const { line, place } = told.value;
        if (line && place.case === "table" && place.value === this.table) void this.#nearby(atTable, line);
        if (line && place.case === "room" && place.value === this.room) void this.#nearby(inRoom, line);
        if (!line || (place.case !== "lobby" && place.case !== "private")) break;
        const from = place.case === "lobby" ? 0n : place.value;
        if (this.at === from) this.#hear(line);
        if (from === 0n) break;
        const open = this.at === from && !document.hidden;
        const before = this.talks.find((k) => k.with === from);
        const talk = { with: from, name: line.name, unread: open ? 0 : (before?.unread ?? 0) + 1, at: Number(line.timeMs) };
        this.talks = [talk, ...this.talks.filter((k) => k.with !== from)];
        if (open) void this.#read(from);
        else toast(t("saysToYou", { name: playerName(line.name), text: line.text || inWords(line.emote) }), { does: t("answer"), act: () => void this.open(from), about: `message ${from}`, holds: () => this.at !== from });
        break;
      }
      case "matchNews": {
        const { id, body } = told.value;
        if (id === this.#match && body.case === "said") void this.#nearby(atTable, body.value);
        break;
      }
      case "screen": {
        const { clip, player } = told.value;
        const at = shownAt(told.value);
        if (at && at !== this.screen && !location.hash.startsWith(at)) {
          const name = playerName(this.#client.state.room?.members.find((m) => m.player === player)?.name);
          toast(t(clip ? "showsClip" : "shows", { name }), { does: t("watchAlong"), act: () => (location.hash = at), about: "screen", holds: () => this.screen === at, ms: 30_000 });
        }
        this.screen = at;
        break;
      }
      case "friend": {
        const friend = told.value;
        const before = this.friends.find((f) => f.player === friend.player);
        this.friends = [...this.friends.filter((f) => f.player !== friend.player), friend].toSorted((a, b) => Number(a.player - b.player));
        if (friend.state === Friend_State.ASKS && before?.state !== friend.state) {
          toast(t("wantsToBe", { name: playerName(friend.name) }), {
            does: t("accept"),
            act: () => void this.befriend({ player: friend.player }),
            holds: () => this.friends.some((f) => f.player === friend.player && f.state === Friend_State.ASKS),
          });
        } else if (friend.state === Friend_State.FRIENDS && before?.state !== friend.state) toast(t("friendsNow", { name: playerName(friend.name) }));
        break;
      }
      case "news":
        this.news = [told.value, ...this.news.filter((n) => n.id !== told.value.id)];
        this.#show(told.value);
    }
  }

  async #nearby(at: bigint, line: ChatLine): Promise<void> {
    if (this.at === at) {
      this.#hear(line);
      if (at === atTable && this.#match) this.#talk(at, { after: line.number - 1n }).catch(() => undefined); // only a fetch marks it as read
      return;
    }
    if (at === atTable && this.#match) void listOf(this.#client).refresh();
    const { table, room } = this;
    if (!this.#knowsBlocked) await this.loadBlocked(); // a node may not know of a new block yet
    const left = at === atTable ? table !== this.table : room !== this.room;
    if (left || this.at === at || this.blocked.some((b) => b.player === line.player)) return;
    if (at === inRoom) this.unreadInRoom++;
    else if (!this.#match) this.unreadAtTable++;
    if (!settings.chat) return;
    toast(t("saysToYou", { name: playerName(line.name), text: line.text || inWords(line.emote) }), { about: `message ${at}`, holds: () => this.at !== at, ms: 4000 });
  }

  #hear(line: ChatLine): void {
    if (near(this.at!)) { // these numbers rise, and leave some out
      this.lines = read(this.lines, [line], line.number);
      return;
    }
    this.lines = heard(this.lines, line);
    if (lacks(this.lines)) void this.#catchUp();
  }

  /** Reads what is behind the last line without a gap. */
  async #catchUp(): Promise<void> {
    const { at } = this;
    if (this.#reading || at === undefined || at < 0n) return;
    this.#reading = true;
    try {
      while (this.at === at && lacks(this.lines)) {
        const before = this.lines.until;
        const more = await this.#ask("chat.lines", LinesRequestSchema, { with: at, after: before }, LinesReplySchema);
        if (this.at === at) this.lines = read(this.lines, more.lines, more.until);
        if (this.lines.until === before) break;
      }
    } catch {
      // The next line, or the next connection, asks again.
    }
    this.#reading = false;
    if (this.at !== at && lacks(this.lines)) void this.#catchUp(); // another talk, which had to wait
  }

  async #enter(at: bigint, again = false, tries = 5): Promise<void> {
    try {
      let next: { lines: ChatLine[]; last: bigint };
      if (at === 0n) {
        const lobby = await this.#ask("chat.enter", EnterChatRequestSchema, {}, EnterChatReplySchema);
        this.forgetful = lobby.forgetful;
        next = lobby;
      } else if (near(at)) {
        const { lines } = await this.#talk(at, {});
        next = { lines, last: lines.at(-1)?.number ?? 0n };
      } else next = await this.#ask("chat.lines", LinesRequestSchema, { with: at }, LinesReplySchema);
      if (this.at !== at) return;
      // A gap to what was known before is left as it is: the newest lines count, and those that were heard meanwhile.
      // A stored lobby is read afresh, because a removal may have been missed.
      const linked = again && (at !== 0n || this.forgetful) && (next.lines[0]?.number ?? 0n) <= this.lines.until + 1n;
      const known = this.lines.lines.filter((l) => linked || l.number === 0n || l.number > next.last);
      this.lines = read({ lines: known, until: 0n }, next.lines, next.last);
      if (lacks(this.lines)) void this.#catchUp();
    } catch (err) {
      if (this.at !== at) return;
      if (tries > 0 && crowded.has(codeOf(err))) { // as when all come back at once, because a gateway has ended
        setTimeout(() => this.at === at && void this.#enter(at, again, tries - 1), 500 + 2500 * Math.random());
      } else toast(t("noLines"));
    }
  }

  async #talk(at: bigint, about: MatchTalk): Promise<TalkReply> {
    const table = at === atTable;
    if (table && this.#match) {
      const reply = await this.#client.talkInMatch(this.#match, about);
      if (reply.lines.length > 0) void listOf(this.#client).refresh(); // they are no longer unread
      return reply;
    }
    return this.#client.ask(table ? "table.talk" : "room.talk", TalkRequestSchema, about, TalkReplySchema, table ? this.table : 0n);
  }

  async #read(who: bigint): Promise<void> {
    this.talks = this.talks.map((k) => (k.with === who ? { ...k, unread: 0 } : k));
    await this.#ask("chat.read", ReadTalkRequestSchema, { with: who }, ReadTalkReplySchema).catch(() => undefined);
  }

  /** Marks the drawer's conversation as read. */
  markRead(): void {
    const { at } = this;
    if (at === atTable) this.unreadAtTable = 0;
    else if (at === inRoom) this.unreadInRoom = 0;
    else if (this.talks.some((k) => k.with === at && k.unread > 0)) void this.#read(at!);
  }

  /** Opens the drawer at a talk, 0 = the lobby. */
  async open(who: bigint, name = ""): Promise<void> {
    if (this.at === who || !entry.has("chat")) return;
    if (this.at === 0n) this.#leave();
    this.at = who;
    this.lines = nothing;
    if (who > 0n && !this.talks.some((k) => k.with === who)) this.talks = [{ with: who, name, unread: 0, at: Date.now() }, ...this.talks];
    this.markRead();
    if (!this.#knowsBlocked) void this.loadBlocked();
    await this.#enter(who);
  }

  #leave(): void {
    this.#ask("chat.leave", LeaveChatRequestSchema, {}, LeaveChatReplySchema).catch(() => undefined);
  }

  close(): void {
    if (this.at === 0n) this.#leave();
    this.at = undefined;
  }

  /** Sends a message to the drawer's conversation; false = it was rejected, and a toast says why. */
  async say(what: { text?: string; emote?: ChatLine_Emote }): Promise<boolean> {
    const { at } = this;
    if (at === undefined) return false;
    const key = crypto.getRandomValues(new BigUint64Array(1))[0]! | 1n;
    const said = await this.#try<{ line?: ChatLine }>(
      near(at)
        ? this.#talk(at, { key, ...what, ...(at === atTable && { seen: this.#client.seen }) })
        : this.#ask("chat.say", SayRequestSchema, { to: at, key, ...what }, SayReplySchema),
      calls.chat,
      "rejected message",
    );
    if (said) retract("rejected message");
    if (said?.line && this.at === at) this.#hear(said.line);
    return said !== undefined;
  }

  /** Reads whom the player has blocked: who does not look at it need not know. */
  async loadBlocked(): Promise<void> {
    const player = this.#player;
    const reply = await this.#ask("chat.blocked", BlockedRequestSchema, {}, BlockedReplySchema).catch(() => undefined);
    if (!reply || player !== this.#player) return;
    this.blocked = reply.players;
    this.#knowsBlocked = true;
  }

  async block(player: bigint, undo = false): Promise<boolean> {
    const done = await this.#try(this.#ask("chat.block", BlockRequestSchema, { player, undo }, BlockReplySchema));
    if (!done) return false;
    if (!undo) this.friends = this.friends.filter((f) => f.player !== player);
    await this.loadBlocked();
    void listOf(this.#client).refresh(); // a block ends the challenges between the two
    return true;
  }

  async report(line: ChatLine, text: string): Promise<boolean> {
    const at = this.at ?? 0n;
    if (near(at)) {
      const reply = await this.#try(this.#talk(at, { report: line.number, reason: text }));
      if (reply) toast(t(reply.reported ? "reported" : "reportUnavailable"));
      return reply?.reported ?? false;
    }
    const done = await this.#try(this.#ask("chat.report", ReportLineRequestSchema, { with: at, number: line.number, text }, ReportLineReplySchema));
    if (done) toast(t("reported"));
    return done !== undefined;
  }

  async befriend(who: { player: bigint } | { name: string }): Promise<boolean> {
    // The server accepts every name, so that its reply reveals no account. A guest may have the same name as an account.
    const { player } = this.#client.state;
    if ("name" in who && !player?.guest && who.name.toLowerCase() === player?.name.toLowerCase()) {
      toast(t("ownName"));
      return false;
    }
    const done = await this.#try(this.#ask("friend.ask", AskFriendRequestSchema, who, AskFriendReplySchema), "name" in who ? calls.friendRequest : undefined);
    if (done) await this.load();
    return done !== undefined;
  }

  async drop(player: bigint): Promise<boolean> {
    const done = await this.#try(this.#ask("friend.drop", DropFriendRequestSchema, { player }, DropFriendReplySchema));
    if (done) this.friends = this.friends.filter((f) => f.player !== player);
    return done !== undefined;
  }

  async invite(friend: Friend, room: number): Promise<void> {
    const name = playerName(friend.name);
    const about = `invitation to ${friend.player}`;
    try {
      const { there } = await this.#ask("friend.invite", InviteRequestSchema, { player: friend.player, room }, InviteReplySchema);
      toast(t(there ? "invited" : "notThere", { name }), { about });
    } catch (err) {
      const code = codeOf(err);
      if (code === Code.KICKED) toast(t("wasRemoved", { name }), { about, ms: 15_000, holds: () => this.room === room });
      else if (code === Code.NOT_FOUND && (await this.isNoFriend(friend.player))) toast(t("noFriend", { name }), { about });
      else toast(this.refusal(err));
    }
  }

  /** Asks the server, because no notice tells of a friendship's end. False if it does not answer. */
  async isNoFriend(other: bigint): Promise<boolean> {
    const player = this.#player;
    const reply = await this.#ask("friend.list", FriendsRequestSchema, {}, FriendsReplySchema).catch(() => undefined);
    if (!reply || player !== this.#player) return false;
    this.friends = reply.friends;
    return !reply.friends.some((f) => f.player === other && f.state === Friend_State.FRIENDS);
  }

  person(player: bigint): Promise<PersonReply> {
    return this.#ask("player.profile", PersonRequestSchema, { player }, PersonReplySchema);
  }
}
