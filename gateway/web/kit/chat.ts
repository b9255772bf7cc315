// Chat at tables, in rooms and among spectators.

import { Refused } from "../src/engine/outcome";
import type { TableState } from "../src/model/state";
import type { Client } from "../src/net/client";
import { ChatLine_Emote, TalkReplySchema, TalkRequestSchema, type ChatLine, type TalkReply } from "../src/proto/people";
import { Code } from "../src/proto/wire";
import { explained } from "./errors";

export interface ChatMessage {
  id: string;
  /** "match" is for the messages of a correspondence match that do not come through its table. */
  place: "table" | "room" | "spectators" | "match";
  /** With "match": the position in the conversation, for matchChat. */
  number?: bigint;
  player: bigint;
  name: string;
  /** The sender's seat, at a table. */
  seat?: number;
  /** Plain text from another player: never insert it as HTML. Empty for an emote. */
  text: string;
  /** A quick reaction from the built-in client, such as "thanks". */
  emote?: string;
  /** The game's chatTo has let nobody but the sender receive it. */
  unheard?: true;
  /** Unix time in milliseconds. */
  time: number;
}

export function messageOf({ key, number, player, name, text, emote, timeMs, unheard }: ChatLine, place: ChatMessage["place"], table?: TableState): ChatMessage {
  const seat = table?.seats.find((s) => s.player === player)?.seat;
  return {
    id: `${player}-${key || number}`, place, player, name, text, time: Number(timeMs),
    ...(place === "match" && { number }), ...(seat !== undefined && { seat }), ...(emote && { emote: ChatLine_Emote[emote]?.toLowerCase() }),
    ...(unheard && { unheard }),
  };
}

export function talk(core: Client, method: string, request: { text?: string; key?: bigint; seen?: bigint }, table?: bigint): Promise<TalkReply> {
  return explained(method, core.ask(method, TalkRequestSchema, request, TalkReplySchema, table));
}

/** Rejects what the cluster would take for a request to fetch messages. */
export function checkText(text: string): void {
  if (typeof text !== "string" || text === "") throw new Refused(Code.NOT_SENT, "a chat message must be a non-empty string");
}

/** Posts a message once, even if the call is repeated after a reconnect. */
export async function say(core: Client, method: string, text: string, table?: bigint): Promise<ChatLine> {
  checkText(text);
  const seen = method === "table.talk" ? core.seen : undefined;
  return (await talk(core, method, { text, seen, key: crypto.getRandomValues(new BigUint64Array(1))[0] }, table)).line!;
}
