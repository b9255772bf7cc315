import { type Event } from "../proto/mahjong.js";
import type { TableState } from "./state.js";
/** What this seat can prove of a deal. */
export interface Verdict {
    hand: number;
    committed: boolean;
    mixed: boolean;
    tiles: boolean;
    whole: boolean;
    wrong?: "commitment" | "nonce" | "tiles" | "direction" | "draws" | "hands";
}
type Told = Pick<TableState, "id" | "match" | "seat" | "game" | "rules" | "chairs">;
/** Checks the revealed deals of a round against what this seat was told. */
export declare function verify(t: Told & Pick<TableState, "deals" | "revealed">): Promise<Verdict[]>;
/** Whether a hand was played with this wall: each seat must have laid down or shown what the wall has given it, and nothing else. */
export declare function follows(wall: readonly number[], dealer: number, own: number, xueliu: boolean, events: readonly Event[]): Pick<Verdict, "whole" | "wrong">;
/** SHA-256 over the seed, the table's id and the hand's number. */
export declare function commitment(seed: Uint8Array, table: bigint, hand: number): Promise<Uint8Array>;
/** HMAC-SHA256 with the seed as key over the nonces of all seats, each behind its length. */
export declare function mix(seed: Uint8Array, nonces: readonly Uint8Array[]): Promise<Uint8Array>;
/** The wall of 108 tiles in the order in which they are drawn, and the direction of the swap. */
export declare function shuffled(mixed: Uint8Array): {
    wall: number[];
    direction: number;
};
/** The kinds that a seat is dealt: three times four, one, and one more for the dealer. */
export declare function dealt(wall: readonly number[], dealer: number, seat: number): number[];
export {};
