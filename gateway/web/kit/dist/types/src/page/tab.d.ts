import type { Tab } from "../net/standby.js";
/** Returns the current tab. Tabs share a session if they use the same gateway. */
export declare function browserTab(gateway: string, needsSession?: () => boolean): Tab;
