import { create } from "@bufbuild/protobuf";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import type { TableState } from "../../model/state";
import type { Client, ClientState, Told } from "../../net/client";
import { Code, RematchDeclinedSchema, RematchOfferedSchema, RoomSchema } from "../../proto/wire";
import { answerWithinMs, Rematch, type RematchView } from "./rematch";

const names = ["bot-1", "Ann", "Bob", "Cy", "Dee"];
const [bot, ann, bob, cy, dee] = [0n, 1n, 2n, 3n, 4n];
const nameOf = (player: bigint) => names[Number(player)]!;

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

/** Ann's page at the end of table 7. It records calls, and the test plays the server's part. */
function page(seats = [ann, bob], storage = { text: "" }, start: Partial<ClientState> = {}) {
  const table = { id: 7n, seat: 0, game: "gomoku", rules: { size: 15 }, hands: 1, seats: seats.map((player, seat) => ({ player, seat, name: nameOf(player) })) };
  let state = { connection: { stage: "online" }, player: { id: ann }, bound: 7n, table: table as unknown as TableState, ...start } as ClientState;
  let changed = () => {};
  let told: (notice: Told) => void = () => {};
  let revision = 0n;
  const calls: string[] = [];
  const codes: Record<string, Code> = {};
  const call = async (name: string, text = name) => {
    calls.push(text);
    return codes[name] ?? Code.OK;
  };
  const client = {
    get state() {
      return state;
    },
    subscribe: (run: () => void) => (changed = run)(),
    listen: (run: typeof told) => (told = run),
    room: (what: string, { not, minMembers }: { not?: boolean; minMembers?: number }) => call(what, [not && "not", what, minMembers].filter(Boolean).join(" ")),
    ask: (method: string) => call(method),
    cancel: () => call("cancel"),
    leave: () => {
      state = { ...state, table: undefined };
      return call("table.leave");
    },
  };
  const rematch = new Rematch(client as unknown as Client, { load: () => storage.text, save: (text) => (storage.text = text), show: (to) => calls.push(`show ${to}`) });
  let view: RematchView;
  rematch.subscribe((next) => (view = next));
  const set = async (change: Partial<ClientState>) => {
    state = { ...state, ...change };
    changed();
    await vi.advanceTimersByTimeAsync(0);
  };
  void set({ bound: 0n });
  return {
    rematch, storage, codes, set,
    calls: () => calls.splice(0),
    mayAsk: () => view.mayAsk,
    shows: () => [view.stage, ...view.names].join(" "),
    room: (members: bigint[], ready: bigint[] = [], play: object = {}, ticket = 0n) =>
      set({
        room: create(RoomSchema, {
          code: 5, revision: ++revision, ticket, members: members.map((player) => ({ player, name: nameOf(player), ready: ready.includes(player) })),
          play: { game: "gomoku", hands: 1, bots: true, rules: new TextEncoder().encode(`{"size":15}`), ...play },
        }),
      }),
    offer: (player: bigint, table = 7n) => told({ case: "rematchOffered", value: create(RematchOfferedSchema, { table, by: { player, name: nameOf(player) } }) }),
    decline: (player: bigint, left = false, table = 7n) => told({ case: "rematchDeclined", value: create(RematchDeclinedSchema, { table, player, left }) }),
  };
}

test("an offer that has come with the login is shown, also while the page still connects", () => {
  const rematchOffer = create(RematchOfferedSchema, { table: 7n, by: { player: bob, name: "Bob" } });
  for (const stage of ["online", "resuming"]) {
    const { storage } = page();
    const returned = page([ann, bob], storage, { bound: 0n, table: undefined, rematchOffer, connection: { stage } as ClientState["connection"] });
    expect(returned.shows()).toBe("offered Bob");
  }
});

test("neither a change of readiness nor a new request overtakes a cancellation", async () => {
  const p = await asking();
  await p.room([ann, bob]);
  await p.room([ann, bob], [ann]);
  p.calls();
  p.rematch.decline();
  const again = p.rematch.ask();
  expect(p.calls()).toEqual(["room.decline"]);
  await again;
  expect(p.calls()[0]).toBe("not ready");
});

test("leaving the room does not overtake a cancellation", async () => {
  const p = await asking();
  p.rematch.decline();
  void p.set({ table: undefined });
  expect(p.calls()).toEqual(["room.decline"]);
  await p.rematch.declined();
  expect(p.calls()).toEqual(["leave", "show lobby"]);
});

