// Shares the player's one session with other tabs and devices. engine/claim.ts decides; this asks who holds the session, and follows
// the player's matches while another page does.

import { create } from "@bufbuild/protobuf";
import { CHECK_EVERY_MS, Claim, type Holder } from "../engine/claim";
import { codeOf, isNobody } from "../engine/outcome";
import { Match_State, MatchListReplySchema, MatchListRequestSchema, type Match, type MatchListReply } from "../proto/matches";
import { Friend_Presence } from "../proto/pkg/wire/wirepb/people_pb";
import { PersonReplySchema, PersonRequestSchema } from "../proto/pkg/wire/wirepb/social_pb";
import { Code, MatchChanged_Kind, MatchChangedSchema } from "../proto/wire";
import type { Api } from "./api";
import type { Standby, Told } from "./client";
import { read } from "./reads";
import { monotonic } from "./time";

/** "who" asks the holder for "holds". "news": the player's list of matches has changed. "login": the cookie has changed. "wait": see `giveWay`. */
type Signal = "who" | "closed" | "news" | "login" | "wait";

/** A message to the browser's other tabs. */
export type TabMessage = { player: string } & ({ kind: Signal } | { kind: "holds"; holder: Holder });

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

const ANSWER_MS = 150; // for another tab to answer "who"
const PRESENCE_MS = 3000; // for the cluster to report the player's presence
const ROLL_CALL_MS = 3000; // a tab that crashes sends no "closed"
const GIVE_WAY_MS = 5000; // for a page to notice that a login has superseded it, resume, and be reported as present
const READ_EVERY_MS = 15_000; // the matches and the presence, which cost database queries

const sleep = (ms: number): Promise<void> => new Promise((done) => setTimeout(done, ms));

export class Sharing {
  private claim = new Claim();
  private player = 0n; // 0 = nobody is logged in
  private standby: Standby | undefined;
  private sibling: Holder | undefined; // the last report of another tab that holds the session
  private reports = 0;
  private checking = false;
  private waiting: (() => void)[] = []; // calls that wait for the next check
  private loginChanged = false; // in another tab, while this one held the session
  private givesWayUntil = 0;
  private checkTimer: ReturnType<typeof setTimeout> | undefined;
  private timers: ReturnType<typeof setInterval>[] = [];
  private readonly deafen: () => void;

  constructor(private readonly tab: Tab, private readonly api: Pick<Api, "read">, private readonly owner: Owner) {
    this.deafen = tab.listen((event) => this.happened(event), (message) => this.received(message));
  }

  /** Whether a player is logged in whose session this page does not hold. */
  get waits(): boolean {
    return this.player !== 0n && !this.claim.holds;
  }

  /** Starts the session of a page that has learned its player, or puts the page on standby. `loaded` is false after a login in another tab. */
  async begin(player: bigint, loaded: boolean): Promise<void> {
    if (player === this.player) return;
    this.reset(player);
    this.claim.opened(monotonic(), loaded && this.tab.visible());
    if (monotonic() < this.givesWayUntil) {
      this.show("live");
      return this.schedule();
    }
    if (this.tab.inherits(`${player}`)) return this.owner.start();
    await this.nextCheck();
  }

  /** Stands by after a login that found a live seat or ticket. The login has superseded their page, which gets time to resume. */
  giveWay(player: bigint): void {
    this.givesWayUntil = monotonic() + GIVE_WAY_MS;
    this.reset(0n);
    void this.begin(player, true);
    this.announce("wait");
  }

  /** Tries to get the session for a call, without taking a live seat. */
  async demand(): Promise<void> {
    this.claim.needed(monotonic());
    if (this.claim.due !== undefined) await this.nextCheck();
  }

  /** Records that the page has started a session. */
  took(player: bigint): void {
    this.player = player;
    this.givesWayUntil = 0;
    this.claim.took();
    this.stop();
    this.report();
  }

  superseded(stake: "idle" | "live", onReconnect: boolean): void {
    this.claim.superseded(monotonic(), stake, onReconnect);
    this.show(stake);
    this.schedule();
    if (this.loginChanged) this.owner.identify();
    this.loginChanged = false;
  }

