// The API for games with JSON views and moves, on top of the client that the built-in web client uses.

import { Refused } from "../src/engine/outcome";
import { mayAcceptDraw } from "../src/model/offers";
import type { TableState, Turn } from "../src/model/state";
import type { ChallengeAsk, Client, ClientState, Connection, MatchWish, Player, TableAct, Told, Wish } from "../src/net/client";
import type { DropReason, SignalNews } from "../src/net/signals";
import {
  AskFriendReplySchema, AskFriendRequestSchema, BlockedReplySchema, BlockedRequestSchema, BlockReplySchema, BlockRequestSchema, DropFriendReplySchema,
  DropFriendRequestSchema, FriendsReplySchema, FriendsRequestSchema, InviteReplySchema, InviteRequestSchema,
} from "../src/proto/people";
import { InventoryChangeRequestSchema, InventoryReplySchema, InventoryRequestSchema } from "../src/proto/pkg/wire/wirepb/inventory_pb";
import { Code, ListReplySchema, ListRequestSchema, RoomListReplySchema, RoomListRequestSchema, type BoardLine, type QueueInfo } from "../src/proto/wire";
import { followAnnouncements, type Announcement } from "./announcements";
import { challengeNoticeOf, challengeOf, refOf, wishOf, type Challenge, type ChallengeNotice, type ChallengeRequest } from "./challenges";
import { checkText, messageOf, say, talk, type ChatMessage } from "./chat";
import { checked, explained, idOf } from "./errors";
import { friendOf, invitationOf, type Friend, type Invitation } from "./friends";
import { listOf, matchOf, newsOf, noticeOf, type Match, type MatchList, type MatchNews, type MatchNotice } from "./matches";
import { lateResultOf, resultOf, type LateResult, type Result } from "./result";
import { leftRoomOf, playOf, roomListOf, roomOf, type LeftRoom, type ListedRoom, type Room, type RoomList, type RoomQuery, type RoomSettings } from "./room";
import { Spectator } from "./spectator";

export type { Result, Standing } from "./result";

/** The player's turn to move. */
export interface Prompt<View, Move> {
  view: View;
  /** The legal moves, if the game lists them. */
  moves?: Move[];
  /** Date.now() at which the prompt times out; 0 = no limit. */
  deadline: number;
  /** The player may move but need not. Such a prompt does not time out, and a game may open it again after each move. */
  optional?: boolean;
}

export type Queue = Pick<QueueInfo, "name" | "stakes" | "hands" | "untimed"> & {
  /** The first is the default. With `openSeats` its tables are open, and with `openEnded` the rules or the players end a round. */
  modes: {
    name: string; game: string; minSeats: number; maxSeats: number; waiting: number; playing: number; openSeats?: boolean; openEnded?: boolean;
    /** Its rating pool, as in LeaderboardQuery.mode, if that is not the game's name. */
    ratingMode?: string;
  }[];
  /** Its rounds change ratings, except at open tables. */
  rated?: boolean;
  /** A challenge that names this correspondence queue can be rated. */
  ratedChallenges?: boolean;
  /** The time for a turn, in a correspondence queue. */
  turnMs?: number;
};

/** "joining": the join is unanswered, as while it waits for admission. "waiting": for other players. "matched": the table is loading. */
export type QueueStage = "joining" | "waiting" | "matched";

/** The servers have no capacity for the player's table yet. The ticket keeps its place. */
export interface CapacityWait {
  /** The place in line, from 1. */
  place: number;
}

/** Another tab or device holds the player's session. */
export interface Standby {
  /** "playing": it has a live seat, ticket or room. "elsewhere": it has none. "closed": it has disconnected. "unknown": that could not be found out. */
  reason: "playing" | "elsewhere" | "closed" | "unknown";
  /** The number of correspondence matches in which it is the player's turn. */
  turns: number;
}

export interface LeaderboardQuery {
  /** Default: "rating". The others add up the scores of all time or of a period. */
  board?: "rating" | "points" | "week" | "month" | "last-week" | "last-month";
  /** One of Leaderboard.modes, usually the game's name. Default: all together. */
  mode?: string;
  /** The first place to list. Default: 1. */
  from?: number;
  /** Up to 100. Default: 20. */
  limit?: number;
  /** Lists the player's own place instead, with this many places above and below. */
  around?: number;
  among?: "friends";
}

export interface Leaderboard {
  /** Best first. */
  lines: { place: number; player: bigint; name: string; value: number }[];
  /** Absent if the player is not on the board. */
  own?: Leaderboard["lines"][number];
  players: number;
  modes: string[];
  /** The boards are being rebuilt, so players may be missing. */
  partial: boolean;
}

