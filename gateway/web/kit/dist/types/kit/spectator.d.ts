import { Refused } from "../src/engine/outcome.js";
import type { TableState } from "../src/model/state.js";
import type { Client } from "../src/net/client.js";
import { type ChatMessage } from "./chat.js";
import { type Result } from "./result.js";
export interface SpectatorEvents<View> {
    /** The public view has changed. */
    view: (view: View, table: TableState) => void;
    /** Anything about the table has changed. */
    table: (table: TableState) => void;
    end: (result: Result<View>) => void;
    /** A message among the spectators, including the own, unless the player has blocked its sender. */
    chat: (message: ChatMessage) => void;
    /** A seat has sent a public signal. A new listener first gets the hand's kept signals so far. Validate the value. */
    signal: (value: unknown, seat: number, kept: boolean) => void;
    /** The seat's kept signals are void: its player has cleared them, or another hand is shown. */
    signalsCleared: (seat: number) => void;
    /** The table cannot be watched any longer, and no event follows. */
    error: (err: Refused) => void;
}
/** A watched table, from GameClient.watch. It continues across reconnects and failovers. */
export declare class Spectator<View = unknown> {
    #private;
    readonly id: bigint;
    private constructor();
    static open<View>(core: Client, id: bigint): Promise<Spectator<View>>;
    /** @internal Applies a change of the player's blocks to the table that is being watched. */
    static noteBlock(core: Client, player: bigint, blocked: boolean): void;
    /** Undefined until the delay has passed for the table's start. */
    get table(): TableState | undefined;
    /** How far the spectator may lag behind the players. */
    get delayMs(): number;
    /** Adds a listener and returns the function that removes it. A current view, table or result is reported at once. */
    on<Name extends keyof SpectatorEvents<View>>(name: Name, listener: SpectatorEvents<View>[Name]): () => void;
    /** Sends up to 200 characters to the other spectators. The players do not get them. */
    say(text: string): Promise<ChatMessage>;
    close(): void;
}
