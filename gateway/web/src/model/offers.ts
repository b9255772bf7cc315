// What a player may ask of the table itself, apart from the game's moves. The table has the last word, for example on its rate limit.

import type { Seat, TableState } from "./state";

const playing = (s: Seat): boolean => !s.resigned && !s.finished && !s.left;

/** The own seat, while it has a part in a round that runs. */
function active(t: TableState): Seat | undefined {
  const own = t.seats[t.seat];
  return own && playing(own) && !t.ended && !t.released ? own : undefined;
}

/** Whether the player can offer a draw. None is offered against a bot, or while an offer is open. */
export function mayOfferDraw(t: TableState): boolean {
  const againstBot = t.seats.some((s) => s.player === 0n && playing(s));
  return !!t.drawOffers && !!active(t) && !t.between && !t.drawOffer && !againstBot;
}

/** Whether an open draw offer waits for this player's answer. */
export function mayAcceptDraw(t: TableState): boolean {
  return !!active(t) && !!t.drawOffer && !t.drawOffer.includes(t.seat);
}

export function mayAbort(t: TableState): boolean {
  const own = active(t);
  return !!t.aborts && !!own && !own.moved && t.hand <= 1;
}

/** Whether the player can leave without resigning: after the round, from a finished seat, or from an open table. */
export function mayLeave(t: TableState): boolean {
  return t.ended || t.released || !!t.chairs || !!t.seats[t.seat]?.finished;
}

/** Whether a player at an open table skips the next hands. */
export function sitsOut(t: TableState, player: bigint): boolean {
  return !![...t.seats, ...(t.bystanders ?? [])].find((s) => s.player === player && !("left" in s && s.left))?.sitsOut;
}