export interface Events<View, Move> {
  /** The seat's view has changed. */
  view: (view: View, table: TableState) => void;
  /** The player may move; undefined when that ends without a new prompt. Each prompt is reported once, even across reconnects. */
  prompt: (prompt: Prompt<View, Move> | undefined) => void;
  /** The seats that the table waits for, the clocks or the phase's deadline have changed; undefined between hands. */
  turn: (turn: Turn | undefined) => void;
  /** Anything about the player's table has changed, such as its seats, its bystanders or the draw offer; undefined without a table. */
  table: (table: TableState | undefined) => void;
  /** A draw offer waits for the player's answer, with the seats that have agreed; undefined when that ends. */
  draw: (seats: number[] | undefined) => void;
  /** Another seat has sent a signal. A new listener first gets the hand's kept signals so far, including the player's own. Validate the value. */
  signal: (value: unknown, seat: number, kept: boolean) => void;
  /** The seat's kept signals are void: its player has cleared them, or another hand or table is shown. */
  signalsCleared: (seat: number) => void;
  /** The cluster has dropped so many of the player's signals for one reason since the previous report. */
  signalsDropped: (reason: DropReason, count: number) => void;
  /** The round is over for this player. */
  end: (result: Result<View>) => void;
  /** A round that the player has left with a finished seat is over. */
  result: (result: LateResult) => void;
  /** A player of the last table has called rematch. The same call accepts. */
  rematch: (offer: { table: bigint; player: bigint; name: string }) => void;
  /** The table's events have stopped without a result, as with TABLE_GONE, or BAD_FRAME if they cannot be decoded. */
  lost: (err: Refused) => void;
  /** The player's room or party has changed; undefined if the player is in none. */
  room: (room: Room | undefined) => void;
  /** GameClient.leftRoom has changed. */
  leftRoom: (left: LeftRoom | undefined) => void;
  /** A login has found that the player's last round ended meanwhile. Neither `end` nor `result` has reported it. */
  missedResult: (result: LateResult) => void;
  /** A message to the player's table or room, including the player's own. Messages sent during a disconnection are missed. */
  chat: (message: ChatMessage) => void;
  /** News about a correspondence match or ticket, whether or not it is open. Notices during a disconnection are missed: call matches() after one. */
  match: (notice: MatchNotice) => void;
  /** Like `match`, for chat messages and for the end of the player's part in a match. */
  matchNews: (news: MatchNews) => void;
  /** Like `match`, for challenges. */
  challenge: (notice: ChallengeNotice) => void;
  /** A friend request has arrived or was accepted, or a friend's presence has changed. Call friends() after a disconnection. */
  friend: (friend: Friend) => void;
  /** A friend invites the player to a room. */
  invited: (invitation: Invitation) => void;
  /** The player's way from `join` to a table has reached another stage; undefined once it is over. */
  queue: (stage: QueueStage | undefined) => void;
  /** GameClient.capacityWait has changed. */
  capacityWait: (wait: CapacityWait | undefined) => void;
  /** GameClient.inventoryWait has changed. */
  inventoryWait: (waits: boolean) => void;
  /** Auto-play has taken over the player's seat, or has stopped. */
  autoPlay: (on: boolean) => void;
  /** An operator has made an announcement, or has left one for the players who log in. Each is reported once. */
  announcement: (announcement: Announcement) => void;
  /** The Date.now() from which no new table starts; undefined once the maintenance is over or canceled. */
  maintenance: (starts: number | undefined) => void;
  /** The player's ticket has ended without a table, as with QUEUE_CLOSED or WAS_AWAY. */
  unqueued: (code: Code) => void;
  /** With the option `standby`: GameClient.standby has changed. */
  standby: (standby: Standby | undefined) => void;
  /** The connection's stage has changed. "ended" and "out" are final, except with the option `standby`. */
  connection: (connection: Connection) => void;
}

/** A logged-in player. Methods wait through reconnects and failovers, and throw Refused if the cluster rejects them. */
export class GameClient<View = unknown, Move = unknown> {
  readonly #chatListeners = new Set<Events<View, Move>["chat"]>();
  #lastTable = 0n;
  #resigned = 0n;
  #closed = false;
  #playsMatches = false; // the program has shown that it can find a match that a room starts

  /** `core` is the full client, with accounts, the complete state, and `ask` for any other method. */
  constructor(readonly core: Client & { readonly token: string }) {}

  get player(): Player | undefined {
    return this.core.state.player;
  }

  /** The table at which the player sits. */
  get table(): TableState | undefined {
    return this.core.state.table;
  }

  /** Why the player lost the chair at an open table before this login, until the next join. The reasons are those of `Result.unseated`. */
  get unseated(): { table: bigint; reason: string } | undefined {
    const { unseated } = this.core.state;
    return unseated && { table: unseated.table, reason: unseated.reason };
  }

  /** The player's removal from a room while disconnected, until the next room or table. */
  get leftRoom(): LeftRoom | undefined {
    const { leftRoom } = this.core.state;
    return leftRoom && leftRoomOf(leftRoom);
  }

  /** The result of the last live round, if it ended while the player was away and this client has not reported it; until the next table. */
  get missedResult(): LateResult | undefined {
    const { missedResult } = this.core.state;
    return missedResult && lateResultOf(missedResult);
  }

  /** The player's room or party. */
  get room(): Room | undefined {
    return roomOf(this.core.state);
  }

  get queueStage(): QueueStage | undefined {
    return queueStageOf(this.core.state);
  }

  /** Set while the ticket of a queue, room or rematch waits because the servers are full. `queueStage` is then "waiting". */
  get capacityWait(): CapacityWait | undefined {
    return capacityWaitOf(this.core.state);
  }

