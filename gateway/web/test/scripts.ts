// Plays the scripts that clients in all languages share, pkg/wire/vectors/client. The README beside them gives their format.

import { readdirSync, readFileSync } from "node:fs";
import {
  clone, create, equals, fromBinary, fromJson, toBinary, toJson,
  type DescMessage, type JsonObject, type JsonValue, type Message,
} from "@bufbuild/protobuf";
import { expect } from "vitest";
import * as matches from "../src/proto/matches";
import * as inventory from "../src/proto/pkg/wire/wirepb/inventory_pb";
import * as wire from "../src/proto/wire";
import {
  CancelRequestSchema, Code, EnvelopeSchema, JoinRequestSchema, LoginReplySchema, MoveRequestSchema, NoticeSchema, Push_Kind,
  ResumeRequestSchema, TableEventSchema, TableViewSchema,
  type Envelope,
} from "../src/proto/wire";

const vectors = new URL("../../../pkg/wire/vectors/", import.meta.url);

export function vector(name: string): JsonObject {
  return JSON.parse(readFileSync(new URL(name, vectors), "utf8")) as JsonObject;
}

export interface Script {
  name: string;
  needs?: string[];
  start: { name?: string; token?: string; keeps?: number };
  steps: Step[];
}

export interface Step {
  connect?: { not_before_ms?: number };
  receive?: Written[];
  lose?: object;
  user?: Op;
  wait?: object;
  online?: JsonValue;
  seated?: { table: number; reply: JsonValue };
  old?: boolean; // receive and lose mean the connection before the newest
  pass_ms?: number;
  sends?: Written[];
  pings?: boolean;
  tells?: Told[];
  events?: Read[];
  then?: Partial<Now>;
}

/** An event or a signal that the user has read. */
type Read = number | { snapshot: number } | { signal: string };

/** A message with its payload written out. */
interface Written {
  call?: { as: string; method: string; table?: number; payload?: JsonValue };
  reply?: { to: string; code?: keyof typeof Code; payload?: JsonValue };
  push?: { kind: "EVENT" | "SNAPSHOT" | "NOTICE"; table?: number; number?: number; numbers?: number[]; payload?: JsonValue };
  [body: string]: unknown;
}

export interface Op {
  as?: string;
  table?: number;
  join?: JsonValue;
  cancel?: JsonValue;
  sit?: object;
  move?: JsonValue;
  signal?: JsonValue;
  leave?: object;
  detach?: object;
  call?: { method: string; payload?: JsonValue; repeat?: boolean };
  give_up?: string;
  read?: boolean;
}

export interface Told {
  answer?: string;
  number?: number;
  ticket?: number;
  over?: number;
  offline?: boolean;
  ended?: boolean;
  code?: string;
}

export interface Now {
  online: boolean;
  table: number;
  ticket: number;
  unqueued: boolean;
  seat: number;
  watching: boolean;
  attached: boolean;
  clock_ms: number;
}

/** A client that is played with. Its user reads events as they come, until he is told not to. */
export interface Played {
  /** Opens the connection that the client has asked for, if it has one already beside that, no sooner than so many ms after it lost the one before. */
  connect(notBefore: number): void | Promise<void>;
  /** Old: on the connection before the newest. */
  receive(e: Envelope, old: boolean): void | Promise<void>;
  lose(old: boolean): void | Promise<void>;
  /** Lets the user do something; request is what op says as JSON. */
  do(op: Op, request?: Message): void | Promise<void>;
  pass(ms: number): void | Promise<void>;
  /** What has happened since it was called last. */
  did(): { sent: Envelope[]; told: Told[]; events: Read[] };
  now(): Now;
}

export function scripts(): Script[] {
  return readdirSync(new URL("client/", vectors))
    .filter((f) => f.endsWith(".json"))
    .flatMap((f) => vector(`client/${f}`)["scripts"] as unknown as Script[]);
}

