// A list with a correspondence match of each kind.
import { create } from "@bufbuild/protobuf";
import { Match_State, MatchListReplySchema } from "../proto/matches";
import { Ending, QueueInfoSchema } from "../proto/wire";

const hour = 3_600_000;
const inHours = (n: number): bigint => BigInt(Date.now() + n * hour);
const against = (...names: string[]) => ({ seats: ["Drifting Leaf", ...names].map((name, i) => ({ name, player: BigInt(name.length + i) })), hand: 1, hands: 1 });
const open = { state: Match_State.OPEN, game: "gomoku" };

export const correspondence = [
  create(QueueInfoSchema, { name: "correspondence", turnMs: 72 * hour, hands: [1], modes: [{ name: "gomoku", game: "gomoku", seats: 2, waiting: 1 }] }),
  create(QueueInfoSchema, { name: "weekly", turnMs: 168 * hour, hands: [1, 4], modes: [{ name: "xuezhan", game: "mahjong", seats: 4 }] }),
];

export const matches = create(MatchListReplySchema, {
  matches: [
    { id: 1n, ...open, ...against("Old Zhou"), yourTurn: true, deadlineUnixMs: inHours(1.5) },
    { id: 2n, ...open, ...against("Xiaomei"), yourTurn: true, deadlineUnixMs: inHours(70), restoredUnixMs: inHours(-2) },
    { id: 3n, ...open, game: "mahjong", ...against("Li", "Mr. Deng", "Anamethatisaslongasanynamemaybe"), hands: 4, turn: [2], deadlineUnixMs: inHours(300) },
    { id: 4n, state: Match_State.PAUSED, game: "whist", title: "Whist", ...against("Li") },
    { id: 5n, state: Match_State.UNREACHABLE },
    { id: 6n, state: Match_State.FINISHED, game: "gomoku", ...against("Li"), places: [2, 1], ending: Ending.TIMEOUT, endedUnixMs: inHours(-30) },
  ],
  tickets: [{ ticket: 7n, queue: "correspondence", mode: "gomoku", game: "gomoku", hands: 1, waitedMs: 26 * hour }],
});
