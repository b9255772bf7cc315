import { create } from "@bufbuild/protobuf";
import { expect, onTestFinished, test, vi } from "vitest";
import type { TableState } from "../../model/state";
import type { ClientState, Told } from "../../net/client";
import { Code, UnplayableSchema } from "../../proto/wire";
import { fake } from "../../states/fake";
import { states } from "../../states/states";
import { dueAt, watchUnplayable } from "./stall";

const playing = states.gomoku!();
const turn = { seats: [1], since: 1000, deadline: 2000, reserveUntil: 3000 };
const untimed = { ...turn, deadline: 0, reserveUntil: 0 };

test.each<[string, Partial<TableState>, Partial<ClientState>, number | undefined]>([
  ["a turn ends with its time bank", {}, {}, 3000],
  ["a phase ends", { turn: { ...untimed, phaseEnds: 9000 } }, {}, 9000],
  ["an untimed turn", { turn: untimed }, {}, undefined],
  ["no turn", { turn: undefined }, {}, undefined],
  ["the table has no leader", { waiting: true }, {}, 0],
  ["a move is being repeated", {}, { sending: { since: 1, unsure: true } }, 0],
  ["a move has just been sent", {}, { sending: { since: 1, unsure: false } }, 3000],
  ["the table has not answered the attach", {}, { table: undefined }, 0],
  ["no table", {}, { table: undefined, bound: 0n }, undefined],
  ["a match, which pauses instead", {}, { match: 9n }, undefined],
  ["the page is offline", {}, { connection: { ...playing.connection, stage: "connecting" } }, undefined],
  ["the table waits for the database", { delayed: Code.SETTLEMENT_DELAYED }, {}, undefined],
  ["the player is released", { released: true }, {}, undefined],
  ["the round is over", { ended: true, waiting: true }, {}, undefined],
])("news is due: %s", (_, table, state, due) => {
  expect(dueAt({ ...playing, table: { ...playing.table!, turn, ...table }, ...state })).toBe(due);
});

test("the own table is unplayable for as long as its node repeats that", () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const client = fake({ ...playing, bound: 7n });
  const listen = vi.spyOn(client, "listen");
  let unplayable = false;
  watchUnplayable(client, (now) => (unplayable = now));
  const after = (table: bigint, ms: number): boolean => {
    const notice: Told = { case: "unplayable", value: create(UnplayableSchema, { table }) };
    listen.mock.calls[0]![0](notice);
    vi.advanceTimersByTime(ms);
    return unplayable;
  };
  expect([after(8n, 0), after(7n, 3000), after(7n, 3000), after(7n, 5000)]).toEqual([false, true, true, false]);
});
