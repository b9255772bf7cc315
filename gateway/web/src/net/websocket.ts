import type { Ears, Socket } from "./line";

/** The part of a WebSocket that is needed; in Node the one of the package ws has it too. */
interface WebSocketLike {
  binaryType: string;
  onopen: ((e: never) => void) | null;
  onmessage: ((e: never) => void) | null;
  onclose: ((e: never) => void) | null;
  onerror: ((e: never) => void) | null;
  readyState: number;
  send(data: Uint8Array<ArrayBuffer>): void;
  close(): void;
  terminate?(): void; // only in the package ws
}

export const subprotocol = "teahouse.v1";

const closeWithin = 500; // ms for which a gateway may take to confirm a close; ws would keep Node.js alive for 30 s

// The first byte of each part of a large Envelope.
const morePart = 0x2b;
const lastPart = 0x2e;
const longestEnvelope = 16 << 20; // bytes that a gateway can be configured to send

/** Returns the handler of one socket's messages, which joins parts. It returns false if they exceed any Envelope. */
function joiner(ears: Ears): (message: Uint8Array) => boolean {
  let parts: Uint8Array[] = [];
  let size = 0;
  return (message) => {
    if (message[0] !== morePart && message[0] !== lastPart) {
      ears.received(message);
      return true;
    }
    size += message.length - 1;
    if (size > longestEnvelope) return false;
    parts.push(message.subarray(1));
    if (message[0] === morePart) {
      ears.progressed?.();
      return true;
    }
    const envelope = new Uint8Array(size);
    let offset = 0;
    for (const part of parts) {
      envelope.set(part, offset);
      offset += part.length;
    }
    [parts, size] = [[], 0];
    ears.received(envelope);
    return true;
  };
}

/** Opens sockets at an address such as wss://teahouse.example/ws. */
export function webSocket(
  url: string, make: (url: string, protocol: string) => WebSocketLike = (u, p) => new WebSocket(u, p),
): (ears: Ears) => Socket {
  return (ears) => {
    // A WebSocket reports only whole messages, and on a slow link a large one would look like silence.
    const ws = make(`${url}${url.includes("?") ? "&" : "?"}parts=1`, subprotocol);
    const take = joiner(ears);
    const close = (): void => {
      ws.close();
      if (!ws.terminate) return;
      const timer: unknown = setTimeout(() => ws.terminate?.(), closeWithin);
      (timer as { unref?(): void }).unref?.();
    };
    ws.binaryType = "arraybuffer";
    ws.onopen = () => ears.opened();
    ws.onmessage = (e: { data: unknown }) => {
      const legal = e.data instanceof ArrayBuffer && take(new Uint8Array(e.data)); // no gateway sends text
      if (legal) return;
      end("the gateway sent a message that cannot be decoded");
      close();
    };
    const end = (why: string | undefined): void => {
      if (!ws.onclose) return;
      ws.onopen = ws.onmessage = ws.onclose = null;
      ears.closed(new Error(why || "the connection broke"));
    };
    ws.onclose = (e: { reason?: string }) => end(e.reason);
    ws.onerror = (e: { message?: string }) => end(e.message); // some runtimes report no close after a refused upgrade
    return {
      send: (data) => {
        if (ws.readyState === 1) ws.send(data);
      },
      close: () => {
        ws.onopen = ws.onmessage = ws.onclose = null;
        close();
      },
    };
  };
}
