// What a launcher can tell the adapter, and what the adapter assumes otherwise.

import type { Ctx, Game } from "boardgame.io";
import type { Options, OptionValues, Settings } from "../rules";

/** Name and seats default to the game's name, minPlayers and maxPlayers, or else to two seats. */
export interface BoardgameSettings<G, O extends Options> extends Partial<Settings<O>> {
  /** Returns the second argument of the game's setup. Default: the data of the room or backend, else the options if there are any. */
  setupData?(options: OptionValues<O>, seats: number, data?: unknown): unknown;
  /** Returns the scores by seat once ctx.gameover is set, or undefined to leave the match unrated. Default: read from ctx.gameover. */
  result?(final: { G: G; ctx: Ctx }): number[] | undefined;
  /** The events that boards may send with any arguments, besides those that the game's `events` set to true. */
  events?: string[];
  /**
   * What spectators see of G. "checked", the default, is what playerView returns for a viewer without a seat, unless that holds
   * something which a player does not see. "playerView" trusts what it returns for the playerID null. "empty" is nothing.
   */
  spectatorView?: "checked" | "playerView" | "empty";
  /** Reports whether the match waits for an active player, whose timer then runs. Default: only where ctx shows that it does. */
  mustMove?(position: { G: G; ctx: Ctx; playerID: string }): boolean;
  /** How long a match in which no player must move lasts without a move. The players who have a move in ai.enumerate must then make one, or it ends unrated. Default: 600,000. */
  idleMs?: number;
  /** The size of the log's newest part, which each view includes. With 0 there is no log. Default: 16,384. */
  logBytes?: number;
}

const MAX_SEATS = 16;
const EVENTS = ["endTurn", "pass", "endPhase", "setPhase", "endStage", "setStage", "setActivePlayers", "endGame"];

/** Throws for a value that the node does not check. */
export function checkSettings({ events = [], spectatorView = "checked", idleMs = 1, logBytes = 0 }: BoardgameSettings<never, Options>): void {
  if (!Array.isArray(events) || !events.every((event) => EVENTS.includes(event))) throw new TypeError(`events must be an array of ${EVENTS.join(", ")}`);
  if (!["checked", "playerView", "empty"].includes(spectatorView)) throw new TypeError('spectatorView must be "checked", "playerView" or "empty"');
  if (!Number.isSafeInteger(idleMs) || idleMs < 1) throw new TypeError("idleMs must be a positive whole number");
  if (!Number.isSafeInteger(logBytes) || logBytes < 0) throw new TypeError("logBytes must be a whole number from 0");
}

/** Returns the name and the seats, and a warning for each that neither the game nor the settings declare. */
export function identity(game: Game, settings: Partial<Settings>): { name: string; minSeats: number; maxSeats: number; warnings: string[] } {
  const [name, least, most] = [settings.name ?? game.name, settings.minSeats ?? game.minPlayers, settings.maxSeats ?? game.maxPlayers];
  const minSeats = least ?? Math.min(2, most ?? 2);
  const maxSeats = settings.maxSeats ?? Math.min(MAX_SEATS, most ?? minSeats);
  const warnings: string[] = [];
  if (name === undefined) warnings.push('the game has no name, so it is called "default"; set name in the launcher');
  if (least === undefined || most !== maxSeats) {
    const why = most !== undefined && most > MAX_SEATS ? `a table has at most ${MAX_SEATS} seats`
      : `the game declares no ${[least === undefined && "minPlayers", most === undefined && "maxPlayers"].filter(Boolean).join(" and no ")}`;
    warnings.push(`${why}, so it gets ${minSeats === maxSeats ? minSeats : `${minSeats} to ${maxSeats}`} seats; set minSeats and maxSeats in the launcher`);
  }
  return { name: name ?? "default", minSeats, maxSeats, warnings };
}
