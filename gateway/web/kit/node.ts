// The entry point in Node.js, which has no global WebSocket before version 22, and none that can choose an address.

import WebSocket from "ws";
import { connect as connectWith, webSocket as webSocketWith, type ConnectOptions, type GameClient } from "./index";
import { rotatingWebSocket } from "./rotation";

export * from "./index";

export function connect<View = unknown, Move = unknown>(url: string, options: ConnectOptions = {}): Promise<GameClient<View, Move>> {
  const custom = options.WebSocket !== undefined && options.WebSocket !== WebSocket;
  return connectWith(url, custom ? options : { ...options, WebSocket: rotatingWebSocket() });
}

export const webSocket: typeof webSocketWith = (url, make) => {
  const Socket = rotatingWebSocket();
  return webSocketWith(url, make ?? ((address, protocol) => new Socket(address, protocol)));
};
