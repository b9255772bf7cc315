import type { Signal } from "../proto/wire.js";
/** What a signal that waits in memory costs, in bytes. */
export declare const costOf: (bytes: number) => number;
/** Skips the kept signals that the client has, and holds the others until the events before them have been read. */
export declare class Heard {
    private hand;
    private readonly marks;
    private unread;
    private bytes;
    /** Follows an event or a snapshot that names its hand. */
    follow(hand: number, started: boolean): void;
    /** Takes a signal that has its series, and follows `position` events. Returns false if there is no room for it. */
    add(signal: Signal, position: number): boolean;
    get empty(): boolean;
    /** Removes the oldest signal, unless it follows more events than have been read. */
    next(read: number): Signal | undefined;
}
