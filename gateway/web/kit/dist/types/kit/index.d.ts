import { Refused } from "../src/engine/outcome.js";
import { mayAbort, mayAcceptDraw, mayLeave, mayOfferDraw } from "../src/model/offers.js";
import { timeLeft } from "../src/model/time.js";
import { openClient } from "../src/net/client.js";
import { webSocket } from "../src/net/websocket.js";
import { Code } from "../src/proto/wire.js";
import { GameClient } from "./game.js";
export { Code, GameClient, mayAbort, mayAcceptDraw, mayLeave, mayOfferDraw, openClient, Refused, timeLeft, webSocket };
export * as protocol from "./protocol.js";
export type { Announcement } from "./announcements.js";
export type { Challenge, ChallengeNotice, ChallengeRequest } from "./challenges.js";
export type { ChatMessage } from "./chat.js";
export type { Friend, Invitation } from "./friends.js";
export type { CapacityWait, Events, Leaderboard, LeaderboardQuery, Prompt, Queue, QueueStage, Standby } from "./game.js";
export type { Match, MatchList, MatchNews, MatchNotice, MatchTicket } from "./matches.js";
export type { LateResult, Result, Standing } from "./result.js";
export type { LeftRoom, ListedRoom, Room, RoomList, RoomMember, RoomQuery, RoomSettings } from "./room.js";
export type { Spectator, SpectatorEvents } from "./spectator.js";
export type { DropReason, SignalNews } from "../src/net/signals.js";
export type { Bystander, Ending, PreviousHand, Seat, SeatClock, SeatResult, TableState, Turn } from "../src/model/state.js";
export type { Client, ClientState, Connection, MatchWish, Options, Player, Told, Wish } from "../src/net/client.js";
/** How to log in. The first that is given applies: token, idToken, name with password, then a guest. */
export interface ConnectOptions {
    /** GameClient.token of an earlier session. */
    token?: string;
    /** A JWT from the cluster's identity provider. */
    idToken?: string;
    /** The name of the account, or of a new guest. */
    name?: string;
    password?: string;
    /**
     * Keep the login in an HttpOnly cookie, so that a reload continues as the same player. Default: true in a browser unless `token`
     * is given. Set it to false on a page of another site, to which browsers do not give the cookie.
     */
    cookie?: boolean;
    /**
     * Stand by while another tab or device has the player's live seat, instead of taking the session, and resume when the player returns.
     * See GameClient.standby. It has no effect outside a page or without the cookie. Default: false.
     */
    standby?: boolean;
    /** With `standby`: whether the current screen needs the session. One that does not leaves it to any other page. Default: always. */
    needsSession?: () => boolean;
    /** Milliseconds to wait for the first login. Default: 30,000, or 90,000 if a gateway has begun to answer. */
    timeout?: number;
    /** Name and version of your program, for the operator's logs. */
    program?: string;
    /** Receive only the changes of a view where that saves bytes. Events have whole views either way. Default: true. */
    viewDeltas?: boolean;
    /** Default: the global WebSocket, or in Node.js that of the package ws. */
    WebSocket?: new (url: string, protocol: string) => unknown;
}
/** Connects to a gateway, such as http://127.0.0.1:7700, and logs in. Throws Refused if the login fails or times out. */
export declare function connect<View = unknown, Move = unknown>(url: string, options?: ConnectOptions): Promise<GameClient<View, Move>>;
