// Opening a socket. One that stays silent may lead to a dead gateway, which should be left soon, or over a slow link, which needs time.

import type { Ears, Socket } from "./line";
import { monotonic } from "./time";

export type Open = (ears: Ears) => Socket;

const usually = 8_000; // ms in which a socket opens
const atMost = 40_000; // five round trips of the slowest link on which the heartbeat works
const mostOverdue = 2;
const measureAfter = 2_000;
const timedOut = () => new Error("the gateway does not answer");

/** Opens another socket whenever the newest is overdue, and takes the first that opens. The oldest go on, because they have come furthest. */
export function overlapping(open: Open): Open {
  return (ears) => {
    const pending = new Set<Socket>();
    let newest: Socket;
    let next: ReturnType<typeof setTimeout>;
    let pause = 50;
    const stops = new Map<Socket, ReturnType<typeof setTimeout>>();
    const forget = (socket: Socket): void => {
      clearTimeout(stops.get(socket));
      stops.delete(socket);
      pending.delete(socket);
    };
    const drop = (socket: Socket): void => {
      forget(socket);
      socket.close();
    };
    const settle = (): void => {
      clearTimeout(next);
      pending.forEach(drop);
    };
    let winner: Socket | undefined;
    const failed = (socket: Socket, why: unknown): void => {
      if (!pending.has(socket)) return;
      drop(socket);
      if (pending.size === 0) {
        settle();
        ears.closed(why);
      } else if (socket === newest) {
        clearTimeout(next);
        next = setTimeout(start, pause);
        pause = Math.min(2 * pause, usually);
      }
    };
    const start = (): void => {
      const socket = open({
        ...ears,
        opened: () => {
          if (!pending.has(socket)) return;
          winner = socket;
          forget(socket);
          settle();
          ears.opened();
        },
        closed: (why) => (socket === winner ? ears.closed(why) : failed(socket, why)),
      });
      newest = socket;
      pending.add(socket);
      stops.set(socket, setTimeout(() => failed(socket, timedOut()), atMost));
      next = setTimeout(() => {
        if (pending.size > mostOverdue) drop(socket);
        start();
      }, usually);
    };
    start();
    return {
      send: (data) => (winner ?? newest).send(data),
      close: () => {
        settle();
        winner?.close();
      },
    };
  };
}

/**
 * Opens one socket at a time, because a browser holds back a second one to the same server until the first has opened. An HTTP request
 * to the site at `url` measures the link meanwhile, and a slow answer gives the socket more time.
 */
export function measuring(url: string, open: Open): Open {
  let limit = usually;
  let asking = false;
  const measure = async (): Promise<void> => {
    if (asking) return;
    asking = true;
    const began = monotonic();
    const reply = await fetch(`${url}/version`, { cache: "no-store", credentials: "include", signal: AbortSignal.timeout(atMost) }).catch(() => undefined);
    asking = false;
    if (reply?.ok) limit = Math.min(Math.max(usually, 5 * (monotonic() - began)), atMost);
  };
  return (ears) => {
    const began = monotonic();
    const check = (): void => {
      if (monotonic() - began < limit) {
        timer = setTimeout(check, Math.min(measureAfter, began + limit - monotonic()));
        return;
      }
      socket.close();
      ears.closed(timedOut());
    };
    let timer = setTimeout(() => {
      void measure();
      check();
    }, measureAfter);
    const socket = open({
      ...ears,
      opened: () => {
        clearTimeout(timer);
        ears.opened();
      },
      closed: (why) => {
        clearTimeout(timer);
        ears.closed(why);
      },
    });
    return {
      send: (data) => socket.send(data),
      close: () => {
        clearTimeout(timer);
        socket.close();
      },
    };
  };
}
