import type { Client } from "../src/net/client.js";
/** An operator's message to all players. Show it as plain text. */
export interface Announcement {
    id: bigint;
    /** In English, or in Chinese if the operator has written only that. */
    en: string;
    /** In Chinese, or in English if the operator has written only that. */
    zh: string;
}
/** Reports each announcement once: a new one at once, and those for players who log in after each login. Returns the function that stops it. */
export declare function followAnnouncements(core: Client, listener: (announcement: Announcement) => void): () => void;
