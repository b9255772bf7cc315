import { clone, create, toBinary, type DescMessage, type MessageShape } from "@bufbuild/protobuf";
import {
  CancelReplySchema, CancelRequestSchema, Code, JoinReplySchema, JoinRequestSchema, WithdrawReplySchema,
  type JoinReply, type JoinRequest, type LoginReply, type Matched, type Progress, type RoundResult, type Unqueued, type Unseated,
} from "../proto/wire";
import type { Engine } from "./engine";
import { codeOf, inDoubt } from "./outcome";
import type { Lane, Request } from "./request";

/** What the client knows about its place in a queue. */
export class Queue {
  private next = 0n; // number of the next queue command of this login
  private lane: Lane = [];
  private news: Progress | undefined; // of the ticket or of one before
  table = 0n; // bound to, or 0
  private newest = 0n; // the last table
  ticket = 0n; // held, or 0
  announced = 0n; // the ticket of the last Matched
  private early = 0n; // the table that a room has named ahead of its Matched, or 0
  lost = false; // the ticket is gone, and no table came of it
  why = Code.OK; // it is lost: WAS_AWAY, QUEUE_CLOSED, or OK: its round is over
  unseated: Unseated | undefined; // from the login, until the next ticket or table
  missed: RoundResult | undefined; // from the login, until the next table

  constructor(private readonly e: Engine) {}

  /** Starts the numbering of the new epoch and takes over the cluster's state. */
  loggedIn(l: LoginReply): void {
    this.next = 1n;
    this.table = l.table;
    if (this.ticket !== 0n && l.ticket !== this.ticket && l.table === 0n) this.lose(l.unqueued);
    this.ticket = l.ticket;
    this.unseated = l.unseated;
    this.missed = l.missedResult;
    this.newest = l.table || this.newest;
  }

  /** Takes in the ticket and the table of the player's room, 0 = none. */
  ofRoom(ticket: bigint, table: bigint): void {
    if (ticket !== 0n && this.ticket === 0n && this.table === 0n) {
      this.ticket = ticket;
      this.lost = false;
    }
    if (table === 0n || table === this.newest) return;
    this.early = table;
    this.bound(table);
  }

  /** The ticket is gone; m says why if it is about this one. */
  private lose(m: Unqueued | undefined): void {
    this.lost = true;
    this.why = m?.ticket === this.ticket ? m.code : Code.OK;
  }

  unqueued(m: Unqueued): void {
    if (m.ticket !== this.ticket || this.table !== 0n) return;
    this.lose(m);
    this.ticket = 0n;
    this.e.changed();
  }

  progressed(m: Progress): void {
    if (this.ticket === 0n || m.ticket !== this.ticket) return;
    this.news = m;
    this.e.changed();
  }

  /** How far the ticket that is held has come, as the cluster said last. */
  get progress(): Progress | undefined {
    return this.ticket !== 0n && this.news?.ticket === this.ticket ? this.news : undefined;
  }

  /** Binds the player to a table. At an open table that the client knows, a new ticket starts a new stay. */
  matched({ ticket, table }: Matched): void {
    if (ticket !== this.announced && table !== this.early) this.e.endStay(table);
    this.early = 0n;
    this.announced = ticket;
    this.bound(table);
  }

  /** The player sits at a table. */
  bound(table: bigint): void {
    this.table = this.newest = table;
    this.ticket = 0n;
    this.lost = false;
    this.unseated = this.missed = this.e.rooms.removal = undefined;
    this.e.changed();
  }

  /** Exchanges an open table for the ticket with which it has released the player, unless a login or Matched was faster. */
  moved(table: bigint, ticket: bigint): void {
    if (this.table !== table) return;
    this.table = 0n;
    this.ticket = ticket;
    this.e.changed();
  }

