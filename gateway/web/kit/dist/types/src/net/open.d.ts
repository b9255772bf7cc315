import { type Known } from "./api.js";
import type { Client } from "./client.js";
import type { Ears, Socket } from "./line.js";
import { type Tab } from "./standby.js";
export interface Options {
    url: string;
    program?: string;
    viewDeltas?: boolean;
    /**
     * Opens sockets that know nothing of the player, for programs that are no web page: then he is who `token` says, or a new
     * guest, and `client.token` is what to keep. Without it, the page's cookie says who he is.
     */
    socket?: (ears: Ears) => Socket;
    token?: string;
    known?: Promise<Known>;
    tab?: Tab;
}
/** Makes a client. It does nothing until it is asked to resume, or for a guest. */
export declare function openClient(options: Options): Client & {
    readonly token: string;
};
/** The explanation in an error, without the call's name and the code that precede it. */
export declare function detailOf(err: unknown): string | undefined;