  /** Whether the ticket waits because a match, or a table that one of its players has left, holds that player's inventory. */
  get inventoryWait(): boolean {
    return awaitsInventory(this.core.state);
  }

  /** Whether auto-play moves for the player, as it does after timeouts or a disconnection. */
  get autoPlay(): boolean {
    return autoPlays(this.core.state);
  }

  /**
   * Set while another tab or device holds the session; it needs the option `standby`. The client then has no table, ticket or room. It still
   * lists matches, queues and leaderboards and reports `match` events. Other calls first try to get the session, and else throw SUPERSEDED.
   */
  get standby(): Standby | undefined {
    return standbyOf(this.core.state);
  }

  /** Takes the session, with its live seat, from another tab or device. Call it only when the player asks. */
  takeOver(): void {
    this.core.takeOver();
  }

  /** The id of the table that this client has last resigned from, or 0. */
  get resignedFrom(): bigint {
    return this.#resigned;
  }

  /** Pass it to connect to continue as the same player. It is a secret, and empty with a cookie login. */
  get token(): string {
    return this.core.token;
  }

  /** Adds a listener and returns the function that removes it. A current view, prompt, turn, result or room is reported at once. */
  on<Name extends keyof Events<View, Move>>(name: Name, listener: Events<View, Move>[Name]): () => void {
    if (name === "chat") return this.#onChat(listener as Events<View, Move>["chat"]);
    if (name === "announcement") return followAnnouncements(this.core, listener as Events<View, Move>["announcement"]);
    if (name === "match") this.#playsMatches = true;
    if (name in noticed) return this.#onNotice(noticed[name as keyof typeof noticed], listener as (notice: unknown) => void);
    if (name in signaled) return this.#onSignals(signaled[name as keyof typeof signaled], listener as (...values: unknown[]) => void);
    let last: unknown = name === "lost" ? read.lost(this.core.state)[0] : undefined; // an earlier loss is not news
    return this.core.subscribe((state) => {
      const [key, ...values] = read[name as keyof typeof read](state);
      if (key === last || this.#closed) return;
      last = key;
      // In a task of its own, so that a listener that throws does not keep the others from running.
      if (key !== undefined || mayBeAbsent.includes(name)) queueMicrotask(() => (listener as (...values: unknown[]) => void)(...values));
    });
  }

  #onChat(listener: (message: ChatMessage) => void): () => void {
    const report = (message: ChatMessage): void => queueMicrotask(() => listener(message));
    this.#chatListeners.add(report);
    const stop = this.core.listen(({ case: kind, value }) => {
      if (kind !== "said" || !value.line || value.line.player === this.player?.id) return;
      const { place, line } = value;
      if (place.case === "room") report(messageOf(line, "room"));
      if (place.case !== "table" || place.value !== this.table?.id) return;
      report(messageOf(line, "table", this.table));
      // Only a fetch marks a match's message as read. If it fails, the message stays unread.
      if (this.table.match) this.core.talkInMatch(this.table.match, { after: line.number }).catch(() => undefined);
    });
    return () => {
      this.#chatListeners.delete(report);
      stop();
    };
  }