/** The messages of a method. They are named after it, but that several log in; the page has no list of the services. */
export function method(name: string): { input: DescMessage; output: DescMessage } {
  if (name === "inventory.get") return { input: inventory.InventoryRequestSchema, output: inventory.InventoryReplySchema };
  if (name === "inventory.change") return { input: inventory.InventoryChangeRequestSchema, output: inventory.InventoryReplySchema };
  const called = (name.startsWith("match.") ? "Match" : "") + name.split(".")[1]!.replace(/^./, (c) => c.toUpperCase());
  const logsIn = ["auth.guest", "auth.resume", "auth.return"].includes(name);
  const schemas = { ...wire, ...matches } as unknown as Record<string, DescMessage | undefined>;
  const input = name === "auth.return" ? ResumeRequestSchema : schemas[`${called}RequestSchema`];
  const output = logsIn ? LoginReplySchema : schemas[`${called}ReplySchema`];
  if (!input || !output) throw new Error(`no method is called ${name}`);
  return { input, output };
}

export async function play(s: Script, client: Played): Promise<void> {
  const player = new Player(s, client);
  for (const [i, step] of s.steps.entries()) {
    for (const plain of player.written(step)) await player.step(plain, `step ${i + 1}`);
  }
}

class Player {
  private token: string;
  private ids = new Map<string, bigint>(); // of calls by their names in the script
  private called = new Map<string, string>(); // methods by the same
  private ping = 0n; // nonce of the newest one that the client has sent
  private resumed = { device: 0n, attempt: 0n };

  constructor(
    private readonly script: Script,
    private readonly client: Played,
  ) {
    this.token = script.start.token ?? "";
  }

  /** A step without what is short for others. */
  written({ online, seated, ...last }: Step): Step[] {
    if (online !== undefined) {
      const payload: JsonObject = this.token ? { token: this.token } : { name: this.script.start.name ?? "" };
      const call = { as: "its login", method: this.token ? "auth.resume" : "auth.guest", payload };
      const welcome = { version: 2, gateway: "gateway-1", heartbeatMs: 10_000, idleMs: 30_000, maxFrame: 65536, maxSignal: 1024 };
      return [
        { connect: {}, sends: [{ hello: {} }] },
        { receive: [{ welcome }], sends: [{ call }] },
        { ...last, receive: [{ reply: { to: "its login", payload: online } }] },
      ];
    }
    if (seated) {
      return [
        { user: { table: seated.table, sit: {} }, sends: [{ call: { as: "its attach", method: "table.attach", table: seated.table } }] },
        { ...last, receive: [{ reply: { to: "its attach", payload: seated.reply } }] },
      ];
    }
    return [last];
  }

  async step(s: Step, at: string): Promise<void> {
    if (s.connect) await this.client.connect(s.connect.not_before_ms ?? 0);
    if (s.lose) await this.client.lose(s.old ?? false);
    if (s.user) await this.client.do(s.user, request(s.user));
    for (const w of s.receive ?? []) {
      for (const e of this.received(w)) {
        if (e.body.case === "pong" && e.body.value.timeMs) e.body.value.nonce = this.ping;
        await this.client.receive(e, s.old ?? false);
      }
    }
    if (s.pass_ms) await this.client.pass(s.pass_ms);
    const did = this.client.did();
    this.sent(s, did.sent, at);
    const told = did.told.map((t) => stripped(t, s.tells ?? []));
    expect(order(told), `${at}: it tells`).toEqual(order(s.tells ?? []));
    expect(did.events, `${at}: events`).toEqual(s.events ?? []);
    if (s.then) expect(this.client.now(), `${at}: it knows`).toMatchObject(s.then);
  }

  private received(w: Written): Envelope[] {
    if (w.reply) {
      const { to, code, payload = {} } = w.reply;
      const output = method(this.called.get(to)!).output;
      const bytes = toBinary(output, fromJson(output, payload));
      if (output === LoginReplySchema && !code) this.token = fromBinary(LoginReplySchema, bytes).token || this.token;
      const reply = { id: this.ids.get(to)!, code: code ? Code[code] : Code.OK, payload: bytes };
      return [create(EnvelopeSchema, { body: { case: "reply", value: reply } })];
    }
    if (w.push) {
      const { kind, table = 0, number = 0, numbers = [number], payload = {} } = w.push;
      const holds: DescMessage = { EVENT: TableEventSchema, SNAPSHOT: TableViewSchema, NOTICE: NoticeSchema }[kind];
      const bytes = toBinary(holds, fromJson(holds, payload));
      return numbers.map((n) => {
        const value = { kind: Push_Kind[kind], table: BigInt(table), number: BigInt(n), payload: bytes };
        return create(EnvelopeSchema, { body: { case: "push", value } });
      });
    }
    return [fromJson(EnvelopeSchema, w as JsonObject)];
  }

