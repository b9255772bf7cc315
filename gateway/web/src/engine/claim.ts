// Decides when a page takes the player's one session from other tabs and devices. It has no clock and no network.
//
// Each takeover spends a cause from outside: an action of the player, or the end of the tab that held the session. A page that loses the
// session takes it back only if it is free, and once for the player's last action there, so pages cannot keep superseding each other.

/** What holds the session. "live" and "hidden" have a live seat, ticket or room; "hidden" is a tab of this browser that is out of view. */
export type Holder = "nobody" | "idle" | "hidden" | "live" | "unknown";

/** The least time between two checks of the holder. The cluster's report of it lags by less. */
export const CHECK_EVERY_MS = 1000;
const CHECKS = 3; // after a load or a return, because the holder may have just closed
const RELOAD_MS = 2000; // for which a closed tab's session is left free, in case that tab is reloading
const MISSED_MS = 60_000; // how long after a return a reconnect may find the session gone

interface Wish {
  at: number; // of the next check
  checks: number; // that are left
  displaces: boolean; // the player is at this page, so it may supersede a holder
}

export class Claim {
  holds = false;
  private lost: "idle" | "live" | undefined; // what the session had at stake when this page was last superseded
  private attended = false; // the player has been at this page since it last lost the session
  private returnedAt = -Infinity; // when the page came into view while it believed that it held the session
  private notBefore = -Infinity;
  private wish: Wish | undefined;

  /** When to check the holder and call `checked`; undefined = there is no cause. */
  get due(): number | undefined {
    return this.wish?.at;
  }

  /** The page has loaded or come into view. A page that loads in the background takes only a free session. */
  opened(now: number, visible: boolean): void {
    this.attended ||= visible;
    if (this.holds) this.returnedAt = now;
    else this.want(now, CHECKS, visible);
  }

  /** The player has clicked, typed or focused the page. */
  touched(now: number): void {
    this.attended = true;
    this.needed(now);
  }

  /** The page has a new use for the session. A program can cause that, so it counts only after an action of the player. */
  needed(now: number): void {
    if (this.attended) this.want(now, 1, true);
  }

  /** The tab that held the session has closed or crashed. The jitter, from 0 to 1, keeps several tabs from all taking over. */
  abandoned(now: number, visible: boolean, jitter: number): void {
    if (!this.wish?.displaces) this.wish = undefined; // earlier checks would leave no time for a reload
    this.want(now + RELOAD_MS + (visible ? 0 : 1000) + jitter * 1000, CHECKS, false);
  }

  /** Takes the result of a check, and returns whether to take the session now. */
  checked(now: number, holder: Holder, page: { visible: boolean; needsSession: boolean }): boolean {
    const { wish } = this;
    if (!wish) return false;
    const playerIsHere = wish.displaces && page.visible;
    if (holder === "nobody" || (playerIsHere && this.mayDisplace(holder, page.needsSession))) return true;
    this.notBefore = now + CHECK_EVERY_MS;
    const mayBeLeaving = holder === "live" && this.lost === "live"; // the tab that the player has just left can still report that it is in view
    const undecided = holder === "unknown" || mayBeLeaving;
    this.wish = wish.checks > 1 ? { at: this.notBefore, checks: wish.checks - 1, displaces: wish.displaces && undecided } : undefined;
    return false;
  }

  /** A seat follows the player between two tabs that have both had it. Any other page must ask for it. */
  private mayDisplace(holder: Holder, needsSession: boolean): boolean {
    if (holder === "idle") return needsSession || this.lost !== undefined;
    return holder === "hidden" && needsSession && this.lost === "live";
  }

  /** The page has started a session, after `checked` or at the player's request. */
  took(): void {
    this.holds = true;
    this.wish = undefined;
  }

  /**
   * Another page has taken the session, or a login has ended it and left it free. A page that was frozen or offline learns that only
   * after the player has returned to it, and that return still counts.
   */
  superseded(now: number, stake: "idle" | "live", onReconnect: boolean): void {
    this.lost = stake;
    const returned = now - this.returnedAt < (onReconnect ? MISSED_MS : CHECK_EVERY_MS);
    const { attended } = this;
    this.holds = this.attended = false;
    this.returnedAt = -Infinity;
    this.notBefore = onReconnect ? now : now + CHECK_EVERY_MS;
    if (returned) this.opened(now, true);
    else if (attended) this.want(now + CHECK_EVERY_MS, CHECKS, false);
  }

  private want(at: number, checks: number, displaces: boolean): void {
    if (this.holds) return;
    const { wish } = this;
    this.wish = {
      at: Math.max(Math.min(at, wish?.at ?? at), this.notBefore),
      checks: Math.max(checks, wish?.checks ?? 0),
      displaces: displaces || !!wish?.displaces,
    };
  }
}