  #onNotice(convert: (told: Told) => unknown, listener: (notice: unknown) => void): () => void {
    return this.core.listen((told) => {
      const notice = convert(told);
      if (notice) queueMicrotask(() => listener(notice));
    });
  }

  #onSignals(convert: (news: SignalNews) => unknown[] | false, listener: (...values: unknown[]) => void): () => void {
    let listens = true; // the kept signals must not reach a listener that was removed at once
    const stop = this.core.listenToSignals((news) => {
      const values = convert(news);
      if (values) queueMicrotask(() => listens && listener(...values));
    });
    return () => {
      listens = false;
      stop();
    };
  }

  /** Lists the queues for live tables. */
  async queues(): Promise<Queue[]> {
    return (await explained("listing the queues", this.core.ask("queue.list", ListRequestSchema, {}, ListReplySchema))).queues.map(queueOf);
  }

  /** Lists the queues for correspondence matches. */
  async matchQueues(): Promise<Queue[]> {
    return (await explained("listing the queues", this.core.ask("queue.list", ListRequestSchema, {}, ListReplySchema))).correspondence.map(queueOf);
  }

  /** Lists the player's correspondence matches, unseen results, tickets and challenges. */
  async matches(): Promise<MatchList> {
    this.#playsMatches = true;
    return listOf(await explained("listing the matches", this.core.matches()));
  }

  /** Lists a page of finished matches, seen or not, from the newest. `before` is the id of the last one on the previous page. */
  async finishedMatches(before?: bigint | string): Promise<Match[]> {
    return (await explained("listing the finished matches", this.core.finishedMatches(before ? idOf("match", before) : 0n))).map(matchOf);
  }

  /** Enters a correspondence queue and returns the ticket. It waits there also while the player is offline. */
  joinMatch(queue: string | MatchWish): Promise<bigint> {
    const wish = typeof queue === "string" ? { queue } : queue;
    return explained(`joining the correspondence queue "${wish.queue}"`, this.core.joinMatch(wish));
  }

  /** Withdraws a ticket. NO_TICKET means that it has matched or ended. */
  async cancelMatch(ticket: bigint | string): Promise<void> {
    await explained(`withdrawing ticket ${ticket}`, this.core.cancelMatch(idOf("ticket", ticket)));
  }

  /** Challenges players to a correspondence match, or creates a link. The match starts when the last of them accepts. */
  async sendChallenge(request: ChallengeRequest): Promise<Challenge> {
    return challengeOf(await explained("sending the challenge", this.core.sendChallenge(wishOf(request))));
  }

  /** Challenges the players of a finished match. If one of them has already done so, it accepts that challenge. */
  async challengeRematch(match: bigint | string): Promise<Challenge> {
    return challengeOf(await explained(`the rematch of match ${match}`, this.core.challengeRematch(idOf("match", match))));
  }

  /** Returns a challenge by its id or link. */
  showChallenge(which: bigint | string | { link: string }): Promise<Challenge> {
    return this.#challenge("show", which);
  }

  /** Takes a seat in a challenge. The last seat starts the match. */
  acceptChallenge(which: bigint | string | { link: string }): Promise<Challenge> {
    return this.#challenge("accept", which);
  }

  /** Ends a challenge that names the player, or gives back a seat that was taken with the link. The state "started" means that it came too late. */
  declineChallenge(id: bigint | string): Promise<Challenge> {
    return this.#challenge("decline", id);
  }

  /** Ends the player's own challenge. The state "started" means that it came too late. */
  withdrawChallenge(id: bigint | string): Promise<Challenge> {
    return this.#challenge("withdraw", id);
  }

  /** Removes a challenge from `endedChallenges`. */
  async dismissChallenge(id: bigint | string): Promise<void> {
    await explained(`dismissing challenge ${id}`, this.core.dismissChallenge(idOf("challenge", id)));
  }

  async #challenge(what: ChallengeAsk, which: Parameters<typeof refOf>[0]): Promise<Challenge> {
    return challengeOf(await explained(`${what}Challenge`, this.core.challenge(what, refOf(which))));
  }

  /** Sends up to 200 characters to a match that is open or finished. The message is stored with the match. */
  async sayInMatch(match: bigint | string, text: string): Promise<ChatMessage> {
    checkText(text);
    return messageOf((await explained("sayInMatch", this.core.talkInMatch(idOf("match", match), { text }))).line!, "match");
  }

  /** Returns a match's messages, oldest first, and marks them as read. `after` is the number of the last one that the program has. */
  async matchChat(match: bigint | string, after = 0n): Promise<ChatMessage[]> {
    return (await explained("matchChat", this.core.talkInMatch(idOf("match", match), { after }))).lines.map((line) => messageOf(line, "match"));
  }

  /**
   * Makes a match the client's table, so that the events, move and resign apply to it. A finished match reports its final view and `end`.
   * The client first leaves a table whose round is over, and closes any other match.
   */
  async openMatch(id: bigint | string): Promise<TableState> {
    const match = idOf("match", id);
    if (this.table?.match !== match && (this.table?.ended || this.table?.released)) void this.leave().catch(() => undefined);
    await checked(`opening match ${match}`, (explain) => this.core.openMatch(match, explain));
    if (this.table?.match !== match) throw new Refused(Code.NOT_SENT, `match ${match} was closed while it was loading`);
    return this.table;
  }

  /** Closes the open match without resigning. The client returns to the player's live table, if there is one. */
  closeMatch(): void {
    this.core.closeMatch();
  }

  /** Removes a finished match from the list without opening it. */
  async dismissMatch(id: bigint | string): Promise<void> {
    await explained(`dismissing match ${id}`, this.core.dismissMatch(idOf("match", id)));
  }

  /**
   * Joins a queue, after leaving a table whose round is over or a finished seat. The client attaches to the next table by itself. A player who is
   * still playing the queue's game, as after a page reload, returns to that table. At another game it throws AT_TABLE.
   */
  async join(queue: string | Wish): Promise<void> {
    const wish = typeof queue === "string" ? { queue } : queue;
    const attempt = { canceled: false };
    const send = async (): Promise<void> => {
      await this.#leaveFinished();
      if (attempt.canceled) throw new Refused(Code.NO_TICKET, `joining the queue "${wish.queue}" was canceled`);
      await checked(`joining the queue "${wish.queue}"`, (explain) => this.core.join(wish, explain));
    };
    this.#joins.add(attempt);
    try {
      await send();
    } catch (err) {
      if (!(err instanceof Refused && err.code === Code.AT_TABLE)) throw err;
      this.closeMatch();
      const modes = (await this.queues()).find(({ name }) => name === wish.queue)?.modes;
      const wanted = wish.mode ? modes?.find(({ name }) => name === wish.mode) : modes?.[0];
      const table = await this.#attached();
      if (!table || table.ended || table.released) {
        await send();
      } else if (table.game !== wanted?.game) {
        throw new Refused(Code.AT_TABLE, `the player is at a table of ${table.game}; finish that round or resign first`);
      }
    } finally {
      this.#joins.delete(attempt);
    }
  }

  readonly #joins = new Set<{ canceled: boolean }>();

  /** Whether a call of `join` is unanswered. In a crowd, it can wait many seconds for admission. */
  get joining(): boolean {
    return this.#joins.size > 0;
  }

  /** Waits for the state of the table that the player is bound to. It is undefined without one, or once the session has ended. */
  #attached(): Promise<TableState | undefined> {
    return new Promise((done) => {
      const stop = this.core.subscribe(({ bound, table, connection: { stage } }) => {
        if (bound !== 0n && table?.id !== bound && stage !== "ended" && stage !== "out") return;
        queueMicrotask(() => stop());
        done(table);
      });
    });
  }

  async #leaveFinished(): Promise<void> {
    const { table } = this;
    if (table?.ended || table?.released || table?.seats[table.seat]?.finished) await this.leave();
  }

  /** Leaves the queue, in a party with the whole party. A `join` that has no ticket yet throws NO_TICKET. */
  cancel(): Promise<void> {
    const { joining } = this;
    for (const attempt of this.#joins) attempt.canceled = true;
    return checked("cancel", async (explain) => {
      const code = await this.core.cancel(explain);
      return joining && code === Code.NO_TICKET ? Code.OK : code;
    });
  }

  /**
   * Answers the open prompt. The move is resent until its outcome is known, and is applied at most once.
   * Returns false if the prompt has closed first, also through an earlier move. After an illegal move, which throws, the prompt stays open.
   */
  async move(move: Move): Promise<boolean> {
    try {
      await this.core.play(move);
      return true;
    } catch (err) {
      if (err instanceof Refused && err.code === Code.PROMPT_GONE) return false;
      throw err;
    }
  }

  /**
   * Sends a JSON value to the seats that the game's signalTo names. There is no reply, and it arrives at most once. With `keep`, a client
   * that attaches later in the hand gets it too. Returns false while the table is not attached or the connection is congested, and if the
   * gateway has no signals. Throws if the value is not JSON or too long.
   */
  signal(value: unknown, options?: { keep?: boolean }): boolean {
    return this.core.signal(value, !!options?.keep);
  }

  /** Voids the player's kept signals. Returns what `signal` does. */
  clearSignals(): boolean {
    return this.core.clearSignals();
  }

  /** Stops auto-play, or starts it. A table without auto-play throws NOT_OFFERED. */
  setAutoPlay(on: boolean): Promise<void> {
    return checked("setAutoPlay", () => this.core.autoPlay(on), { [Code.NOT_OFFERED]: "this seat has no auto-play now, and a correspondence match never has" });
  }

  /** Gives up the round and leaves the table, without an `end` event. The result of a correspondence match follows in matches(). */
  async resign(): Promise<void> {
    if (this.table && !this.table.ended) this.#resigned = this.table.id;
    this.#lastTable = this.table?.id ?? this.#lastTable;
    try {
      await checked("resign", (explain) => this.core.resign(explain));
    } catch (err) {
      this.#resigned = 0n;
      throw err;
    }
  }

  /** Offers to end the hand with equal scores, or accepts an open offer. Like the next five, it affects no clock or prompt, and throws NOT_OFFERED if it is not possible now. */
  offerDraw(): Promise<void> {
    return this.#act("offerDraw");
  }

  acceptDraw(): Promise<void> {
    return this.#act("acceptDraw");
  }

  /** Declines the open offer, or withdraws the player's own. */
  declineDraw(): Promise<void> {
    return this.#act("declineDraw");
  }

  /** Voids the round before the player's first move. */
  abort(): Promise<void> {
    return this.#act("abort");
  }

  /** Keeps the player's chair at an open table, but skips the next hands. */
  sitOut(): Promise<void> {
    return this.#act("sitOut");
  }

  sitIn(): Promise<void> {
    return this.#act("sitIn");
  }

  /** Takes the offer in `table.moveOffered`: gives up the chair and its total. The client attaches to the next table by itself. */
  changeTable(): Promise<void> {
    return this.#act("changeTable");
  }

  #act(what: TableAct): Promise<void> {
    return checked(what, (explain) => this.core.act(what, explain));
  }

  /**
   * Leaves a table whose round is over; a correspondence match then disappears from matches(). It also leaves an open table, or a
   * finished seat, whose place follows as a `result` event.
   */
  leave(): Promise<void> {
    this.#lastTable = this.table?.id ?? this.#lastTable;
    return checked("leave", (explain) => this.core.leave(explain));
  }

  /** Opens a private room with the player as its host. Other players need its code. */
  createRoom(settings: RoomSettings): Promise<Room> {
    return this.#enter("createRoom", (explain) => this.core.room("create", { play: this.#playOf(settings) }, explain));
  }

  /** Opens a party: a room whose members join a queue together when its host starts. */
  createParty(queue: string | Wish): Promise<Room> {
    return this.#enter("createParty", (explain) => this.core.room("create", { play: typeof queue === "string" ? { queue } : queue }, explain));
  }

  /** Adds the room to listRooms, or removes it, which renews its code. Host only. */
  publishRoom(listed = true): Promise<Room> {
    return this.#enter("publishRoom", (explain) => this.core.room("publish", { listed }, explain));
  }

  /** Lists a page of the published rooms that have a free seat and a connected host. It throws UNKNOWN_METHOD or LEVEL_LOW if the cluster has no list. */
  async listRooms(query: RoomQuery = {}): Promise<RoomList> {
    return roomListOf(await explained("listing the rooms", this.core.ask("room.list", RoomListRequestSchema, query, RoomListReplySchema)));
  }

  /** Joins the room or party with this code, or a room from listRooms. If the latter is no longer open, it throws ROOM_FULL or ROOM_GONE. */
  async joinRoom(room: string | number | ListedRoom): Promise<Room> {
    const listed = typeof room === "object" && !!room?.host;
    const code = listed ? room.code : room;
    if (!/^\d{1,6}$/.test(`${code}`.trim())) throw new Refused(Code.NOT_SENT, "a room code has six digits");
    return this.#enter("joinRoom", (explain) => this.core.room("enter", { code: Number(code), listed }, explain));
  }

  /**
   * Joins the room in which the players of the last table meet again, and leaves that table. The first caller becomes its host.
   * Members of a room stay in it. As in any room, the others then call ready and the host calls start.
   */
  async rematch(): Promise<Room> {
    const table = this.table?.id ?? this.#lastTable;
    if (this.table && !this.table.ended && !this.table.released) throw new Refused(Code.NOT_OVER, "the round is still running");
    if (!this.room && table === 0n) throw new Refused(Code.NOT_SENT, "the player has not been at a table yet");
    return this.#enter("rematch", async (explain) => {
      const stays = !!this.room; // then the call only tells the other members, which an earlier release refuses
      const code = table === 0n ? Code.OK : await this.core.room("rematch", { table }, explain);
      return stays ? Code.OK : code;
    });
  }

  /** Returns to the room's running open table, after leaving it or finding it full. */
  takeSeat(): Promise<void> {
    return checked("takeSeat", (explain) => this.core.room("sit", {}, explain));
  }

  #playOf(settings: RoomSettings): ReturnType<typeof playOf> {
    this.#playsMatches ||= !!settings?.correspondence;
    return playOf(settings);
  }

  /** Whether to accept a correspondence match from the room. A program that only follows live tables would never see it. */
  #acceptsMatch(): boolean {
    if (this.core.state.room?.play?.correspondence && !this.#playsMatches) {
      throw new Refused(Code.NOT_SENT, 'the room starts a correspondence match: first listen for "match" events or call matches()');
    }
    return this.#playsMatches;
  }

  async #enter(what: string, call: Parameters<typeof checked>[1]): Promise<Room> {
    await checked(what, call);
    await this.#leaveFinished();
    const { room } = this;
    if (!room) throw new Refused(Code.NO_ROOM, "the player was removed from the room");
    return room;
  }

  /** Replaces all settings of the room, including its data, and withdraws the members' readiness. Host only. */
  changeRoom(settings: RoomSettings | Wish): Promise<Room> {
    return this.#enter("changeRoom", (explain) => this.core.room("change", { play: "queue" in settings ? settings : this.#playOf(settings) }, explain));
  }

  /** Reserves a seat at the room's next table, counted from 0. Without an argument the player takes any free seat. */
  chooseSeat(seat?: number): Promise<void> {
    return checked("chooseSeat", (explain) => this.core.room("seat", { seat }, explain));
  }

  /** Accepts the room's current settings, after leaving a table whose round is over. */
  async ready(ready = true): Promise<void> {
    const playRevision = this.core.state.room?.playRevision;
    const correspondence = ready && this.#acceptsMatch();
    await this.#leaveFinished();
    await checked("ready", (explain) => this.core.room("ready", { playRevision, not: !ready, correspondence }, explain));
  }

  /** Starts the room's table, or puts the party into its queue. Host only, once the other members are ready. */
  async start(): Promise<void> {
    const correspondence = this.#acceptsMatch();
    await this.#leaveFinished();
    await checked("start", (explain) => this.core.room("start", { correspondence }, explain));
  }

  /** Removes a member from the room for good. Host only. */
  kick(player: bigint): Promise<void> {
    return checked("kick", (explain) => this.core.room("kick", { player }, explain));
  }

  /** Leaves the room or party, but not its running table. */
  leaveRoom(): Promise<void> {
    return checked("leaveRoom", (explain) => this.core.room("leave", {}, explain));
  }

  /** Sends up to 200 characters to the player's table, or without one to the room. Returns the message as the others get it. */
  async say(text: string, place: "table" | "room" = this.table ? "table" : "room"): Promise<ChatMessage> {
    const table = this.#chatTable(place);
    const message = messageOf(await say(this.core, `${place}.talk`, text, table?.id), place, table);
    for (const report of [...this.#chatListeners]) report(message);
    return message;
  }

  /** Returns the last messages of the player's table or room, oldest first. */
  async chatHistory(place: "table" | "room" = this.table ? "table" : "room"): Promise<ChatMessage[]> {
    const table = this.#chatTable(place);
    return (await talk(this.core, `${place}.talk`, {}, table?.id)).lines.map((line) => messageOf(line, place, table));
  }

  #chatTable(place: "table" | "room"): TableState | undefined {
    if (place === "table" && !this.table) throw new Refused(Code.NOT_SEATED, "the player is at no table");
    return place === "table" ? this.table : undefined;
  }

  /** Lists the player's friends, and the requests that wait for the player's answer. */
  async friends(): Promise<Friend[]> {
    const { friends } = await explained("listing the friends", this.core.ask("friend.list", FriendsRequestSchema, {}, FriendsReplySchema));
    return friends.flatMap((friend) => friendOf(friend) ?? []);
  }

  /** Sends a friend request, or accepts that player's. Success does not mean that the player exists. */
  async addFriend(player: bigint | string): Promise<void> {
    await explained("addFriend", this.core.ask("friend.ask", AskFriendRequestSchema, { player: idOf("player", player) }, AskFriendReplySchema));
  }

  /** Like addFriend, for the name of an account. It resolves before the request is stored. */
  async addFriendByName(name: string): Promise<void> {
    if (typeof name !== "string" || name === "") throw new Refused(Code.NOT_SENT, "an account's name must be a non-empty string");
    await explained("addFriendByName", this.core.ask("friend.ask", AskFriendRequestSchema, { name }, AskFriendReplySchema));
  }

  /** Ends a friendship, or withdraws or declines a request. The other player is not notified. */
  async removeFriend(player: bigint | string): Promise<void> {
    await explained("removeFriend", this.core.ask("friend.drop", DropFriendRequestSchema, { player: idOf("player", player) }, DropFriendReplySchema));
  }

  /** Sends the code of the player's room to a friend, and resolves to whether the friend was connected to receive it. */
  async inviteFriend(player: bigint | string): Promise<boolean> {
    const request = { player: idOf("player", player), room: this.core.state.room?.code };
    if (!request.room) throw new Refused(Code.NO_ROOM, "the player is in no room");
    return (await explained("inviteFriend", this.core.ask("friend.invite", InviteRequestSchema, request, InviteReplySchema))).there;
  }

  /** Blocks messages, requests and challenges in both directions. The other player is not told. */
  block(player: bigint | string): Promise<void> {
    return this.#block(player, false);
  }

  unblock(player: bigint | string): Promise<void> {
    return this.#block(player, true);
  }

  async #block(player: bigint | string, undo: boolean): Promise<void> {
    const id = idOf("player", player);
    await explained(undo ? "unblock" : "block", this.core.ask("chat.block", BlockRequestSchema, { player: id, undo }, BlockReplySchema));
    Spectator.noteBlock(this.core, id, !undo);
  }

  /** Lists the players whom this one has blocked. */
  async blocked(): Promise<{ player: bigint; name: string }[]> {
    const { players } = await explained("blocked", this.core.ask("chat.blocked", BlockedRequestSchema, {}, BlockedReplySchema));
    return players.map(({ player, name }) => ({ player, name }));
  }

  /** Starts spectating a table, and stops spectating any other. */
  async watch(table: bigint | string): Promise<Spectator<View>> {
    return Spectator.open<View>(this.core, idOf("table", table));
  }

  async leaderboard(query: LeaderboardQuery = {}): Promise<Leaderboard> {
    const { lines, own, players, modes, partial } = await explained("reading the leaderboard", this.core.board(query));
    const line = ({ place, player, name, value }: BoardLine) => ({ place: Number(place), player, name, value: Number(value) });
    return { lines: lines.map(line), ...(own && { own: line(own) }), players: Number(players), modes, partial };
  }

  /** Returns the player's inventory in a game. */
  async inventory<Inventory = unknown>(game: string): Promise<Inventory> {
    return JSON.parse((await explained("reading the inventory", this.core.ask("inventory.get", InventoryRequestSchema, { game }, InventoryReplySchema))).json);
  }

  /**
   * Sends a request, such as a purchase, to the game's change function, and returns the new inventory. The game's rejection has the code
   * APP_REFUSED. The request takes effect at most once. After OUTCOME_UNKNOWN, repeat it with the same idempotencyKey until it succeeds
   * or is rejected.
   */
  async changeInventory<Inventory = unknown>(game: string, request: unknown, options?: { idempotencyKey?: string }): Promise<Inventory> {
    const idempotencyKey = options?.idempotencyKey ?? crypto.getRandomValues(new BigUint64Array(1)).join();
    const asked = this.core.ask("inventory.change", InventoryChangeRequestSchema, { game, json: JSON.stringify(request), idempotencyKey }, InventoryReplySchema);
    return JSON.parse((await explained("changing the inventory", asked)).json);
  }

  /** Calls the custom RPC app.NAME. It is sent once: after OUTCOME_UNKNOWN the handler may have run, so retry only with the same idempotencyKey. */
  app<Reply = unknown>(name: string, argument?: unknown, options?: { idempotencyKey?: string }): Promise<Reply> {
    return this.core.app(name, argument, options) as Promise<Reply>;
  }

  /** Closes the connection. Open calls throw, with OUTCOME_UNKNOWN if they may have taken effect. */
  close(): void {
    this.#closed = true;
    this.core.close();
  }
}

