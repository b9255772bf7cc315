// What is typed behind a colon: the name of a page, or something to do with a node or a player.
import type { Match } from "./moderation";
import type { View } from "./types";

export const onNodes = ["drain", "undrain"] as const;
export const onPlayers = ["kick", "ban", "unban", "mute", "unmute", "reset"] as const;
/** Only where processes may be killed for show. */
export const forShow = ["kill", "start", "add"] as const;

export type Verb = (typeof onNodes)[number] | (typeof onPlayers)[number] | (typeof forShow)[number];

type Cluster = Pick<View, "demo" | "autoscales">;

/** verbs returns what can be done to a cluster. One that sets its own size takes no further node. */
export function verbs(cluster?: Cluster): Verb[] {
  const shown = forShow.filter((verb) => cluster?.demo && !(verb === "add" && cluster.autoscales));
  return [...onNodes, ...onPlayers, ...shown];
}

/** read returns what a text asks for; undefined = nothing that there is. */
export function read<Page extends string>(text: string, pages: readonly Page[], cluster?: Cluster): { page: Page } | { verb: Verb; of: string } | undefined {
  const [first = "", ...rest] = text.normalize().replace(/^:/, "").trim().split(/\s+/);
  const [word, of] = [first.toLowerCase(), rest.join(" ")];
  const page = pages.find((p) => p === word);
  if (page && !of) return { page };
  const verb = verbs(cluster).find((v) => v === word);
  if (!verb || (verb === "add" && of)) return undefined;
  return { verb, of };
}

export const isPlayerID = (text: string): boolean => /^\d{1,19}$/.test(text) && BigInt(text) > 0n;

/**
 * meant returns the player whom a text names among the results of a search for it, as the admin command does: digits are always an ID,
 * and anything else must be the whole name of exactly one player, ignoring case. Otherwise it returns the candidates.
 */
export function meant(text: string, found: readonly Match[]): Match | Match[] {
  const named = (p: Match) => (isPlayerID(text) ? BigInt(p.player) === BigInt(text) : p.name.toLowerCase() === text.toLowerCase());
  const exact = found.filter(named);
  if (exact.length === 1 && (isPlayerID(text) || !/^\d+$/.test(text))) return exact[0]!;
  return exact.length > 0 ? exact : [...found];
}
