import { clone, create, fromBinary, toBinary } from "@bufbuild/protobuf";
import { MatchListReplySchema } from "../proto/matches";
import {
  AttachReplySchema, AttachRequestSchema, Code, DetachReplySchema, LeaveReplySchema, LeaveRequestSchema, MatchChanged_Kind, MoveReplySchema,
  MoveRequestSchema, NoticeSchema, Push_Kind, TableEventSchema, TableViewSchema, type AttachReply, type MatchChanged, type MoveRequest, type Push,
  type Released, type Seating, type Signal,
} from "../proto/wire";
import type { Engine } from "./engine";
import { again, codeOf, Refused, type Undecodable } from "./outcome";
import { Request, type Lane } from "./request";
import { Heard } from "./signals";

/** Why a seat that was left tells nothing more. It also ends an open table to which the player has returned. */
export class Left extends Error {}

/** Why a seat that was detached tells nothing more, and why its unsent moves fail. */
export class Detached extends Refused {
  constructor() {
    super(Code.BAD_REQUEST, "the client has detached from the table");
  }
}

/** A seat's moves. They outlive a detached SeatAt while one is open, and the next SeatAt of that table continues them. */
export interface Moves {
  lane: Lane;
  next: bigint; // number of the next move
  open?: boolean; // the table is an open one
  over?: boolean; // a later stay has begun there
  spent?: bigint; // the last prompt that a reply has shown to be closed
  asked?: bigint; // the prompt of the newest move that has one
}

/** Whether a move for this prompt would only hold up the next one for a round trip. */
const outdated = ({ spent, asked = 0n }: Moves, prompt: bigint): boolean => prompt !== 0n && (prompt === spent || prompt < asked);

const watching = -1; // the seat of a player without one

/** What an event or a snapshot says about the hand, and about a stay at an open table. The model reports a payload that cannot be decoded. */
function stayIn({ kind, payload }: Push): { hand?: number; seating?: Seating | undefined; release?: Released | undefined } {
  try {
    if (kind === Push_Kind.SNAPSHOT) return fromBinary(TableViewSchema, payload);
    const { body } = fromBinary(TableEventSchema, payload);
    if (body.case === "handStarted") return { hand: body.value.hand };
    if (body.case === "released") return { release: body.value };
    return body.case === "seating" ? { seating: body.value } : {};
  } catch {
    return {};
  }
}

const retryAttach = 100; // the pause before an attach that the gateway could not deliver is repeated

const [snapshotAfter, giveUpAfter] = [2, 4]; // faults
const beyondStream = 2n ** 63n; // a last event for which an attach yields a snapshot

/** A refusal that says that this client's count of its moves differs from the table's. */
const miscounted = new Set([Code.NUMBER_REUSED, Code.ALREADY_DECIDED, Code.NUMBER_GAP]);

/** A seat at a table: its stream of events, and its moves. */
export class SeatAt {
  private last = 0n; // number of the newest event that is in events or was received
  private events: Push[] = []; // not received yet
  private behind = false; // something was dropped: attach again once events is empty
  private attached = 0; // Engine.gen of the connection on which it is attached
  private pending = 0; // Engine.gen of the connection on which an attach is in flight
  private doubtful = false; // that attach does not tell the next move's number
  private faults = 0; // connections that undecodable messages have ended since the last event
  private reseats = false; // the stream has had a Seating, and alone decides the seat
  private readonly heard = new Heard();
  private buffered = 0; // counts the pushes that were added to events
  private deaf = false; // an event or a kept signal was dropped, so signals are ignored until the next attach is answered
  private lacks = false; // a kept signal was dropped: attach again once the others have been received
  private read = 0n; // number of the newest event that was received
  readonly moves: Moves;
  private err: unknown; // why the stream has ended
  seat = 0; // as of the newest event; -1 while the player watches an open table
  newest = 0n; // event of the stream when it was attached last: until then, what is received is the past
  waiting = false; // nobody runs the table, as the gateway has said

