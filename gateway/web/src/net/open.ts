// The client itself: it puts the session, the model and what a player is told together.

import { create, fromBinary, toBinary, type DescMessage, type MessageInitShape, type MessageShape } from "@bufbuild/protobuf";
import { Farewell } from "../engine/engine";
import { afterDoubt, stillUnknown, writes } from "../engine/doubt";
import { codeOf, inDoubt, isNobody, Refused, Undecodable } from "../engine/outcome";
import type { Request } from "../engine/request";
import type { RoomAsk, RoomWords } from "../engine/room";
import { Detached, Left, type SeatAt } from "../engine/seat";
import type { Verdict } from "../model/fair";
import type { Hint } from "../model/hint";
import type { Answer, TableState } from "../model/state";
import { shifted } from "../model/time";
import type { Challenge, Match, MatchListReply } from "../proto/matches";
import type { TalkReply } from "../proto/people";
import {
  AppReplySchema, AppRequestSchema, AutoPlay, BoardReplySchema, BoardRequestSchema, Code, HandsReplySchema, HandsRequestSchema, JoinRequestSchema, ListReplySchema, ListRequestSchema, LogoutReplySchema, LogoutRequestSchema, MoveRequestSchema,
  ProfileReplySchema, ProfileRequestSchema, ReportReplySchema, ReportRequestSchema, TableAction, type BoardReply, type HandLine, type Notice as Told, type ProfileReply, type TableView,
} from "../proto/wire";
import { Api, type Known, type Mine } from "./api";
import type { ChallengeAsk, ChallengeRef, ChallengeWish, Client, ClientState, Explain, MatchTalk, MatchWish, Notice, Standby, TableAct, Wish } from "./client";
import { starting } from "./late";
import type { Ears, Socket } from "./line";
import { notify } from "./listeners";
import { Matches, OpenMatch } from "./matches";
import { diagnosed } from "./origin";
import { isRead, read } from "./reads";
import { Session } from "./session";
import { Signals, type SignalNews } from "./signals";
import { Sharing, type Tab } from "./standby";
import type { Correction } from "./time";
import { webSocket } from "./websocket";

/** How long a resignation at a paused match waits for the table to release the player. */
const PAUSED_RELEASE_MS = 1000;

export interface Options {
  url: string; // origin of a gateway, such as https://teahouse.example
  program?: string; // name and version, for the operator's logs
  viewDeltas?: boolean; // false: the gateway sends each view whole
  /**
   * Opens sockets that know nothing of the player, for programs that are no web page: then he is who `token` says, or a new
   * guest, and `client.token` is what to keep. Without it, the page's cookie says who he is.
   */
  socket?: (ears: Ears) => Socket;
  token?: string;
  known?: Promise<Known>; // what Api.resume says, if a page has asked already
  tab?: Tab; // shares the session with the player's other tabs and devices, instead of always taking it; ignored with `socket`
}

/** Makes a client. It does nothing until it is asked to resume, or for a guest. */
export function openClient(options: Options): Client & { readonly token: string } {
  return new Playing(options);
}

const lateAfter = 1500; // ms after which an event is old news
const movingFor = 1000; // ms for which a planned transfer is shown at most; a longer pause gets a Waiting notice
const leaveWithin = 3000; // ms for which opening a match waits until the previous table is left
const mostNotices = 8;
const queuesEvery = 2000;
const mostTries = 5; // of a call whose connection broke
const mostNonsense = 3; // views of a table in a row that cannot be understood, before it is given up

/** Refusals that are nobody's fault, or that the screen shows in another way. */
const silent = new Set([Code.OK, Code.PROMPT_GONE, Code.SUPERSEDED, Code.LOGGED_OUT]);

const actions: Record<Exclude<TableAct, "resign">, TableAction> = {
  offerDraw: TableAction.OFFER_DRAW, acceptDraw: TableAction.ACCEPT_DRAW, declineDraw: TableAction.DECLINE_DRAW, abort: TableAction.ABORT,
  sitOut: TableAction.SIT_OUT, sitIn: TableAction.SIT_IN, changeTable: TableAction.MOVE_TABLE,
};

interface Credentials {
  name?: string;
  password?: string;
  idToken?: string;
}

type Move = MessageInitShape<typeof MoveRequestSchema>;

class Playing implements Client {
  private readonly api: Api;
  private readonly runs = new Set<(s: ClientState) => void>();
  private readonly ears = new Set<(told: Told["body"]) => void>();
  private readonly correspondence = new Matches((method, request, about, reply, signal) => this.repeat(method, request, about, reply, 0n, signal));
  private readonly sharing: Sharing | undefined;
  private readonly signals = new Signals(() => this.publish()); // a signal must not overtake the state that allowed it
  private signalsAt: { seat?: SeatAt; hand?: number } = {}; // what the kept signals belong to
  private match: OpenMatch | undefined;
  private session: Session | undefined;
  private seat: SeatAt | undefined;
  seen = 0n;
  private games: typeof import("../model/games") | undefined; // there as soon as there is a table
  private loading: Promise<void> | undefined;
  private table: TableState | undefined;
  private sending: { about: ClientState["sending"] & object; request?: Request } | undefined;
  private leaving: { id: bigint; done: Promise<Code>; send?: () => void; finish: (code: Code, stillSeated?: boolean) => void } | undefined;
  private entering = false; // a login or a registration is in flight, which may revoke the session's token
  private wish: (Wish & { since: number }) | undefined; // of the ticket
  private deferredJoins = 0; // they wait until the player has left a table
  private cancels = 0;
  private nonces = 0; // hand for which one was sent
  private watching = 0;
  private polling: ReturnType<typeof setTimeout> | undefined;
  private moving: ReturnType<typeof setTimeout> | undefined;
  private noticed = 0;
  private logins = 0; // of this session, as far as they are shown
  private returning = false; // see Connection.returning
  private nonsense = 0;
  private undecodable = 0n; // a live table whose events have ended connections; this session does not return to it
  private published = false;
  private closed = false;

  state = starting();

  constructor(private readonly options: Options) {
    this.api = new Api(options.url);
    if (!options.tab || options.socket) return;
    this.sharing = new Sharing(options.tab, this.api, {
      stake: () => (this.session?.stage === "online" ? this.stake(this.session) : "unknown"),
      start: () => this.start(),
      show: (standby) => this.showStandby(standby),
      tell: (told) => this.hear(told),
      identify: () => void this.identify(),
    });
  }

