// A player's session over its connections: it connects, logs in, and comes back.
//
//	const s = new Session({ open: webSocket("ws://127.0.0.1:7700/ws"), program: "bot 1.0", changed() {} })
//	s.do((e) => e.queue.join(request, done)) // whatever is asked of the engine
//
// It has timers and sockets; what to send, and when to come back, the engine decides.

import { create } from "@bufbuild/protobuf";
import { Engine, Farewell } from "../engine/engine";
import { Undecodable } from "../engine/outcome";
import type { SeatAt } from "../engine/seat";
import { Code, ReplySchema, SignalSchema, type LoginReply, type Notice, type Push, type Signal, type SignalsDropped } from "../proto/wire";
import { Departure } from "./departure";
import { Line, type Owner } from "./line";
import { measuring, overlapping, type Open } from "./opening";
import { ClockSteps, monotonic, toWall, type Correction } from "./time";

export interface SessionConfig {
  /** Opens a socket. What it throws, or rejects with, says whether to try again. */
  open: Open;
  site?: string; // in a browser, the origin of the gateway
  program: string; // name and version, for the operator's logs
  viewDeltas?: boolean; // false: the gateway sends each view whole
  name?: string; // of a new guest
  password?: string; // of the account, or the bot, with this name
  idToken?: string; // a JWT from the cluster's identity provider
  token?: string; // goes on as a player
  cookie?: boolean; // the address knows who the player is
  maxEvents?: number; // of a table that wait to be received
  connectTimeout?: number; // of a login, in ms
  random?: () => number; // as Math.random
  changed: () => void; // something to show has changed
  told?: (notice: Notice) => void;
  signalsDropped?: (dropped: SignalsDropped) => void;
  clockJumped?: () => Correction; // see ClockSteps
  timesKnown?: () => void; // Session.timesInDoubt has ended
}

export type Stage = "connecting" | "greeting" | "resuming" | "online" | "ended";

const shortestPause = 50;
const longestPause = 5000;
const forgetRejectionsAfter = 30_000;
const checkClockEvery = 1000;
const longestDoubt = 1500; // ms for which times wait for a Pong

export class Session {
  readonly engine: Engine;
  readonly cfg: Required<Pick<SessionConfig, "connectTimeout" | "random">> & SessionConfig;
  stage: Stage = "connecting";
  since = Date.now(); // when it was online last, or began
  failures = 0; // attempts since then
  nextTry = 0; // Date.now() of the next one, 0 = one is under way
  lastEnd: unknown; // why the last connection ended
  private readonly open: Open;
  private line: Line | undefined;
  private departure: Departure | undefined;
  private timer: ReturnType<typeof setTimeout> | undefined;
  private settling = false;
  private faults = 0; // connections in a row that undecodable messages have ended; a login does not reset their backoff
  private rejections = 0; // likewise, recent connections that a gateway has rejected
  private lastRejection = -Infinity;
  private times = new WeakMap<Push, () => number>(); // monotonic
  private doubtTimer: ReturnType<typeof setTimeout> | undefined;
  private shownPing = 0;
  private readonly steps = new ClockSteps(() => this.cfg.clockJumped?.() ?? (() => undefined));
  private readonly clockTimer: ReturnType<typeof setInterval>;

  constructor(cfg: SessionConfig) {
    this.cfg = { connectTimeout: 20_000, random: Math.random, ...cfg };
    this.open = cfg.site === undefined ? overlapping(cfg.open) : measuring(cfg.site, cfg.open);
    const device = BigInt(Math.floor(this.cfg.random() * 2 ** 52)) + 1n;
    this.engine = new Engine({ name: cfg.name, password: cfg.password, idToken: cfg.idToken, token: cfg.token, cookie: cfg.cookie, device, maxEvents: cfg.maxEvents ?? 1024 });
    this.connect();
    this.clockTimer = setInterval(() => this.checkClock(), checkClockEvery);
  }

  /** Asks something of the engine and carries out what follows. */
  do<T>(ask: (e: Engine) => T): T {
    const result = ask(this.engine);
    this.settle();
    return result;
  }

  /** Sends a signal at a seat, as Line.signal does. It also returns false while the seat is not attached. */
  signal(seat: SeatAt, signal: Partial<Pick<Signal, "value" | "keep" | "clear">>): boolean {
    const after = seat.signalAfter;
    return after !== undefined && !!this.line?.signal(create(SignalSchema, { ...signal, after }));
  }

  /** When a push that was received happened: Date.now() of then. */
  when(p: Push): number {
    return toWall(this.times.get(p)?.() ?? monotonic());
  }

  /** Whether the clock has just jumped. After a sleep, `when` is wrong until a Pong has measured the gateway's clock again. */
  get timesInDoubt(): boolean {
    return this.doubtTimer !== undefined;
  }

  /** The shortest round trip lately in ms; 0 = not known. */
  get ping(): number {
    return this.line?.clock.roundTrip() ?? 0;
  }

  /** Whether it is logged in and the gateway answers. */
  get responsive(): boolean {
    return this.stage === "online" && this.line?.doubtful === false;
  }

  /** Connects at once if it waits, or looks whether the gateway is still there. */
  now(): void {
    if (this.nextTry > 0) this.connect();
    else if (this.stage === "online") this.line?.probe();
  }

  close(): void {
    this.stop(new Error("the client was closed"));
  }

  /** After a jump, the Pong tells a step from a sleep, and shows that the connection has survived. */
  private checkClock(): void {
    if (!this.steps.check() || this.stage !== "online") return;
    this.doubtTimer ??= setTimeout(() => this.endDoubt(), longestDoubt);
    this.line?.probe();
  }

