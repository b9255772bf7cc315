/** The text of a move's button. */
export function label(move: unknown): string {
  if (typeof move === "string" && move.trim() !== "") return move;
  if (typeof move !== "object" || move === null || Array.isArray(move)) return JSON.stringify(move);
  return Object.entries(move).map(([key, value]) => `${key}: ${label(value)}`).join(", ") || "{}";
}

/** The move that a player has typed: JSON if it parses, else a string. */
export function parse(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return text;
  }
}