  get token(): string {
    return this.session?.engine.token ?? this.options.token ?? "";
  }

  subscribe(run: (s: ClientState) => void): () => void {
    this.runs.add(run);
    run(this.state);
    return () => this.runs.delete(run);
  }

  /** Changes the state, and tells everybody once for all that happens at once. */
  private show(change: Partial<ClientState>): void {
    this.state = { ...this.state, ...change };
    if (this.published) return;
    this.published = true;
    queueMicrotask(() => {
      this.followHand();
      this.publish();
    });
  }

  /** Tells the subscribers of a change that they have not been told of. */
  private publish(): void {
    if (!this.published) return;
    this.published = false;
    for (const run of [...this.runs]) notify([run], this.state); // a listener may change the state
  }

  private notice(code: Code, about: Notice["about"], more: Partial<Notice> = {}): void {
    if (silent.has(code) || inDoubt(code)) return;
    const others = this.state.notices.filter((n) => n.code !== code || n.about !== about);
    this.show({ notices: [...others, { id: ++this.noticed, code, about, at: Date.now(), ...more }].slice(-mostNotices) });
  }

  dismiss(id: number): void {
    this.show({ notices: this.state.notices.filter((n) => n.id !== id) });
  }

  dismissRoundResult(): void {
    this.show({ roundResult: undefined });
  }

  // Who plays.

  async guest(name: string): Promise<Code> {
    if (this.options.socket) {
      this.start({ name });
      return Code.OK;
    }
    try {
      this.show({ player: await this.api.guest(name) });
      this.start();
      this.sharing?.announce("login");
      return Code.OK;
    } catch (err) {
      const code = this.loginFailed(err);
      this.notice(code, "login");
      return code;
    }
  }

  private loginFailed(err: unknown): Code {
    this.show({ connection: { ...this.state.connection, detail: detailOf(err) } });
    return codeOf(err) || Code.UNAVAILABLE;
  }

  async enter(how: "login" | "register" | "recover" | "oidc", request: Credentials): Promise<Code> {
    if (this.options.socket) {
      if (how !== "login" && how !== "oidc") return Code.UNKNOWN_METHOD; // a program's account is made in a page, or by HTTP
      this.start(request);
      return Code.OK;
    }
    let player: Known, live: boolean;
    this.entering = true;
    try {
      ({ player, live } = await this.api.enter(how, { ...request, device: thisDevice() }));
    } catch (err) {
      this.entering = false;
      if (this.session?.stage === "ended") this.start(); // the cookie decides who is logged in
      return this.loginFailed(err);
    }
    this.entering = false;
    if (player.id !== this.state.player?.id) this.out(Code.OK); // the previous player's table, ticket and room must not remain
    this.show({ player });
    const keepsOtherLogins = how === "login" || how === "oidc";
    if (this.sharing && live && keepsOtherLogins && !this.session) this.sharing.giveWay(player.id);
    else this.start();
    this.sharing?.announce("login");
    return Code.OK;
  }

  async mine<What extends keyof Mine>(what: What, request?: object): Promise<Mine[What]> {
    const answer = await this.api.mine(what, request);
    if (what === "name") this.show({ player: { ...this.state.player!, ...(answer as Mine["name"]) } });
    return answer;
  }

  async resume(): Promise<Code> {
    if (this.options.socket) {
      if (!this.token) return this.out(Code.OK);
      this.start();
      return Code.OK;
    }
    for (let tries = 0; !this.closed; tries++) {
      try {
        const asked = this.options.known ?? this.api.resume();
        this.options.known = undefined;
        await this.continueAs(await asked, true);
        return Code.OK;
      } catch (err) {
        const code = codeOf(err);
        if (isNobody(code)) return this.out(code === Code.NOT_LOGGED_IN ? Code.OK : code, code === Code.LOGGED_OUT ? detailOf(err) : undefined);
        // Nobody answers, or cannot now. Whoever is logged in must not be sent to the front door for that.
        const pause = Math.min(500 * 2 ** tries, 5000) * (0.5 + Math.random() / 2);
        this.show({ connection: { ...this.state.connection, stage: "connecting", tries: tries + 1, nextTry: Date.now() + pause } });
        await new Promise((done) => setTimeout(done, pause));
      }
    }
    return Code.UNAVAILABLE;
  }

  private async continueAs(player: Known, loaded: boolean): Promise<void> {
    if (this.sharing && this.state.player && this.state.player.id !== player.id) this.out(Code.OK);
    this.show({ player });
    if (!this.sharing) this.start();
    else if (!this.closed) await this.sharing.begin(player.id, loaded);
  }

  /** Makes a page without a session follow the cookie, which another tab may have changed. */
  private async identify(): Promise<void> {
    try {
      const player = await this.api.resume();
      if (!this.session && !this.closed) await this.continueAs(player, false);
    } catch (err) {
      const code = codeOf(err);
      if (isNobody(code) && this.sharing?.waits) this.out(code === Code.NOT_LOGGED_IN ? Code.OK : code, detailOf(err));
    }
  }

  /** Nobody is logged in any more. */
  private out(code: Code, detail?: string): Code {
    this.drop();
    this.sharing?.loggedOut();
    this.endMatch(Code.NOT_LOGGED_IN);
    this.table = this.wish = undefined;
    this.show({
      connection: { stage: "out", since: Date.now(), tries: 0, nextTry: 0, code, detail, ping: 0 },
      player: undefined, table: undefined, joining: undefined, ticket: undefined, unqueued: undefined, sending: undefined, bound: 0n, room: undefined,
      roundResult: undefined, rematchOffer: undefined, tableMoves: undefined, standby: undefined, leftRoom: undefined, missedResult: undefined,
      lastEnded: undefined,
    });
    return code === Code.OK ? Code.TOKEN_INVALID : code;
  }

  /** Closes the session. It is forgotten first, because closing runs its callbacks. */
  private drop(): void {
    const { session } = this;
    this.session = this.seat = this.sending = undefined;
    this.leaving?.finish(Code.OUTCOME_UNKNOWN);
    session?.close();
  }

