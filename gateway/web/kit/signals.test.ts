import { create, fromBinary, toBinary, type DescMessage, type MessageInitShape } from "@bufbuild/protobuf";
import { afterEach, beforeAll, beforeEach, expect, test, vi } from "vitest";
import type { Ears } from "../src/net/line";
import { openClient } from "../src/net/open";
import { webSocket } from "../src/net/websocket";
import {
  AttachReplySchema, Code, EnvelopeSchema, LoginReplySchema, Push_Kind, SignalsDropped_Reason, TableEventSchema, type Envelope,
} from "../src/proto/wire";
import { GameClient } from "./game";
import { Teahouse } from "./transport";

beforeAll(() => import("../src/model/games"));
beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

const json = (value: unknown) => new TextEncoder().encode(JSON.stringify(value));
const pass = (ms = 0) => vi.advanceTimersByTimeAsync(ms);
const bytes = <D extends DescMessage>(schema: D, message: MessageInitShape<D>) => toBinary(schema, create(schema, message));

/** A gateway whose player has seat 0 of table 5. It answers only the login and attaches. */
class Gateway {
  sent: Envelope["body"][] = [];
  maxSignal: number | undefined = 1024;
  private events = 0n;
  private ears!: Ears;
  readonly client: GameClient;

  constructor(viewDeltas?: boolean) {
    this.client = new GameClient(openClient({
      url: "http://test", token: "t", viewDeltas,
      socket: (ears) => {
        this.ears = ears;
        queueMicrotask(() => ears.opened());
        return { send: (data) => queueMicrotask(() => this.answer(fromBinary(EnvelopeSchema, data).body)), close() {} };
      },
    }));
  }

  async seated(view: unknown = 1): Promise<this> {
    await this.client.core.resume();
    await pass();
    this.event({ case: "opened", value: { game: "draw", json: true, seats: [{ player: 1n }, { player: 2n }, { player: 3n }] } });
    this.deal(1, view);
    this.prompt();
    await pass();
    return this;
  }

  deal(hand: number, view: unknown = hand): void {
    this.event({ case: "handStarted", value: { hand } });
    this.event({ case: "game", value: json(view) });
  }

  prompt(): void {
    this.event({ case: "prompt", value: { game: json({}) } });
  }

  signal(seat: number, value: unknown, number = 0): void {
    this.send({ case: "signal", value: { seat, number: BigInt(number), series: 1n, ...(value === undefined ? { clear: true } : { value: json(value) }) } });
  }

  /** Logs the events of views and signals. */
  log(): string[] {
    const log: string[] = [];
    for (const name of ["view", "signal", "signalsCleared", "signalsDropped"] as const) {
      this.client.on(name, (...values: unknown[]) => void log.push([name, ...values.slice(0, name === "view" ? 1 : 3)].join(" ")));
    }
    return log;
  }

  calls(method: string) {
    return this.sent.flatMap((body) => (body.case === "call" && body.value.method === method ? [body.value] : []));
  }

  event(body: MessageInitShape<typeof TableEventSchema>["body"]): void {
    this.send({ case: "push", value: { kind: Push_Kind.EVENT, table: 5n, number: ++this.events, payload: bytes(TableEventSchema, { body }) } });
  }

  send(body: MessageInitShape<typeof EnvelopeSchema>["body"]): void {
    this.ears.received(bytes(EnvelopeSchema, { body }));
  }

  private answer(body: Envelope["body"]): void {
    this.sent.push(body);
    if (body.case === "hello") this.send({ case: "welcome", value: { version: 2, maxFrame: 65536, maxSignal: this.maxSignal } });
    if (body.case !== "call") return;
    const { id, method } = body.value;
    if (method === "auth.resume") this.send({ case: "reply", value: { id, payload: bytes(LoginReplySchema, { player: 1n, token: "t", epoch: 2n, table: 5n }) } });
    if (method === "table.attach") this.send({ case: "reply", value: { id, payload: bytes(AttachReplySchema, { nextNumber: 1n }) } });
  }
}

test.each([[undefined, true], [true, true], [false, undefined]])("with viewDeltas %s, Hello has %s", async (option, viewDeltas) => {
  const hello = (await new Gateway(option).seated()).sent.find((body) => body.case === "hello")!.value;
  expect([hello.signals, hello.viewDeltas]).toEqual([true, viewDeltas]);
});

test("signals and views that arrive in one task keep their order, and a new hand voids the picture before its view", async () => {
  const gateway = await new Gateway().seated();
  const log = gateway.log();
  gateway.signal(1, "a", 1);
  gateway.deal(2);
  gateway.signal(2, "b", 1);
  gateway.signal(1, "c");
  gateway.signal(2, undefined, 2);
  gateway.signal(2, "d", 3);
  gateway.send({ case: "signalsDropped", value: { reason: SignalsDropped_Reason.KEPT_FULL, count: 4 } });
  gateway.deal(3);
  await pass();
  expect(log).toEqual([
    "view 1", "signal a 1 true", "signalsCleared 1", "view 2", "signal b 2 true", "signal c 1 false", "signalsCleared 2", "signal d 2 true",
    "signalsDropped KEPT_FULL 4", "signalsCleared 2", "view 3",
  ]);
});