  /** Records that nobody is logged in on this page any more. */
  loggedOut(): void {
    const { loginChanged } = this;
    this.reset(0n);
    if (loginChanged) this.owner.identify(); // such as a guest who has registered in another tab
  }

  announce(kind: Signal): void {
    this.tab.post({ kind, player: `${this.player}` });
  }

  close(): void {
    if (this.claim.holds) this.announce("closed");
    this.reset(0n);
    this.deafen();
  }

  private reset(player: bigint): void {
    this.stop();
    this.player = player;
    this.claim = new Claim();
    this.loginChanged = false;
  }

  private stop(): void {
    clearTimeout(this.checkTimer);
    for (const timer of this.timers.splice(0)) clearInterval(timer);
    this.standby = this.sibling = undefined;
    this.wake();
  }

  private wake(): void {
    for (const done of this.waiting.splice(0)) done();
  }

  private happened(event: TabEvent): void {
    if (this.player === 0n) return;
    if (event === "closing") return this.release();
    if (event === "shown") this.claim.opened(monotonic(), true);
    if (event === "touched") this.claim.touched(monotonic());
    if (event === "navigated") this.claim.needed(monotonic());
    this.schedule();
  }

  private release(): void {
    if (!this.claim.holds) return;
    if (this.owner.stake() !== "unknown") this.tab.bequeath(`${this.player}`);
    this.announce("closed");
  }

  private received(message: TabMessage): void {
    if (message.kind === "wait" && !this.claim.holds) {
      this.givesWayUntil = monotonic() + GIVE_WAY_MS + CHECK_EVERY_MS / 2; // the tab of the login goes first
      this.schedule();
    }
    if (message.kind === "login") {
      this.loginChanged = this.claim.holds;
      if (!this.claim.holds) this.owner.identify();
    }
    if (message.player !== `${this.player}`) return;
    if (message.kind === "who" && this.claim.holds) this.report();
    if (message.kind === "holds") {
      this.sibling = message.holder;
      this.reports++;
    }
    if (message.kind === "closed") this.abandoned();
    if (message.kind === "news" && this.standby) void this.list();
  }

  private report(): void {
    const stake = this.owner.stake();
    const holder = stake === "live" && !this.tab.visible() ? "hidden" : stake;
    this.tab.post({ kind: "holds", player: `${this.player}`, holder });
  }

  private abandoned(): void {
    this.sibling = undefined;
    this.claim.abandoned(monotonic(), this.tab.visible(), Math.random());
    this.schedule();
  }

  private nextCheck(): Promise<void> {
    this.schedule();
    return new Promise((done) => this.waiting.push(done));
  }

  private schedule(): void {
    clearTimeout(this.checkTimer);
    const { due } = this.claim;
    if (due !== undefined && !this.checking) this.checkTimer = setTimeout(() => void this.check(), Math.max(due, this.givesWayUntil) - monotonic());
  }

  private async check(): Promise<void> {
    const { claim } = this;
    this.checking = true;
    const holder = await this.findHolder();
    this.checking = false;
    if (claim === this.claim && this.waits) {
      const demanded = this.waiting.length > 0 && !!this.standby; // before the standby, only `begin` waits
      const page = { visible: this.tab.visible(), needsSession: demanded || this.tab.needsSession() };
      if (claim.checked(monotonic(), holder, page)) this.owner.start();
      else this.show(holder);
      this.wake();
    }
    this.schedule();
  }

  /** Another tab knows more than the cluster, which sees neither a room nor whether a page is in view. */
  private async findHolder(): Promise<Holder> {
    const { reports } = this;
    const early = this.sibling ? undefined : this.askCluster();
    const presence = (await this.askTabs()) ? "unknown" : await (early ?? this.askCluster());
    return this.reports === reports ? presence : (this.sibling ?? "unknown");
  }