  constructor(
    private readonly e: Engine,
    readonly id: bigint,
    private readonly wakeUp: () => void,
    private match: bigint, // its correspondence match; 0 = none, or not known yet
  ) {
    this.moves = e.moves.get(id) ?? { lane: [], next: 0n };
  }

  /** Whether the table is attached on the current connection. Throws why it has ended. */
  ready(): boolean {
    if (this.err) throw this.err;
    return this.e.online && this.attached === this.e.gen;
  }

  /** Whether the table has neither ended nor been attached on the current connection. */
  unattached(): boolean {
    return !this.err && this.attached !== this.e.gen;
  }

  /** Whether an attach is in flight, whose reply will say more than the gateway's guess. */
  asks(): boolean {
    return this.pending === this.e.gen;
  }

  /** Asks for the stream after the last event, unless that is in flight or done on the current connection. */
  attach(): void {
    const e = this.e;
    // Without a connection, the next one attaches.
    const complete = this.attached === e.gen && !this.behind && !this.lacks;
    if (!e.online || e.held || this.pending === e.gen || complete || e.current !== this) return;
    const gen = e.gen;
    const payload = toBinary(AttachRequestSchema, create(AttachRequestSchema, { lastEvent: this.last }));
    this.pending = gen;
    this.behind = this.lacks = this.doubtful = false;
    e.ask({
      method: "table.attach", table: this.id, reply: AttachReplySchema, once: true, payload: () => payload, ready: () => e.online,
      done: (err, reply) => this.answered(gen, err, reply),
    });
  }

  /** The outcome of an attach: an answer, or a broken connection. */
  private answered(gen: number, err: unknown, reply: AttachReply | undefined): void {
    const e = this.e;
    if (this.pending === gen) this.pending = 0;
    if (gen !== e.gen || !e.online) return; // the next connection attaches
    if (e.seats.get(this.id) !== this) return;
    if (err === undefined || codeOf(err) === Code.RESUME_INVALID) {
      // RESUME_INVALID attaches too; a snapshot will correct the last number.
      if (!this.reseats) this.seat = reply?.watching ? watching : (reply?.seat ?? 0);
      e.listener = this;
      this.deaf = this.behind;
      this.lacks = false; // the gateway sends the kept signals again
      this.moves.spent = undefined; // the stream may have been replaced
      this.match = reply?.match || this.match;
      this.newest = reply?.lastEvent ?? 0n;
      if (this.waiting) { // another gateway knows nothing of that
        this.waiting = false;
        e.out.notices.push(create(NoticeSchema, { body: { case: "waiting", value: { table: this.id, over: true } } }));
      }
      if (reply && reply.nextNumber > this.moves.next) this.moves.next = reply.nextNumber;
      if (this.doubtful) {
        this.attach();
        return;
      }
      this.attached = gen;
      if (e.current === this) for (const other of [...e.seats.values()]) if (other !== this) other.close(new Detached()); // the gateway has told it
      if (this.behind) this.wake(); // what was dropped since is fetched once the kept events are read
      e.changed();
    } else if (again(err)) {
      // Rare: the gateway has already waited for a leader, or was full.
      this.behind ||= this.attached === gen; // dropped events are still to be fetched
      if (this.match !== 0n && codeOf(err) === Code.TABLE_UNAVAILABLE) this.findMatch();
      else this.attachLater();
    } else {
      this.end(err);
    }
  }

  private attachLater(): void {
    this.e.out.timers.push({ after: retryAttach, fire: () => this.attach() });
  }

  /** Checks that the match still has this table. A restored cluster has never had it, and would answer TABLE_UNAVAILABLE forever. */
  private findMatch(): void {
    this.e.ask({
      method: "match.list", table: 0n, reply: MatchListReplySchema, once: true, payload: () => new Uint8Array(), ready: () => this.e.online,
      done: (err, list) => (err === undefined && !list?.matches.some((m) => m.table === this.id) ? this.lost() : this.attachLater()),
    });
  }

