export interface Known {
    id: bigint;
    name: string;
    guest: boolean;
}
/** What an account is asked for, by its path. */
export interface Mine {
    settings: {
        name: string;
        createdUnix: string;
        codes: number;
        external?: boolean;
        devices: {
            id: string;
            name: string;
            sinceUnix: string;
            here: boolean;
        }[];
    };
    name: {
        name: string;
    };
    codes: {
        codes: string[];
    };
    password: object;
    signout: object;
    bots: {
        bots: {
            player: string;
            name: string;
            programs: number;
        }[];
    };
    "bots/make": {
        name: string;
        key: string;
    };
    "bots/drop": object;
    delete: object;
}
export declare class Api {
    private readonly base;
    private timeouts;
    /** base is an origin such as https://teahouse.example. */
    constructor(base: string);
    guest(name: string): Promise<Known>;
    /** live: the player has a live seat or ticket. */
    enter(how: "login" | "register" | "recover" | "oidc", request: object): Promise<{
        player: Known;
        live: boolean;
    }>;
    /** Without a request it only reads. */
    mine<What extends keyof Mine>(what: What, request?: object): Promise<Mine[What]>;
    /** Renews the cookie. Without one it asks for 204 instead of 401, which a browser would log as an error. */
    resume(): Promise<Known>;
    logout(): Promise<void>;
    /** A ListReply. */
    queues(): Promise<Uint8Array>;
    /** What stands at a path, as a message of the protocol. */
    read(path: string): Promise<Uint8Array>;
    /** What stands at a path, as JSON. */
    json(path: string): Promise<unknown>;
    /** Has something done at a path; a Refused says why not. */
    change(path: string, request: object): Promise<unknown>;
    private login;
    /**
     * Throws Refused. Without an answer, a change is OUTCOME_UNKNOWN, and a read or a login, which are safe to repeat, UNAVAILABLE. The answer
     * of a proxy or a captive portal counts as none, whatever it says.
     */
    private ask;
}
