// The limit on a connection's signals that are on their way to the gateway. It follows pkg/client/engine/window.go.

/** The nonce of a SignalWindow's Pings. A Clock never uses it. */
export const probeNonce = 0n;
/** The wait in ms before such a Ping, which keeps them far below the gateway's limit on frames. */
export const probePause = 100;

const [signalOverhead, probeFrom, minWindow, maxWindow] = [32, 2 << 10, 4 << 10, 64 << 10]; // bytes
const tolerated = 250; // ms for which signals may hold up the messages behind them

/**
 * A move waits behind the signals before it on a slow link. No socket shows what the system and the network have buffered, so a Ping
 * follows the signals, and its Pong confirms them. A late Pong narrows the window.
 */
export class SignalWindow {
  private size = maxWindow; // in bytes, like the next two
  private unconfirmed = 0;
  private probed = 0; // the part of unconfirmed that precedes the Ping
  private probing = false; // a Ping is due or unanswered
  private sent = 0;

  /** `fastest` is the shortest known round trip. */
  constructor(private fastest: number) {}

  /** Whether a signal whose value has so many bytes may be sent now. If so, it is counted. */
  admit(bytes: number): boolean {
    if (this.unconfirmed >= this.size) return false;
    this.unconfirmed += bytes + signalOverhead;
    return true;
  }

  /** Returns true, once, if the owner must wait for probePause, call probe and send a Ping. Ask after admit and confirm. */
  wantsProbe(): boolean {
    if (this.probing || this.unconfirmed < probeFrom) return false;
    this.probing = true;
    return true;
  }

  /** Records that the Ping is sent now. */
  probe(now: number): void {
    this.probed = this.unconfirmed;
    this.sent = now;
  }

  /** Records that its Pong has arrived. */
  confirm(now: number): void {
    if (this.probed === 0) return;
    const took = now - this.sent;
    this.fastest = Math.min(this.fastest, took);
    const factor = Math.min((this.fastest + tolerated) / took, 1.25);
    this.size = Math.min(Math.max(factor * this.size, minWindow), maxWindow);
    this.unconfirmed -= this.probed;
    this.probed = 0;
    this.probing = false;
  }
}
