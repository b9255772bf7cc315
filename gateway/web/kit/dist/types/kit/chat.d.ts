import type { TableState } from "../src/model/state.js";
import type { Client } from "../src/net/client.js";
import { type ChatLine, type TalkReply } from "../src/proto/people.js";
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
export declare function messageOf({ key, number, player, name, text, emote, timeMs, unheard }: ChatLine, place: ChatMessage["place"], table?: TableState): ChatMessage;
export declare function talk(core: Client, method: string, request: {
    text?: string;
    key?: bigint;
    seen?: bigint;
}, table?: bigint): Promise<TalkReply>;
/** Rejects what the cluster would take for a request to fetch messages. */
export declare function checkText(text: string): void;
/** Posts a message once, even if the call is repeated after a reconnect. */
export declare function say(core: Client, method: string, text: string, table?: bigint): Promise<ChatLine>;
