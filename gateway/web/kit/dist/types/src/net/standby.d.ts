import { type Holder } from "../engine/claim.js";
import type { Api } from "./api.js";
import type { Standby, Told } from "./client.js";
/** "who" asks the holder for "holds". "news": the player's list of matches has changed. "login": the cookie has changed. "wait": see `giveWay`. */
type Signal = "who" | "closed" | "news" | "login" | "wait";
/** A message to the browser's other tabs. */
export type TabMessage = {
    player: string;
} & ({
    kind: Signal;
} | {
    kind: "holds";
    holder: Holder;
});
export type TabEvent = "shown" | "touched" | "navigated" | "closing";
/** The browser tab that a client runs in. src/page/tab.ts implements it. */
export interface Tab {
    visible(): boolean;
    needsSession(): boolean;
    /** Listens until the returned function is called. */
    listen(event: (event: TabEvent) => void, message: (message: TabMessage) => void): () => void;
    post(message: TabMessage): void;
    /** Notes for the tab's next page that this one held the player's session until it closed. */
    bequeath(player: string): void;
    /** Whether the tab's previous page has just done so, as in a reload. It is true at most once. */
    inherits(player: string): boolean;
}
/** The client whose session is shared. */
export interface Owner {
    /** What its session has at stake; "unknown" while it is offline, because it may have been superseded. */
    stake(): "idle" | "live" | "unknown";
    start(): void;
    show(standby: Standby): void;
    tell(told: Told): void;
    /** Asks again whose login the cookie is. */
    identify(): void;
}
export declare class Sharing {
    private readonly tab;
    private readonly api;
    private readonly owner;
    private claim;
    private player;
    private standby;
    private sibling;
    private reports;
    private checking;
    private waiting;
    private loginChanged;
    private givesWayUntil;
    private checkTimer;
    private timers;
    private readonly deafen;
    constructor(tab: Tab, api: Pick<Api, "read">, owner: Owner);
    /** Whether a player is logged in whose session this page does not hold. */
    get waits(): boolean;
    /** Starts the session of a page that has learned its player, or puts the page on standby. `loaded` is false after a login in another tab. */
    begin(player: bigint, loaded: boolean): Promise<void>;
    /** Stands by after a login that found a live seat or ticket. The login has superseded their page, which gets time to resume. */
    giveWay(player: bigint): void;
    /** Tries to get the session for a call, without taking a live seat. */
    demand(): Promise<void>;
    /** Records that the page has started a session. */
    took(player: bigint): void;
    superseded(stake: "idle" | "live", onReconnect: boolean): void;
    /** Records that nobody is logged in on this page any more. */
    loggedOut(): void;
    announce(kind: Signal): void;
    close(): void;
    private reset;
    private stop;
    private wake;
    private happened;
    private release;
    private received;
    private report;
    private abandoned;
    private nextCheck;
    private schedule;
    private check;
    /** Another tab knows more than the cluster, which sees neither a room nor whether a page is in view. */
    private findHolder;
    /** Returns whether a tab answers that it holds the session. */
    private askTabs;
    /** Notices a crashed tab. */
    private rollCall;
    /** Keeps the standby's reason current. A device that is gone may be reconnecting, so it keeps its seat. */
    private updateReason;
    /** Reads the player's presence. A reply without one counts as `unreported`: by default, the page connects. */
    private askCluster;
    private show;
    /** Reads the player's matches, and reports what the session's notices would have. */
    private list;
}
export {};
