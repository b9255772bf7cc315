// The rows of a hand's result: who won, who was checked for what, and where each point came from.
import type { TableState } from "../../model/state";
import { End_Reason, End_Status, Item_Why, Meld_Type, Win_How, type Item, type Win } from "../../proto/mahjong";
import { fanSum } from "./question";
import { places, winTiles, type Sitter, type Won } from "./seat";
import { suitOf, t, titleName } from "./words";

export interface Row {
  seat: number;
  rank: "won" | "ready" | "unready" | "pig" | "out" | "unchecked";
  badge: string;
  melds: number[][];
  hand: { kind: number; bad: boolean }[]; // bad: of the void suit
  wins: Won[];
  title: string;
  says: string;
  items?: Sum[]; // absent = this page has not received the payments
  score: number;
  total: number;
}

/** Sum is what one event moved, with the partners in it. */
export interface Sum {
  text: string;
  points: number;
}

const ranks = { won: 0, ready: 1, unchecked: 2, unready: 3, pig: 4, out: 5 };
const rankOf: Record<End_Status, Row["rank"]> = {
  [End_Status.WON]: "won",
  [End_Status.READY]: "ready",
  [End_Status.NOT_READY]: "unready",
  [End_Status.PIG]: "pig",
  [End_Status.OUT]: "out",
  [End_Status.NOT_CHECKED]: "unchecked",
};

const received = {
  [Item_Why.WIN]: "itemWin",
  [Item_Why.ZHI_GANG]: "itemZhiGang",
  [Item_Why.BU_GANG]: "itemBuGang",
  [Item_Why.AN_GANG]: "itemAnGang",
  [Item_Why.TRANSFER]: "itemTransfer",
  [Item_Why.HUA_ZHU]: "itemPig",
  [Item_Why.TUI_SHUI]: "itemRefund",
  [Item_Why.DA_JIAO]: "itemReady",
} as const;

export function sums(items: readonly Item[], seat: number, people: readonly Sitter[], stake: number): Sum[] {
  const groups = new Map<string, { why: keyof typeof received; gets: boolean; others: number[]; points: number }>();
  for (const item of items) {
    if ((item.from !== seat && item.to !== seat) || !(item.why in received)) continue;
    const gets = item.to === seat;
    const key = `${item.event} ${item.why} ${gets}`;
    const group = groups.get(key) ?? { why: item.why as keyof typeof received, gets, others: [], points: 0 };
    const other = gets ? item.from : item.to;
    if (!group.others.includes(other)) group.others.push(other);
    group.points += Number(item.points) * stake * (gets ? 1 : -1);
    groups.set(key, group);
  }
  return [...groups.values()].map(({ why, gets, others, points }) => {
    const all = others.length > 1 && others.length === people.length - 1;
    const name = all ? t("everybody") : others.map((other) => people[other]?.whom).join(t("and"));
    const selfDrawn = why === Item_Why.WIN && gets && others.length > 1; // a discard has one payer
    return { text: t(selfDrawn ? "itemZimo" : gets ? received[why] : `${received[why]}Paid`, { name }), points };
  });
}

/** worth says what a win was, and what for. */
function worth(win: Win, people: readonly Sitter[]): string {
  const from = people[win.from]?.whom ?? "";
  const how =
    win.how === Win_How.ZIMO ? t("selfDrawn") : t(win.how === Win_How.QIANGGANG ? "robbedFrom" : "fromWhom", { name: from });
  return `${how} · ${fanSum(win.fans)} = ${t("fan", { n: win.fan })}`;
}

/** settled lists the seats in the order of winning, then by what the checks found. */
export function settled(table: TableState, people: readonly Sitter[], waits: (seat: number) => string): Row[] {
  const view = table.mahjong;
  const end = view?.end;
  if (!view || !end) return [];
  const result = table.results.find((r) => r.hand === table.hand);
  const order = places(table);
  return view.seats
    .map((seat, i): Row => {
      const found = rankOf[end.status[i] ?? End_Status.NOT_CHECKED];
      const rank = found === "unchecked" && seat.wins.length > 0 ? "won" : found; // there is a check only when the wall is empty
      const hand = [...seat.hand];
      const last = seat.wins.at(-1);
      // A self-drawn tile that ended the hand is still among the others.
      if (last?.how === Win_How.ZIMO && seat.out && !seat.locked) hand.splice(hand.indexOf(last.tile!), 1);
      const held = hand.map((kind) => ({ kind, bad: rank === "pig" && suitOf(kind) === seat.void }));
      const row = {
        seat: i,
        rank,
        melds: seat.melds.map((meld) => Array<number>(meld.type === Meld_Type.PENG ? 3 : 4).fill(meld.kind ?? 0)),
        hand: held,
        wins: winTiles(seat.wins),
        items: result?.mahjong?.end && sums(result.mahjong.items, i, people, table.stake),
        score: result?.scores[i] ?? Number(end.scores[i] ?? 0n) * table.stake,
        total: table.seats[i]?.total ?? 0,
      };
      if (rank === "won" && last) {
        const place = order[i]! > 0 ? t(`place${order[i] as 1}`) : t("won");
        const badge = seat.wins.length > 1 ? t("wonTimes", { n: seat.wins.length }) : place;
        return { ...row, badge, title: titleName(last.title), says: worth(last, people) };
      }
      if (rank === "pig") {
        const n = held.filter((h) => h.bad).length;
        return { ...row, badge: t("pig"), title: t("flowerPig"), says: t("pigSays", { n }) };
      }
      if (rank === "ready") return { ...row, badge: t("ready"), title: t("readyTitle"), says: waits(i) };
      if (rank === "unready") return { ...row, badge: t("notReady"), title: t("notReadyTitle"), says: t("notReadySays") };
      return { ...row, badge: t(rank === "out" ? "out" : "notChecked"), title: "", says: "" };
    })
    .sort((a, b) => ranks[a.rank] - ranks[b.rank] || order[a.seat]! - order[b.seat]! || a.seat - b.seat);
}

/** Whether the result of the current hand is in the database; undefined = not known. A round ends only once all its results are. */
export function isSaved(table: TableState): boolean | undefined {
  const result = table.results.find((r) => r.hand === table.hand);
  if (table.ended || result?.settled) return true;
  return result?.stale ? undefined : result?.settled;
}

/** heading says why the hand is over. */
export function heading(table: TableState): { title: string; says: string } {
  const n = table.hand;
  switch (table.mahjong?.end?.reason) {
    case End_Reason.WALL_EMPTY:
      return { title: t("overWall", { n }), says: t("wallSays") };
    case End_Reason.THREE_WON:
      return { title: t("overThree", { n }), says: t("threeSays") };
    case End_Reason.ONE_LEFT:
      return { title: t("overOne", { n }), says: t("oneSays") };
    default:
      return { title: t("over", { n }), says: "" };
  }
}
