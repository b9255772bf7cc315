interface Line {
  table?: bigint;
  game?: string;
  hand: number;
  score: bigint;
  place?: number;
}

/**
 * What the history says about the round that a hand ends; undefined = nothing. The server gives first place to every player of a
 * drawn round, and does not report the others' places, so a first place with a total of 0 is never shown as a win.
 */
export function placeShown(last: Line, listed: readonly Line[]): number | "draw" | undefined {
  if (last.place !== 1) return last.place || undefined;
  const round = listed.filter(({ table }) => table === last.table);
  const total = round.reduce((sum, { score }) => sum + score, 0n);
  if (round.length !== last.hand || total !== 0n) return 1;
  // An opponent that resigns loses the last hand and the round, also at level totals. Other games have more ways to set the places.
  return last.game === "gomoku" && last.score <= 0n ? "draw" : undefined;
}