  async logout(): Promise<Code> {
    try {
      if (this.options.socket) await this.repeat("auth.logout", LogoutRequestSchema, {}, LogoutReplySchema);
      else await this.api.logout();
    } catch (err) {
      if (!isNobody(codeOf(err))) {
        const code = codeOf(err) || Code.UNAVAILABLE;
        this.notice(code, "login");
        return code;
      }
    }
    this.out(Code.OK);
    this.sharing?.announce("login");
    return Code.OK;
  }

  takeOver(): void {
    if (this.session?.stage === "ended" || this.sharing?.waits) this.start();
  }

  /** Whether the player would miss live play if the session moved to another page. */
  private stake({ engine: { queue, rooms } }: Session): "idle" | "live" {
    const over = this.table?.id === queue.table && this.table.ended;
    const seated = queue.table !== 0n && !over;
    return seated || queue.ticket !== 0n || queue.joining || rooms.room ? "live" : "idle";
  }

  /** Gives up a superseded session. An open match stays open, and loads again with the next session. */
  private standBy(session: Session, sharing: Sharing): void {
    const stake = this.stake(session);
    this.drop();
    this.table = undefined;
    this.show({
      table: undefined, joining: undefined, ticket: undefined, sending: undefined, bound: 0n, room: undefined, rematchOffer: undefined, tableMoves: undefined,
      leftRoom: undefined, missedResult: undefined,
    });
    sharing.superseded(stake, !(session.lastEnd instanceof Farewell));
  }

  private showStandby(standby: Standby): void {
    if (!this.state.standby) this.show({ connection: { stage: "ended", since: Date.now(), tries: 0, nextTry: 0, code: Code.SUPERSEDED, ping: 0 } });
    this.show({ standby });
  }

  /** Why a call finds no session. */
  private get sessionless(): Code {
    return this.sharing?.waits ? Code.SUPERSEDED : Code.NOT_LOGGED_IN;
  }

  now(): void {
    this.session?.now();
  }

  private start(login?: Credentials): void {
    if (this.closed) return; // a login over HTTP has outlasted the client
    const { token, state: { standby } } = this;
    this.drop();
    this.logins = 0;
    this.undecodable = 0n;
    this.show({ sending: undefined, standby: undefined });
    this.session = new Session({
      viewDeltas: this.options.viewDeltas,
      program: this.options.program ?? "teahouse-web", name: login?.name, password: login?.password, idToken: login?.idToken,
      token: login ? "" : token, cookie: !this.options.socket,
      open: this.options.socket ?? diagnosed(this.options.url, webSocket(`${this.options.url.replace(/^http/, "ws")}/ws`)),
      site: typeof location === "undefined" ? undefined : this.options.url,
      changed: () => {
        if (this.session) this.changed();
      },
      told: (n) => this.told(n),
      signalsDropped: (dropped) => this.signals.dropped(dropped),
      clockJumped: () => this.correction(),
      timesKnown: () => this.seat && this.read(),
    });
    this.sharing?.took(this.state.player!.id);
    if (standby && this.match?.settled && !this.match.table) this.match.search();
    this.changed();
  }

  /** Returns the correction for the times that the state has now. Those that have changed by then are already right. */
  private correction(): Correction {
    const { table: stale, state: { ticket, maintenance } } = this;
    return (step) => {
      const { table, state } = this;
      const corrected = table && stale && shifted(table, stale, step);
      if (corrected && corrected !== table) this.update(corrected);
      if (ticket && state.ticket?.since === ticket.since) this.show({ ticket: { ...state.ticket, since: ticket.since + step } });
      if (maintenance && state.maintenance === maintenance) this.show({ maintenance: maintenance + step });
    };
  }

  // What is new.

  private changed(): void {
    const s = this.session!;
    const { engine } = s;
    const { queue } = engine;
    if (s.stage === "ended" && this.entering) {
      this.show({ connection: { ...this.state.connection, stage: "connecting", since: Date.now(), ping: 0 } });
      return;
    }
    if (s.stage === "ended") {
      const code = codeOf(engine.err);
      if (isNobody(code)) {
        this.out(code, detailOf(engine.err));
        return;
      }
      this.match?.settle(code || Code.NOT_SENT);
      if (code === Code.SUPERSEDED && this.sharing) return this.standBy(s, this.sharing);
    }
    if (this.logins !== engine.gen) {
      this.logins = engine.gen;
      this.returning = true;
      this.sharing?.took(engine.player.id); // the cookie may have changed
      this.show({ maintenance: undefined }); // gateways tell of it after each login, and may have told that it is over
    }
    const sent = this.sending;
    if (sent?.request && sent.request.unsure !== sent.about.unsure) sent.about = { ...sent.about, unsure: sent.request.unsure };
    const party = engine.rooms.room?.play;
    const w = this.wish ?? (party?.queue ? { ...party, since: Date.now() } : undefined);
    const before = this.state.room;
    const live = queue.table === this.undecodable ? 0n : queue.table;
    this.show({
      connection: {
        stage: s.stage, since: s.since, tries: s.failures, nextTry: s.nextTry, code: ending(s.stage === "ended" ? engine.err : s.lastEnd),
        detail: detailOf(engine.err),
        ping: s.responsive ? Math.max(1, Math.round(s.ping)) : 0,
      },
    });
    if (engine.gen === 0) return; // a new session knows nothing before its first login: keep the table, ticket and room on screen
    if (this.match && queue.table !== 0n && queue.table !== this.match.bound) this.endMatch(Code.AT_TABLE); // a live table cannot wait
    if (engine.online && queue.table === 0n && !this.seat && !this.match && this.state.table) {
      this.table = undefined; // it ended under an earlier session
      this.show({ table: undefined });
    }
    this.show({
      player: engine.player.id ? { ...this.state.player, ...engine.player } : this.state.player,
      unseated: queue.unseated, joining: queue.joining || undefined,
      ticket: queue.ticket === 0n ? undefined : {
        id: queue.ticket, queue: w?.queue ?? "", mode: w?.mode ?? "", stake: w?.stake ?? 0, hands: w?.hands ?? 0,
        since: queue.progress ? Math.min(this.state.ticket?.since ?? Infinity, Date.now() - queue.progress.waitedMs) : this.state.ticket?.since ?? w?.since ?? Date.now(),
        progress: queue.progress,
      },
      unqueued: queue.lost ? { code: queue.why } : undefined,
      bound: live === this.leaving?.id ? 0n : live, sending: sent?.about, room: engine.rooms.room,
      leftRoom: engine.rooms.removal, missedResult: this.missedResult(),
    });
    const enteredRoom = !before && !!engine.rooms.room && engine.rooms.room.code !== engine.roomAtLogin;
    if (enteredRoom && this.state.rematchOffer) this.show({ rematchOffer: undefined });
    if (before && !engine.rooms.room) this.notice(engine.rooms.left, "room");
    if (engine.online) void this.load();
    const wanted = this.match?.table ?? live;
    if (engine.online && wanted !== 0n && wanted !== this.seat?.id && wanted !== this.leaving?.id) this.sit(wanted);
    this.returning &&= engine.online && !!this.seat?.unattached();
    if (this.returning) this.show({ connection: { ...this.state.connection, returning: true } });
  }

