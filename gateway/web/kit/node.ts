// The entry point in Node.js, which has no global WebSocket before version 22.

import WebSocket from "ws";
import { connect as connectWith, type ConnectOptions, type GameClient } from "./index";

export * from "./index";

export function connect<View = unknown, Move = unknown>(url: string, options: ConnectOptions = {}): Promise<GameClient<View, Move>> {
  return connectWith(url, { WebSocket, ...options });
}
