// A list with a correspondence match of each kind.
import { create } from "@bufbuild/protobuf";
import { Challenge_State, Match_State, MatchListReplySchema } from "../proto/matches";
import { Ending, Out, QueueInfoSchema } from "../proto/wire";

const hour = 3_600_000;
const inHours = (n: number): bigint => BigInt(Date.now() + n * hour);
const against = (...names: string[]) => ({ seats: ["Drifting Leaf", ...names].map((name, i) => ({ name, player: BigInt(name.length + i), rating: BigInt(1480 + 32 * i) })), hand: 1, hands: 1 });
const open = { state: Match_State.OPEN, game: "gomoku" };
const waiting = { state: Challenge_State.WAITING, play: { game: "gomoku", hands: 1, seats: 2, turnMs: 72 * hour }, expiresUnixMs: inHours(300) };
const own = { player: 1234567n, name: "Drifting Leaf" };

export const correspondence = [
  create(QueueInfoSchema, { name: "correspondence", turnMs: 72 * hour, rated: true, ratedChallenges: true, hands: [1], modes: [{ name: "gomoku", game: "gomoku", seats: 2, waiting: 1 }] }),
  create(QueueInfoSchema, { name: "weekly", turnMs: 168 * hour, hands: [1, 4], modes: [{ name: "xuezhan", game: "mahjong", seats: 4 }] }),
];

export const matches = create(MatchListReplySchema, {
  matches: [
    { id: 1n, ...open, ...against("Old Zhou"), yourTurn: true, deadlineUnixMs: inHours(1.5), rated: true, unread: 2, hand: 3, hands: 4, totals: [2n, -2n] },
    { id: 2n, ...open, ...against("Xiaomei"), yourTurn: true, deadlineUnixMs: inHours(70), restoredUnixMs: inHours(-2) },
    { id: 3n, ...open, game: "mahjong", ...against("Li", "Mr. Deng", "Anamethatisaslongasanynamemaybe"), hands: 4, turn: [2], deadlineUnixMs: inHours(300) },
    { id: 4n, state: Match_State.PAUSED, game: "whist", title: "Whist", ...against("Li") },
    { id: 5n, state: Match_State.UNREACHABLE },
    { id: 6n, state: Match_State.FINISHED, game: "gomoku", ...against("Li"), places: [2, 1], ending: Ending.TIMEOUT, endedUnixMs: inHours(-30), rated: true, ratingChange: -12n, unread: 1 },
    { id: 7n, ...open, game: "whist", title: "Whist", ...against("Li", "Xiaomei"), out: Out.TIMEOUT },
    { id: 8n, state: Match_State.FINISHED, game: "gomoku", ...against("Xiaomei"), aborted: true, endedUnixMs: inHours(-40) },
  ],
  challenges: [
    { id: 1n, ...waiting, seats: [{ player: 90n, name: "Li", accepted: true, rating: 1512n }, own], rated: true, rematch: 6n },
    { id: 2n, ...waiting, seats: [{ ...own, accepted: true }, {}], link: "MFRGGZDFMZTWQ2LKNNWG23TPOA" },
  ],
  tickets: [{ ticket: 7n, queue: "correspondence", mode: "gomoku", game: "gomoku", hands: 1, waitedMs: 26 * hour }],
});