function queueOf({ name, stakes, hands, untimed, modes, turnMs, rated, ratedChallenges }: QueueInfo): Queue {
  return {
    name, stakes, hands, untimed, ...(turnMs > 0 && { turnMs }), ...(rated && { rated }), ...(ratedChallenges && { ratedChallenges }),
    modes: modes.map(({ name, game, minSeats, seats, waiting, playing, openSeats, openEnded, ratingMode }) => ({
      name, game, minSeats: minSeats || seats, maxSeats: seats, waiting, playing, ...(openSeats && { openSeats }), ...(openEnded && { openEnded }),
      ...(ratingMode && { ratingMode }),
    })),
  };
}

function queueStageOf({ joining, ticket, bound, table, match }: ClientState): QueueStage | undefined {
  if (joining) return "joining";
  if (ticket) return "waiting";
  return bound !== 0n && !table && match === undefined ? "matched" : undefined;
}

function capacityWaitOf({ ticket }: ClientState): CapacityWait | undefined {
  return ticket?.progress?.full ? { place: ticket.progress.place } : undefined;
}

const awaitsInventory = ({ ticket }: ClientState): boolean => !!ticket?.progress?.unsettled;

function autoPlays({ table }: ClientState): boolean {
  const seat = table?.seats[table.seat];
  const gone = table?.ended || table?.released || seat?.resigned || seat?.left;
  return !gone && !!seat?.autoPlay;
}

