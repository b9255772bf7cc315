// Decides whether spectators may see what playerView returns for them. Many games return all of G for the playerID null.

type Tree = Record<string, unknown> | undefined;

export const isTree = (value: unknown): boolean => typeof value === "object" && value !== null;

/**
 * Reports whether `shown` holds nothing that is kept from a player. Each part of it must be in every view of `seen`, or be a mask:
 * the players who do not see that part of `truth` are shown the same, such as a card's back.
 */
export function isCommon(shown: unknown, seen: unknown[], truth: unknown): boolean {
  if (shown === undefined || shown === null || seen.every((view) => view === shown)) return true;
  if (isTree(shown) && seen.every(isTree)) {
    const common = (key: string): boolean => isCommon((shown as Tree)![key], seen.map((view) => (view as Tree)![key]), (truth as Tree)?.[key]);
    if (Object.keys(shown!).every(common)) return true;
  }
  if (truth === undefined) return false;
  const others = seen.filter((view) => !contains(view, truth));
  return others.length > 0 && others.length < seen.length && others.every((view) => contains(view, shown));
}

function contains(view: unknown, part: unknown): boolean {
  if (part === undefined || view === part) return true;
  return isTree(part) && isTree(view) && Object.keys(part!).every((key) => contains((view as Tree)![key], (part as Tree)![key]));
}