  /** The login's missed result, unless its table has shown the end or may still do so. */
  private missedResult(): ClientState["missedResult"] {
    const { missed, table } = this.session!.engine.queue;
    return missed && [this.state.lastEnded, this.seat?.id, table].includes(missed.table) ? undefined : missed;
  }

  private hear(told: Told["body"]): void {
    notify(this.ears, told);
  }

  private told({ body }: Told): void {
    this.hear(body);
    if (body.case === "matchChanged" || body.case === "challengeChanged") this.sharing?.announce("news");
    if (body.case === "renewed") this.api.resume().catch(() => undefined); // later is early enough, and a lost login shows itself
    if (body.case === "moderated" && body.value.action.case === "renamed") this.renamed(body.value.action.value);
    if (body.case === "maintenance") this.show({ maintenance: body.value.over ? undefined : Date.now() + body.value.inMs });
    if (body.case === "roundResult") {
      this.show({ lastEnded: body.value.table });
      this.show({ roundResult: body.value, missedResult: this.missedResult() });
    }
    if (body.case === "rematchOffered") this.show({ rematchOffer: body.value });
    if (!this.table) return;
    if (body.case === "waiting" && body.value.table === this.table.id) {
      this.update(this.games!.paused(this.table, { waiting: !body.value.over, moving: false }));
    }
    if (body.case === "moving" && body.value.table === this.table.id) this.showMoving(this.table);
  }

  /** Shows a planned transfer for a moment. No message reports its end, and the next event may wait for this player's move. */
  private showMoving(table: TableState): void {
    this.update(this.games!.paused(table, { moving: true }));
    clearTimeout(this.moving);
    this.moving = setTimeout(() => {
      if (this.table?.moving) this.update(this.games!.paused(this.table, { moving: false }));
    }, movingFor);
  }

  /** Adopts the name that a moderator has assigned, if it is this player's. */
  private renamed({ player, name }: { player: bigint; name: string }): void {
    if (player !== this.state.player?.id) return;
    this.session?.engine.rename(name);
    this.show({ player: { ...this.state.player, name } });
    if (!this.options.socket) this.api.resume().catch(() => undefined); // an account's cookie has the name
  }

  // Correspondence matches.

  matches(): Promise<MatchListReply> {
    return this.correspondence.list();
  }

  finishedMatches(before = 0n): Promise<Match[]> {
    return this.correspondence.finished(before);
  }

  finishedMatch(id: bigint): Promise<Match | undefined> {
    return this.correspondence.summary(id);
  }

  joinMatch(wish: MatchWish, signal?: AbortSignal): Promise<bigint> {
    return this.correspondence.join(wish, signal);
  }

  dismissChallenge(id: bigint): Promise<void> {
    return this.correspondence.dismissChallenge(id);
  }

  cancelMatch(ticket: bigint): Promise<void> {
    return this.correspondence.cancel(ticket);
  }

  sendChallenge(wish: ChallengeWish): Promise<Challenge> {
    return this.correspondence.sendChallenge(wish);
  }

  challengeRematch(match: bigint): Promise<Challenge> {
    return this.correspondence.challengeRematch(match);
  }

  challenge(what: ChallengeAsk, which: ChallengeRef): Promise<Challenge> {
    return this.correspondence.challenge(what, which);
  }

  talkInMatch(match: bigint, talk: MatchTalk): Promise<TalkReply> {
    return this.correspondence.talk(match, talk);
  }

  dismissMatch(id: bigint): Promise<void> {
    return this.correspondence.dismiss(id);
  }

  openMatch(id: bigint, explain?: Explain): Promise<Code> {
    if (this.sharing?.waits) return this.sharing.demand().then(() => (this.session ? this.openMatch(id, explain) : this.sessionless));
    if (!this.session) return Promise.resolve(Code.NOT_LOGGED_IN);
    if (this.match?.id === id && this.state.match === id) return this.match.opened;
    const previous = this.match;
    if (!previous && (this.table?.ended || this.table?.released)) void this.leave();
    const left = this.leaving?.done; // leaving needs the previous table's stream
    const match: OpenMatch = new OpenMatch(id, this.session.engine.queue.table, {
      locate: async () => (await Promise.all([this.correspondence.locate(id), this.load(), left && within(leaveWithin, left)]))[0],
      found: (at) => this.showMatch(match, at),
      failed: (err) => {
        const code = outcome(err, explain);
        if (match.settled) this.tableLost(code, this.table);
        this.endMatch(code);
        if (this.session) this.changed();
      },
    });
    this.match = match;
    previous?.settle(Code.NOT_SENT);
    if (previous?.table !== undefined) {
      match.table = 0n;
      if (!this.leaving) this.detach();
    }
    this.show({ match: id });
    match.search();
    return match.opened;
  }

  closeMatch(): void {
    if (this.state.match === undefined) return;
    this.endMatch(Code.NOT_SENT);
    if (this.session) this.changed();
  }

  /** Switches to the match's table, or shows its result. */
  private showMatch(match: OpenMatch, at: bigint | TableView): void {
    match.table = typeof at === "bigint" ? at : 0n;
    this.stopLeaving();
    this.detach();
    if (typeof at !== "bigint") {
      this.update(this.games!.shown(this.games!.sitDown(match.id, at.seat), at, { at: Date.now(), late: true }));
      match.settle(Code.OK);
    }
    if (this.session) this.changed();
  }

