import type { Ctx, Game } from "boardgame.io";
import type { Options, OptionValues, Settings } from "../rules.js";
/** Name and seats default to the game's name, minPlayers and maxPlayers, or else to two seats. */
export interface BoardgameSettings<G, O extends Options> extends Partial<Settings<O>> {
    /** Returns the second argument of the game's setup. Default: the data of the room or backend, else the options if there are any. */
    setupData?(options: OptionValues<O>, seats: number, data?: unknown): unknown;
    /** Returns the scores by seat once ctx.gameover is set, or undefined to leave the match unrated. Default: read from ctx.gameover. */
    result?(final: {
        G: G;
        ctx: Ctx;
    }): number[] | undefined;
    /** The events that boards may send with any arguments, besides those that the game's `events` set to true. */
    events?: string[];
    /**
     * What spectators see of G. "checked", the default, is what playerView returns for a viewer without a seat, unless that holds
     * something which a player does not see. "playerView" trusts what it returns for the playerID null. "empty" is nothing.
     */
    spectatorView?: "checked" | "playerView" | "empty";
    /** Reports whether the match waits for an active player, whose timer then runs. Default: only where ctx shows that it does. */
    mustMove?(position: {
        G: G;
        ctx: Ctx;
        playerID: string;
    }): boolean;
    /** How long a match in which no player must move lasts without a move. The players who have a move in ai.enumerate must then make one, or it ends unrated. Default: 600,000. */
    idleMs?: number;
    /** The size of the log's newest part, which each view includes. With 0 there is no log. Default: 16,384. */
    logBytes?: number;
}
/** Throws for a value that the node does not check. */
export declare function checkSettings({ events, spectatorView, idleMs, logBytes }: BoardgameSettings<never, Options>): void;
/** Returns the name and the seats, and a warning for each that neither the game nor the settings declare. */
export declare function identity(game: Game, settings: Partial<Settings>): {
    name: string;
    minSeats: number;
    maxSeats: number;
    warnings: string[];
};
