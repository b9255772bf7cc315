// "New game" repeats the browser's last join. A table that another device has joined needs its settings found again.
import type { TableState } from "../../model/state";
import type { Client } from "../../net/client";
import { ListReplySchema, ListRequestSchema } from "../../proto/wire";
import { offered } from "../lobby/names.svelte";
import { wished, type Mode, type Queue } from "../lobby/offers";
import { settings, type Wish } from "../settings.svelte";

function isPlayedAt(table: TableState, { game, rules }: Mode): boolean {
  const given = (JSON.parse(new TextDecoder().decode(rules) || "{}") ?? {}) as Record<string, unknown>;
  return game === table.game && Object.entries(given).every(([name, value]) => JSON.stringify(value) === JSON.stringify(table.rules[name]));
}

/** The join that leads to a table like this one in a queue. */
export function wishOf(table: TableState, queue: Queue): Wish | undefined {
  const mode = queue.modes.find((m) => isPlayedAt(table, m));
  return mode && wished({ queue, mode }, { stake: table.stake, hands: table.hands });
}

/** Makes a finished table the last join, unless that already fits it. A private table changes nothing. */
export async function rememberJoin(client: Client, table: TableState): Promise<void> {
  const { wish } = settings;
  const mode = offered.queues.find(({ name }) => name === wish?.queue)?.modes.find(({ name }) => name === wish?.mode);
  if (mode && isPlayedAt(table, mode)) return;
  const [[last], { queues }] = await Promise.all([client.hands(1), client.ask("queue.list", ListRequestSchema, {}, ListReplySchema)]);
  const queue = queues.find(({ name }) => last?.table === table.id && name === last.queue);
  settings.wish = (queue && wishOf(table, queue)) ?? settings.wish;
}