  private endMatch(code: Code): void {
    const { match } = this;
    if (!match) return;
    this.match = undefined;
    match.settle(code);
    this.show({ match: undefined });
    if (match.table !== undefined && !this.leaving) this.detach();
  }

  /** Handles the end of the open match's stream. A result that is on the screen stays there. */
  private matchLost(match: OpenMatch, code: Code, table: TableState | undefined): void {
    match.table = 0n;
    if (table?.ended || table?.released) {
      this.update({ ...table, released: true });
    } else if (code === Code.TABLE_GONE || code === Code.NOT_SEATED) {
      match.search();
    } else {
      if (match.settled) this.tableLost(code, table);
      this.endMatch(code || Code.OUTCOME_UNKNOWN);
    }
  }

  // The table.

  /** Reports that a table's stream has ended against the player's will. */
  private tableLost(code: Code, table: TableState | undefined): void {
    this.notice(code, "table");
    if (!table?.ended && !table?.released) this.show({ lost: new Refused(code, "the table's events have stopped") });
  }

  /** Takes the table off the screen and ends its stream. The player keeps the seat. */
  private detach(): void {
    const { seat, session } = this;
    this.seat = this.table = this.sending = undefined;
    this.show({ table: undefined, sending: undefined });
    if (seat) session?.do(() => seat.detach());
  }

  /** Stops waiting for a table to release the player, because another table needs the stream. */
  private stopLeaving(): void {
    this.leaving?.finish(this.leaving.send ? Code.OUTCOME_UNKNOWN : Code.OK);
  }

  private sit(id: bigint): void {
    const old = this.table;
    const holdsChair = !!old?.chairs && !old.ended && !old.released && !this.leaving;
    if (holdsChair && old.id !== id && !this.match) this.countMove(); // Matched has come before the Released was read
    this.table = undefined; // the screen keeps what it shows until the table has told how things stand
    this.nonces = 0;
    if (!this.match) this.wish = undefined;
    if (!this.match && this.state.rematchOffer?.table !== id) this.show({ rematchOffer: undefined });
    this.session!.do((e) => {
      this.stopLeaving();
      this.seat?.close(new Detached()); // the screen never returns to it, even if the new table refuses
      this.seat = e.use(id, () => this.read(), this.match?.table === id ? this.match.id : 0n);
    });
  }

  private update(t: TableState): void {
    this.table = t;
    const lastEnded = t.ended && !t.match ? t.id : this.state.lastEnded;
    const known = t.seats.length > 0 || !!t.bystanders; // an open table has no seats before its first hand
    this.show({ table: known && this.leaving?.id !== t.id ? t : undefined, lastEnded });
  }

  /** Loads the games. It begins with the first connection, since later the page's gateway may be gone, and goes on until it has them. */
  private load(): Promise<void> {
    return (this.loading ??= this.importGames());
  }

  private async importGames(): Promise<void> {
    while (!this.games && !this.closed) {
      try {
        this.games = await import("../model/games");
      } catch {
        await new Promise((done) => setTimeout(done, 1000));
      }
    }
    this.read();
  }

  /** Takes what the table has told. */
  private read(): void {
    const { seat, games } = this;
    if (!games) {
      void this.load(); // what the table tells waits in the seat
      return;
    }
    while (seat && seat === this.seat && !this.session?.timesInDoubt) {
      const signal = seat.receiveSignal();
      if (signal) {
        this.followHand();
        this.signals.received(signal);
        continue;
      }
      let push;
      try {
        push = seat.receive();
      } catch (err) {
        if (this.session!.engine.err) return this.leaving?.finish(Code.OUTCOME_UNKNOWN); // the session has ended, and what was there stays on the screen
        const { table, match } = this;
        if (err instanceof Refused && err.cause instanceof Undecodable) this.undecodable = seat.id;
        this.seat = this.table = this.sending = undefined;
        this.show({ table: undefined, sending: undefined, missedResult: this.missedResult() });
        if (match?.table === seat.id && !this.leaving) this.matchLost(match, codeOf(err), table);
        else if (!(err instanceof Left) && !this.leaving) this.tableLost(codeOf(err), table);
        this.leaving?.finish(Code.OK);
        return;
      }
      if (!push) return;
      const at = this.session!.when(push);
      try {
        const before = this.table?.id === seat.id ? this.table : games.sitDown(seat.id, seat.seat);
        const when = { at, late: Date.now() - at > lateAfter, replayed: push.number <= seat.newest };
        this.table = { ...games.take(before, push, when), moving: false };
        if (this.table.unseated === "moved" && !this.leaving) return this.followMove(seat.id);
        // Who comes back sees how things stand, not the whole hand once more.
        if (push.number < seat.newest) continue;
        this.seen = push.number;
        this.update(this.table);
      } catch (err) {
        console.error("teahouse: the table does not make sense", err);
        if (++this.nonsense < mostNonsense) seat.startOver();
        else seat.end(new Refused(Code.BAD_FRAME, "the table does not make sense", { cause: err }));
        continue;
      }
      this.nonsense = 0;
      if (this.match?.table === seat.id && this.state.table === this.table) this.match.settle(Code.OK);
      this.mix();
      if (this.table?.released) this.leaving?.send?.();
    }
  }

  /** Gives up an open table that has returned the player to the queue. */
  private followMove(table: bigint): void {
    this.session!.do((e) => e.queue.moved(table, 0n)); // for a party, which gets the ticket of its room; the engine has taken any other
    this.countMove();
    this.detach();
  }

  private countMove(): void {
    this.show({ tableMoves: (this.state.tableMoves ?? 0) + 1 });
  }

  /** Adds the seat's own nonce to the next deal, so that the table alone cannot have chosen it. */
  private mix(): void {
    const t = this.table!;
    const hand = t.committed?.hand ?? 0;
    if (hand <= t.hand || hand <= this.nonces || t.ended) return;
    this.nonces = hand;
    const nonce = crypto.getRandomValues(new Uint8Array(16));
    // A refusal means that the deal did not wait: then it goes without.
    void this.move({ hand, nonce }).then(({ code }) => {
      if (code === Code.OK && this.table?.id === t.id) this.update(this.games!.dealt(this.table, hand, () => ({ nonce })));
    });
  }