test("a late listener gets the kept signals, including the player's own", async () => {
  const gateway = await new Gateway().seated();
  const { client } = gateway;
  gateway.signal(1, "a", 1);
  gateway.signal(1, "live");
  expect([client.signal("gone", { keep: true }), client.clearSignals(), client.signal("own", { keep: true }), client.signal("live")]).toEqual([true, true, true, true]);
  const removed = vi.fn();
  client.on("signal", removed)();
  const log = gateway.log();
  await pass();
  expect(log).toEqual(["view 1", "signal a 1 true", "signal own 0 true"]);
  expect(removed).not.toHaveBeenCalled();
});

test("a value that cannot be sent throws, and a gateway without signals gets none", async () => {
  const { client } = await new Gateway().seated();
  expect(() => client.signal(undefined)).toThrow("a signal must be a JSON value");
  expect(() => client.signal("茶".repeat(341))).toThrow("the signal has 1025 bytes, but the gateway allows 1024");
  expect(client.signal("x".repeat(1022))).toBe(true);
  const old = await Object.assign(new Gateway(), { maxSignal: undefined }).seated();
  expect([old.client.signal(1), new Gateway().client.signal(1)]).toEqual([false, false]);
});

test("signals wait for their Pong, a late one narrows the window, and a move does not wait", async () => {
  const gateway = await new Gateway().seated();
  const fill = () => Array.from({ length: 100 }).filter(() => gateway.client.signal("x".repeat(990))).length;
  const confirm = async (ms: number) => {
    await pass(100 + ms);
    expect(gateway.sent.at(-1)).toMatchObject({ case: "ping", value: { nonce: 0n } });
    gateway.send({ case: "pong", value: {} });
  };
  expect(fill()).toBe(64);
  void gateway.client.move(1);
  await pass();
  expect([gateway.calls("table.move").length, fill()]).toEqual([1, 0]);
  await confirm(0);
  expect(fill()).toBe(64);
  await confirm(1000);
  expect(fill()).toBe(16);
});

test("kept signals that find no room are fetched again", async () => {
  const gateway = await new Gateway().seated();
  const got: number[] = [];
  gateway.client.on("signal", (value) => got.push((value as [number])[0]));
  const replay = () => Array.from({ length: 20 }, (_, i) => gateway.signal(1, [i, "x".repeat(60_000)], i + 1));
  const stop = gateway.client.core.listenToSignals(() => {
    stop();
    replay(); // while the client is busy with this signal
  });
  gateway.signal(2, [-1]);
  await pass();
  expect([got.length, gateway.calls("table.attach").length]).toEqual([18, 2]);
  replay();
  await pass();
  expect(got).toEqual(Array.from({ length: 21 }, (_, i) => i - 1));
});

test("moves for an answered prompt cost no round trip", async () => {
  const gateway = await new Gateway().seated();
  const moves = [gateway.client.move(1), gateway.client.move(2)];
  await pass();
  gateway.send({ case: "reply", value: { id: gateway.calls("table.move")[0]!.id } });
  expect(await Promise.all([...moves, gateway.client.move(3)])).toEqual([true, false, false]);
  expect(gateway.calls("table.move")).toHaveLength(1);
});

test("close ends every call at a frozen gateway, and leaves no timer", async () => {
  const gateway = await new Gateway().seated();
  const { client } = gateway;
  const stages: string[] = [];
  client.on("connection", ({ stage }) => stages.push(stage));
  const calls = {
    queues: client.queues(), matches: client.matches(), move: client.move(1), draw: client.offerDraw(), room: client.createRoom({ game: "draw" }),
    join: client.join("draw"), say: client.say("hello"), app: client.app("x"), watch: client.watch(6n), match: client.openMatch(7n), resign: client.resign(),
  };
  const codes: Record<string, string> = {};
  for (const [name, call] of Object.entries(calls)) call.catch((err) => (codes[name] = Code[err.code]!));
  await pass();
  client.close();
  await pass();
  expect(Object.keys(codes).sort()).toEqual(Object.keys(calls).sort());
  expect(codes).toMatchObject({ queues: "NOT_SENT", move: "OUTCOME_UNKNOWN", draw: "NOT_SENT", room: "OUTCOME_UNKNOWN", app: "OUTCOME_UNKNOWN" });
  await expect(client.queues()).rejects.toMatchObject({ code: Code.NOT_SENT });
  expect([stages, vi.getTimerCount()]).toEqual([["online"], 0]);
});

test("boardgame.io's transport sends one action for each prompt, and reports the others when the client is closed", async () => {
  const gateway = await new Gateway().seated({ G: {}, ctx: { currentPlayer: "0" }, stateID: 0 });
  const errors: string[] = [];
  const transport = Teahouse(gateway.client, { onError: (err) => errors.push(err.message) })({ transportDataCallback() {}, playerID: "0" } as never);
  transport.connect();
  await pass();
  for (let i = 0; i < 3; i++) transport.sendAction(null as never, { type: "MAKE_MOVE", payload: { type: "go", args: [i] } } as never);
  await pass();
  gateway.send({ case: "reply", value: { id: gateway.calls("table.move")[0]!.id } });
  await pass();
  gateway.client.close();
  await pass();
  expect([gateway.calls("table.move").length, transport.isConnected, errors]).toEqual([1, false, ["the session has ended", "the session has ended"]]);
});

test("a socket of ws is destroyed if the gateway does not confirm its close", async () => {
  const ws = { close: vi.fn(), terminate: vi.fn() };
  webSocket("ws://test", () => ws as never)({ opened() {}, received() {}, closed() {} }).close();
  expect([ws.close.mock.calls.length, ws.terminate.mock.calls.length]).toEqual([1, 0]);
  await pass(500);
  expect(ws.terminate).toHaveBeenCalled();
});
