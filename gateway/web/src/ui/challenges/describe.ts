// Describes challenges.
import { Challenge_State, type Challenge } from "../../proto/matches";
import { ChallengeChanged_Kind as Change } from "../../proto/wire";
import { t } from "./words";

/** Whether the challenge waits for this player's answer. */
export const awaits = (c: Challenge, player: bigint | undefined): boolean =>
  c.state === Challenge_State.WAITING && !c.seats.some((seat) => seat.player === player && seat.accepted);

/** The address at which a player takes a free seat. */
export const linkOf = (c: Challenge): string => `${location.origin}/challenge/${c.link}`;

/** Says how a challenge has ended. `name` is that of the player that has ended it, or "". */
export function endOf(outcome: Change, name: string, game: string): string {
  if (outcome === Change.EXPIRED) return t("expired", { game });
  const how = outcome === Change.DECLINED ? "declined" : "withdrawn";
  return t(name ? how : `${how}Unnamed`, { name, game });
}