  /** Ends the table if its match has been restored at another one. */
  matchChanged({ kind, id, table }: MatchChanged): void {
    if (kind === MatchChanged_Kind.STARTED && id !== 0n && id === this.match && table !== 0n && table !== this.id) this.lost();
  }

  private lost(): void {
    this.end(new Refused(Code.TABLE_GONE, `match ${this.match} is no longer played at table ${this.id}`));
  }

  /** Accepts exactly the next event, or a snapshot. */
  push(p: Push): void {
    const { stats } = this.e;
    const event = p.kind === Push_Kind.EVENT;
    if (this.behind) return; // it will come again after the attach
    if (event && p.number <= this.last) {
      stats.duplicates++;
      return;
    }
    if (event && p.number > this.last + 1n) {
      if (this.pending === this.e.gen) return; // from the stream before the attach in flight
      stats.gaps++;
      this.behind = this.deaf = true;
    } else if (!event && p.kind !== Push_Kind.SNAPSHOT) {
      return;
    } else if (this.events.length >= this.e.cfg.maxEvents) {
      stats.overflows++;
      this.behind = this.deaf = true;
    } else {
      this.accept(p);
    }
    this.wake();
  }

  private accept(p: Push): void {
    this.events.push(p);
    this.buffered++;
    this.last = p.number;
    this.faults = 0;
    const { hand, seating, release } = stayIn(p);
    if (hand !== undefined) this.heard.follow(hand, p.kind === Push_Kind.EVENT);
    if (release?.ticket) this.e.queue.moved(this.id, release.ticket);
    if (!seating) return;
    this.seat = seating.seat ?? watching;
    this.reseats = this.moves.open = true;
  }

  /** Removes the oldest event; undefined if there is none now. Throws why there will be no more. */
  receive(): Push | undefined {
    const p = this.events.shift();
    if (p) {
      this.read = p.number;
      return p;
    }
    if (this.err) throw this.err;
    if (this.e.err) throw this.e.err;
    if (this.behind) this.attach();
    return undefined;
  }

  /** Buffers a signal, unless the client has it already. */
  hear(s: Signal): void {
    const { stats, firstEpoch } = this.e;
    const kept = s.number !== 0n;
    const own = kept && s.seat === this.seat && s.series >= firstEpoch;
    if (own || this.deaf || this.err) return;
    if (!this.heard.add(s, this.buffered)) {
      if (kept) this.deaf = this.lacks = true;
      else stats.missedSignals = (stats.missedSignals ?? 0) + 1;
    }
    this.wake();
  }

  /** Removes the oldest signal if it arrived before the event that receive would return. */
  receiveSignal(): Signal | undefined {
    if (this.lacks && this.heard.empty) this.attach();
    return this.heard.next(this.buffered - this.events.length);
  }

  /** The value for Signal.after; undefined if the current connection cannot carry a signal for this table. */
  get signalAfter(): bigint | undefined {
    const { e } = this;
    return e.online && !e.held && e.listener === this && !this.err && e.current === this ? this.read : undefined;
  }

  /** An undecodable message has ended the connection. If it was this table's next event, the gateway would resend it for ever. */
  fault(cause: Undecodable): void {
    this.faults++;
    if (this.faults >= giveUpAfter) this.end(new Refused(Code.BAD_FRAME, "the table's events cannot be decoded", { cause }));
    else if (this.faults >= snapshotAfter) this.last = beyondStream;
  }

  /** Asks for everything anew, because what was told does not fit together. */
  startOver(): void {
    this.events = [];
    this.last = beyondStream;
    this.behind = this.deaf = true;
    this.attach();
  }