  private move(m: Move): Promise<{ code: Code; detail?: string }> {
    const { seat, session } = this;
    if (!seat || !session) return Promise.resolve({ code: Code.NOT_SEATED });
    return new Promise((done) => {
      session.do((e) => {
        const request = seat.move(create(MoveRequestSchema, m), (_, err) => done({ code: err instanceof Detached ? Code.NOT_SENT : outcome(err), detail: detailOf(err) }));
        if (this.sending && !this.sending.request && !m.nonce) this.sending.request = request;
        return e;
      });
    });
  }

  /** Sends a move that the player has made. He makes one at a time. */
  private async send(m: Move, about: Partial<ClientState["sending"]>): Promise<Code> {
    if (this.sending) return Code.MOVE_IN_FLIGHT;
    const { code } = await this.submit(m, about);
    this.notice(code, "move");
    return code;
  }

  /** Sends a move and shows it in state.sending until it is answered. */
  private async submit(m: Move, about: Partial<ClientState["sending"]>): Promise<{ code: Code; detail?: string }> {
    const sending = { about: { since: Date.now(), unsure: false, ...about } };
    this.sending = sending;
    this.show({ sending: sending.about });
    const previous = this.table?.previous; // the move may end this hand too
    const result = await this.move(m);
    if (this.sending === sending) {
      this.sending = undefined;
      this.show({ sending: undefined });
      if (result.code === Code.OK && this.match) this.sharing?.announce("news");
      if (result.code === Code.OK && this.table?.restoredAt) this.update({ ...this.table, restoredAt: undefined });
      if (result.code === Code.OK && m.prompt && previous && this.table?.previous === previous) this.update({ ...this.table, previous: undefined });
    }
    return result;
  }

  async play(move: unknown): Promise<void> {
    const text = JSON.stringify(move) as string | undefined;
    if (text === undefined) throw new Refused(Code.MOVE_MALFORMED, "a move must be a JSON value");
    const question = this.table?.question;
    if (!question) throw new Refused(Code.PROMPT_GONE, "no prompt is open");
    // The next prompt can arrive before the reply to the last move; the seat then queues this one.
    const { code, detail } = await this.submit({ prompt: question.number, move: new TextEncoder().encode(text) }, {});
    if (code !== Code.OK) throw new Refused(code, detail);
  }

  signal(value: unknown, keep = false): boolean {
    const text = JSON.stringify(value) as string | undefined;
    if (text === undefined) throw new Refused(Code.BAD_REQUEST, "a signal must be a JSON value");
    const { seat, session, table } = this;
    if (!seat || !table || !session?.signal(seat, { value: new TextEncoder().encode(text), keep })) return false;
    this.followHand();
    if (keep) this.signals.keep(table.seat, text);
    return true;
  }

  clearSignals(): boolean {
    const { seat, session, table } = this;
    if (!seat || !table || !session?.signal(seat, { clear: true })) return false;
    this.signals.forget(table.seat);
    return true;
  }

  listenToSignals(run: (news: SignalNews) => void): () => void {
    this.followHand();
    return this.signals.listen(run);
  }

  /** Voids the kept signals if another hand is shown, or if another stream will deliver them again. */
  private followHand(): void {
    const [seat, hand] = [this.seat, this.table?.hand];
    if (this.signalsAt.seat === seat && this.signalsAt.hand === hand) return;
    this.signalsAt = { seat, hand };
    this.signals.end();
  }

  async app(name: string, argument?: unknown, { idempotencyKey }: { idempotencyKey?: string } = {}): Promise<unknown> {
    if (this.sharing?.waits) await this.sharing.demand();
    const { session } = this;
    if (!session) throw new Refused(this.sessionless);
    const payload = toBinary(AppRequestSchema, create(AppRequestSchema, { json: JSON.stringify(argument), idempotencyKey }));
    const json = await new Promise<string>((done, refused) => {
      session.do((e) =>
        e.call(`app.${name}`, 0n, payload, AppReplySchema, (err, reply) =>
          reply && err === undefined ? done(reply.json) : refused(new Refused(outcome(err), detailOf(err), { cause: err }))));
    });
    return JSON.parse(json || "null");
  }

  answer(answer: Answer): Promise<Code> {
    const question = this.table?.question;
    if (!question) return Promise.resolve(Code.PROMPT_GONE);
    return this.send({ prompt: question.number, move: this.games!.answered(answer) }, { answer });
  }

  place(point?: { x: number; y: number }): Promise<Code> {
    const question = this.table?.question;
    if (!question) return Promise.resolve(Code.PROMPT_GONE);
    return this.send({ prompt: question.number, move: this.games!.placed(point) }, {});
  }

  async hint(): Promise<Hint | undefined> {
    const { id, question } = this.table ?? {};
    if (!question?.mahjong) return undefined;
    try {
      const hints = await import("../model/hint");
      const reply = await this.repeat("table.hints", hints.HintsRequestSchema, { prompt: question.number }, hints.HintsReplySchema, id);
      return hints.read(reply.hint);
    } catch {
      return undefined; // there is none here, or the question is closed
    }
  }

  autoPlay(on: boolean): Promise<Code> {
    return this.send({ autoPlay: on ? AutoPlay.AUTO_ON : AutoPlay.AUTO_OFF }, { autoPlay: on });
  }

  async ready(): Promise<Code> {
    if (!this.table) return Code.NOT_SEATED;
    const { code } = await this.move({ ready: this.table.hand + 1 });
    return code === Code.NOT_OFFERED ? Code.OK : code; // the next hand has begun already
  }

  async act(what: TableAct, explain?: Explain): Promise<Code> {
    const { code, detail } = await this.move(what === "resign" ? { resign: true } : { action: actions[what] });
    if (detail) explain?.(detail);
    this.notice(code, "move");
    return code;
  }

  leave(explain?: Explain): Promise<Code> {
    const { seat, session, table } = this;
    if (this.leaving) return this.leaving.done;
    if (table?.match && table.released && !seat) {
      if (table.ended) this.correspondence.dismiss(table.match).catch(() => undefined); // the result then stays in the list
      this.closeMatch();
    }
    if (!seat || !session || !table) return Promise.resolve(Code.OK);
    if (!this.games!.mayLeave(table)) {
      this.notice(Code.NOT_OVER, "table");
      return Promise.resolve(Code.NOT_OVER);
    }
    const leaving = this.depart(seat, session, table, explain);
    if (!table.ended) leaving.send?.(); // the table releases a finished seat, or a player at an open table, only when asked
    return leaving.done;
  }

