// Makes the decisions of a client of a Teahouse cluster: when a request is sent again and under which number, what of a
// table's stream is new, when to attach again. It follows pkg/client/engine and plays the same scripts. It has no
// clock, no socket and no timer:
//
//	const e = new Engine({ maxEvents: 1024 })
//	e.up(login)                  // logged in over a new connection
//	e.use(id, wakeUp).move(…)
//	const out = e.take()         // after each call: send out.calls, set out.timers, run out.done

import { create, fromBinary, toBinary, type DescMessage, type MessageShape } from "@bufbuild/protobuf";
import {
  CallSchema, Code, GuestRequestSchema, LoginReplySchema, LoginRequestSchema, OidcRequestSchema, NoticeSchema, Push_Kind, ResumeRequestSchema,
  type Bye, type Call, type LoginReply, type Notice, type Push, type Reply, type Signal,
} from "../proto/wire";
import { codeOf, Refused } from "./outcome";
import { Queue } from "./queue";
import { Request, type Asked } from "./request";
import { Rooms } from "./room";
import { Left, SeatAt, type Moves } from "./seat";

export interface Config {
  name?: string; // of a new guest; empty = made up by the cluster
  password?: string; // of the account, or the bot, with this name
  idToken?: string; // a JWT from the cluster's identity provider, for the first login
  token?: string; // resumes the session of a player
  cookie?: boolean; // the connection says who the player is: resume with an empty token
  device?: bigint; // random, identifies this program; 0 = its logins cannot be ordered
  maxEvents: number; // received events of a table kept for receive; any more are fetched again
}

/** What happened to a client. */
export interface Stats {
  disconnects: number; // logged-in connections lost
  resumes: number; // sessions continued over a new connection after that
  departures: number; // sessions continued over another gateway, because theirs was going away
  duplicates: number; // events received before, and dropped
  gaps: number; // events that came too early; the table was attached again
  overflows: number; // times a table's queue was full
  missedSignals?: number; // signals that were not kept, and were dropped because too many were unread
}

export interface Timer {
  after: number; // milliseconds
  fire: () => void; // to be called like any method of the engine
}

/** What the owner has to do, in this order. */
export interface Output {
  calls: Call[]; // to be sent over the current connection
  timers: Timer[];
  done: (() => void)[]; // they may use the engine again
  changed: boolean; // something that somebody shows has changed
  notices: Notice[]; // news of tables in use: Waiting, told and taken back in turns, and Moving
}

const nothing = (): Output => ({ calls: [], timers: [], done: [], changed: false, notices: [] });

/** The gateway's Bye, as the reason why a connection ended. */
export class Farewell extends Error {
  constructor(readonly bye: Bye) {
    super(`the gateway said goodbye: ${Code[bye.code] ?? bye.code} ${bye.detail}`);
  }

  /** Whether the cause is a fault of one connection, such as a frame that a proxy has damaged. */
  get rejected(): boolean {
    return [Code.BAD_FRAME, Code.FRAME_TOO_LONG, Code.INTERNAL].includes(this.bye.code);
  }
}

/** One player's session across all its connections. */
export class Engine {
  readonly stats: Stats = { disconnects: 0, resumes: 0, departures: 0, duplicates: 0, gaps: 0, overflows: 0 };
  readonly queue = new Queue(this);
  readonly rooms = new Rooms(this);
  err: unknown; // why it has ended
  online = false; // logged in on a connection
  held = false; // see hold
  gen = 0; // counts those connections

  // For the parts of the engine.
  calls = new Map<bigint, Request>();
  open: Request[] = []; // without a final answer yet, oldest first
  seats = new Map<bigint, SeatAt>(); // in the order of their latest use
  moves = new Map<bigint, Moves>(); // by table, while a move is open
  leaving = new Set<SeatAt>(); // whose table.leave is open
  listener: SeatAt | undefined; // the table of the latest successful attach on this connection
  firstEpoch = 0n; // of the first login
  out = nothing();

  private late = false; // the token has expired: it is good for a new login, not for a resume
  private login: LoginReply;
  private logins = 0n; // attempts
  private lastID = 0n;
  private readonly series = new Map<number, bigint>(); // by sender: the latest Signal.series on this connection

  constructor(readonly cfg: Config) {
    this.login = create(LoginReplySchema, { token: cfg.token });
  }

  /** What has to be done since the last take. */
  take(): Output {
    const out = this.out;
    this.out = nothing();
    return out;
  }

  /** The call that logs in on a new connection. Its answer comes before all others. */
  loginCall(): Call {
    this.logins++;
    const { name, password, idToken } = this.cfg;
    if (this.login.token === "" && idToken !== undefined) {
      return create(CallSchema, { method: "auth.oidc", payload: toBinary(OidcRequestSchema, create(OidcRequestSchema, { idToken })) });
    }
    if (this.login.token === "" && password !== undefined) {
      return create(CallSchema, { method: "auth.login", payload: toBinary(LoginRequestSchema, create(LoginRequestSchema, { name, password })) });
    }
    if (!this.cfg.cookie && this.login.token === "") {
      const payload = toBinary(GuestRequestSchema, create(GuestRequestSchema, { name }));
      return create(CallSchema, { method: "auth.guest", payload });
    }
    const request = create(ResumeRequestSchema, { token: this.login.token, device: this.cfg.device, attempt: this.logins, epoch: this.login.epoch });
    return create(CallSchema, { method: this.late ? "auth.return" : "auth.resume", payload: toBinary(ResumeRequestSchema, request) });
  }

