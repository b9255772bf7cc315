// The page around the table as it stands in all cases, by name.
import { create, type DescMessage } from "@bufbuild/protobuf";
import type { TableState } from "../model/state";
import type { ClientState } from "../net/client";
import { BoardReplySchema, Code, HandLineSchema, ProfileReplySchema, ProgressSchema, QueueInfoSchema, RoomLeftSchema, RoomSchema, RoundResultSchema } from "../proto/wire";
import type { Told } from "../net/client";
import { DailyFieldSchema, DailyResultSchema, type DailyReply } from "../proto/daily";
import {
  ChatLineSchema, FriendSchema, NewsSchema, PersonSchema, type BlockedReply, type EnterChatReply, type FriendsReply, type NewsReply, type PersonReply,
  type TalksReply,
} from "../proto/people";
import { fake, type Fake } from "./fake";
import { correspondence, matches } from "./matches";
import { states } from "./states";

const modes = (rules: object) =>
  [
    { name: "xuezhan", game: "mahjong", seats: 4, rules },
    { name: "xueliu", game: "mahjong", seats: 4, rules: { mode: "xueliu", cap: 6, ...rules } },
    { name: "gomoku", game: "gomoku", seats: 2, rules: {} },
  ].map((m, i) => ({
    ...m,
    rules: new TextEncoder().encode(JSON.stringify(m.rules)),
    playing: [212, 96, 31][i]!,
    forming: [{ stake: 1, hands: 4, waiting: 2, people: 2, waitMs: [12_000, 20_000, 8_000][i]! }],
  }));
const queues = [
  create(QueueInfoSchema, {
    name: "standard",
    rated: true,
    modes: modes({ min_claim_ms: 700 }),
    botsAfterMs: 10_000,
    stakes: [1, 5, 20, 100],
    hands: [4, 1, 8, 16],
  }),
  create(QueueInfoSchema, { name: "arena", rated: true, modes: modes({ min_claim_ms: 700 }), botsAfterMs: 10_000, stakes: [1], hands: [4, 1, 8, 16], openToBots: true }),
  create(QueueInfoSchema, { name: "practice", modes: modes({}), stakes: [1], hands: [1, 4, 8], alone: true, untimed: true }),
];

const names = ["Li", "Old Zhou", "Xiaomei", "Mr. Deng"];
const player = { id: 1234567n, name: "Drifting Leaf" };
const online = { stage: "online", since: Date.now(), tries: 0, nextTry: 0, code: Code.OK, ping: 24 } as const;
const blank: ClientState = { connection: online, player, queues, correspondence, bound: 0n, notices: [] };
const away = { ...online, stage: "connecting", since: 0, tries: 1, nextTry: Date.now() + 3_600_000 } as const;
const progress = create(ProgressSchema, { ticket: 5n, waitedMs: 7_000, people: 2, seats: 4, botsInMs: 8_000, waitMs: 5_000 });

/** A room of three, whose host is this player; one of them is the page's own. */
const room = (host: bigint) => {
  const zhou = { player: 2n, name: names[1]!, ready: true };
  const away = { player: 3n, name: names[2]!, away: true };
  const own = { player: player.id, name: player.name };
  const rules = new TextEncoder().encode(JSON.stringify({ mode: "xueliu", cap: 6 }));
  return create(RoomSchema, {
    code: 42817,
    revision: 9n,
    members: host === player.id ? [own, zhou, away] : [zhou, own, away],
    play: { game: "mahjong", rules, hands: 8, bots: true, seats: 4 },
    playRevision: 5n,
  });
};

/** Each game's table as a correspondence match, at #/matches/9. */
function inMatches(): Record<string, Partial<ClientState>> {
  const match = (state: string, more: Partial<TableState> = {}): Partial<ClientState> => {
    const table = states[state]!().table!;
    const [at, limitMs] = [Date.now(), 250_000_000];
    const times = { deadline: at + limitMs, reserveUntil: at + limitMs };
    const question = table.question && { ...table.question, askedAt: at, ...times };
    const turn = table.turn && { ...table.turn, since: at, ...times, clocks: table.turn.clocks?.map((c) => ({ ...c, at, limitMs, reserveMs: 0 })) };
    return { match: 9n, table: { ...table, match: 9n, waits: true, question, turn, ...more } };
  };
  return {
    "match-restored": match("gomoku", { restoredAt: 1_790_000_000_000 }), "match-paused": match("cards", { paused: true }), "match-mahjong": match("claim"),
    "match-next": match("gomoku", { question: undefined }),
  };
}

/** A table that waits for players who have a time credit. */
function credited(state: string, seats: number[]): Partial<ClientState> {
  const table = states[state]!().table!;
  const [at, limitMs] = [Date.now(), 42_000];
  const clocks = table.turn?.clocks?.map((clock, seat) => (seats.includes(seat) ? { ...clock, limitMs, running: true } : { ...clock, running: false }));
  const turn = { seats, reconnecting: seats, since: at, deadline: at + limitMs, reserveUntil: at + limitMs, clocks };
  return { bound: table.id, table: { ...table, question: undefined, turn } };
}

