// The entry point of the npm package. README.md describes its use.

import { Refused } from "../src/engine/outcome";
import { mayAbort, mayAcceptDraw, mayLeave, mayOfferDraw } from "../src/model/offers";
import { timeLeft } from "../src/model/time";
import { openClient, type Options } from "../src/net/client";
import { webSocket } from "../src/net/websocket";
import { browserTab } from "../src/page/tab";
import { Code } from "../src/proto/wire";
import { GameClient } from "./game";
import { logIn } from "./login";

export { Code, GameClient, mayAbort, mayAcceptDraw, mayLeave, mayOfferDraw, openClient, Refused, timeLeft, webSocket };
export * as protocol from "./protocol";
export type { Announcement } from "./announcements";
export type { Challenge, ChallengeNotice, ChallengeRequest } from "./challenges";
export type { ChatMessage } from "./chat";
export type { Friend, Invitation } from "./friends";
export type { CapacityWait, Events, Leaderboard, LeaderboardQuery, Prompt, Queue, QueueStage, Standby } from "./game";
export type { Match, MatchList, MatchNews, MatchNotice, MatchTicket } from "./matches";
export type { LateResult, Result, Standing } from "./result";
export type { LeftRoom, ListedRoom, Room, RoomList, RoomMember, RoomQuery, RoomSettings } from "./room";
export type { Spectator, SpectatorEvents } from "./spectator";
export type { DropReason, SignalNews } from "../src/net/signals";
export type { Bystander, Ending, PreviousHand, Seat, SeatClock, SeatResult, TableState, Turn } from "../src/model/state";
export type { Client, ClientState, Connection, MatchWish, Options, Player, Told, Wish } from "../src/net/client";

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
export async function connect<View = unknown, Move = unknown>(url: string, options: ConnectOptions = {}): Promise<GameClient<View, Move>> {
  if (!/^(http|ws)s?:\/\//.test(url)) throw new TypeError(`"${url}" is not a gateway URL such as http://127.0.0.1:7700`);
  url = new URL(url.replace(/^ws/, "http")).origin;
  const { token, idToken, name = "", password, timeout, program = "teahouse-client" } = options;
  const inPage = typeof location !== "undefined";
  const cookie = options.cookie ?? (inPage && !token);
  const Socket = options.WebSocket ?? WebSocket;
  const open = webSocket(`${url.replace(/^http/, "ws")}/ws`, (u, protocol) => new Socket(u, protocol) as never);
  let lastFailure = "";
  const socket: Options["socket"] = cookie ? undefined : (ears) => open({
    ...ears,
    closed: (why) => {
      lastFailure = `: ${(why as Error).message}`;
      ears.closed(why);
    },
  });
  const sharesSession = options.standby && cookie && typeof document !== "undefined";
  const tab = sharesSession ? browserTab(url, options.needsSession) : undefined;
  const core = openClient({ url, program, token, socket, tab, viewDeltas: options.viewDeltas });

  const hint = inPage && location.origin !== url ? `; does the gateway have --origin ${location.origin}?` : "";
  try {
    await logIn(core, { cookie, name, token, idToken, password }, timeout, (ms) => `no login at ${url} within ${ms} ms${lastFailure}${hint}`);
  } catch (err) {
    core.close();
    throw err;
  }
  return new GameClient(core);
}
