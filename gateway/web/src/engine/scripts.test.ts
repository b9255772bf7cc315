import { toBinary } from "@bufbuild/protobuf";
import type { Message } from "@bufbuild/protobuf";
import { expect, test } from "vitest";
import { method, play, scripts, type Now, type Op, type Played, type Script, type Told } from "../../test/scripts";
import { Seats } from "../../test/seats";
import {
  Code, EnvelopeSchema, type CancelRequest, type Envelope, type JoinRequest, type MoveRequest,
} from "../proto/wire";
import { create } from "@bufbuild/protobuf";
import { Engine, Farewell, type Timer } from "./engine";
import { codeOf } from "./outcome";
import type { Request } from "./request";

// Heartbeats, second connections and sending signals are the net layer's.
test.each(scripts().filter((s) => !s.needs?.some((n) => n === "heartbeat" || n === "leaves" || n === "signals")))("$name", async (s) => {
  await play(s, new Scripted(s));
});

/** An Engine with what it needs of its owner: the handshake, a clock, and a user. */
class Scripted implements Played {
  private engine: Engine;
  private happened: ReturnType<Played["did"]> = { sent: [], told: [], events: [] };
  private stage: "offline" | "hello" | "login" | "online" = "offline";
  private ended = false;
  private wait = 0; // before the next connection, at least
  private clock = 0;
  private timers: (Timer & { at: number })[] = [];
  private asked = new Map<string, Request>();
  private seats = new Seats(() => this.engine, (event) => this.happened.events.push(event), (over, err) => this.tell({ over }, err));

  constructor(s: Script) {
    this.engine = new Engine({ name: s.start.name, token: s.start.token, device: 5n, maxEvents: s.start.keeps ?? 1024 });
  }

  private send(body: Envelope["body"]): void {
    this.happened.sent.push(create(EnvelopeSchema, { body }));
  }

  private tell(told: Told, err?: unknown): void {
    const code = codeOf(err);
    this.happened.told.push(code === Code.OK ? told : { ...told, code: Code[code] });
  }

  connect(notBefore: number): void {
    expect(this.stage === "offline" && !this.ended, "it wants a connection").toBe(true);
    expect(this.wait).toBeGreaterThanOrEqual(notBefore);
    this.stage = "hello";
    this.wait = 0;
    this.happened.sent.push(create(EnvelopeSchema, { body: { case: "hello", value: { version: 2 } } }));
  }

  receive(e: Envelope): void {
    const b = e.body;
    if (b.case === "bye") this.lost(new Farewell(b.value));
    else if (b.case === "welcome") {
      this.stage = "login";
      this.send({ case: "call", value: this.engine.loginCall() });
    } else if (b.case === "reply" && this.stage === "login") {
      try {
        const login = Engine.loggedIn(b.value);
        this.stage = "online";
        this.engine.up(login);
      } catch (err) {
        this.lost(err);
      }
    } else if (b.case === "reply") this.engine.reply(b.value);
    else if (b.case === "push") this.engine.push(b.value);
    else this.lost(new Error("what no gateway sends"));
    this.settle();
  }

  lose(): void {
    this.lost(new Error("cut"));
    this.settle();
  }

  private lost(err: unknown): void {
    const was = this.stage;
    this.stage = "offline";
    if (was === "online") this.engine.down(String(err));
    const { wait, final } = this.engine.comeBack(err);
    this.wait = wait;
    if (final) {
      this.ended = true;
      this.engine.end(final);
      this.tell({ ended: true }, final);
    } else if (was === "online") {
      this.tell({ offline: true });
    }
  }

  do(o: Op, request?: Message): void {
    const answer = o.as ?? "";
    const keep = (r: Request) => this.asked.set(answer, r);
    const answered = (err: unknown) => this.tell({ answer }, err);
    if (o.join) {
      keep(this.engine.queue.join(request as JoinRequest, (err, reply) => this.tell({ answer, ticket: Number(reply?.ticket ?? 0) }, err)));
    } else if (o.cancel) keep(this.engine.queue.cancel((request as CancelRequest).ticket, answered));
    else if (o.sit) this.seats.sit(o);
    else if (o.detach) this.seats.at(o).detach();
    else if (o.move) keep(this.seats.at(o).move(request as MoveRequest, (n, err) => this.tell({ answer, number: Number(n) }, err)));
    else if (o.leave) keep(this.seats.at(o).leave(answered));
    else if (o.call) {
      const { input, output } = method(o.call.method);
      const how = o.call.repeat ? "repeat" : "call";
      keep(this.engine[how](o.call.method, 0n, toBinary(input, request!), output, answered));
    } else if (o.give_up) this.asked.get(o.give_up)!.cancel();
    else if (o.read !== undefined) {
      this.seats.idle = !o.read;
      this.seats.read();
    }
    this.settle();
  }

  /** Carries out what the engine wants. */
  private settle(): void {
    for (;;) {
      const out = this.engine.take();
      if (out.calls.length + out.timers.length + out.done.length === 0) return;
      for (const value of out.calls) this.send({ case: "call", value });
      for (const t of out.timers) this.timers.push({ ...t, at: this.clock + t.after });
      for (const done of out.done) done();
    }
  }

  pass(ms: number): void {
    const end = this.clock + ms;
    for (;;) {
      const next = this.timers.filter((t) => t.at <= end).sort((a, b) => a.at - b.at)[0];
      if (!next) break;
      this.timers.splice(this.timers.indexOf(next), 1);
      this.clock = next.at;
      next.fire();
      this.settle();
    }
    this.clock = end;
  }

  did(): ReturnType<Played["did"]> {
    const did = this.happened;
    this.happened = { sent: [], told: [], events: [] };
    return did;
  }

  now(): Now {
    const { queue, online } = this.engine;
    return { clock_ms: 0, online, table: Number(queue.table), ticket: Number(queue.ticket), unqueued: queue.lost, ...this.seats.now() };
  }
}
