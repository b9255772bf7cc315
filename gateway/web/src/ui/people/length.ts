// The length limit of a chat message. The server counts characters as readers do; an input's maxlength counts UTF-16 units.
const mostCharacters = 200;

/** Returns the part of a text that fits in one message. A browser that cannot count characters leaves the check to the server. */
export function fitMessage(text: string): string {
  if (!Intl.Segmenter) return text;
  const firstExcess = [...new Intl.Segmenter().segment(text)][mostCharacters];
  return text.slice(0, firstExcess?.index);
}
