import type { Client } from "../src/net/client.js";
export interface Credentials {
    cookie: boolean;
    name: string;
    token?: string;
    idToken?: string;
    password?: string;
}
/** Resolves once the client is online or on standby. `timedOut` words the error of a timeout. */
export declare function logIn(core: Client, who: Credentials, timeout: number | undefined, timedOut: (ms: number) => string): Promise<void>;