  async resign(explain?: Explain): Promise<Code> {
    const { seat, session, table } = this;
    if (!seat || !session || !table || this.games!.mayLeave(table) || table.id === this.leaving?.id) return this.leave(explain);
    const leaving = this.depart(seat, session, table, explain);
    const { code, detail } = await this.move({ resign: true });
    if (code !== Code.OK && this.leaving === leaving && this.table && !this.table.ended) {
      if (detail) explain?.(detail);
      leaving.finish(code, true);
      this.update(this.table);
      this.changed();
      this.notice(code, "table");
    } else if (code === Code.OK && this.table?.paused) {
      // A match whose game no node can play records the resignation, but releases the player only after a deploy.
      setTimeout(() => leaving.send && leaving.finish(Code.OK), PAUSED_RELEASE_MS);
    }
    return leaving.done;
  }

  /** Takes the table off the screen now, and leaves it once it has released the player. */
  private depart(seat: SeatAt, session: Session, table: TableState, explain?: Explain): NonNullable<Playing["leaving"]> {
    const match = table.match ? this.match : undefined;
    let resolve: (code: Code) => void;
    const leaving: NonNullable<Playing["leaving"]> = {
      id: seat.id,
      done: new Promise((done) => (resolve = done)),
      finish: (code, stillSeated) => {
        resolve(code);
        if (this.leaving !== leaving) return;
        this.leaving = undefined;
        if (!match || this.match !== match) return;
        if (stillSeated) this.show({ match: match.id });
        else this.endMatch(code);
      },
      send: () => {
        leaving.send = undefined;
        session.do(() => seat.leave((err) => leaving.finish(outcome(err, explain))));
      },
    };
    this.leaving = leaving;
    this.show(match ? { table: undefined, match: undefined } : { table: undefined, bound: 0n });
    if (match && table.ended) this.correspondence.dismiss(match.id, leaving.done).catch(() => undefined); // the result then stays in the list
    if (table.released) leaving.send?.();
    return leaving;
  }

  verify(): Promise<Verdict[]> {
    return this.table ? this.games!.verify(this.table) : Promise.resolve([]);
  }

  // The queues.

  watchQueues(): () => void {
    let watches = true;
    if (this.watching++ === 0) void this.poll();
    return () => {
      if (watches && --this.watching === 0) clearTimeout(this.polling);
      watches = false;
    };
  }

  private async poll(): Promise<void> {
    clearTimeout(this.polling);
    try {
      const { queues, correspondence } = this.session || this.options.socket
        ? await this.repeat("queue.list", ListRequestSchema, {}, ListReplySchema)
        : fromBinary(ListReplySchema, await this.api.queues());
      this.show({ queues, correspondence });
    } catch {
      // What was known is shown until there is news.
    }
    this.pollLater();
  }

  /** A hidden page without a session skips its reads. */
  private pollLater(): void {
    clearTimeout(this.polling);
    if (this.watching === 0 || this.closed) return;
    this.polling = setTimeout(() => {
      if (!this.session && this.options.tab?.visible() === false) this.pollLater();
      else void this.poll();
    }, queuesEvery);
  }

  async join(wish: Wish, explain?: Explain): Promise<Code> {
    const obstacle = this.sharing?.waits ? this.sharing.demand() : this.leaving?.done; // the player is bound to a table until it is left
    if (obstacle) {
      const cancels = this.cancels;
      this.deferredJoins++;
      await obstacle;
      this.deferredJoins--;
      if (cancels !== this.cancels) return Code.NO_TICKET;
    }
    const { session } = this;
    if (!session) return this.sessionless;
    this.wish = { ...wish, since: Date.now() };
    return new Promise((done) => {
      session.do((e) =>
        e.queue.join(create(JoinRequestSchema, wish), (err, reply) => {
          const code = outcome(err, explain);
          if (code !== Code.NO_TICKET) this.notice(code, "queue", code === Code.POINTS_LOW ? { floor: Number(reply?.floor), points: Number(reply?.points) } : {});
          done(code);
        }));
    });
  }

  cancel(explain?: Explain): Promise<Code> {
    const { session } = this;
    const queue = session?.engine.queue;
    this.cancels++;
    if (!session || !(queue?.ticket || queue?.joining)) return Promise.resolve(this.deferredJoins > 0 ? Code.OK : Code.NO_TICKET);
    return new Promise((done) => {
      session.do((e) =>
        e.queue.cancel(0n, (err) => {
          const code = outcome(err, explain);
          this.notice(code, "queue");
          done(code);
        }));
    });
  }

  async room<What extends RoomAsk>(what: What, words: RoomWords<What>, explain?: Explain): Promise<Code> {
    if (what === "sit" && this.table?.released) void this.leave();
    if (this.leaving && what !== "leave") await this.leaving.done; // a join that follows the departure must find the room left
    if (this.sharing?.waits) await this.sharing.demand();
    const { session } = this;
    if (!session) return this.sessionless;
    return new Promise((done) => {
      session.do((e) =>
        e.rooms.ask(what, words, (err) => {
          let code = outcome(err, explain);
          // Whoever follows the link of his own room is there.
          if (code === Code.IN_ROOM && "code" in words && words.code === e.rooms.room?.code) code = Code.OK;
          const hadLeft = code === Code.NO_ROOM && what === "leave"; // a rematch and the player can both leave
          const game = (words as RoomWords<"change">).play?.game || e.rooms.room?.play?.game;
          if (code !== Code.NO_TICKET && !hadLeft) this.notice(code, "room", code === Code.RULES_INVALID ? { detail: detailOf(err), game } : {});
          done(code);
        }));
    });
  }

  // The account.

  profile(): Promise<ProfileReply> {
    return this.repeat("account.profile", ProfileRequestSchema, {}, ProfileReplySchema);
  }

  async hands(limit: number, before = 0n): Promise<HandLine[]> {
    return (await this.repeat("account.hands", HandsRequestSchema, { limit, before }, HandsReplySchema)).hands;
  }