/** A page on which Ann has asked, and is alone in the new room. */
async function asking(seats?: bigint[]) {
  const p = page(seats);
  await p.rematch.ask();
  await p.room([ann]);
  expect(p.calls()).toEqual(["rematch"]);
  return p;
}

test("the host starts once all four have come and are ready, and only with all four", async () => {
  const p = await asking([ann, bob, cy, dee]);
  await p.room([ann, bob, cy], [bob]);
  expect([p.shows(), p.calls()]).toEqual(["waiting Dee", []]);
  await p.room([ann, bob, cy, dee], [bob]);
  await p.room([ann, bob, cy, dee], [ann, bob, dee]);
  expect([p.shows(), p.calls()]).toEqual(["waiting Cy", ["ready"]]);
  await p.room([ann, bob, cy, dee], [ann, bob, cy, dee]);
  expect([p.shows(), p.calls()]).toEqual(["starting", ["start 4", "table.leave"]]);
  await p.room([ann, bob, cy, dee], [], {}, 9n);
  expect([p.shows(), p.calls()]).toEqual(["starting", []]);
});

test("the start waits for a member that is offline", async () => {
  const p = await asking();
  const members = [{ player: ann, ready: true }, { player: bob, name: "Bob", ready: true, away: true }];
  await p.set({ room: create(RoomSchema, { code: 5, revision: 9n, members, play: { game: "gomoku", hands: 1 } }) });
  expect([p.shows(), p.calls()]).toEqual(["waiting Bob", []]);
});

test("a request ends when the player is removed from the room, or cancels before the reply", async () => {
  const removed = await asking();
  await removed.set({ room: undefined });
  expect([removed.shows(), removed.calls()]).toEqual(["none", ["room.decline"]]);

  const hasty = page();
  const asked = hasty.rematch.ask();
  hasty.rematch.decline();
  await asked;
  expect(hasty.calls(), "the first notice may overtake the offer").toEqual(["rematch", "room.decline", "room.decline"]);
});

test("bots are not waited for, and a guest of the room does not start", async () => {
  const p = page([ann, bot, bob, bot]);
  p.offer(bob);
  expect(p.shows()).toBe("offered Bob");
  await p.rematch.ask();
  await p.room([bob, ann]);
  await p.room([bob, ann], [bob, ann]);
  expect(p.calls()).toEqual(["rematch", "ready", "table.leave"]);
  expect(page([ann, bot]).shows()).toBe("none");
});

test.each([
  ["declined Bob", (p: ReturnType<typeof page>) => p.decline(bob), []],
  ["left Bob", (p: ReturnType<typeof page>) => p.decline(bob, true), ["room.decline"]],
  ["left Bob", (p: ReturnType<typeof page>) => p.room([ann, bob]).then(() => p.room([ann])), ["room.decline"]],
  ["unanswered Bob Cy", () => vi.advanceTimersByTimeAsync(answerWithinMs), ["room.decline"]],
  ["none", (p: ReturnType<typeof page>) => p.rematch.decline(), ["room.decline"]],
])("a request ends as %s, and the room is left with the table", async (shown, event, calls) => {
  const p = await asking([ann, bob, cy]);
  await event(p);
  expect([p.shows(), p.calls()]).toEqual([shown, calls]);
  await p.set({ table: undefined });
  expect(p.calls()).toEqual(["leave", "show lobby"]);
});

test("an offer is withdrawn, declined or expires", async () => {
  const p = page();
  p.offer(bob);
  p.decline(bob, false, 6n);
  expect(p.shows(), "a notice about another table").toBe("offered Bob");
  p.rematch.decline();
  expect([p.shows(), p.calls()]).toEqual(["possible", ["room.decline"]]);
  p.offer(bob);
  await vi.advanceTimersByTimeAsync(answerWithinMs);
  p.decline(bob);
  expect(p.shows()).toBe("possible");
  p.offer(bob);
  p.decline(bob);
  expect([p.shows(), p.calls()]).toEqual(["withdrawn Bob", []]);
});

