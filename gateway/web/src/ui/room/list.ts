// Follows one page of the list of open rooms.
import { codeOf } from "../../engine/outcome";
import type { Client } from "../../net/client";
import { Code, RoomListReplySchema, RoomListRequestSchema, type RoomListReply } from "../../proto/wire";

export const pageSize = 5;
export const refreshMs = 4000;

export interface Query {
  game: string; // "" = all games
  offset: number;
}

/** A page with the offset at which it begins, or why there is none. "off" means that the cluster has no list. */
export type Page = (RoomListReply & { offset: number }) | "failed" | "off";

/** Reads a page. If the list has shrunk to end before it, it reads the first. */
export async function readPage(client: Pick<Client, "ask">, { game, offset }: Query): Promise<Page> {
  try {
    const reply = await client.ask("room.list", RoomListRequestSchema, { game, offset, limit: pageSize }, RoomListReplySchema);
    return reply.rooms.length === 0 && offset > 0 ? await readPage(client, { game, offset: 0 }) : { ...reply, offset };
  } catch (err) {
    return [Code.UNKNOWN_METHOD, Code.LEVEL_LOW].includes(codeOf(err)) ? "off" : "failed";
  }
}

/** Shows the page at once and after each pause, while `visible` is true. It stops when the list is off, or by the function that it returns. */
export function followPage(client: Pick<Client, "ask">, query: Query, visible: () => boolean, show: (page: Page) => void): () => void {
  let stopped = false;
  let timer: ReturnType<typeof setTimeout> | undefined;
  async function refresh(): Promise<void> {
    const page = visible() ? await readPage(client, query) : undefined;
    if (stopped) return;
    if (typeof page === "object") query = { ...query, offset: page.offset };
    if (page) show(page);
    if (page !== "off") timer = setTimeout(refresh, refreshMs);
  }
  void refresh();
  return () => {
    stopped = true;
    clearTimeout(timer);
  };
}

/** A join that has failed. The list hides its room. */
export interface Refusal {
  code: number;
  outcome: Code;
}

/** The refusals that outlast a refresh. A room that stays listed after ROOM_GONE is closed to this player, as after a kick. */
export function stillRefused(refused: Refusal[], page: Page): Refusal[] {
  if (typeof page !== "object") return refused;
  return refused.filter(({ code, outcome }) => outcome === Code.ROOM_GONE && page.rooms.some((room) => room.code === code));
}
