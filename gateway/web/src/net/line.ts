// One connection to a gateway: the handshake, heartbeats, the gateway's clock.

import { create, fromBinary, toBinary } from "@bufbuild/protobuf";
import { Clock } from "../engine/clock";
import { patch } from "../engine/delta";
import { Farewell } from "../engine/engine";
import { Refused, Undecodable } from "../engine/outcome";
import { probeNonce, probePause, SignalWindow } from "../engine/congestion";
import {
  Code, EnvelopeSchema, Push_Coding, type Call, type Envelope, type Push, type Reply, type Signal, type SignalsDropped, type Welcome,
} from "../proto/wire";
import { monotonic } from "./time";

/** A socket whose messages are whole Envelopes, such as a WebSocket. */
export interface Socket {
  send(data: Uint8Array<ArrayBuffer>): void;
  close(): void;
}

/** What a socket tells; nothing follows closed. */
export interface Ears {
  opened(): void;
  received(data: Uint8Array): void;
  progressed?(): void; // a part of a large message has arrived
  closed(why: unknown): void; // a Refused may say that it is no use to come back
}

/** What a line tells its owner; nothing follows ended. */
export interface Owner {
  opened?(line: Line): void; // nobody has answered yet
  welcomed(line: Line): void; // say who you are, by login
  answered(line: Line, reply: Reply): void;
  pushed(line: Line, push: Push): void;
  signaled?(line: Line, signal: Signal): void;
  signalsDropped?(dropped: SignalsDropped): void;
  goingAway(line: Line): void; // see Line.away
  doubted?(): void; // Line.doubtful has changed
  measured?(line: Line): void; // Line.clock has got a Pong
  ended(line: Line, why: unknown): void;
}

const version = 2;
const earlyFrame = 16 << 10; // bytes, until Welcome announces the limit
const greetWithin = 8_000; // from Hello to Welcome, which is one round trip
const doubtAfter = 3_000; // who has sent something and hears nothing at all for so long asks for a sign of life,
const answerWithin = 5_000; // and leaves if there is none: a line that is dead says nothing
const headStart = 2_000; // a Ping that breaks a silence counts as sent so much earlier, so waiting longer for it delays no reconnect
const askEvery = 30_000; // two clocks may drift apart by some milliseconds in that time

export class Line {
  readonly clock = new Clock();
  welcome: Welcome | undefined;
  away = 0; // monotonic() when the gateway will end the connection; 0 = it has not said so
  private readonly socket: Socket;
  private timer: ReturnType<typeof setTimeout> | undefined;
  private base: Uint8Array = new Uint8Array(); // of view deltas
  private allowance: SignalWindow | undefined; // absent until the first signal
  private probeTimer: ReturnType<typeof setTimeout> | undefined;
  private over = false;
  private heard = monotonic();
  private sent = monotonic();
  private open = 0; // the first send since something was heard; 0 = there was none
  private probed = 0; // when a sign of life was asked for; 0 = there is no need
  private watched = false;
  private due = 0; // of the next heartbeat check
  private every: number; // the longest time without sending anything
  private quiet: number; // the longest time without hearing anything, before a Ping
  private idle: number; // silence after which the gateway is considered gone

  constructor(
    open: (ears: Ears) => Socket,
    private readonly owner: Owner,
    program: string,
    timeout: number, // to log in; `open` limits the time for which a socket may be opening
    viewDeltas = true,
  ) {
    this.every = this.quiet = this.idle = timeout;
    this.socket = open({
      opened: () => {
        if (this.over) return;
        this.timer = setTimeout(() => this.end(new Error("the gateway does not answer")), Math.min(greetWithin, timeout));
        this.send({ case: "hello", value: { $typeName: "teahouse.v1.Hello", version, client: program, openTables: true, tableMoves: true, signals: true, ...(viewDeltas && { viewDeltas }) } });
        owner.opened?.(this);
      },
      received: (data) => this.received(data),
      progressed: () => this.hear(),
      closed: (why) => this.end(why),
    });
  }

  /** Sends the call that logs in. */
  login(call: Call): void {
    // The Ping is answered before the login, so the gateway's time is known before the first event.
    this.ping();
    this.call(call);
  }

  /** Begins to watch the connection, once it is logged in. */
  watch(): void {
    clearTimeout(this.timer);
    const heartbeat = this.welcome?.heartbeatMs || 10_000;
    this.idle = this.welcome?.idleMs || 30_000;
    this.every = Math.min(heartbeat, this.idle / 2); // a late Ping still arrives in time
    this.quiet = heartbeat / 2 + headStart;
    this.watched = true;
    this.due = monotonic();
    this.beat();
  }

  /** Looks whether the gateway is there; also after the machine has slept. */
  beat(): void {
    if (this.over) return;
    clearTimeout(this.timer);
    this.timer = undefined;
    const now = monotonic();
    if (now - this.heard >= this.idle) {
      this.end(new Error("the gateway is silent"));
      return;
    }
    const late = now - this.due > 1000; // this page did not run, and what has arrived meanwhile is unread
    if (this.heard > this.probed) this.probed = 0;
    let ask = now - this.sent >= this.every || now - this.clock.askedAt >= askEvery;
    const quietAt = this.heard + this.quiet;
    const doubted = this.open > 0 && this.open <= quietAt - headStart;
    if (now >= quietAt && !doubted) {
      this.open = quietAt - headStart;
      ask = true;
    }
    const since = this.open ? now - this.open : 0;
    if (since >= doubtAfter && (!this.probed || late)) {
      this.probed = now;
      ask = true;
      this.owner.doubted?.();
    } else if (since >= doubtAfter && now - this.probed >= answerWithin) {
      this.end(new Error("the line is dead"));
      return;
    }
    if (ask) this.ping();
    this.lookIn(this.every - Math.min(now - this.sent, this.every));
    if (now < quietAt) this.lookIn(quietAt - now);
    if (this.probed) this.lookIn(this.probed + answerWithin - now);
    else if (this.open) this.lookIn(this.open + doubtAfter - now);
  }

