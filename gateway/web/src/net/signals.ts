// The listeners for signals, and the kept signals of the hand that is shown.

import { costOf } from "../engine/signals";
import { SignalsDropped_Reason, type Signal, type SignalsDropped } from "../proto/wire";
import { notify } from "./listeners";

export type DropReason = Exclude<keyof typeof SignalsDropped_Reason, "REASON_UNSPECIFIED">;

export type SignalNews =
  | { kind: "signal"; value: unknown; seat: number; kept: boolean }
  | { kind: "cleared"; seat: number }
  | { kind: "dropped"; reason: DropReason; count: number };

const maxKept = 4 << 20; // bytes; far more than a table keeps, but the client cannot tell which of its own signals the table has dropped
const decoder = new TextDecoder();

export class Signals {
  private readonly listeners = new Set<(news: SignalNews) => void>();
  private kept: { seat: number; text: string }[] = [];
  private bytes = 0;

  /** `announce` runs before listeners get a message from the gateway. */
  constructor(private readonly announce: () => void) {}

  /** Adds a listener, and first passes it the kept signals so far. */
  listen(run: (news: SignalNews) => void): () => void {
    for (const { seat, text } of this.kept) notify([run], { kind: "signal", value: JSON.parse(text), seat, kept: true });
    this.listeners.add(run);
    return () => this.listeners.delete(run);
  }

  received({ seat, value, clear, number }: Signal): void {
    if (clear) {
      this.forget(seat);
      this.tell({ kind: "cleared", seat });
      return;
    }
    const [text, kept] = [decoder.decode(value), number !== 0n];
    let parsed: unknown;
    try {
      parsed = JSON.parse(text);
    } catch {
      return; // a gateway relays only JSON
    }
    this.announce(); // before the signal is stored, because a subscriber may add a listener
    if (kept) this.keep(seat, text);
    notify(this.listeners, { kind: "signal", value: parsed, seat, kept });
  }

  dropped({ reason, count }: SignalsDropped): void {
    this.tell({ kind: "dropped", reason: (SignalsDropped_Reason[reason] ?? "UNREACHABLE") as DropReason, count });
  }

  keep(seat: number, text: string): void {
    if (this.bytes > maxKept) return;
    this.kept.push({ seat, text });
    this.bytes += costOf(text.length);
  }

  forget(seat: number): void {
    this.kept = this.kept.filter((signal) => signal.seat !== seat);
    this.bytes = this.kept.reduce((sum, { text }) => sum + costOf(text.length), 0);
  }

  /** Voids the kept signals of all seats, because another hand or table is shown. Listeners learn it before they see that. */
  end(): void {
    const seats = new Set(this.kept.map(({ seat }) => seat));
    [this.kept, this.bytes] = [[], 0];
    for (const seat of seats) notify(this.listeners, { kind: "cleared", seat });
  }

  private tell(news: SignalNews): void {
    this.announce();
    notify(this.listeners, news);
  }
}
