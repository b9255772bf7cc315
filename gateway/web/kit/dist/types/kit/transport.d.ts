import type { Transport } from "boardgame.io/internal";
import type { GameClient } from "./game.js";
/** ctx.gameover of a match that the game's rules did not end. */
export interface Gameover {
    reason: "timeout" | "resignation" | "voided" | "idle" | "played";
    /** Set if there is exactly one. */
    winner?: string;
    winners: string[];
    /** Set if there is no winner. */
    draw?: true;
}
export interface TeahouseOptions {
    /** Gets rejected actions and chat messages, and the reason why a match cannot be shown. Default: console.error. */
    onError?(err: Error): void;
    /** Converts a Gameover to the shape that the board expects from the game's endIf. */
    gameover?(over: Gameover): unknown;
}
/** The props of boardgame.io's Client for a seat. */
export interface Match {
    matchID: string;
    playerID: string;
}
type TransportOptions = ConstructorParameters<typeof Transport>[0];
/** Returns the `multiplayer` option of boardgame.io's Client. Without a playerID, the Client spectates its matchID. */
export declare function Teahouse(client: GameClient, options?: TeahouseOptions): (options: TransportOptions) => Transport;
/** Calls the listener for each seat that the player gets, including the current one. Returns the function that removes it. */
export declare function onMatch(client: GameClient, listener: (match: Match) => void): () => void;
export {};
