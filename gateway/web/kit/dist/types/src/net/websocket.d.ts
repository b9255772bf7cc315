import type { Ears, Socket } from "./line.js";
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
    terminate?(): void;
}
export declare const subprotocol = "teahouse.v1";
/** Opens sockets at an address such as wss://teahouse.example/ws. */
export declare function webSocket(url: string, make?: (url: string, protocol: string) => WebSocketLike): (ears: Ears) => Socket;
export {};
