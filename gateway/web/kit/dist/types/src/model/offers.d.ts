import type { TableState } from "./state.js";
/** Whether the player can offer a draw. None is offered against a bot, or while an offer is open. */
export declare function mayOfferDraw(t: TableState): boolean;
/** Whether an open draw offer waits for this player's answer. */
export declare function mayAcceptDraw(t: TableState): boolean;
export declare function mayAbort(t: TableState): boolean;
/** Whether the player can leave without resigning: after the round, from a finished seat, or from an open table. */
export declare function mayLeave(t: TableState): boolean;
/** Whether a player at an open table skips the next hands. */
export declare function sitsOut(t: TableState, player: bigint): boolean;