test("a canceled or declined rematch can be asked for again if the request would reach the opponent", async () => {
  const p = page();
  p.offer(bob);
  expect(p.mayAsk()).toBe(false);
  p.decline(bob);
  expect([p.shows(), p.mayAsk()]).toEqual(["withdrawn Bob", true]);
  await p.rematch.ask();
  await p.room([ann]);
  p.decline(bob);
  expect([p.shows(), p.mayAsk()], "the server notifies only once").toEqual(["declined Bob", false]);
  await p.room([ann, bob]);
  expect(p.mayAsk()).toBe(true);

  const deserted = page();
  deserted.offer(bob);
  deserted.decline(bob, true);
  expect(deserted.mayAsk()).toBe(false);
});

test("a start that takes too long is put down to the host, except on the host's page", async () => {
  for (const [members, shown] of [[[bob, ann], "unanswered Bob"], [[ann, bob], "possible"]] as [bigint[], string][]) {
    const p = await asking();
    await p.room(members, members);
    await vi.advanceTimersByTimeAsync(answerWithinMs - 1);
    await p.set({ table: { id: 6n } as TableState }); // which keeps the room
    await vi.advanceTimersByTimeAsync(1);
    expect(p.shows()).toBe(shown);
  }
});

test.each([[5, [], "waiting Bob"], [6, ["rematch"], "offered Bob"]])("only room 5 is the rematch's when a player accepts in room %d", async (code, calls, shown) => {
  const p = await asking();
  p.decline(bob);
  await p.set({ room: create(RoomSchema, { code, revision: 9n, members: [{ player: ann }], play: { game: "gomoku", hands: 1 } }) });
  p.offer(bob);
  p.codes.rematch = Code.IN_ROOM;
  await p.rematch.ask();
  expect([p.calls(), p.shows()]).toEqual([calls, shown]);
});

test("a player that switches to another room withdraws the request, and stays there", async () => {
  const p = await asking();
  await p.set({ room: create(RoomSchema, { code: 6, revision: 9n, playRevision: 8n, members: [{ player: bob }, { player: ann }], play: { game: "gomoku", hands: 1 } }) });
  await p.set({ bound: 0n, table: undefined });
  expect(p.calls()).toEqual(["room.decline"]);
});

test("a request survives a reload", async () => {
  const p = page([ann, bob], (await asking()).storage, { bound: 0n, table: undefined });
  expect([p.shows(), p.calls()]).toEqual(["waiting Bob", []]);
  await p.room([ann, bob], [bob]);
  await p.room([ann, bob], [ann, bob]);
  expect(p.calls()).toEqual(["ready", "start 2"]);
});

test("in a private room, a ready member is an offer, and a cancellation takes readiness back but keeps the room", async () => {
  const p = page();
  await p.room([bob, ann], [bob]);
  expect(p.shows()).toBe("offered Bob");
  await p.room([bob, ann]);
  await p.rematch.ask();
  await p.room([bob, ann], [ann]);
  p.rematch.decline();
  await p.room([bob, ann]);
  await p.set({ table: undefined });
  expect([p.shows(), p.calls()]).toEqual(["possible", ["rematch", "ready", "room.decline", "not ready"]]);
});

test.each([{ hands: 2 }, { game: "chess" }, { queue: "standard" }, { rules: new TextEncoder().encode(`{"size":19}`) }])("a click does not agree to the changed settings %o", async (play) => {
  const p = page();
  await p.rematch.ask();
  await p.room([bob, ann], [bob], play);
  expect(p.calls()).toEqual(["rematch", "show room", "table.leave"]);
});

test("a party declines by itself, and a queued player gives up the ticket first", async () => {
  const party = page();
  await party.room([ann, cy], [], { queue: "standard" });
  party.offer(bob);
  expect([party.shows(), party.calls()]).toEqual(["none", ["room.decline"]]);

  const queued = page([ann, bob], undefined, { ticket: { id: 3n } as ClientState["ticket"] });
  await queued.rematch.ask();
  expect(queued.calls()).toEqual(["cancel", "rematch"]);
});

test("a refused start ends the request, and a start that waits for admission can be canceled", async () => {
  const refused = await asking();
  refused.codes.start = Code.MAINTENANCE;
  await refused.room([ann, bob], [ann, bob]);
  expect(refused.calls()).toEqual(["start 2", "table.leave", "room.decline", "leave", "show lobby"]);

  const waiting = await asking();
  await waiting.set({ joining: true });
  waiting.rematch.decline();
  expect(waiting.calls()).toEqual(["cancel", "room.decline"]);
});