  /** Whether the gateway has been asked for a sign of life and has not given one. */
  get doubtful(): boolean {
    return this.probed > 0 && this.open > 0;
  }

  /** Asks for a sign of life now, as when the machine's network has changed. */
  probe(): void {
    this.open ||= monotonic() - doubtAfter;
    this.beat();
  }

  /** Looks again after so many milliseconds, unless that is to be earlier. */
  private lookIn(ms: number): void {
    const due = monotonic() + Math.max(ms, 0);
    if (this.timer !== undefined && this.due > monotonic() && this.due <= due) return;
    clearTimeout(this.timer);
    this.due = due;
    this.timer = setTimeout(() => {
      this.timer = undefined;
      this.beat();
    }, due - monotonic());
  }

  /** False: the message is longer than the gateway accepts, and was not sent. */
  call(call: Call): boolean {
    return this.send({ case: "call", value: call });
  }

  /** False: the connection is congested, or the gateway has no signals. Throws if the value is too long. */
  signal(signal: Signal): boolean {
    const [size, longest] = [signal.value.length, this.welcome?.maxSignal];
    if (longest === undefined) return false;
    if (size > longest) throw new Refused(Code.BAD_REQUEST, `the signal has ${size} bytes, but the gateway allows ${longest}`);
    this.allowance ??= new SignalWindow(this.clock.roundTrip() ?? 0);
    if (!this.allowance.admit(size)) return false;
    this.probeLater(this.allowance);
    return this.send({ case: "signal", value: signal });
  }

  private probeLater(allowance: SignalWindow): void {
    if (!allowance.wantsProbe()) return;
    this.probeTimer = setTimeout(() => {
      allowance.probe(monotonic());
      this.send({ case: "ping", value: { $typeName: "teahouse.v1.Ping", nonce: probeNonce } });
    }, probePause);
  }

  close(): void {
    this.over = true;
    clearTimeout(this.probeTimer);
    clearTimeout(this.timer);
    this.socket.close();
  }

  private end(why: unknown): void {
    if (this.over) return;
    this.close();
    this.owner.ended(this, why);
  }

  private ping(): void {
    this.send({ case: "ping", value: { $typeName: "teahouse.v1.Ping", nonce: this.clock.ping(monotonic()) } });
  }

  private send(body: Envelope["body"]): boolean {
    const data = toBinary(EnvelopeSchema, create(EnvelopeSchema, { body }));
    if (data.length > (this.welcome?.maxFrame || earlyFrame)) return false;
    this.sent = monotonic();
    const awaitsAnswer = body.case !== "pong";
    if (this.watched && !this.open && awaitsAnswer) {
      this.open = this.sent;
      this.lookIn(doubtAfter);
    }
    this.socket.send(data);
    return true;
  }

  private hear(): void {
    const { doubtful } = this;
    this.heard = monotonic();
    this.open = this.probed = 0;
    if (doubtful) this.owner.doubted?.();
  }

  private received(data: Uint8Array): void {
    if (this.over) return;
    this.hear();
    let body: Envelope["body"];
    try {
      ({ body } = fromBinary(EnvelopeSchema, data));
      if (body.case === "push") this.expand(body.value);
    } catch (cause) {
      this.end(new Undecodable("the gateway sent a message that cannot be decoded", { cause }));
      return;
    }
    switch (body.case) {
      case "ping":
        this.send({ case: "pong", value: { $typeName: "teahouse.v1.Pong", nonce: body.value.nonce, timeMs: 0n } });
        return;
      case "pong":
        if (body.value.nonce === probeNonce && this.allowance) {
          this.allowance.confirm(this.heard);
          this.probeLater(this.allowance);
          return;
        }
        this.clock.pong(body.value, this.heard);
        this.owner.measured?.(this);
        return;
      case "bye":
        this.end(new Farewell(body.value));
        return;
      case "goingAway":
        if (this.away === 0) {
          this.away = this.heard + body.value.inMs;
          this.owner.goingAway(this);
        }
        return;
      case "welcome":
        if (this.welcome) break;
        this.welcome = body.value;
        clearTimeout(this.timer);
        this.timer = setTimeout(() => this.end(new Error("the gateway does not let anybody in")), this.idle);
        this.owner.welcomed(this);
        return;
      case "reply":
        if (!this.welcome) break;
        this.owner.answered(this, body.value);
        return;
      case "push":
        if (!this.welcome) break;
        this.owner.pushed(this, body.value);
        return;
      case "signal":
        this.owner.signaled?.(this, body.value);
        return;
      case "signalsDropped":
        this.owner.signalsDropped?.(body.value);
        return;
    }
    this.end(new Error(`the gateway sent an unexpected ${body.case ?? "message"}`));
  }

  /** Replaces a view delta with the whole payload. */
  private expand(p: Push): void {
    if (p.coding === Push_Coding.DELTA) p.payload = patch(this.base, p.payload);
    if (p.coding) this.base = p.payload;
  }

  /** Returns a function that says when a push happened, by the monotonic clock: by the latest estimate of the gateway's, or else now. */
  when(p: Push): () => number {
    const { heard } = this;
    return () => Math.min(this.clock.local(p.timeMs) ?? heard, heard);
  }
}