const standbyOf = ({ standby }: ClientState): Standby | undefined => standby && { reason: standby.reason, turns: standby.turns };

/** For each event that follows from a notice: its argument, or nothing for another notice. */
const noticed = {
  match: (told: Told) => told.case === "matchChanged" && noticeOf(told.value),
  matchNews: (told: Told) => told.case === "matchNews" && newsOf(told.value),
  challenge: (told: Told) => told.case === "challengeChanged" && challengeNoticeOf(told.value),
  friend: (told: Told) => told.case === "friend" && friendOf(told.value),
  invited: (told: Told) => told.case === "invited" && invitationOf(told.value),
  result: (told: Told) => told.case === "roundResult" && lateResultOf(told.value),
  rematch: ({ case: kind, value }: Told) => kind === "rematchOffered" && { table: value.table, player: value.by?.player ?? 0n, name: value.by?.name ?? "" },
};

/** For each event about signals: the listener's arguments, or false for other news. */
const signaled = {
  signal: (news: SignalNews) => news.kind === "signal" && [news.value, news.seat, news.kept],
  signalsCleared: (news: SignalNews) => news.kind === "cleared" && [news.seat],
  signalsDropped: (news: SignalNews) => news.kind === "dropped" && [news.reason, news.count],
};

/** The events whose listeners also get undefined. */
const mayBeAbsent: readonly string[] = ["prompt", "turn", "room", "leftRoom", "table", "draw", "queue", "capacityWait", "inventoryWait", "autoPlay", "standby", "maintenance"];