  /** Returns whether a tab answers that it holds the session. */
  private async askTabs(): Promise<boolean> {
    const { reports } = this;
    this.announce("who");
    await sleep(ANSWER_MS);
    return this.reports !== reports;
  }

  /** Notices a crashed tab. */
  private async rollCall(): Promise<void> {
    if (!this.sibling) return;
    if (await this.askTabs()) await this.updateReason();
    else this.abandoned();
  }

  /** Keeps the standby's reason current. A device that is gone may be reconnecting, so it keeps its seat. */
  private async updateReason(): Promise<void> {
    const { timers } = this;
    if (!this.tab.visible() || monotonic() < this.givesWayUntil) return;
    const holder = this.sibling ?? (await this.askCluster("unknown"));
    if (this.standby && timers === this.timers && this.standby.reason !== reasons[holder]) this.show(holder);
  }

  /** Reads the player's presence. A reply without one counts as `unreported`: by default, the page connects. */
  private askCluster(unreported: Holder = "nobody"): Promise<Holder> {
    const asked = read(this.api, "player.profile", PersonRequestSchema, { player: this.player }, PersonReplySchema).then(
      ({ friend }): Holder => (friend ? (holders[friend.presence] ?? "live") : unreported),
      (err: unknown): Holder => {
        const code = codeOf(err);
        if (isNobody(code)) this.owner.identify();
        return code === Code.NOT_FOUND || code === Code.UNKNOWN_METHOD ? unreported : "unknown";
      });
    return new Promise((done) => {
      const timer = setTimeout(() => done("unknown"), PRESENCE_MS);
      void asked.then(done).finally(() => clearTimeout(timer));
    });
  }

  private show(holder: Holder): void {
    const first = !this.standby;
    this.standby = { turns: 0, ...this.standby, reason: reasons[holder] };
    this.owner.show(this.standby);
    if (!first) return;
    this.timers = [setInterval(() => void Promise.all([this.list(), this.updateReason()]), READ_EVERY_MS), setInterval(() => void this.rollCall(), ROLL_CALL_MS)];
    void this.list();
  }

  /** Reads the player's matches, and reports what the session's notices would have. */
  private async list(): Promise<void> {
    const { timers } = this;
    let list: MatchListReply;
    try {
      list = await read(this.api, "match.list", MatchListRequestSchema, {}, MatchListReplySchema);
    } catch (err) {
      if (isNobody(codeOf(err))) this.owner.identify(); // it renews an expired token; other failures wait for the next read
      return;
    }
    if (!this.standby || timers !== this.timers) return;
    const before = this.standby.list;
    this.standby = { ...this.standby, list, turns: list.matches.filter(isTurn).length };
    this.owner.show(this.standby);
    for (const told of before ? changes(before, list) : []) this.owner.tell(told);
  }
}

const holders: Partial<Record<Friend_Presence, Holder>> = { [Friend_Presence.AWAY]: "nobody", [Friend_Presence.ONLINE]: "idle" };
const reasons: Record<Holder, Standby["reason"]> = { nobody: "closed", idle: "elsewhere", hidden: "playing", live: "playing", unknown: "unknown" };

const isTurn = (m: Match): boolean => m.state === Match_State.OPEN && m.yourTurn;

/** The notices for the matches that have started, finished or reached the player's turn between two lists. */
function changes(before: MatchListReply, after: MatchListReply): Told[] {
  return after.matches.flatMap((match): Told[] => {
    const old = before.matches.find(({ id }) => id === match.id);
    const notice = (kind: MatchChanged_Kind): Told[] =>
      [{ case: "matchChanged", value: create(MatchChangedSchema, { kind, id: match.id, deadlineUnixMs: match.deadlineUnixMs }) }];
    if (match.state === Match_State.FINISHED) return old && old.state !== Match_State.FINISHED ? notice(MatchChanged_Kind.FINISHED) : [];
    const newTurn = isTurn(match) && !(old && isTurn(old));
    return [...(old ? [] : notice(MatchChanged_Kind.STARTED)), ...(newTurn ? notice(MatchChanged_Kind.YOUR_TURN) : [])];
  });
}
