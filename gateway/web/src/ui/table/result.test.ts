import { create, type MessageInitShape } from "@bufbuild/protobuf";
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import type { Moment } from "../../model/replay";
import type { Seat, TableState } from "../../model/state";
import { nowhere, sitDown } from "../../model/table";
import { EventSchema, Over_Reason, ViewSchema } from "../../proto/gomoku";
import { Match_State, MatchSchema } from "../../proto/matches";
import { Ending, Out, RoundResultSchema } from "../../proto/wire";
import { gameName, resultOf, titleOf } from "../matches/describe";
import { told } from "../replay/told";
import { announcement, voidReason } from "../seats/outcome";
import { settings } from "../settings.svelte";
import { autoPlaySays, boardResult, conductOf, roundResult, whyUnrated } from "./result";
import { sitters } from "./seat";

const [ann, bob, cy, dee, spectator] = [0, 1, 2, 3, nowhere];
const names = ["Ann", "Bob", "Cy", "Dee"];

/** What a reader sees in English and in Chinese. */
function both(text: () => string): string[] {
  return (["en", "zh"] as const).map((language) => {
    settings.language = language;
    return text();
  });
}

type Round = Partial<TableState> & { places: number[]; resigned?: number[]; teams?: number[] };
function table(seat: number, { resigned = [], teams = [], ...more }: Round): TableState {
  const seats = more.places.map((_, i) => ({ seat: i, player: BigInt(i + 1), name: names[i], here: true, resigned: resigned.includes(i), team: teams[i] }) as Seat);
  return { ...sitDown(1n, seat), seat, seats, hands: 1, ended: true, between: true, ...more };
}

const board = (reason: Over_Reason, winner?: number) => create(ViewSchema, { over: { reason, winner } });

test.each([
  [Over_Reason.RESIGNED, ann, "Bob resigned. You won", "Bob认输，你获胜"],
  [Over_Reason.RESIGNED, bob, "You resigned. Ann won", "你认输，Ann获胜"],
  [Over_Reason.RESIGNED, spectator, "Bob resigned. Ann won", "Bob认输，Ann获胜"],
  [Over_Reason.TIMED_OUT, ann, "Bob ran out of time. You won", "Bob超时，你获胜"],
  [Over_Reason.TIMED_OUT, bob, "You ran out of time. Ann won", "你超时，Ann获胜"],
  [Over_Reason.TIMED_OUT, spectator, "Bob ran out of time. Ann won", "Bob超时，Ann获胜"],
  [Over_Reason.ROW, ann, "Five in a row: You won", "五子连珠，你获胜"],
  [Over_Reason.ROW, bob, "Five in a row: Ann won", "五子连珠，Ann获胜"],
  [Over_Reason.FULL, bob, "Draw: the board is full", "棋盘下满，平局"],
])("a hand of gomoku, at the table and in a replay: reason %i, seat %i", (reason, seat, ...want) => {
  const gomoku = board(reason, reason === Over_Reason.FULL ? undefined : ann);
  const at = table(seat, { places: [1, 2], gomoku });
  expect(both(() => boardResult(at))).toEqual(want);
  const event = create(EventSchema, { body: { case: "over", value: gomoku.over! } });
  expect(both(() => told({ line: { what: { kind: "gomoku", event } } } as Moment, sitters(at), 1).text)).toEqual(want);
});

