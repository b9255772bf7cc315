// When a live table counts as stalled.
import type { Client, ClientState } from "../../net/client";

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

/** How long an Unplayable notice holds. The node repeats it every 2 s, and does not announce the end. */
const unplayableMs = 4000;

/** Reports whether the node of the player's live table lacks its game. Returns a function that stops the reports. */
export function watchUnplayable(client: Client, report: (unplayable: boolean) => void): () => void {
  let timer: ReturnType<typeof setTimeout> | undefined;
  const stop = client.listen((notice) => {
    if (notice.case !== "unplayable" || notice.value.table !== client.state.bound) return;
    report(true);
    clearTimeout(timer);
    timer = setTimeout(() => report(false), unplayableMs);
  });
  return () => {
    stop();
    clearTimeout(timer);
  };
}
