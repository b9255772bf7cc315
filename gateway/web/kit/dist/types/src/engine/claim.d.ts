/** What holds the session. "live" and "hidden" have a live seat, ticket or room; "hidden" is a tab of this browser that is out of view. */
export type Holder = "nobody" | "idle" | "hidden" | "live" | "unknown";
/** The least time between two checks of the holder. The cluster's report of it lags by less. */
export declare const CHECK_EVERY_MS = 1000;
export declare class Claim {
    holds: boolean;
    private lost;
    private attended;
    private returnedAt;
    private notBefore;
    private wish;
    /** When to check the holder and call `checked`; undefined = there is no cause. */
    get due(): number | undefined;
    /** The page has loaded or come into view. A page that loads in the background takes only a free session. */
    opened(now: number, visible: boolean): void;
    /** The player has clicked, typed or focused the page. */
    touched(now: number): void;
    /** The page has a new use for the session. A program can cause that, so it counts only after an action of the player. */
    needed(now: number): void;
    /** The tab that held the session has closed or crashed. The jitter, from 0 to 1, keeps several tabs from all taking over. */
    abandoned(now: number, visible: boolean, jitter: number): void;
    /** Takes the result of a check, and returns whether to take the session now. */
    checked(now: number, holder: Holder, page: {
        visible: boolean;
        needsSession: boolean;
    }): boolean;
    /** A seat follows the player between two tabs that have both had it. Any other page must ask for it. */
    private mayDisplace;
    /** The page has started a session, after `checked` or at the player's request. */
    took(): void;
    /**
     * Another page has taken the session, or a login has ended it and left it free. A page that was frozen or offline learns that only
     * after the player has returned to it, and that return still counts.
     */
    superseded(now: number, stake: "idle" | "live", onReconnect: boolean): void;
    private want;
}