  board(about: MessageInitShape<typeof BoardRequestSchema>): Promise<BoardReply> {
    return this.repeat("board.show", BoardRequestSchema, about, BoardReplySchema);
  }

  async report(seat: number, text: string): Promise<Code> {
    const { table } = this;
    if (!table) return Code.NOT_SEATED;
    try {
      await this.repeat("table.report", ReportRequestSchema, { seat, hand: table.hand, text }, ReportReplySchema, table.id);
      return Code.OK;
    } catch (err) {
      return outcome(err);
    }
  }

  async ask<Q extends DescMessage, R extends DescMessage>(
    method: string, request: Q, about: MessageInitShape<Q>, reply: R, table = 0n,
  ): Promise<MessageShape<R>> {
    const payload = encoded(request, about);
    const player = this.state.player?.id;
    let doubt = false;
    for (let tries = 1; ; tries++) {
      if (this.readsOverHTTP(method)) return read(this.api, method, request, about, reply);
      if (this.sharing?.waits) await this.sharing.demand();
      const session = this.sessionFor(method, player, doubt);
      try {
        return await new Promise<MessageShape<R>>((done, refused) => {
          session.do((e) => e.call(method, table, payload, reply, (err, r) => (r && err === undefined ? done(r) : refused(err))));
        });
      } catch (err) {
        const lost = inDoubt(codeOf(err));
        doubt ||= lost && writes(method);
        if (this.replaced(session, player) || this.readsOverHTTP(method)) continue;
        if (!lost || tries >= mostTries) throw doubt ? failureInDoubt(method, err, session) : err;
      }
    }
  }

  listen(run: (told: Told["body"]) => void): () => void {
    this.ears.add(run);
    return () => this.ears.delete(run);
  }

  /** Asks until the answer is definite. */
  private async repeat<Q extends DescMessage, R extends DescMessage>(
    method: string, request: Q, about: MessageInitShape<Q>, reply: R, table = 0n, signal?: AbortSignal,
  ): Promise<MessageShape<R>> {
    let player: bigint | undefined;
    let doubt = false; // from an earlier session
    for (;;) {
      if (this.readsOverHTTP(method)) return read(this.api, method, request, about, reply);
      if (this.sharing?.waits) await this.sharing.demand();
      const session = this.sessionFor(method, player, doubt);
      player = this.state.player?.id;
      try {
        return await new Promise<MessageShape<R>>((done, refused) => {
          const call = session.do((e) =>
            e.repeat(method, table, encoded(request, about), reply, (err, r) => (r && err === undefined ? done(r) : refused(err))));
          signal?.addEventListener("abort", () => session.do((e) => e.queue.withdraw(call)));
        });
      } catch (err) {
        const resends = this.replaced(session, player) || this.readsOverHTTP(method);
        if (!resends) throw doubt ? failureInDoubt(method, err, session) : err;
        doubt ||= inDoubt(codeOf(err)) && writes(method);
      }
    }
  }

  /** Returns the session for a call's next attempt, or throws. A call in doubt continues only as the same player. */
  private sessionFor(method: string, player: bigint | undefined, doubt: boolean): Session {
    const { session } = this;
    const otherPlayer = player !== undefined && this.state.player?.id !== player;
    const cannotResend = !session || otherPlayer;
    if (doubt && cannotResend) throw stillUnknown(method, new Refused(this.sessionless));
    if (!session) throw new Refused(this.sessionless);
    return session;
  }

  private readsOverHTTP(method: string): boolean {
    return !!this.sharing?.waits && isRead(method);
  }

  /** Whether the same player continues in a newer session, as after registering. */
  private replaced(session: Session, player: bigint | undefined): boolean {
    return this.session !== undefined && this.session !== session && this.state.player?.id === player;
  }

  close(): void {
    this.closed = true;
    clearTimeout(this.polling);
    clearTimeout(this.moving);
    this.sharing?.close();
    this.session?.close();
    this.leaving?.finish(Code.OUTCOME_UNKNOWN);
    this.match?.settle(Code.NOT_SENT);
    if (!this.session) this.show({ connection: { ...this.state.connection, stage: "ended" } });
    queueMicrotask(() => this.runs.clear()); // after the last state, for which subscribers may be waiting
  }
}

/** Returns what to throw for a write in doubt. The end of its session is no answer, whatever code that has. */
function failureInDoubt(method: string, err: unknown, session: Session): unknown {
  return session.engine.err ? stillUnknown(method, err) : afterDoubt(method, err);
}

/** Waits for work, but at most for ms. */
async function within(ms: number, work: Promise<unknown>): Promise<void> {
  let timer: ReturnType<typeof setTimeout> | undefined;
  await Promise.race([work, new Promise((done) => (timer = setTimeout(done, ms)))]);
  clearTimeout(timer);
}

/** What the list of log-ins calls this one, such as "Firefox, Linux". */
function thisDevice(): string {
  const of = (names: RegExp) => names.exec(navigator.userAgent)?.[0] ?? "";
  return [of(/Edg|Firefox|Chrome|Safari/), of(/Android|iPhone|iPad|Windows|Mac|Linux/)].filter(Boolean).join(", ");
}

/** Encodes a request, or throws NOT_SENT if a field has the wrong type. */
function encoded<Q extends DescMessage>(request: Q, about: MessageInitShape<Q>): Uint8Array<ArrayBuffer> {
  try {
    return toBinary(request, create(request, about));
  } catch (cause) {
    throw new Refused(Code.NOT_SENT, detailOf(cause), { cause });
  }
}

/** The explanation in an error, without the call's name and the code that precede it. */
export function detailOf(err: unknown): string | undefined {
  if (err instanceof Refused) return err.detail.replace(/^(\w+\.[\w.-]+|the login): /, "").replace(`${Code[err.code]}: `, "");
  return err instanceof Error ? err.message : undefined;
}

/** The result of a call. An error without a code arose in this client, so it is not reported as a server fault. */
function outcome(err: unknown, explain?: Explain): Code {
  const detail = detailOf(err);
  if (detail) explain?.(detail);
  return err === undefined ? Code.OK : codeOf(err) || Code.OUTCOME_UNKNOWN;
}

/** The code by which a connection has ended. */
function ending(err: unknown): Code {
  return err instanceof Farewell ? err.bye.code : codeOf(err);
}
