// "New game" repeats the browser's last join. A table that another device has joined needs its settings found again.
import type { TableState } from "../../model/state";
import type { Client } from "../../net/client";
import { ListReplySchema, ListRequestSchema } from "../../proto/wire";
import { offered } from "../lobby/names.svelte";
import { wished, type Mode, type Queue } from "../lobby/offers";
import { settings, type Wish } from "../settings.svelte";

function hasSeatsOf(table: TableState, { openSeats = false, minSeats, seats }: Mode): boolean {
  if (table.chairs) return openSeats;
  return !openSeats && table.seats.length >= (minSeats || seats) && table.seats.length <= seats;
}

function isPlayedAt(table: TableState, mode: Mode): boolean {
  const given = (JSON.parse(new TextDecoder().decode(mode.rules) || "{}") ?? {}) as Record<string, unknown>;
  const sameRules = Object.entries(given).every(([name, value]) => JSON.stringify(value) === JSON.stringify(table.rules[name]));
  return mode.game === table.game && sameRules && hasSeatsOf(table, mode);
}

/** The join that leads to a table like this one in a queue. Among modes that fit, the preferred one wins. */
export function wishOf(table: TableState, queue: Queue, preferred?: string): Wish | undefined {
  const modes = queue.modes.filter((m) => isPlayedAt(table, m));
  const mode = modes.find(({ name }) => name === preferred) ?? modes[0];
  return mode && wished({ queue, mode }, { stake: table.stake, hands: table.hands });
}

/** Makes a finished table the last join, unless that already fits it. A private table changes nothing. */
export async function rememberJoin(client: Client, table: TableState): Promise<void> {
  const { wish } = settings;
  const mode = offered.queues.find(({ name }) => name === wish?.queue)?.modes.find(({ name }) => name === wish?.mode);
  const sameTerms = wish?.stake === table.stake && wish.hands === table.hands;
  if (mode && sameTerms && isPlayedAt(table, mode)) return;
  const [[last], { queues }] = await Promise.all([client.hands(1), client.ask("queue.list", ListRequestSchema, {}, ListReplySchema)]);
  const queue = queues.find(({ name }) => last?.table === table.id && name === last.queue);
  settings.wish = (queue && wishOf(table, queue, wish?.mode)) ?? settings.wish;
}
