import type { Client } from "../../net/client";
import { Code } from "../../proto/wire";
import { address } from "../route.svelte";

/** Joins the room in which the players of the last table meet again. */
export async function rematch(client: Client, table: bigint): Promise<void> {
  if ((await client.room("rematch", { table })) !== Code.OK) return;
  location.hash = address("room");
  if (client.state.table?.id === table) await client.leave();
}
