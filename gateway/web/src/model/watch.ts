// What somebody sees who has no seat: the table, as far as it is shown, kept by one part after another.

import { Nonsense } from "./mahjong";
import type { TableState } from "./state";
import { heard, nowhere, shown, sitDown } from "./table";
import type { Watched } from "../proto/wire";

export interface Seen {
  hand: number; // whose items these are
  items: number;
  over: boolean; // nothing more comes
  table: TableState;
}

/** Takes the next part. undefined: something is missing before it, so the table is to be watched anew. What is known already changes nothing. */
export function watch(seen: Seen | undefined, part: Watched, now: number): Seen | undefined {
  if (seen?.hand !== part.hand) {
    if (part.from > 0) return undefined;
    seen = { hand: part.hand, items: 0, over: false, table: seen?.table ?? sitDown(part.table, nowhere) };
  }
  if (part.from > seen.items) return undefined;
  let table = seen.table;
  const news = part.items.slice(seen.items - part.from);
  const when = { at: now, late: news.length > 8 }; // many at once are what has been missed
  const turnStart = { ...when, at: now - part.turnAgeMs };
  for (const { body } of news) {
    const time = body.value?.turn ? turnStart : when;
    if (body.case === "view") table = shown(table, body.value, time);
    else if (body.case === "event") table = heard(table, body.value, 0n, time);
    else throw new Nonsense("an item of no kind");
  }
  return { hand: seen.hand, items: seen.items + news.length, over: part.over || seen.over, table };
}

/** The same, item by item: all states through which a part leads, at least one. */
export function stepwise(seen: Seen, part: Watched, now: number): Seen[] | undefined {
  const known = seen.hand === part.hand ? Math.max(0, seen.items - part.from) : 0;
  const states: Seen[] = [];
  for (let i = known; i < part.items.length || states.length === 0; i++) {
    const items = part.items.slice(i, i + 1);
    const next = watch(states.at(-1) ?? seen, { ...part, from: part.from + i, items, over: part.over && i >= part.items.length - 1 }, now);
    if (!next) return undefined;
    states.push(next);
  }
  return states;
}
