// Describes challenges.
import { Challenge_State, type Challenge } from "../../proto/matches";
import { ChallengeChanged_Kind as Change } from "../../proto/wire";
import { t as matches } from "../matches/words";
import { t } from "./words";

/** Whether the challenge waits for this player's answer. */
export const awaits = (c: Challenge, player: bigint | undefined): boolean =>
  c.state === Challenge_State.WAITING && !c.seats.some((seat) => seat.player === player && seat.accepted);

/** The address at which a player takes a free seat. */
export const linkOf = (c: Challenge): string => `${location.origin}/challenge/${c.link}`;

/**
 * Says how a challenge has ended. If a player has ended it, `names` is that player's; otherwise it lists the opponents, and is "" if the
 * challenge had only a link.
 */
export function endOf(outcome: Change, byPlayer: boolean, names: string, game: string): string {
  if (byPlayer) return t(outcome === Change.DECLINED ? "declined" : "withdrawn", { name: names, game });
  const challenge = names ? matches("against", { game, names }) : game;
  if (outcome === Change.EXPIRED) return t("expired", { challenge });
  return t(outcome === Change.WITHDRAWN ? "removed" : "notStarted", { challenge });
}

/** The other players that a challenge has named or seated. */
export const opponentsOf = (c: Challenge | undefined, player: bigint | undefined): Challenge["seats"] =>
  c?.seats.filter((seat) => seat.player !== player && seat.player !== 0n) ?? [];
