import { create } from "@bufbuild/protobuf";
import { render } from "svelte/server";
import { expect, test } from "vitest";
import { ProgressSchema } from "../../proto/wire";
import QueueBar from "./QueueBar.svelte";

function bar(full: boolean, unsettled = false): string {
  const progress = create(ProgressSchema, { ticket: 5n, people: 2, seats: 4, botsInMs: 8_000, waitMs: 5_000, full, place: 12, unsettled });
  const ticket = { id: 5n, since: Date.now(), queue: "", mode: "", stake: 0, hands: 0, progress };
  return render(QueueBar, { props: { ticket, cancel: () => Promise.resolve() } }).body;
}

test("while the servers are full, the place in line replaces the forecasts", () => {
  expect(bar(false)).toMatch(/usually.*bots join/);
  expect(bar(false)).not.toContain("in line");
  expect(bar(true)).toContain("The servers are full. You are number 12 in line.");
  expect(bar(true)).not.toMatch(/usually|bots|seats filled/);
});

test("a wait for an earlier table replaces the forecasts", () => {
  expect(bar(false, true)).toContain("Waiting for the results of another table or match of this game.");
  expect(bar(false, true)).not.toMatch(/usually|bots|seats filled/);
});
