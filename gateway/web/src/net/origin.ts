// Reports that the gateway rejects this page's origin. Only the operator can fix that,
// so the page shows the gateway's explanation instead of retrying in silence.

import type { Ears, Socket } from "./line";
import { problemOf } from "./problem";
import { monotonic } from "./time";

let listener: ((why: string) => void) | undefined;

/** Sets the function that shows the explanation. */
export function onRejected(show: (why: string) => void): void {
  listener = show;
}

export function rejected(why: string): void {
  listener?.(why);
}

const askEvery = 30_000; // ms

/** Wraps a socket opener. Scripts cannot read why an upgrade failed, so after a failure it asks the same path with a plain GET. */
export function diagnosed(url: string, open: (ears: Ears) => Socket): (ears: Ears) => Socket {
  let asked = -Infinity;
  const ask = async (): Promise<void> => {
    const reply = await fetch(`${url}/ws?origin=${encodeURIComponent(location.origin)}`, { cache: "no-store", signal: AbortSignal.timeout(15_000) });
    const detail = (await problemOf(reply))?.detail;
    if (reply.status === 403 && detail) rejected(detail);
  };
  return (ears) => {
    let opened = false;
    return open({
      opened: () => {
        opened = true;
        ears.opened();
      },
      received: (data) => ears.received(data),
      progressed: () => ears.progressed?.(),
      closed: (why) => {
        if (!opened && listener && monotonic() - asked >= askEvery) {
          asked = monotonic();
          ask().catch(() => undefined); // the gateway is unreachable, which the page already shows
        }
        ears.closed(why);
      },
    });
  };
}