  /** Compares what was sent with what should be. Its order does not count, nor do Pings. */
  private sent(s: Step, sent: Envelope[], at: string): void {
    const pings = sent.flatMap((e) => (e.body.case === "ping" ? [e.body.value.nonce] : []));
    if (s.pings) expect(pings.length, `${at}: pings`).toBeGreaterThan(0);
    this.ping = pings.at(-1) ?? this.ping;
    const left = sent.filter((e) => e.body.case !== "ping");
    for (const w of s.sends ?? []) {
      const i = left.findIndex((e) => this.same(e, w));
      if (i < 0) expect.fail(`${at}: it does not send ${JSON.stringify(w)}, but ${shown(left)}`);
      const body = left[i]!.body;
      if (w.call && body.case === "call") {
        this.ids.set(w.call.as, body.value.id);
        this.called.set(w.call.as, w.call.method);
      }
      left.splice(i, 1);
    }
    if (left.length > 0) expect.fail(`${at}: it sends too much: ${shown(left)}`);
  }

  /** Whether a sent message is the one that is wanted, in all that no client is free to choose. */
  private same(e: Envelope, w: Written): boolean {
    const body = e.body;
    if (body.case === "call" && w.call) {
      const { method: name, table = 0, payload = {} } = w.call;
      const { input } = method(name);
      if (body.value.method !== name || body.value.table !== BigInt(table)) return false;
      const got = fromBinary(input, body.value.payload);
      const want = fromJson(input, payload);
      if (input === ResumeRequestSchema) {
        const { device, attempt } = fromBinary(ResumeRequestSchema, body.value.payload);
        expect(device).not.toBe(0n);
        if (this.resumed.device) expect(device).toBe(this.resumed.device);
        expect(attempt).toBeGreaterThan(this.resumed.attempt);
        this.resumed = { device, attempt };
        return fromBinary(ResumeRequestSchema, body.value.payload).token === (payload as { token: string }).token;
      }
      return equals(input, got, want);
    }
    const want = fromJson(EnvelopeSchema, w as JsonObject);
    const got = clone(EnvelopeSchema, e);
    if (got.body.case === "hello" && want.body.case === "hello") {
      got.body.value.client = "";
      got.body.value.openTables = got.body.value.tableMoves = got.body.value.viewDeltas = got.body.value.signals = undefined;
      if (want.body.value.version === 0) got.body.value.version = 0;
    }
    return equals(EnvelopeSchema, got, want);
  }
}

function request(o: Op): Message | undefined {
  if (o.join !== undefined) return fromJson(JoinRequestSchema, o.join);
  if (o.cancel !== undefined) return fromJson(CancelRequestSchema, o.cancel);
  if (o.move !== undefined) return fromJson(MoveRequestSchema, o.move);
  if (o.signal !== undefined) return fromJson(wire.SignalSchema, o.signal);
  if (o.call) return fromJson(method(o.call.method).input, o.call.payload ?? {});
  return undefined;
}

/** Without the number or ticket that the script does not name. */
function stripped(t: Told, wanted: Told[]): Told {
  const want = wanted.find((w) => w.answer === t.answer);
  const { number, ticket, ...rest } = t;
  return { ...rest, ...(want?.number && { number }), ...(want?.ticket && { ticket }) };
}

const order = (all: Told[]) => all.map((t) => JSON.stringify(Object.entries(t).sort())).sort();

const shown = (all: Envelope[]) => JSON.stringify(all.map((e) => toJson(EnvelopeSchema, e)));