  /** Asks for a place in a queue. done gets the reply, with POINTS_LOW too. */
  join(request: JoinRequest, done: (err: unknown, reply: JoinReply | undefined) => void): Request {
    const q = clone(JoinRequestSchema, request);
    const before = this.table;
    this.lost = false;
    this.unseated = undefined;
    this.e.out.changed = true; // see joining
    const build = (n: bigint) => {
      q.number = n;
      return toBinary(JoinRequestSchema, q);
    };
    return this.command("queue.join", build, JoinReplySchema, (doubt, err, reply) => {
      const code = codeOf(err);
      if (err === undefined || code === Code.ALREADY_QUEUED) {
        // A queued player is bound to no table, unless this ticket's has been announced already. That may be the open table
        // that the player has just left.
        const announced = this.table !== before || this.announced === reply?.ticket;
        if (!announced || this.table === 0n) {
          this.table = 0n;
          this.ticket = reply?.ticket ?? 0n;
          this.lost = false;
        }
      } else if (code === Code.AT_TABLE) {
        this.bound(reply?.table ?? 0n);
      }
      if (doubt && (code === Code.ALREADY_QUEUED || code === Code.AT_TABLE)) err = undefined;
      this.e.out.changed = true;
      this.e.later(() => done(err, reply));
    });
  }

  /** Whether a join or a room's start is unanswered, as while it waits for admission. */
  get joining(): boolean {
    return this.lane.some((r) => r.joins);
  }

  /** Stops a call that may be waiting for admission. It ends with NO_TICKET, unless it has been admitted. */
  withdraw(join: Request): void {
    if (join.withdraw()) this.e.call("queue.withdraw", 0n, new Uint8Array(), WithdrawReplySchema, () => {});
  }

  /** Gives a ticket back; 0 = stops an unanswered join, or gives back the ticket that is held then. AT_TABLE means that it had already matched: see table. */
  cancel(ticket: bigint, done: (err: unknown) => void): Request {
    const joins = ticket === 0n ? this.lane.filter((r) => r.joins).reverse() : []; // the last first, or the end of one would send the next
    for (const join of joins) this.withdraw(join);
    let chosen: bigint | undefined;
    const build = (number: bigint) => toBinary(CancelRequestSchema, create(CancelRequestSchema, { number, ticket: (chosen ??= ticket || this.ticket) }));
    return this.command("queue.cancel", build, CancelReplySchema, (doubt, err, reply) => {
      const code = codeOf(err);
      if (code === Code.AT_TABLE) this.bound(reply?.table ?? 0n);
      else if (err === undefined || code === Code.NO_TICKET) this.ticket = 0n;
      const stopped = doubt || joins.some((r) => r.withdrawn);
      if (stopped && code === Code.NO_TICKET) err = undefined;
      this.e.out.changed = true;
      this.e.later(() => done(err));
    });
  }

  /**
   * Sends a numbered command until the answer is definite: under the same number within one login, renumbered after a
   * resume. Doubt means that an attempt under an earlier login may have had an effect that this answer does not show.
   *
   * One command is in flight at a time. The cluster remembers only a player's last one, so if one overtook another, the
   * slower would be refused as old, whether done or not.
   */
  command<D extends DescMessage>(
    method: string, build: (number: bigint) => Uint8Array<ArrayBuffer>, reply: D,
    done: (doubt: boolean, err: unknown, reply: MessageShape<D> | undefined) => void,
  ): Request {
    let gen = 0;
    let number = 0n;
    let doubt = false;
    let open = false; // an attempt under number may have taken effect
    this.early = 0n; // a command can start another stay
    return this.e.ask({
      method, table: 0n, reply, lane: this.lane, ready: () => this.e.online,
      payload: () => {
        if (gen !== this.e.gen) {
          gen = this.e.gen;
          number = this.next++;
          doubt ||= open;
          open = false;
        }
        return build(number);
      },
      open: (err) => {
        open ||= inDoubt(codeOf(err));
      },
      done: (err, reply) => done(doubt, err, reply),
    });
  }
}
