import { render } from "svelte/server";
import { expect, test } from "vitest";
import type { Seat, TableState } from "../../model/state";
import type { Client } from "../../net/client";
import Cheers from "./Cheers.svelte";

function chat(seat: Partial<Seat>): string {
  const subscribe = (run: (state: unknown) => void) => (run({ player: { id: 7n }, connection: {} }), () => {});
  const client = { subscribe, listen() {} } as unknown as Client;
  return render(Cheers, { props: { client, table: { id: 1n, seats: [seat] } as TableState, lines: [] } }).body;
}

test("a player who watches the own table is told why the chat is empty", () => {
  expect(chat({ player: 7n })).toContain("You play at this table");
  expect(chat({ player: 7n, left: true })).toContain("You play at this table");
  expect(chat({ player: 7n, left: true, chair: 2 })).toContain("Chat with other spectators");
  expect(chat({ player: 8n })).toContain("Chat with other spectators");
});