/** A room for a team game that takes setup data. */
function teams(): Partial<ClientState> {
  const game = { game: "whist", title: "Whist", help: "Follow suit.\nThe team with more tricks wins.", seats: 4, teams: [1, 2, 1, 2], hands: 3 };
  const members = [{ player: player.id, name: player.name, seat: 0 }, { player: 2n, name: names[1]!, seat: 2, ready: true }, { player: 3n, name: names[2]! }];
  return {
    queues: [create(QueueInfoSchema, { name: "whist", rated: true, modes: [{ ...game, name: "whist", json: true, takesData: true }], stakes: [1], hands: [3] })],
    room: create(RoomSchema, { code: 42817, members, play: { ...game, bots: true, reserveMs: 300_000, incrementMs: 2000, hasData: true } }),
  };
}

export const screens: Record<string, Partial<ClientState>> = {
  door: { player: undefined, connection: { ...online, stage: "out" } },
  expired: { player: undefined, connection: { ...online, stage: "out", code: Code.TOKEN_EXPIRED } },
  lobby: {},
  alone: {}, // without friends and news
  loading: { queues: [] },
  queue: { ticket: { id: 5n, since: Date.now() - 7_000, queue: "standard", mode: "xuezhan", stake: 1, hands: 4, progress } },
  seated: { bound: 7n },
  offline: { connection: away },
  restart: { connection: { ...away, code: Code.SHUTTING_DOWN } },
  full: { connection: { ...away, code: Code.SERVER_FULL } },
  elsewhere: { connection: { ...online, stage: "ended", code: Code.SUPERSEDED }, standby: { reason: "playing", turns: 2 } },
  version: { connection: { ...online, stage: "ended", code: Code.VERSION_UNSUPPORTED } },
  ended: { connection: { ...online, stage: "ended", code: Code.BAD_FRAME } },
  notices: {
    notices: [
      { id: 1, code: Code.POINTS_LOW, about: "queue", floor: 2000, points: 1000, at: 0 },
      { id: 2, code: Code.QUEUE_FULL, about: "queue", at: 0 },
    ],
  },
  room: { room: room(player.id) },
  teams: teams(),
  matches: {},
  ...inMatches(),
  credit: credited("turn", [1]),
  "credit-cards": credited("cards", [1, 2]),
  invited: { room: room(2n) },
  maintenance: { maintenance: Date.now() + 600_000 },
  unqueued: { unqueued: { code: Code.WAS_AWAY } },
  acting: { room: { ...room(player.id), members: room(player.id).members.slice(0, 1), absentHost: create(PersonSchema, { player: 2n, name: names[1]! }) } },
  returned: {
    leftRoom: create(RoomLeftSchema, { reason: Code.WAS_AWAY, code: 42817, revision: 9n }),
    missedResult: create(RoundResultSchema, {
      table: 7n, game: "mahjong", seats: [player, ...names.slice(1).map((name) => ({ name }))].map((seat, i) => ({ ...seat, team: (i % 2) + 1 })),
      totals: [12n, 31n, -7n, -36n], places: [1, 3, 1, 4],
      seatResults: [{ moves: 9, autoMoves: 14, rating: { before: 1512n, after: 1531n } }, { moves: 22 }, { autoMoves: 23 }, { resigned: true, moves: 4 }],
    }),
  },
};

const says = (n: number, from: number, text: string, more = {}) =>
  create(ChatLineSchema, {
    number: BigInt(n), key: BigInt(n), player: from < 0 ? player.id : BigInt(from + 2), name: from < 0 ? player.name : names[from]!, text,
    timeMs: 1_790_000_000_000n + BigInt(n * 20_000), ...more,
  });

