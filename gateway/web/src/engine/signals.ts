// The signals that a seat has got. It follows pkg/client/engine/signals.go.

import type { Signal } from "../proto/wire";

const maxUnread = 1 << 20; // bytes; signals that are not kept may use half of it

/** What a signal that waits in memory costs, in bytes. */
export const costOf = (bytes: number): number => bytes + 64;

/** Skips the kept signals that the client has, and holds the others until the events before them have been read. */
export class Heard {
  private hand = 0;
  private readonly marks = new Map<number, Signal>(); // by sender: the last kept signal or clear
  private unread: { signal: Signal; position: number }[] = [];
  private bytes = 0;

  /** Follows an event or a snapshot that names its hand. */
  follow(hand: number, started: boolean): void {
    if (started || hand !== this.hand) this.marks.clear();
    this.hand = hand;
  }

  /** Takes a signal that has its series, and follows `position` events. Returns false if there is no room for it. */
  add(signal: Signal, position: number): boolean {
    const kept = signal.number !== 0n;
    const last = this.marks.get(signal.seat);
    if (kept && last && !isLater(signal, last)) return true;
    const cost = costOf(signal.value.length);
    if (this.bytes + cost > (kept ? maxUnread : maxUnread / 2)) return false;
    if (kept) this.marks.set(signal.seat, signal);
    this.unread.push({ signal, position });
    this.bytes += cost;
    return true;
  }

  get empty(): boolean {
    return this.unread.length === 0;
  }

  /** Removes the oldest signal, unless it follows more events than have been read. */
  next(read: number): Signal | undefined {
    const first = this.unread[0];
    if (!first || first.position > read) return undefined;
    this.unread.shift();
    this.bytes -= costOf(first.signal.value.length);
    return first.signal;
  }
}

const isLater = (a: Signal, b: Signal): boolean => (a.series === b.series ? a.number > b.number : a.series > b.series);