/** For each other event: a key that changes when it must be reported, then the listener's arguments. */
const read: Record<Exclude<keyof Events<unknown, unknown>, "chat" | "announcement" | keyof typeof noticed | keyof typeof signaled>, (state: ClientState) => unknown[]> = {
  view: ({ table }) => [table?.view, table?.view, table],
  prompt: ({ table }) => {
    const q = table?.question;
    return q && !table.paused ? [`${table.id}/${q.number}`, { view: table.view, moves: q.moves, deadline: q.reserveUntil, ...(q.optional && { optional: true }) }] : [];
  },
  turn: ({ table }) => (table?.paused ? [] : [table?.turn, table?.turn]),
  table: ({ table }) => [table, table],
  draw: ({ table }) => (table && mayAcceptDraw(table) ? [`${table.id}/${table.drawOffer![0]}`, table.drawOffer] : []),
  end: ({ table }) => (table?.ended || table?.released ? [table.id, resultOf(table)] : []),
  lost: ({ lost }) => (lost ? [lost, lost] : []),
  room: (state) => [state.room, roomOf(state)],
  leftRoom: ({ leftRoom }) => (leftRoom ? [`${leftRoom.revision}/${leftRoom.code}`, leftRoomOf(leftRoom)] : []),
  missedResult: ({ missedResult }) => (missedResult ? [missedResult.table, lateResultOf(missedResult)] : []),
  queue: (state) => [queueStageOf(state), queueStageOf(state)],
  capacityWait: (state) => [capacityWaitOf(state)?.place, capacityWaitOf(state)],
  inventoryWait: (state) => [awaitsInventory(state) || undefined, awaitsInventory(state)],
  autoPlay: (state) => [autoPlays(state) || undefined, autoPlays(state)],
  maintenance: ({ maintenance }) => [maintenance, maintenance],
  unqueued: ({ unqueued }) => (unqueued?.code ? [unqueued.code, unqueued.code] : []),
  standby: (state) => (state.standby ? [`${state.standby.reason}/${state.standby.turns}`, standbyOf(state)] : []),
  connection: ({ connection }) => [connection.stage, connection],
};