const [stayed, quit] = [{ ratingAfter: 1138 }, { forfeited: true, ratingAfter: 927 }];
const rounds = {
  quitterFirst: { places: [1, 2], seatResults: [quit, stayed], gomoku: board(Over_Reason.ROW, ann) },
  quitterUnrated: { places: [1, 2], seatResults: [{ forfeited: true }, {}] },
  quitterAmongThree: { places: [3, 2, 1], seatResults: [quit, stayed, stayed] },
  quitterInTeam: { places: [1, 3, 1, 3], teams: [1, 2, 1, 2], seatResults: [quit, stayed, stayed, stayed] },
  quitterInWinningTeam: { places: [1, 3, 1, 3], teams: [1, 2, 1, 2], seatResults: [quit, stayed, { ratingBefore: 1000, ratingAfter: 1138 }, stayed] },
  flagged: { places: [2, 1], ending: "timeout", lostOnTime: [ann], seatResults: [quit, stayed] },
  resigned: { places: [1, 2], ending: "resignation", resigned: [bob] },
  timedOut: { places: [1, 2], ending: "timeout", gomoku: board(Over_Reason.TIMED_OUT, ann), hands: 2 },
  resignedAfterWinning: { places: [1, 2], ending: "resignation", resigned: [bob], gomoku: board(Over_Reason.ROW, bob), hands: 4 },
  unknownTimeout: { places: [1, 2], ending: "timeout", gomoku: board(Over_Reason.ROW, ann), hands: 2 },
  onlyHandResigned: { places: [1, 2], ending: "played", gomoku: board(Over_Reason.RESIGNED, ann) },
  lastHandResigned: { places: [2, 1], ending: "played", gomoku: board(Over_Reason.RESIGNED, ann), hands: 4 },
  four: { places: [2, 4, 1, 3], ending: "resignation", resigned: [bob] },
  twoResigned: { places: [1, 3, 2], ending: "resignation", resigned: [bob, cy] },
  timeoutAfterResignation: { places: [1, 3, 2], ending: "timeout", resigned: [bob] },
  teams: { places: [1, 3, 1, 3], teams: [1, 2, 1, 2], ending: "played" },
  teammateResigned: { places: [1, 4, 1, 3], teams: [1, 2, 1, 2], ending: "resignation", resigned: [bob] },
  wonWithoutTeammate: { places: [1, 4, 2, 2], teams: [1, 1, 2, 2], ending: "played", resigned: [bob] },
  missedDeadline: { places: [1, 2], ending: "resignation", resigned: [bob], lostOnTime: [bob] },
  lateTogether: { places: [1, 2, 2], ending: "played", lostOnTime: [bob, cy] },
  resignedAfterDeadline: { places: [1, 3, 2], ending: "resignation", resigned: [bob, cy], lostOnTime: [bob] },
  level: { places: [1, 1, 1] },
  agreed: { places: [1, 1, 1], drawn: true },
  lastHandAgreed: { places: [2, 1], drawn: true, hands: 4 },
  alone: { places: [1], ending: "resignation", resigned: [ann] },
  voided: { places: [1, 2], voided: true },
} satisfies Record<string, Round>;

test.each<[keyof typeof rounds, number, string, string]>([
  ["quitterFirst", ann, "You stopped playing. Leaving a rated round counts as a loss", "你中途退出了。退出计等级分的对局按失败计算"],
  ["quitterFirst", bob, "You won · Ann stopped playing. Leaving a rated round counts as a loss", "你赢了 · Ann 中途退出了。退出计等级分的对局按失败计算"],
  ["quitterFirst", spectator, "Ann stopped playing. Leaving a rated round counts as a loss", "Ann 中途退出了。退出计等级分的对局按失败计算"],
  ["quitterUnrated", ann, "You won", "你赢了"],
  ["quitterAmongThree", bob, "Place 2 of 3 · Ann stopped playing. Leaving a rated round counts as a loss", "第 2 名（共 3 人） · Ann 中途退出了。退出计等级分的对局按失败计算"],
  ["quitterInTeam", cy, "Ann stopped playing. Leaving a rated round counts as a loss for your whole team", "Ann 中途退出了。退出计等级分的对局，你的全队按失败计算"],
  ["quitterInWinningTeam", cy, "Your team won · Ann stopped playing. Leaving a rated round counts as a loss", "你的队伍赢了 · Ann 中途退出了。退出计等级分的对局按失败计算"],
  ["quitterInTeam", dee, "You won · Ann stopped playing. Leaving a rated round counts as a loss", "你赢了 · Ann 中途退出了。退出计等级分的对局按失败计算"],
  ["flagged", ann, "You lost · You ran out of time", "你输了 · 你已超时"],
  ["resigned", ann, "You won · Bob resigned", "你赢了 · Bob已认输"],
  ["resigned", bob, "You lost · You resigned", "你输了 · 你已认输"],
  ["resigned", spectator, "Ann won · Bob resigned", "Ann获胜 · Bob已认输"],
  ["timedOut", ann, "You won · Bob ran out of time", "你赢了 · Bob已超时"],
  ["timedOut", bob, "You lost · You ran out of time", "你输了 · 你已超时"],
  ["resignedAfterWinning", bob, "You lost · You resigned", "你输了 · 你已认输"],
  ["unknownTimeout", bob, "You lost · A player ran out of time", "你输了 · 有玩家超时"],
  ["onlyHandResigned", bob, "You lost · You resigned", "你输了 · 你已认输"],
  ["lastHandResigned", bob, "You won", "你赢了"],
  ["four", ann, "Place 2 of 4 · Bob resigned", "第 2 名（共 4 人） · Bob已认输"],
  ["four", bob, "Place 4 of 4 · You resigned", "第 4 名（共 4 人） · 你已认输"],
  ["four", cy, "You won · Bob resigned", "你赢了 · Bob已认输"],
  ["twoResigned", ann, "You won · A player resigned", "你赢了 · 有玩家认输"],
  ["timeoutAfterResignation", ann, "You won · A player ran out of time", "你赢了 · 有玩家超时"],
  ["missedDeadline", ann, "You won · Bob ran out of time", "你赢了 · Bob已超时"],
  ["lateTogether", ann, "You won · A player ran out of time", "你赢了 · 有玩家超时"],
  ["resignedAfterDeadline", ann, "You won · A player resigned", "你赢了 · 有玩家认输"],
  ["teams", cy, "Your team won", "你的队伍赢了"],
  ["teams", dee, "Your team lost", "你的队伍输了"],
  ["teams", spectator, "Ann, Cy won", "Ann、Cy获胜"],
  ["teammateResigned", dee, "Place 3 of 4 · Bob resigned", "第 3 名（共 4 人） · Bob已认输"],
  ["wonWithoutTeammate", ann, "You won", "你赢了"],
  ["level", bob, "Draw", "平局"],
  ["level", spectator, "Draw", "平局"],
  ["agreed", cy, "Draw by agreement", "协议和局"],
  ["lastHandAgreed", ann, "You lost · The last hand was drawn by agreement", "你输了 · 最后一局协议和局"],
  ["alone", ann, "You resigned", "你已认输"],
  ["voided", ann, "", ""],
])("the end of a round: %s, seat %i", (round, seat, ...want) => {
  const at = table(seat, rounds[round]);
  expect(both(() => roundResult(at).join(" · "))).toEqual(want);
  if (round !== "onlyHandResigned") expect(both(() => boardResult(at))).toEqual(want);
});