/** What people are and say, by method. */
const people: Record<string, Record<string, unknown>> = {
  "friend.list": {
    friends: [
      { player: 3n, name: names[1]!, state: 3, presence: 1 },
      { player: 4n, name: names[2]!, state: 3, presence: 3 },
      { player: 5n, name: names[3]!, state: 2 },
      { player: 6n, name: "A friend with a name as long as any may be", state: 3 },
    ].map((f) => create(FriendSchema, f)),
  } satisfies Partial<FriendsReply>,
  "daily.get": {
    day: 20_810, today: 20_810, endsMs: 1_798_070_400_000n, opensMs: 1_798_072_200_000n,
    commitment: new Uint8Array(32).fill(0x5c), nextCommitment: new Uint8Array(32).fill(0xa7),
    mine: create(DailyResultSchema, { day: 20_810, done: true, points: 24n, streak: 5 }),
    field: create(DailyFieldSchema, { players: 812, below: 701, same: 9, meanCents: -137n, best: 96n }),
    recent: [24n, -8n, 3n, 0n, 12n].map((points, i) => create(DailyResultSchema, { day: 20_810 - i, done: i !== 3, points, streak: 5 - i })),
  } satisfies Partial<DailyReply>,
  "ladder.show": { rungs: [12n, -40n, -215n].map((sure, i) => ({ player: BigInt(70 + i), name: `bot-${names[i]}`, sure })) },
  "room.list": {
    rooms: [
      { name: names[1]!, taken: 3, play: { game: "mahjong", seats: 4, hands: 8, bots: true, rules: new TextEncoder().encode('{"cap":6}') }, moreOptions: true },
      { name: "A host with as long a name as any", taken: 1, play: { game: "gomoku", seats: 2, hands: 1, turnMs: 30_000 } },
    ].map(({ name, ...listed }, i) => ({ ...listed, code: 100_000 + i, host: { player: BigInt(i + 2), name } })),
    total: 7,
    next: 2,
  },
  "chat.talks": { talks: [{ with: 3n, name: names[1]!, last: 3n, unread: 2, timeMs: 1_790_000_000_000n }] } as Partial<TalksReply>,
  "news.list": {
    news: [
      { id: 2n, en: "Gateways restart at 04:00; your table goes on.", zh: "04:00 网关重启，牌局继续。", timeMs: 1_790_000_000_000n },
      { id: 1n, en: "Late gangs earn nothing in the standard queue.", timeMs: 1_789_000_000_000n },
    ].map((n) => create(NewsSchema, n)),
  } satisfies Partial<NewsReply>,
  "chat.enter": {
    lines: [
      says(1, 1, "Anybody for a round of Blood River?"),
      says(2, 2, "有人打血流吗？差一个"),
      says(3, 2, "", { emote: 4 }),
      says(4, -1, "I am coming."),
      says(5, 3, "averylongwordwithoutanyspacesthatmustnotmakethedrawerwider".repeat(3)),
    ],
    last: 5n,
  } satisfies Partial<EnterChatReply>,
  "chat.lines": { lines: [says(1, 1, "Are you there?"), says(2, 1, "I have a seat for you.")], until: 2n, last: 2n },
  "chat.blocked": { players: [create(PersonSchema, { player: 5n, name: names[3]! })] } satisfies Partial<BlockedReply>,
  "player.profile": {
    player: 3n, name: names[1]!, rating: 1_643n, score: 212n, hands: 340n,
    modes: [{ mode: "xuezhan", rating: 1_643n, score: 250n }, { mode: "gomoku", rating: 980n, score: -38n }],
    recent: [{ queue: "standard", score: 12n, finishedUnixMs: 1_790_000_000_000n }, { queue: "standard", score: -7n, finishedUnixMs: 1_789_990_000_000n }],
    friend: create(FriendSchema, { player: 3n, name: names[1]!, state: 3, presence: 1 }),
  } as Partial<PersonReply>,
};

/** screen is a client in one of these cases. */
export function screen(name: string): Fake {
  const client = fake({ ...blank, ...screens[name] }, name === "matches" || name === "match-next" ? matches : undefined);
  const listeners = new Set<(told: Told) => void>();
  return Object.assign(client, {
    tell: (told: Told) => listeners.forEach((run) => run(told)),
    ask: async (method: string, _: unknown, about: unknown, reply: DescMessage) => {
      client.asked.push([method, about]);
      if (name === "alone") return create(reply);
      return create(reply, people[method]);
    },
    listen: (run: (told: Told) => void) => {
      listeners.add(run);
      return () => listeners.delete(run);
    },
    profile: async () =>
      create(ProfileReplySchema, { player: player.id, name: player.name, rating: 1512n, score: 27n, hands: 48n, points: 1027n }),
    board: async ({ board = "", before = 0, from = 1, limit = 20, around = 0 }: { board?: string; before?: number; from?: number; limit?: number; around?: number }) => {
      const places = Array.from({ length: around ? 2 * around + 1 : limit }, (_, i) => BigInt((around ? 812 - around : from) + i));
      const line = (place: bigint) => ({
        place,
        player: place === 812n ? player.id : place,
        name: place === 812n ? player.name : `${names[Number(place) % 4]} ${place}`,
        value: 2_210n - place,
      });
      const season = board === "week" ? { firstDay: 20_808 - 7 * before, earlier: 12 - before } : {};
      return create(BoardReplySchema, { ...season, lines: places.map(line), players: 12_480n, own: line(812n), modes: ["gomoku", "xueliu", "xuezhan"] });
    },
    hands: async (limit: number) => Array.from({ length: Math.min(limit, 12) }, (_, i) => line(i + 1)),
  });
}

const line = (n: number) =>
  create(HandLineSchema, {
    id: BigInt(n),
    hand: n,
    score: BigInt([12, -7, 0, 31, -12][n % 5]!),
    finishedUnixMs: 1_790_000_000_000n - BigInt(n * 400_000),
    queue: "standard",
  });