  /**
   * Sends a move, or a switch of auto-play, under the seat's next number until its answer is definite, also after the table
   * is detached. Moves wait for each other, and one that is outdated by then fails with PROMPT_GONE without being sent.
   * done gets the number that it was sent under, 0 if it never was.
   */
  move(request: MoveRequest, done: (number: bigint, err: unknown) => void): Request {
    const q = clone(MoveRequestSchema, request);
    let payload: Uint8Array<ArrayBuffer> | undefined;
    const { e, moves } = this;
    const doubt = (): void => void (moves.over || e.seats.get(this.id)?.doubt()); // this seat, or its successor
    const ended = (): void => void (moves.lane.length === 0 && e.moves.get(this.id) === moves && e.moves.delete(this.id));
    moves.asked = q.prompt || moves.asked;
    if (!this.err) e.moves.set(this.id, moves);
    const r: Request = new Request(e, {
      method: "table.move", table: this.id, reply: MoveReplySchema, lane: moves.lane, ended,
      ready: () => {
        if (moves.over) throw new Detached();
        if (!r.sent && outdated(moves, q.prompt)) throw new Refused(Code.PROMPT_GONE, `prompt ${q.prompt} is closed`);
        return r.sent && this.err instanceof Detached ? e.online : this.ready(); // a repetition needs no attach
      },
      payload: () => {
        if (!payload) {
          q.number = moves.next;
          payload = toBinary(MoveRequestSchema, q);
        }
        return payload;
      },
      doubt,
      done: (err) => {
        const closed = err === undefined || codeOf(err) === Code.PROMPT_GONE;
        if (closed && r.replied) moves.spent = q.prompt || moves.spent;
        if (err === undefined) {
          if (q.number >= moves.next) moves.next = q.number + 1n;
        } else if (r.replied ? miscounted.has(codeOf(err)) : r.sent && !this.err && !this.e.err) {
          doubt();
        }
        this.e.later(() => done(q.number, err));
      },
    });
    return r.start();
  }

  /** Attaches again when it is unknown whether a move counts, or which stream the gateway has. Moves wait for the reply. */
  doubt(): void {
    this.attached = 0;
    this.doubtful = this.asks(); // that attach may have been answered before the move arrived
    this.attach();
  }

  /** Gives up a finished seat or an open table, or confirms to an ended table that nothing more is needed of it. It forgets the table. */
  leave(done: (err: unknown) => void): Request {
    const payload = toBinary(LeaveRequestSchema, create(LeaveRequestSchema));
    this.e.leaving.add(this);
    return this.e.ask({
      method: "table.leave", table: this.id, reply: LeaveReplySchema, payload: () => payload, ended: () => this.e.leaving.delete(this),
      ready: () => {
        if (this.moves.over) throw new Detached(); // the call would end the next stay
        return this.e.online;
      },
      done: (err) => {
        this.end(new Left("the table was left"));
        // One that is already forgotten is as was asked.
        this.e.later(() => done(this.moves.over || codeOf(err) === Code.TABLE_GONE ? undefined : err));
      },
    });
  }

  /** Ends the stream and forgets the table. The player keeps the seat, and a move that has been sent is still resent. */
  detach(): void {
    const { e } = this;
    const { gen } = e;
    if (e.seats.get(this.id) !== this) return;
    this.close(new Detached());
    e.ask({
      method: "table.detach", table: this.id, reply: DetachReplySchema, payload: () => new Uint8Array(), done: () => undefined,
      ready: () => {
        if (!e.online || e.gen !== gen || e.seats.size > 0) throw new Detached(); // the stream has ended anyway, or another replaces it
        return true;
      },
    });
  }

  /** Closes the stream and forgets the table and the binding to it, unless that is a later stay's. */
  end(err: unknown): void {
    if (!this.moves.over) this.e.unbind(this.id);
    this.close(err);
  }

  /** Is end, but keeps the binding. If the table was the current one, the previous one takes its place. */
  close(err: unknown): void {
    const { e } = this;
    this.err ??= err;
    const wasCurrent = e.current === this;
    if (e.seats.get(this.id) === this) e.seats.delete(this.id);
    if (wasCurrent) e.current?.doubt();
    this.wake();
    this.e.changed();
  }

  /** Requests are held no longer. */
  released(): void {
    if (this.attached !== this.e.gen) this.attach();
    if (this.behind || this.lacks) this.wake(); // what was dropped since is fetched once the kept events are read
  }

  wake(): void {
    this.e.later(this.wakeUp);
  }
}