test.each([
  ["bots", "Unrated round: the bots of this game have no rating. Your score still counts.", "本场不计等级分：该游戏的机器人没有等级分。得分照常计算。"],
  ["idle", "Unrated round: no player made a move.", "本场不计等级分：没有玩家行动。"],
  ["queue", "Unrated round", "本场不计等级分"],
])("an unrated round: %s", (unratedReason, ...want) => {
  expect(both(() => whyUnrated(table(ann, { places: [1, 1], unratedReason })))).toEqual(want);
});

const seats = (n: number) => names.slice(0, n).map((name) => ({ name }));
const duel = { state: Match_State.FINISHED, game: "gomoku", hands: 1, seats: seats(2), places: [1, 2] };
const { RESIGNATION, TIMEOUT } = Ending;

test.each<[MessageInitShape<typeof MatchSchema>, string, string]>([
  [{ seat: ann, ending: RESIGNATION }, "You won · Bob resigned", "你赢了 · Bob已认输"],
  [{ seat: bob, ending: RESIGNATION }, "You lost · You resigned", "你输了 · 你已认输"],
  [{ seat: ann, ending: TIMEOUT }, "You won · Bob ran out of time", "你赢了 · Bob已超时"],
  [{ seat: bob, ending: TIMEOUT }, "You lost · You ran out of time", "你输了 · 你已超时"],
  [{ seat: ann, ending: RESIGNATION, lostOnTime: [bob] }, "You won · Bob ran out of time", "你赢了 · Bob已超时"],
  [{ seat: bob, ending: Ending.PLAYED, lostOnTime: [bob] }, "You lost · You ran out of time", "你输了 · 你已超时"],
  [{ seat: bob, ending: TIMEOUT, game: "whist" }, "You lost · a player ran out of time", "你输了 · 有玩家超时"],
  [{ seat: bob, ending: RESIGNATION, hands: 4 }, "You lost · a player resigned", "你输了 · 有玩家认输"],
  [{ seat: cy, ending: RESIGNATION, seats: seats(3), places: [1, 3, 2] }, "Place 2 of 3 · a player resigned", "第 2 名（共 3 人） · 有玩家认输"],
  [{ seat: bob, out: Out.TIMEOUT, seats: seats(3), places: [1, 3, 2] }, "Place 3 of 3 · You missed a deadline and are out", "第 3 名（共 3 人） · 你已超时出局"],
  [{ seat: ann, seats: seats(3), places: [1, 1, 3] }, "You share first place", "你并列第一"],
  [{ seat: bob, seats: seats(4), places: [1, 2, 2, 4] }, "Shared place 2 of 4", "并列第 2 名（共 4 人）"],
  [{ seat: ann, seats: [1, 2, 1, 2].map((team) => ({ team })), places: [1, 1, 1, 1] }, "Draw", "平局"],
  [{ seat: ann, seats: [1, 2, 3, 1, 2, 3].map((team) => ({ team })), places: [1, 1, 5, 1, 1, 5] }, "Your team shares first place", "你的队伍并列第一"],
  [{ seat: cy, seats: [1, 2, 1, 2].map((team) => ({ team })), places: [1, 3, 1, 3] }, "Your team won", "你的队伍赢了"],
  [{ seat: ann, seatResults: [{ forfeited: true, rating: {} }, { rating: {} }] }, "You stopped playing. Leaving a rated round counts as a loss", "你中途退出了。退出计等级分的对局按失败计算"],
  [{ seat: bob, drawn: true, places: [1, 1] }, "Draw by agreement", "协议和局"],
  [{ seat: bob, aborted: true, places: [] }, "Aborted, no rating change", "已中止，不计等级分"],
  [{ seat: bob, places: [] }, "Canceled", "已取消"],
])("a finished match in the list: %#", (match, ...want) => {
  expect(both(() => resultOf(create(MatchSchema, { ...duel, ...match } as typeof match)))).toEqual(want);
});

