// The tables of a script's user.

import type { Engine } from "../src/engine/engine";
import { Detached, Left, type SeatAt } from "../src/engine/seat";
import { Push_Kind } from "../src/proto/wire";
import type { Op, Played } from "./scripts";

export class Seats {
  idle = false; // the user does not read
  private all: SeatAt[] = []; // that are not over; the current one is last

  constructor(
    private readonly engine: () => Engine,
    private readonly received: (event: ReturnType<Played["did"]>["events"][number]) => void,
    private readonly over: (table: number, err: unknown) => void,
  ) {}

  sit(o: Op): void {
    const seat = this.engine().use(BigInt(o.table!), () => this.read());
    this.all = [...this.all.filter((s) => s !== seat), seat];
  }

  at(o: Op): SeatAt {
    return this.all.find((s) => s.id === BigInt(o.table!))!;
  }

  /** Takes what can be read now. */
  read(): void {
    for (const seat of this.all) {
      try {
        while (!this.idle && this.readNext(seat));
      } catch (err) {
        if (!this.engine().err && !(err instanceof Left || err instanceof Detached)) this.over(Number(seat.id), err);
        this.all = this.all.filter((s) => s !== seat);
      }
    }
  }

  private readNext(seat: SeatAt): boolean {
    const s = seat.receiveSignal();
    if (s) this.received({ signal: s.clear ? `${s.seat} clear` : `${s.seat} ${s.number ? "kept" : "live"} ${new TextDecoder().decode(s.value)}` });
    const p = s ? undefined : seat.receive();
    if (p) this.received(p.kind === Push_Kind.SNAPSHOT ? { snapshot: Number(p.number) } : Number(p.number));
    return !!(s ?? p);
  }

  now(): { seat: number; watching: boolean; attached: boolean } {
    const current = this.all.at(-1);
    let attached = false;
    try {
      attached = current?.ready() ?? false;
    } catch {
      // it has ended
    }
    return { seat: current?.seat ?? 0, watching: current?.seat === -1, attached };
  }
}
