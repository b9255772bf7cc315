// A client's view of one chat. It merges pushed messages, which may be reordered or lost, with fetched ones, and removes duplicates.
import type { ChatLine } from "../../proto/people";

export interface Lines {
  readonly lines: readonly ChatLine[]; // by number; those without one stand where they were heard
  readonly until: bigint; // all up to this number is known, or lies before the first line
}

export const nothing: Lines = { lines: [], until: 0n };
const most = 200;

function add(lines: readonly ChatLine[], line: ChatLine): readonly ChatLine[] {
  const same = (l: ChatLine) => l.player === line.player && l.key === line.key && (l.key !== 0n || l.number === line.number);
  const old = lines.find(same);
  if (old && (old.number !== 0n || line.number === 0n)) return lines;
  const others = old ? lines.filter((l) => l !== old) : lines; // it has been kept after all
  const behind = line.number > 0n ? others.findIndex((l) => l.number > line.number) : -1;
  return others.toSpliced(behind < 0 ? others.length : behind, 0, line).slice(-most);
}

function grown(lines: readonly ChatLine[], until: bigint): Lines {
  for (const l of lines) if (l.number === until + 1n) until++;
  return { lines, until };
}

/** heard takes a line that was pushed. */
export function heard(to: Lines, line: ChatLine): Lines {
  const until = to.until === 0n && to.lines.length === 0 && line.number > 0n ? line.number - 1n : to.until; // before is history
  return grown(add(to.lines, line), until);
}

/** read takes lines that were read, and the number up to which the answer has all. */
export function read(to: Lines, lines: readonly ChatLine[], until: bigint): Lines {
  return grown(lines.reduce(add, to.lines), until > to.until ? until : to.until);
}

/** lacks says whether lines are missing: those behind until are to be read. */
export const lacks = (l: Lines): boolean => l.lines.some((line) => line.number > l.until);
