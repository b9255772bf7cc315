import type { TableState } from "../../model/state";
import type { Client } from "../../net/client";

/** Whether one player sits with bots and without a clock. Such a round can be quit at no cost, and cannot be watched. */
export const isPractice = (table: TableState | undefined): boolean =>
  !!table?.untimed && !table.chairs && table.seats.filter((s) => s.player !== 0n).length === 1;

/** Whether the player may walk away from the table without affecting anyone. */
export const isOptional = (table: TableState | undefined): boolean => !!table && (table.ended || table.released || !!table.seats[table.seat]?.finished || isPractice(table));

/** Whether the player has no more moves to make, although the round may go on. */
export function isOut({ released, seats, seat }: TableState): boolean {
  return released || !!seats[seat]?.resigned || !!seats[seat]?.finished;
}

/** Frees the player for another game if the current table is finished or practice. */
export async function vacate(client: Client): Promise<void> {
  if (isOptional(client.state.table)) await client.resign();
}
