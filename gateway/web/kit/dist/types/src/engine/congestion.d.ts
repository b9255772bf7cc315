/** The nonce of a SignalWindow's Pings. A Clock never uses it. */
export declare const probeNonce = 0n;
/** The wait in ms before such a Ping, which keeps them far below the gateway's limit on frames. */
export declare const probePause = 100;
/**
 * A move waits behind the signals before it on a slow link. No socket shows what the system and the network have buffered, so a Ping
 * follows the signals, and its Pong confirms them. A late Pong narrows the window.
 */
export declare class SignalWindow {
    private fastest;
    private size;
    private unconfirmed;
    private probed;
    private probing;
    private sent;
    /** `fastest` is the shortest known round trip. */
    constructor(fastest: number);
    /** Whether a signal whose value has so many bytes may be sent now. If so, it is counted. */
    admit(bytes: number): boolean;
    /** Returns true, once, if the owner must wait for probePause, call probe and send a Ping. Ask after admit and confirm. */
    wantsProbe(): boolean;
    /** Records that the Ping is sent now. */
    probe(now: number): void;
    /** Records that its Pong has arrived. */
    confirm(now: number): void;
}