  /** Reads the answer to loginCall. What it throws says whether to come back: see comeBack. */
  static loggedIn(r: Reply): LoginReply {
    if (r.code !== Code.OK) throw new Refused(r.code, `the login: ${r.detail}`);
    return fromBinary(LoginReplySchema, r.payload);
  }

  /**
   * Takes in a new connection, on which login was the answer, and attaches the current table on it. It takes the place of the
   * present one, if there is one: see hold.
   */
  up(login: LoginReply): void {
    if (this.online) {
      this.stats.departures++;
      this.lose("another one has taken its place");
    } else if (this.gen > 0) {
      this.stats.resumes++;
    }
    if (this.gen === 0) this.firstEpoch = login.epoch;
    this.gen++;
    this.online = true;
    this.late = false;
    this.login = { ...login, token: login.token || this.login.token };
    this.queue.loggedIn(login);
    this.rooms.loggedIn(login);
    for (const s of [...this.seats.values()]) s.attach();
    this.changed();
  }

  /** Removes the connection. What was sent over it has an unknown outcome. */
  down(why: string): void {
    this.stats.disconnects++;
    this.lose(why);
    this.changed();
  }

  private lose(why: string): void {
    this.online = this.held = false;
    this.listener = undefined;
    this.series.clear();
    this.out.calls = [];
    const calls = this.calls;
    this.calls = new Map();
    const lost = new Refused(Code.OUTCOME_UNKNOWN, `connection lost: ${why}`);
    for (const r of this.open.filter((r) => r.isOf(calls))) r.lost(lost);
  }

  /**
   * Begins no request until the next up, down or release, so that the connection can be changed between two of them:
   * what has been sent is still sent again until it is definite, and once quiet is true nothing is in doubt. It does
   * nothing without a connection.
   */
  hold(): void {
    this.held = this.online;
  }

  /** Whether nothing that was sent waits for its definite answer. Output.changed says that this may have become so. */
  quiet(): boolean {
    return !this.open.some((r) => r.sent);
  }

  /** Undoes hold. */
  release(): void {
    if (!this.held) return;
    this.held = false;
    for (const s of [...this.seats.values()]) s.released();
    this.changed();
  }

  /** There will be no other connection. */
  end(err: unknown): void {
    this.online = false;
    this.err = err;
    for (const r of [...this.open]) r.abandon();
    for (const s of [...this.seats.values()]) s.wake();
    this.changed();
  }

  /** Takes an answer from the gateway. */
  reply(r: Reply): void {
    const call = this.calls.get(r.id);
    this.calls.delete(r.id);
    call?.answered(r);
  }

  /** Takes an unsolicited message from the gateway. */
  push(p: Push): void {
    if (p.kind === Push_Kind.NOTICE) this.notice(p);
    else this.seats.get(p.table)?.push(p);
  }

  /** Takes a signal from the gateway, and fills in its series. */
  signal(s: Signal): void {
    if (s.series === 0n) s.series = this.series.get(s.seat) ?? 0n;
    else this.series.set(s.seat, s.series);
    this.listener?.hear(s);
  }

  private notice(p: Push): void {
    let n: Notice;
    try {
      n = fromBinary(NoticeSchema, p.payload);
    } catch {
      return; // a hint that cannot be read is none
    }
    const b = n.body;
    switch (b.case) {
      case "matched":
        return this.queue.matched(b.value);
      case "progress":
        return this.queue.progressed(b.value);
      case "unqueued":
        return this.queue.unqueued(b.value);
      case "room":
        return this.rooms.take(b.value);
      case "renewed":
        if (b.value.token) this.login.token = b.value.token;
        else if (this.cfg.cookie) this.out.notices.push(n); // the cookie is to be renewed
        return;
      case "waiting": {
        const s = this.seats.get(b.value.table);
        if (s && s.waiting === b.value.over) {
          s.waiting = !b.value.over;
          this.out.notices.push(n);
        }
        return;
      }
      case "matchChanged":
        for (const s of [...this.seats.values()]) s.matchChanged(b.value);
        this.out.notices.push(n);
        return;
      case "said":
      case "missed":
      case "friend":
      case "invited":
      case "news":
      case "removed":
      case "moderated":
      case "maintenance":
      case "watched":
      case "screen":
      case "roundResult":
      case "rematchOffered":
      case "rematchDeclined":
      case "challengeChanged":
      case "matchNews":
        this.out.notices.push(n);
        return;
      case "moving":
      case "unplayable":
        if (this.seats.has(b.value.table)) this.out.notices.push(n);
        return;
      case "detached": {
        const s = this.seats.get(b.value.table);
        // Our own attach is in flight and will get its own answer.
        if (s && !s.asks()) s.end(new Refused(b.value.code, `the gateway could not attach to table ${s.id} again`));
      }
    }
  }

