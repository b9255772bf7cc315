import type { Moment } from "../../model/replay";
import { gomokuResult } from "../table/result";
import { sitters, type Sitter } from "../table/seat";
import { told as logged } from "../table/told";
import { pointName, tileName } from "../table/words";
import { playerName } from "../texts";
import { t } from "./words";

/** told says what has just happened, whoever could know it then. */
export function told({ line, by }: Moment, people: readonly Sitter[], stake: number): { text: string; tile?: number } {
  const name = people[by ?? -1]?.name ?? "";
  const what = line.what;
  switch (what.kind) {
    case "drew":
      return what.tile === undefined ? { text: "" } : { text: t("drew", { name, tile: tileName(what.tile) }), tile: what.tile };
    case "answered":
      return { text: t("chose", { name }) };
    case "swapped":
      return { text: t(`swapped${what.direction as 1 | 2 | 3}`) };
    case "voids":
      return { text: t("voids") };
    case "declared":
      return { text: t("declared", { name, tile: tileName(what.tile) }), tile: what.tile };
    case "over":
      return { text: t("over") };
    case "gomoku": {
      const { body } = what.event;
      if (body.case === "placed" && body.value.point) return { text: t("stone", { name: people[body.value.seat]?.name ?? "", point: pointName(body.value.point) }) };
      return { text: body.case === "over" ? gomokuResult(body.value, people) : t("begun") };
    }
  }
  const { text, tile } = logged(line, people, stake);
  return { text, tile };
}

/** The plates as they stood then. Whose replay it is finds himself as "you"; own = -1: nobody does. */
export function people({ seats }: Moment, own: number): Sitter[] {
  return seats.map((table, seat) => {
    const self = sitters(table)[seat]!;
    const given = table.seats[seat]?.name;
    const name = given ? playerName(given) : t("somebody", { n: seat + 1 }); // a shared hand may hide names
    return seat === own ? self : { ...self, name, whom: name, own: false };
  });
}

/** Whether somebody has uploaded a hand: it was not played here. */
export const uploaded = (table: bigint): boolean => table >> 39n === 1n;
