// What is typed behind a colon: the name of a page, or something to do with a node or a player.

export const onNodes = ["drain", "undrain"] as const;
export const onPlayers = ["kick", "ban", "unban", "mute", "unmute", "reset"] as const;
/** Only where processes may be killed for show. */
export const forShow = ["kill", "start", "add"] as const;

export type Verb = (typeof onNodes)[number] | (typeof onPlayers)[number] | (typeof forShow)[number];

export const verbs = (demo: boolean): Verb[] => [...onNodes, ...onPlayers, ...(demo ? forShow : [])];

/** read returns what a text asks for; undefined = nothing that there is. */
export function read<Page extends string>(text: string, pages: readonly Page[], demo: boolean): { page: Page } | { verb: Verb; of: string } | undefined {
  const [word = "", of = "", more] = text.replace(/^:/, "").trim().split(/\s+/);
  const page = pages.find((p) => p === word);
  if (page && !of) return { page };
  const verb = verbs(demo).find((v) => v === word);
  if (!verb || more || (verb === "add") !== (of === "")) return undefined;
  return { verb, of };
}