  /**
   * Whether to reconnect after a connection, or the attempt to get one, ended with err, and how long to wait at least.
   * final is the reason not to. A resume that comes too late is none: the next login says so.
   */
  comeBack(err: unknown): { wait: number; final?: unknown } {
    if (err instanceof Farewell) {
      const { code, detail, reconnect, afterMs } = err.bye;
      const curable = this.gen > 0 && err.rejected; // gateways up to release 0.9.0 call these final
      return reconnect || curable ? { wait: afterMs } : { wait: 0, final: new Refused(code, `the gateway ended the session: ${detail}`) };
    }
    switch (codeOf(err)) {
      case Code.TOO_OFTEN: // others log in from the same address
        return { wait: 1000 };
      case Code.TOKEN_EXPIRED:
        if (this.late || (this.login.token === "" && !this.cfg.cookie)) return { wait: 0, final: err }; // an expired ID token
        this.late = true;
        return { wait: 0 };
      case Code.TOKEN_INVALID:
      case Code.BAD_REQUEST:
      case Code.SUPERSEDED:
      case Code.LOGGED_OUT:
      case Code.LOGIN_WRONG:
      case Code.BANNED:
      case Code.HAS_ACCOUNT:
      case Code.NAME_TAKEN:
      case Code.NAME_INVALID:
      case Code.VERSION_UNSUPPORTED:
      case Code.UNKNOWN_METHOD: // an earlier gateway knows no late login
        return { wait: 0, final: err };
    }
    return { wait: 0 };
  }

  /** The code of the room in which the last login has found the player; 0 = none. */
  get roomAtLogin(): number {
    return this.login.room;
  }

  /** The logged-in player; 0 = none yet. */
  get player(): { id: bigint; name: string } {
    return { id: this.login.player, name: this.login.name };
  }

  /** Records a name that the player got after logging in. */
  rename(name: string): void {
    this.login.name = name;
  }

  /** Resumes this session elsewhere. It is the newest one, and a secret; empty with a cookie. */
  get token(): string {
    return this.login.token;
  }

  /**
   * Points the seat's stream at this client, starting with the first event. wakeUp is called when there is something to receive.
   * Once the table is attached, the others end with Detached. match is its correspondence match, if the caller knows it.
   */
  use(id: bigint, wakeUp: () => void, match = 0n): SeatAt {
    const s = this.seats.get(id) ?? new SeatAt(this, id, wakeUp, match);
    const switches = this.current !== s;
    this.seats.delete(id);
    this.seats.set(id, s);
    if (switches) s.doubt();
    else s.attach();
    return s;
  }

  /** The table that was used last. A connection has one stream, so only this one attaches. */
  get current(): SeatAt | undefined {
    return [...this.seats.values()].at(-1);
  }

  /** Sends one request when there is a connection. OUTCOME_UNKNOWN means that the connection broke first. */
  call<D extends DescMessage>(
    method: string, table: bigint, payload: Uint8Array<ArrayBuffer>, reply: D, done: (err: unknown, reply?: MessageShape<D>) => void,
  ): Request {
    return this.plain(method, table, payload, reply, done, true);
  }

  /** Is call for idempotent requests: it sends again until the answer is definite. */
  repeat<D extends DescMessage>(
    method: string, table: bigint, payload: Uint8Array<ArrayBuffer>, reply: D, done: (err: unknown, reply?: MessageShape<D>) => void,
  ): Request {
    return this.plain(method, table, payload, reply, done, false);
  }

  private plain<D extends DescMessage>(
    method: string, table: bigint, payload: Uint8Array<ArrayBuffer>, reply: D, done: (err: unknown, reply?: MessageShape<D>) => void, once: boolean,
  ): Request {
    return this.ask({
      method, table, reply, once, payload: () => payload, ready: () => this.online, done: (err, r) => this.later(() => done(err, r)),
    });
  }

  ask<D extends DescMessage>(q: Asked<D>): Request {
    return new Request(this, q as unknown as Asked).start();
  }

  nextID(): bigint {
    return ++this.lastID;
  }

  /** Forgets an open table to which the player returns. Its calls that are in flight may still be answered, but none is sent again. */
  endStay(table: bigint): void {
    const seat = this.seats.get(table);
    const leaving = [...this.leaving].filter(({ id }) => id === table).map(({ moves }) => moves);
    const stays = [seat?.moves, this.moves.get(table), ...leaving].filter((moves) => moves?.open);
    if (stays.length === 0) return;
    for (const moves of stays) moves!.over = true;
    this.moves.delete(table);
    seat?.close(new Left("the player has returned to the table"));
  }

  unbind(table: bigint): void {
    if (this.queue.table === table) this.queue.table = 0n;
  }

  /** Tells everything that waits, open requests first. */
  changed(): void {
    this.out.changed = true;
    for (const r of [...this.open]) r.advance();
  }

  later(f: () => void): void {
    this.out.done.push(f);
  }
}
