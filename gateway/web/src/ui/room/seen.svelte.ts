// The last result and removal that this browser has shown. Each login repeats them until the player plays again.

/** A result is known by its table, and a removal from a room by its revision. */
type Kind = "result" | "removal";

const marks: Partial<Record<Kind, string>> = $state({}); // of this page, which may have no storage

export function wasSeen(kind: Kind, player: bigint, id: bigint): boolean {
  const mark = `${player}/${id}`;
  try {
    return marks[kind] === mark || localStorage.getItem(`teahouse.seen.${kind}`) === mark;
  } catch {
    return false;
  }
}

export function markSeen(kind: Kind, player: bigint, id: bigint): void {
  const mark = `${player}/${id}`;
  marks[kind] = mark;
  try {
    localStorage.setItem(`teahouse.seen.${kind}`, mark);
  } catch {
    // A reload then shows it again.
  }
}
