interface Named {
  with: bigint;
  name: string;
}

const shownLetters = 6; // a tab may cut a name after so many
const leastDigits = 4;

/** What tells a conversation from others whose tabs would look the same: the last digits of the partner's id; "" = the name is enough. */
export function tagOf(talk: Named, all: readonly Named[]): string {
  const start = talk.name.slice(0, shownLetters);
  const namesakes = all.filter((other) => other.with !== talk.with && other.name.slice(0, shownLetters) === start);
  if (namesakes.length === 0) return "";
  const id = String(talk.with);
  let digits = leastDigits;
  while (namesakes.some((other) => String(other.with).slice(-digits) === id.slice(-digits))) digits++;
  return `#${id.slice(-digits)}`;
}
