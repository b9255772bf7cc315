import type { Client } from "../../net/client";
import { Code } from "../../proto/wire";
import { vacate } from "../table/leave";

/** Enters a room. The player gives up another room, a ticket or a practice round only if that succeeds. */
export async function enterRoom(client: Client, code: number, listed = false): Promise<Code> {
  const table = client.state.table?.id;
  if (client.state.joining) await client.cancel(); // the entry would wait behind a join that is not admitted yet
  const outcome = await client.room("enter", { code, listed });
  if (outcome === Code.OK && client.state.table?.id === table) await vacate(client);
  return outcome;
}
