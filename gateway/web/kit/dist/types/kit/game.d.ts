import { Refused } from "../src/engine/outcome.js";
import type { TableState, Turn } from "../src/model/state.js";
import type { Client, Connection, MatchWish, Player, Wish } from "../src/net/client.js";
import type { DropReason } from "../src/net/signals.js";
import { Code, type QueueInfo } from "../src/proto/wire.js";
import { type Announcement } from "./announcements.js";
import { type Challenge, type ChallengeNotice, type ChallengeRequest } from "./challenges.js";
import { type ChatMessage } from "./chat.js";
import { type Friend, type Invitation } from "./friends.js";
import { type Match, type MatchList, type MatchNews, type MatchNotice } from "./matches.js";
import { type LateResult, type Result } from "./result.js";
import { type LeftRoom, type ListedRoom, type Room, type RoomList, type RoomQuery, type RoomSettings } from "./room.js";
import { Spectator } from "./spectator.js";
export type { Result, Standing } from "./result.js";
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
        name: string;
        game: string;
        minSeats: number;
        maxSeats: number;
        waiting: number;
        playing: number;
        openSeats?: boolean;
        openEnded?: boolean;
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
    lines: {
        place: number;
        player: bigint;
        name: string;
        value: number;
    }[];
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
    rematch: (offer: {
        table: bigint;
        player: bigint;
        name: string;
    }) => void;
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
export declare class GameClient<View = unknown, Move = unknown> {
    #private;
    readonly core: Client & {
        readonly token: string;
    };
    /** `core` is the full client, with accounts, the complete state, and `ask` for any other method. */
    constructor(core: Client & {
        readonly token: string;
    });
    get player(): Player | undefined;
    /** The table at which the player sits. */
    get table(): TableState | undefined;
    /** Why the player lost the chair at an open table before this login, until the next join. The reasons are those of `Result.unseated`. */
    get unseated(): {
        table: bigint;
        reason: string;
    } | undefined;
    /** The player's removal from a room while disconnected, until the next room or table. */
    get leftRoom(): LeftRoom | undefined;
    /** The result of the last live round, if it ended while the player was away and this client has not reported it; until the next table. */
    get missedResult(): LateResult | undefined;
    /** The player's room or party. */
    get room(): Room | undefined;
    get queueStage(): QueueStage | undefined;
    /** Set while the ticket of a queue, room or rematch waits because the servers are full. `queueStage` is then "waiting". */
    get capacityWait(): CapacityWait | undefined;
    /** Whether the ticket waits because a match, or a table that one of its players has left, holds that player's inventory. */
    get inventoryWait(): boolean;
    /** Whether auto-play moves for the player, as it does after timeouts or a disconnection. */
    get autoPlay(): boolean;
    /**
     * Set while another tab or device holds the session; it needs the option `standby`. The client then has no table, ticket or room. It still
     * lists matches, queues and leaderboards and reports `match` events. Other calls first try to get the session, and else throw SUPERSEDED.
     */
    get standby(): Standby | undefined;
    /** Takes the session, with its live seat, from another tab or device. Call it only when the player asks. */
    takeOver(): void;
    /** The id of the table that this client has last resigned from, or 0. */
    get resignedFrom(): bigint;
    /** Pass it to connect to continue as the same player. It is a secret, and empty with a cookie login. */
    get token(): string;
    /** Adds a listener and returns the function that removes it. A current view, prompt, turn, result or room is reported at once. */
    on<Name extends keyof Events<View, Move>>(name: Name, listener: Events<View, Move>[Name]): () => void;
    /** Lists the queues for live tables. */
    queues(): Promise<Queue[]>;
    /** Lists the queues for correspondence matches. */
    matchQueues(): Promise<Queue[]>;
    /** Lists the player's correspondence matches, unseen results, tickets and challenges. */
    matches(): Promise<MatchList>;
    /** Lists a page of finished matches, seen or not, from the newest. `before` is the id of the last one on the previous page. */
    finishedMatches(before?: bigint | string): Promise<Match[]>;
    /** Enters a correspondence queue and returns the ticket. It waits there also while the player is offline. */
    joinMatch(queue: string | MatchWish): Promise<bigint>;
    /** Withdraws a ticket. NO_TICKET means that it has matched or ended. */
    cancelMatch(ticket: bigint | string): Promise<void>;
    /** Challenges players to a correspondence match, or creates a link. The match starts when the last of them accepts. */
    sendChallenge(request: ChallengeRequest): Promise<Challenge>;
    /** Challenges the players of a finished match. If one of them has already done so, it accepts that challenge. */
    challengeRematch(match: bigint | string): Promise<Challenge>;
    /** Returns a challenge by its id or link. */
    showChallenge(which: bigint | string | {
        link: string;
    }): Promise<Challenge>;
    /** Takes a seat in a challenge. The last seat starts the match. */
    acceptChallenge(which: bigint | string | {
        link: string;
    }): Promise<Challenge>;
    /** Ends a challenge that names the player, or gives back a seat that was taken with the link. The state "started" means that it came too late. */
    declineChallenge(id: bigint | string): Promise<Challenge>;
    /** Ends the player's own challenge. The state "started" means that it came too late. */
    withdrawChallenge(id: bigint | string): Promise<Challenge>;
    /** Removes a challenge from `endedChallenges`. */
    dismissChallenge(id: bigint | string): Promise<void>;
    /** Sends up to 200 characters to a match that is open or finished. The message is stored with the match. */
    sayInMatch(match: bigint | string, text: string): Promise<ChatMessage>;
    /** Returns a match's messages, oldest first, and marks them as read. `after` is the number of the last one that the program has. */
    matchChat(match: bigint | string, after?: bigint): Promise<ChatMessage[]>;
    /**
     * Makes a match the client's table, so that the events, move and resign apply to it. A finished match reports its final view and `end`.
     * The client first leaves a table whose round is over, and closes any other match.
     */
    openMatch(id: bigint | string): Promise<TableState>;
    /** Closes the open match without resigning. The client returns to the player's live table, if there is one. */
    closeMatch(): void;
    /** Removes a finished match from the list without opening it. */
    dismissMatch(id: bigint | string): Promise<void>;
    /**
     * Joins a queue, after leaving a table whose round is over or a finished seat. The client attaches to the next table by itself. A player who is
     * still playing the queue's game, as after a page reload, returns to that table. At another game it throws AT_TABLE.
     */
    join(queue: string | Wish): Promise<void>;
    /** Whether a call of `join` is unanswered. In a crowd, it can wait many seconds for admission. */
    get joining(): boolean;
    /** Leaves the queue, in a party with the whole party. A `join` that has no ticket yet throws NO_TICKET. */
    cancel(): Promise<void>;
    /**
     * Answers the open prompt. The move is resent until its outcome is known, and is applied at most once.
     * Returns false if the prompt has closed first, also through an earlier move. After an illegal move, which throws, the prompt stays open.
     */
    move(move: Move): Promise<boolean>;
    /**
     * Sends a JSON value to the seats that the game's signalTo names. There is no reply, and it arrives at most once. With `keep`, a client
     * that attaches later in the hand gets it too. Returns false while the table is not attached or the connection is congested, and if the
     * gateway has no signals. Throws if the value is not JSON or too long.
     */
    signal(value: unknown, options?: {
        keep?: boolean;
    }): boolean;
    /** Voids the player's kept signals. Returns what `signal` does. */
    clearSignals(): boolean;
    /** Stops auto-play, or starts it. A table without auto-play throws NOT_OFFERED. */
    setAutoPlay(on: boolean): Promise<void>;
    /** Gives up the round and leaves the table, without an `end` event. The result of a correspondence match follows in matches(). */
    resign(): Promise<void>;
    /** Offers to end the hand with equal scores, or accepts an open offer. Like the next five, it affects no clock or prompt, and throws NOT_OFFERED if it is not possible now. */
    offerDraw(): Promise<void>;
    acceptDraw(): Promise<void>;
    /** Declines the open offer, or withdraws the player's own. */
    declineDraw(): Promise<void>;
    /** Voids the round before the player's first move. */
    abort(): Promise<void>;
    /** Keeps the player's chair at an open table, but skips the next hands. */
    sitOut(): Promise<void>;
    sitIn(): Promise<void>;
    /** Takes the offer in `table.moveOffered`: gives up the chair and its total. The client attaches to the next table by itself. */
    changeTable(): Promise<void>;
    /**
     * Leaves a table whose round is over; a correspondence match then disappears from matches(). It also leaves an open table, or a
     * finished seat, whose place follows as a `result` event.
     */
    leave(): Promise<void>;
    /** Opens a private room with the player as its host. Other players need its code. */
    createRoom(settings: RoomSettings): Promise<Room>;
    /** Opens a party: a room whose members join a queue together when its host starts. */
    createParty(queue: string | Wish): Promise<Room>;
    /** Adds the room to listRooms, or removes it, which renews its code. Host only. */
    publishRoom(listed?: boolean): Promise<Room>;
    /** Lists a page of the published rooms that have a free seat and a connected host. It throws UNKNOWN_METHOD or LEVEL_LOW if the cluster has no list. */
    listRooms(query?: RoomQuery): Promise<RoomList>;
    /** Joins the room or party with this code, or a room from listRooms. If the latter is no longer open, it throws ROOM_FULL or ROOM_GONE. */
    joinRoom(room: string | number | ListedRoom): Promise<Room>;
    /**
     * Joins the room in which the players of the last table meet again, and leaves that table. The first caller becomes its host.
     * Members of a room stay in it. As in any room, the others then call ready and the host calls start.
     */
    rematch(): Promise<Room>;
    /** Returns to the room's running open table, after leaving it or finding it full. */
    takeSeat(): Promise<void>;
    /** Replaces all settings of the room, including its data, and withdraws the members' readiness. Host only. */
    changeRoom(settings: RoomSettings | Wish): Promise<Room>;
    /** Reserves a seat at the room's next table, counted from 0. Without an argument the player takes any free seat. */
    chooseSeat(seat?: number): Promise<void>;
    /** Accepts the room's current settings, after leaving a table whose round is over. */
    ready(ready?: boolean): Promise<void>;
    /** Starts the room's table, or puts the party into its queue. Host only, once the other members are ready. */
    start(): Promise<void>;
    /** Removes a member from the room for good. Host only. */
    kick(player: bigint): Promise<void>;
    /** Leaves the room or party, but not its running table. */
    leaveRoom(): Promise<void>;
    /** Sends up to 200 characters to the player's table, or without one to the room. Returns the message as the others get it. */
    say(text: string, place?: "table" | "room"): Promise<ChatMessage>;
    /** Returns the last messages of the player's table or room, oldest first. */
    chatHistory(place?: "table" | "room"): Promise<ChatMessage[]>;
    /** Lists the player's friends, and the requests that wait for the player's answer. */
    friends(): Promise<Friend[]>;
    /** Sends a friend request, or accepts that player's. Success does not mean that the player exists. */
    addFriend(player: bigint | string): Promise<void>;
    /** Like addFriend, for the name of an account. It resolves before the request is stored. */
    addFriendByName(name: string): Promise<void>;
    /** Ends a friendship, or withdraws or declines a request. The other player is not notified. */
    removeFriend(player: bigint | string): Promise<void>;
    /** Sends the code of the player's room to a friend, and resolves to whether the friend was connected to receive it. */
    inviteFriend(player: bigint | string): Promise<boolean>;
    /** Blocks messages, requests and challenges in both directions. The other player is not told. */
    block(player: bigint | string): Promise<void>;
    unblock(player: bigint | string): Promise<void>;
    /** Lists the players whom this one has blocked. */
    blocked(): Promise<{
        player: bigint;
        name: string;
    }[]>;
    /** Starts spectating a table, and stops spectating any other. */
    watch(table: bigint | string): Promise<Spectator<View>>;
    leaderboard(query?: LeaderboardQuery): Promise<Leaderboard>;
    /** Returns the player's inventory in a game. */
    inventory<Inventory = unknown>(game: string): Promise<Inventory>;
    /**
     * Sends a request, such as a purchase, to the game's change function, and returns the new inventory. The game's rejection has the code
     * APP_REFUSED. The request takes effect at most once. After OUTCOME_UNKNOWN, repeat it with the same idempotencyKey until it succeeds
     * or is rejected.
     */
    changeInventory<Inventory = unknown>(game: string, request: unknown, options?: {
        idempotencyKey?: string;
    }): Promise<Inventory>;
    /** Calls the custom RPC app.NAME. It is sent once: after OUTCOME_UNKNOWN the handler may have run, so retry only with the same idempotencyKey. */
    app<Reply = unknown>(name: string, argument?: unknown, options?: {
        idempotencyKey?: string;
    }): Promise<Reply>;
    /** Closes the connection. Open calls throw, with OUTCOME_UNKNOWN if they may have taken effect. */
    close(): void;
}
