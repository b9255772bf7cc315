import type { Bystander, TableState } from "../../model/state";

/** A player that holds a chair at an open table. */
export interface Member extends Omit<Bystander, "sitsOut"> {
  part: "playing" | "joins" | "sitsOut";
}

/** Lists the players of an open table by chair, without bots. */
export function members(table: TableState): Member[] {
  const seated = table.seats.filter((s) => s.player !== 0n && !s.left);
  return [
    ...seated.map((s): Member => ({ ...s, chair: s.chair ?? 0, part: !table.between ? "playing" : s.sitsOut ? "sitsOut" : "joins" })),
    ...(table.bystanders ?? []).map((b): Member => ({ ...b, part: b.sitsOut ? "sitsOut" : "joins" })),
  ]
    .filter((member, i, all) => all.findLastIndex((other) => other.player === member.player) === i)
    .sort((a, b) => a.chair - b.chair);
}
