import { expect, test, vi } from "vitest";
import type { Client } from "../../net/client";
import { vacateWithRoom } from "./leave";

test.each([
  ["leaves a private room", { room: { play: {} } }, [["leave", {}]]],
  ["keeps a party", { room: { play: { queue: "standard" } } }, []],
  ["keeps a room that is starting", { room: { play: {}, ticket: 3n } }, []],
  ["keeps the room of a game in progress", { room: { play: {} }, bound: 7n }, []],
  ["makes no call without a room", {}, []],
])("another game %s", async (_, state, calls) => {
  const room = vi.fn();
  await vacateWithRoom({ state: { bound: 0n, ...state }, room } as unknown as Client);
  expect(room.mock.calls).toEqual(calls);
});