test.each([
  [{ seat: ann, places: [1, 2] }, "Gomoku has ended · You won", "五子棋 已结束 · 你赢了"],
  [{ seat: bob, places: [1, 2] }, "Gomoku has ended · You lost", "五子棋 已结束 · 你输了"],
  [{ seat: bob, places: [1, 1] }, "Gomoku has ended · Draw", "五子棋 已结束 · 平局"],
  [{ seat: ann, places: [1, 2], seatResults: [{ forfeited: true, rating: {} }, { rating: {} }] }, "Gomoku has ended · You stopped playing. Leaving a rated round counts as a loss", "五子棋 已结束 · 你中途退出了。退出计等级分的对局按失败计算"],
  [{ seat: bob, voided: true }, "Gomoku was canceled", "五子棋 已取消"],
])("the toast for a player that has left: %j", (result, ...want) => {
  expect(both(() => announcement(create(RoundResultSchema, { game: "gomoku", title: "Gomoku", seats: seats(2), ...result })))).toEqual(want);
});

test.each([
  ["deleted", "Gomoku with Deleted player", "五子棋，对手：已注销玩家"],
  ["bot-1", "Gomoku with Bot 1", "五子棋，对手：机器人1"],
  ["guest-3600", "Gomoku with Guest 3600", "五子棋，对手：游客3600"],
  ["", "Gomoku with Unknown player", "五子棋，对手：未知玩家"],
  ["bot-sixty", "Gomoku with bot-sixty", "五子棋，对手：bot-sixty"],
  ["robot-1", "Gomoku with robot-1", "五子棋，对手：robot-1"],
])("an opponent named %j", (name, ...want) => {
  expect(both(() => titleOf(create(MatchSchema, { ...duel, seats: [{ name: "Ann" }, { name }] })))).toEqual(want);
});

test.each([
  ["table/unplayable.go", /Withdrawn = "(.*)"/, "该版本的游戏已下线。"],
  ["shard/withdraw.go", /withdrawnReason = "(.*)"/, "服务器故障，未能开桌。"],
  ["shard/refusals.go", /brokenReason = "(.*)"/, "游戏出错，已被中止。"],
  ["table/table.go", /t\.reason = "(The .*)"/, "游戏出错，已被中止。"],
  ["table/table.go", /t\.reason = "(.*)" \+/, "游戏出错，已被中止。"],
])("the reason for which %s voids a round is translated", (file, constant, want) => {
  const reason = constant.exec(readFileSync(new URL(`../../../../../node/${file}`, import.meta.url), "utf8"))![1];
  expect(both(() => voidReason({ reason }))[1]).toBe(want);
});

test("a voided round blames no player", () => {
  const round = { places: [1, 2], lostOnTime: [bob], seatResults: [{}, { autoMoves: 1 }] };
  expect(conductOf(table(ann, round), bob)).toMatchObject({ result: { autoMoves: 1 }, lostOnTime: true });
  expect(conductOf(table(ann, { ...round, voided: true }), bob)).toEqual({ result: {} });
});

test("auto-play warns of the loss unless the table is known to be unrated", () => {
  const says = (more: Partial<TableState>) => both(() => autoPlaySays(table(ann, { places: [1, 2], ...more })))[0];
  expect(says({})).toMatch(/^Come back and move/);
  for (const more of [{ unrated: true }, { untimed: true }, { chairs: 6 }]) expect(says(more)).toBe("Moves are being made for you.");
});

test("an operator's reason is shown as written, and an abort needs none", () => {
  expect(voidReason({ reason: "Wrong pairing" })).toBe("Wrong pairing");
  expect(voidReason({ reason: "A player aborted the round before moving.", aborted: true })).toBe("");
});

test("a notice that has only a game's title names a built-in game in the page's language", () => {
  expect(both(() => gameName("", "Gomoku"))).toEqual(["Gomoku", "五子棋"]);
  expect(both(() => gameName("", "Sichuan mahjong"))).toEqual(both(() => gameName("mahjong", "")));
  expect(both(() => gameName("", "Hearts"))).toEqual(["Hearts", "Hearts"]);
  expect(both(() => gameName("renju", "Gomoku"))).toEqual(["Gomoku", "Gomoku"]);
});
