import { create, fromBinary, type DescMessage, type MessageShape } from "@bufbuild/protobuf";
import { CallSchema, Code, type Reply } from "../proto/wire";
import { afterDoubt, stillUnknown, writes } from "./doubt";
import type { Engine } from "./engine";
import { again, codeOf, inDoubt, Refused } from "./outcome";

/** Requests of which one at a time is in flight. */
export type Lane = Request[];

/** What a request consists of. */
export interface Asked<D extends DescMessage = DescMessage> {
  method: string;
  table: bigint;
  reply: D;
  payload: () => Uint8Array<ArrayBuffer>; // for the next attempt
  /** Whether to send now; an error that it throws ends the request. */
  ready: () => boolean;
  once?: boolean; // the first answer counts, even if it is not definite
  lane?: Lane;
  open?: (err: unknown) => void; // gets each answer that is not definite
  doubt?: () => void; // called if it is given up after an attempt
  ended?: () => void; // called when it has left its lane, also if it is given up
  /** Called within the engine, once. A refusal may carry a reply too. */
  done: (err: unknown, reply: MessageShape<D> | undefined) => void;
}

const firstPause = 5;
const longestPause = 500;
const oftenPause = 250; // the least one after TOO_OFTEN: whoever asks at once is refused again

/** One request until its answer is definite. */
export class Request {
  private id = 0n; // of the unanswered attempt
  private flying = false;
  private pausing = false;
  private ended = false;
  private unknown = false; // an attempt may have taken effect
  private tries = 0;
  private withdrawing = false;
  withdrawn = false; // it has ended without effect after withdraw
  sent = false; // at least once
  replied = false; // with an answer of the cluster

  constructor(
    private readonly e: Engine,
    private readonly q: Asked,
  ) {}

  start(): this {
    this.e.open.push(this);
    this.q.lane?.push(this);
    this.advance();
    return this;
  }

  /** Sends the request if it is time to. */
  advance(): void {
    const { e, q } = this;
    if (this.ended || this.flying || this.pausing || (q.lane && q.lane[0] !== this)) return;
    let payload;
    try {
      const ready = q.ready();
      if (e.err) throw e.err;
      if (!ready || (e.held && !this.sent)) return;
      payload = q.payload();
    } catch (cause) {
      // Not a refusal, whatever code the end of the client or table carries.
      if (this.unknown) this.end(stillUnknown(q.method, cause));
      else this.end(cause instanceof Refused ? cause : new Refused(Code.NOT_SENT, `${q.method}: ${cause instanceof Error ? cause.message : cause}`, { cause }));
      return;
    }
    this.id = e.nextID();
    this.flying = this.sent = true;
    e.calls.set(this.id, this);
    e.out.calls.push(create(CallSchema, { id: this.id, method: q.method, table: q.table, payload }));
  }

  /** Whether it was sent and nobody knows yet what became of it. */
  get unsure(): boolean {
    return this.tries > 0 && !this.ended;
  }

  /** Ends the request because the engine has ended, also if an attempt is in flight. */
  abandon(): void {
    this.unknown ||= this.flying && writes(this.q.method);
    this.e.calls.delete(this.id);
    this.flying = this.pausing = false;
    this.advance();
  }

  /** Whether the attempt in flight is this call. */
  isOf(calls: Map<bigint, Request>): boolean {
    return this.flying && calls.get(this.id) === this;
  }

  answered(reply: Reply): void {
    let resp;
    let err: unknown;
    try {
      if (reply.code === Code.OK || reply.payload.length > 0) resp = fromBinary(this.q.reply, reply.payload);
      if (reply.code !== Code.OK) err = new Refused(reply.code, `${this.q.method}: ${reply.detail}`);
    } catch (cause) {
      err = new Error(`reply to ${this.q.method}`, { cause });
    }
    this.outcome(err, resp, true);
  }

  /** The connection broke first. */
  lost(err: Refused): void {
    this.outcome(err, undefined, false);
  }

  private outcome(err: unknown, resp: MessageShape<DescMessage> | undefined, replied: boolean): void {
    this.flying = false;
    if (this.q.once || !again(err)) {
      this.replied = replied && (err === undefined || codeOf(err) !== Code.OK);
      const numbered = !!this.q.lane;
      this.end(this.unknown ? afterDoubt(this.q.method, err, numbered) : err, resp);
      return;
    }
    this.unknown ||= inDoubt(codeOf(err));
    this.q.open?.(err);
    if (this.endIfWithdrawn()) return;
    let pause = Math.min(firstPause * 2 ** Math.min(this.tries, 10), longestPause);
    this.tries++;
    this.e.out.changed = true; // see unsure
    if (codeOf(err) === Code.TOO_OFTEN) {
      pause = Math.max(pause, oftenPause);
    } else if (this.tries === 1) {
      this.advance(); // at once: the broken connection has already cost time
      return;
    }
    this.pausing = true;
    this.e.out.timers.push({
      after: pause,
      fire: () => {
        this.pausing = false;
        this.advance();
      },
    });
  }

  private end(err: unknown, resp?: MessageShape<DescMessage>): void {
    if (this.ended) return;
    this.leave();
    this.q.done(err, resp);
    this.q.lane?.[0]?.advance();
  }

  /** Whether the gateway may make it wait for admission before it yields a ticket. */
  get joins(): boolean {
    return this.q.method === "queue.join" || this.q.method === "room.start";
  }

  /** Ends the request with NO_TICKET as soon as it is known to have had no effect. It returns whether an attempt is in flight. */
  withdraw(): boolean {
    this.withdrawing = true;
    this.endIfWithdrawn();
    return this.flying;
  }

  private endIfWithdrawn(): boolean {
    this.withdrawn = this.withdrawing && !this.flying && !this.unknown;
    if (this.withdrawn) this.end(new Refused(Code.NO_TICKET, `${this.q.method}: canceled before it had a ticket`));
    return this.withdrawn;
  }

  /** Gives the request up unless it has ended: it may still take effect without anyone learning of it. */
  cancel(): void {
    if (this.ended) return;
    this.leave();
    if (this.sent) this.q.doubt?.();
    this.q.lane?.[0]?.advance();
  }

  private leave(): void {
    this.ended = true;
    if (this.flying) this.e.calls.delete(this.id);
    this.flying = false;
    remove(this.e.open, this);
    if (this.e.held) this.e.out.changed = true; // see quiet
    if (this.q.lane) remove(this.q.lane, this);
    this.q.ended?.();
  }
}

function remove(list: Request[], r: Request): void {
  const at = list.indexOf(r);
  if (at >= 0) list.splice(at, 1);
}
