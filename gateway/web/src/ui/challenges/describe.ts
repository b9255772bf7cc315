// Describes challenges and the failures of their calls.
import { codeOf, Refused } from "../../engine/outcome";
import { Challenge_State, type Challenge } from "../../proto/matches";
import { ChallengeChanged_Kind as Change, Code } from "../../proto/wire";
import { explain } from "../texts";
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

/** Explains why a challenge or a rematch was rejected. */
export function refusal(err: unknown): string {
  if (codeOf(err) === Code.NOT_FOUND) return t("notFound");
  if (codeOf(err) === Code.NO_ACCOUNT) return t("needsAccounts");
  const detailed = err instanceof Refused && [Code.RULES_INVALID, Code.BAD_REQUEST, Code.CHALLENGES_FULL].includes(err.code) && err.detail;
  return detailed ? t("withDetail", { text: explain(err), detail: detailed }) : explain(err);
}
