import { fromBinary, toBinary, type Message } from "@bufbuild/protobuf";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { method, play, scripts, type Now, type Op, type Played, type Script, type Told } from "../../test/scripts";
import { Seats } from "../../test/seats";
import { codeOf } from "../engine/outcome";
import type { Request } from "../engine/request";
import { Code, EnvelopeSchema, type CancelRequest, type Envelope, type JoinRequest, type MoveRequest, type Signal } from "../proto/wire";
import type { Ears } from "./line";
import { Session } from "./session";
import { monotonic } from "./time";

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

test.each(scripts())("$name", async (s) => {
  const client = new Scripted(s);
  await play(s, client);
  client.session.close();
});

/** A Session, its user, and the gateway's end of its connection. */
class Scripted implements Played {
  readonly session: Session;
  private happened: ReturnType<Played["did"]> = { sent: [], told: [], events: [] };
  private wanted: Ears | undefined; // of the connection that it asks for
  private ears: (Ears | undefined)[] = []; // of those that it has, the newest first
  private askedAt = 0;
  private lostAt = Date.now();
  private was = "";
  private asked = new Map<string, Request>();
  private seats = new Seats(() => this.session.engine, (event) => this.happened.events.push(event), (over, err) => this.tell({ over }, err));
  private told = 0n; // what a gateway's clock said last

  constructor(s: Script) {
    this.session = new Session({
      program: "test", name: s.start.name, token: s.start.token, maxEvents: s.start.keeps, changed: () => this.changed(),
      open: (ears) => {
        this.wanted = ears;
        this.askedAt = Date.now();
        return {
          send: (data) => this.happened.sent.push(fromBinary(EnvelopeSchema, data)),
          close: () => {
            if (this.wanted === ears) this.wanted = undefined;
            this.ears = this.ears.map((e) => (e === ears ? undefined : e));
            this.lostAt = Date.now();
          },
        };
      },
    });
  }

  private tell(told: Told, err?: unknown): void {
    const code = codeOf(err);
    this.happened.told.push(code === Code.OK ? told : { ...told, code: Code[code] });
  }

  private changed(): void {
    const stage = this.session?.stage ?? "connecting";
    if (stage === "ended" && this.was !== "ended") this.tell({ ended: true }, this.session.engine.err);
    else if (this.was === "online" && stage !== "online") this.tell({ offline: true });
    this.was = stage;
  }

  async connect(notBefore: number): Promise<void> {
    for (let waited = 0; !this.wanted && waited < 10_000; waited += 10) await vi.advanceTimersByTimeAsync(10);
    const ears = this.wanted;
    expect(ears, "it wants a connection").toBeDefined();
    expect(this.askedAt - this.lostAt).toBeGreaterThanOrEqual(notBefore);
    this.wanted = undefined;
    this.ears.unshift(ears);
    ears!.opened();
  }

  receive(e: Envelope, old: boolean): void {
    const ears = this.ears[old ? 1 : 0];
    if (e.body.case === "pong" && e.body.value.timeMs) this.told = e.body.value.timeMs;
    ears?.received(toBinary(EnvelopeSchema, e));
    if (e.body.case === "bye") ears?.closed(new Error("closed by the gateway"));
  }

  lose(old: boolean): void {
    this.ears[old ? 1 : 0]?.closed(new Error("cut"));
  }

  do(o: Op, request?: Message): void {
    const answer = o.as ?? "";
    const answered = (err: unknown) => this.tell({ answer }, err);
    const signal = request as Signal;
    this.session.do((e) => {
      let r: Request | undefined;
      if (o.join) r = e.queue.join(request as JoinRequest, (err, reply) => this.tell({ answer, ticket: Number(reply?.ticket ?? 0) }, err));
      else if (o.cancel) r = e.queue.cancel((request as CancelRequest).ticket, answered);
      else if (o.sit) this.seats.sit(o);
      else if (o.detach) this.seats.at(o).detach();
      else if (o.move) r = this.seats.at(o).move(request as MoveRequest, (n, err) => this.tell({ answer, number: Number(n) }, err));
      else if (o.signal) this.session.signal(this.seats.at(o), { value: signal.value, keep: signal.keep, clear: signal.clear });
      else if (o.leave) r = this.seats.at(o).leave(answered);
      else if (o.call) {
        const { input, output } = method(o.call.method);
        r = e[o.call.repeat ? "repeat" : "call"](o.call.method, 0n, toBinary(input, request!), output, answered);
      } else if (o.give_up) this.asked.get(o.give_up)!.cancel();
      else if (o.read !== undefined) {
        this.seats.idle = !o.read;
        this.seats.read();
      }
      if (r) this.asked.set(answer, r);
    });
  }

  async pass(ms: number): Promise<void> {
    await vi.advanceTimersByTimeAsync(ms);
  }

  did(): ReturnType<Played["did"]> {
    const did = this.happened;
    this.happened = { sent: [], told: [], events: [] };
    return did;
  }

  now(): Now {
    const { queue, online } = this.session.engine;
    const since = this.session["line"]?.clock.local(this.told);
    const clock_ms = since === undefined ? 0 : Number(this.told) + monotonic() - since;
    return { clock_ms, online, table: Number(queue.table), ticket: Number(queue.ticket), unqueued: queue.lost, ...this.seats.now() };
  }
}

