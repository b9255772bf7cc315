// When a live table counts as stalled. The server does not announce that it cannot run a table, as when the nodes lack its game.
import type { ClientState } from "../../net/client";

/** How long a table may be overdue before the player is told. A failover takes less. */
export const patienceMs = 5000;

/** When the next news from the player's live table is due, in Unix ms; 0 = it is overdue now, undefined = none is due. */
export function dueAt({ connection, bound, match, table, sending }: ClientState): number | undefined {
  if (connection.stage !== "online" || bound === 0n || match !== undefined) return undefined;
  if (!table) return 0;
  if (table.ended || table.released || table.delayed) return undefined;
  if (table.waiting || sending?.unsure) return 0;
  return Math.max(table.turn?.reserveUntil ?? 0, table.turn?.phaseEnds ?? 0) || undefined;
}
