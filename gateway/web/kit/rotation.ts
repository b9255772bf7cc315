// Failover between the IP addresses of a name, in Node.js. A browser lets no script choose an address.

import dns from "node:dns";
import type { LookupFunction, TcpSocketConnectOpts } from "node:net";
import WebSocket, { type ClientOptions } from "ws";

/** Milliseconds for a TCP connection before the next address is tried. Node.js then abandons it, so this must exceed any round trip. */
const connectWithin = 1000;
/** A name's addresses may change without end. */
const maxRemembered = 64;

/**
 * Returns a WebSocket class for one client, whose connections start with the least recently used address. A client connects again
 * only after a failure, and a gateway that is frozen, full or cut off still accepts TCP connections. TLS verifies the URL's name.
 */
export function rotatingWebSocket(): new (url: string, protocol: string) => WebSocket {
  let used: string[] = []; // the most recent last
  const use = (address: string): void => {
    used = [...used.filter((other) => other !== address), address].slice(-maxRemembered);
  };
  const lookup: LookupFunction = (host, wanted, done) => dns.lookup(host, { ...wanted, all: true }, (err, found) => {
    if (err) return done(err, []);
    const ordered = found.toSorted((a, b) => used.indexOf(a.address) - used.indexOf(b.address));
    if (ordered[0]) use(ordered[0].address); // even if it does not answer
    done(null, ordered);
  });
  const options: ClientOptions & Partial<TcpSocketConnectOpts> = {
    lookup, autoSelectFamily: true, autoSelectFamilyAttemptTimeout: connectWithin,
    finishRequest(request) {
      request.once("socket", (socket) => socket.once("connect", () => socket.remoteAddress && use(socket.remoteAddress)));
      request.end();
    },
  };
  return class extends WebSocket {
    constructor(url: string, protocol: string) {
      super(url, protocol, options);
    }
  };
}
