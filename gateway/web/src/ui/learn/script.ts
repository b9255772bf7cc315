// The tutorial's hand: what a table has told its player, and where the tutorial stops. tutorial_test.go plays it at a table and writes hand.json.
import { fromBinary } from "@bufbuild/protobuf";
import { BinaryReader } from "@bufbuild/protobuf/wire";
import { read, type Hint } from "../../model/hint";
import type { Answer } from "../../model/state";
import { MoveSchema, type Move } from "../../proto/mahjong";
import { PushSchema, type Push } from "../../proto/wire";
import hand from "./hand.json";
import type { en } from "./en";

/** A moment at which the tutorial waits, for an answer or for the reader. */
export interface Stop {
  text: keyof typeof en;
  after: number; // number of the last event that is told before it
  answer?: Move["answer"];
  hint?: Hint;
}

const [wan, tong, tiao] = [-1, 8, 17]; // plus a rank gives a kind

/** The tiles that each text names. */
export const mentioned: Partial<Record<Stop["text"], number[]>> = {
  swap: [wan + 1, wan + 5, wan + 9],
  swapped: [tong + 3, tong + 4, tong + 7],
  peng: [tong + 9],
  loose: [tiao + 3],
  voidFirst: [wan + 6],
  kong: [tong + 9],
  ready: [tiao + 8],
  waits: [tong + 2, tong + 5],
  hu: [tong + 5],
};

/** Groups of tiles shown beside a text. */
export const examples: Partial<Record<Stop["text"], number[][]>> = {
  suits: [wan, tong, tiao].map((suit) => [suit + 1, suit + 5, suit + 9]),
  goal: [[tong + 1, tong + 2, tong + 3], [tiao + 6, tiao + 6, tiao + 6], [tong + 9, tong + 9]],
  kongs: [[tong + 9, tong + 9, tong + 9, tong + 9]],
};

const bytes = (base64: string) => Uint8Array.from(atob(base64), (c) => c.charCodeAt(0));

export const stops: Stop[] = (hand.lessons as { text: string; after: number; answer?: string; hint?: string }[]).map((l) => ({
  text: l.text as Stop["text"],
  after: l.after,
  answer: l.answer === undefined ? undefined : fromBinary(MoveSchema, bytes(l.answer)).answer,
  hint: l.hint === undefined ? undefined : read(bytes(l.hint)),
}));

export const events: Push[] = [];
const reader = new BinaryReader(bytes(hand.events));
while (reader.pos < reader.len) events.push(fromBinary(PushSchema, reader.bytes()));

/** fits tells whether an answer is the one that the tutorial asks for. */
export function fits(given: Answer, wanted: Move["answer"] | undefined): boolean {
  if (given.case === "swap" && wanted?.case === "swap") {
    const sorted = (tiles: readonly number[] = []) => [...tiles].sort((a, b) => a - b).join();
    return sorted(given.value?.tiles) === sorted(wanted.value.tiles);
  }
  return given.case === wanted?.case && given.value === wanted?.value;
}