  private endDoubt(): void {
    if (!this.timesInDoubt) return;
    clearTimeout(this.doubtTimer);
    this.doubtTimer = undefined;
    this.cfg.timesKnown?.();
  }

  private measured(line: Line): void {
    if (line !== this.line) return;
    this.steps.check();
    this.steps.measured(line.clock.offset());
    this.endDoubt();
    if (this.ping === this.shownPing) return;
    this.shownPing = this.ping;
    this.cfg.changed();
  }

  private stop(why: unknown): void {
    clearInterval(this.clockTimer);
    clearTimeout(this.doubtTimer);
    clearTimeout(this.timer);
    this.departure?.stop();
    this.line?.close();
    this.line = this.departure = undefined;
    this.nextTry = 0;
    this.stage = "ended";
    this.engine.end(why);
    this.settle();
  }

  private connect(): void {
    clearTimeout(this.timer);
    this.nextTry = 0;
    this.stage = "connecting";
    this.line = this.dial({
      opened: () => {
        this.stage = "greeting";
        this.cfg.changed();
      },
      welcomed: (line) => {
        this.stage = "resuming";
        line.login(this.engine.loginCall());
        this.cfg.changed();
      },
      answered: (line, reply) => {
        let login;
        try {
          login = Engine.loggedIn(reply);
        } catch (err) {
          line.close();
          this.lost(line, err);
          return;
        }
        this.up(line, login);
      },
      ended: (line, why) => this.lost(line, why),
    });
    this.cfg.changed();
  }

  /** Opens a connection; what comes over it counts once it is the session's. */
  dial(owner: Omit<Owner, "pushed" | "goingAway">): Line {
    return new Line(this.open, {
      ...owner,
      answered: (line, reply) => (line === this.line && this.stage === "online" ? this.do((e) => e.reply(reply)) : owner.answered(line, reply)),
      ended: (line, why) => (line === this.line ? this.lost(line, why) : owner.ended(line, why)),
      pushed: (line, push) => {
        this.checkClock(); // before the push yields times by the new clock
        if (line !== this.line) return;
        this.times.set(push, line.when(push));
        this.do((e) => e.push(push));
      },
      signaled: (line, signal) => {
        if (line === this.line) this.do((e) => e.signal(signal));
      },
      signalsDropped: this.cfg.signalsDropped,
      doubted: () => this.cfg.changed(),
      measured: (line) => this.measured(line),
      goingAway: (line) => {
        if (line === this.line && this.stage === "online") this.departure ??= new Departure(this, line);
      },
    }, this.cfg.program, this.cfg.connectTimeout, this.cfg.viewDeltas);
  }

  private up(line: Line, login: LoginReply): void {
    this.line = line;
    this.stage = "online";
    this.failures = 0;
    this.since = Date.now();
    this.lastEnd = undefined;
    line.watch();
    this.do((e) => e.up(login));
    if (line.away > 0) this.departure = new Departure(this, line);
  }

  /** Another gateway has taken over. */
  moved(line: Line, login: LoginReply): void {
    const old = this.line;
    this.departure = undefined;
    this.up(line, login);
    old?.close();
  }

  /** A connection, or the attempt to get one, has ended. */
  lost(line: Line, why: unknown): void {
    if (line !== this.line) return;
    if (this.departure) {
      why = this.departure.ended(why);
      if (why === undefined) return; // its resume decides
      this.departure = undefined;
    }
    this.line = undefined;
    this.lastEnd = why;
    if (this.stage === "online") {
      this.since = Date.now();
      this.engine.down(why instanceof Error ? why.message : String(why));
      if (why instanceof Undecodable) {
        this.engine.current?.fault(why);
        this.failures = this.faults++;
      } else {
        this.faults = 0;
      }
    }
    const { wait, final } = this.engine.comeBack(why);
    if (final) {
      this.stop(final);
      return;
    }
    const least = why instanceof Farewell && why.rejected ? this.afterRejection() : 0;
    const pause = Math.max(wait, least) + this.pause(this.failures++);
    this.stage = "connecting";
    this.nextTry = Date.now() + pause;
    this.timer = setTimeout(() => this.connect(), pause);
    this.settle();
    this.cfg.changed();
  }

  /** Counts one more rejection, and returns the minimum wait before reconnecting. */
  private afterRejection(): number {
    if (monotonic() - this.lastRejection > forgetRejectionsAfter) this.rejections = 0;
    this.lastRejection = monotonic();
    this.rejections++;
    return Math.min(125 * 2 ** this.rejections, longestPause);
  }

  /** A random part of a span that doubles with each failure. */
  pause(failures: number): number {
    return this.cfg.random() * Math.min(shortestPause * 2 ** Math.min(failures, 20), longestPause);
  }

  /** Carries out what the engine wants. */
  settle(): void {
    if (this.settling) return; // further out, which goes on
    this.settling = true;
    let changed = false;
    try {
      for (;;) {
        const out = this.engine.take();
        changed ||= out.changed;
        if (out.calls.length + out.timers.length + out.done.length + out.notices.length === 0) break;
        for (const call of out.calls) {
          if (this.line?.call(call) === false) {
            this.engine.reply(create(ReplySchema, { id: call.id, code: Code.FRAME_TOO_LONG, detail: "longer than the gateway accepts" }));
          }
        }
        for (const t of out.timers) {
          setTimeout(() => {
            t.fire();
            this.settle();
          }, t.after);
        }
        for (const done of out.done) done();
        for (const n of out.notices) this.cfg.told?.(n);
      }
    } finally {
      this.settling = false;
    }
    if (changed) {
      this.departure?.changed();
      this.cfg.changed();
    }
  }
}

