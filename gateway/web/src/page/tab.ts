// The browser tab that net/standby.ts works with. It needs no Web Locks, which a page on plain HTTP lacks.

import type { Tab, TabEvent, TabMessage } from "../net/standby";

const RELOAD_MS = 2000; // at most between the end of one page and the start of the next one's navigation

/** Returns the current tab. Tabs share a session if they use the same gateway. */
export function browserTab(gateway: string, needsSession: () => boolean = () => true): Tab {
  const name = `teahouse.session ${gateway}`;
  const visible = (): boolean => document.visibilityState === "visible";
  let channel: BroadcastChannel | undefined;
  return {
    visible,
    needsSession,
    listen(event, message) {
      const listening = new AbortController();
      const options = { capture: true, signal: listening.signal };
      const events: Record<string, TabEvent> = { click: "touched", keydown: "touched", popstate: "navigated", pagehide: "closing" };
      for (const [type, meaning] of Object.entries(events)) addEventListener(type, () => event(meaning), options);
      addEventListener("focus", () => event("touched"), { signal: listening.signal }); // of the window: a script can focus an element
      document.addEventListener("visibilitychange", () => visible() && event("shown"), options);
      if ("BroadcastChannel" in globalThis) channel = new BroadcastChannel(name);
      channel?.addEventListener("message", ({ data }) => message(data as TabMessage));
      return () => {
        listening.abort();
        channel?.close();
        channel = undefined;
      };
    },
    post: (message) => channel?.postMessage(message),
    // A duplicated tab gets a copy of sessionStorage, so the note exists only between two pages.
    bequeath(player) {
      try {
        sessionStorage.setItem(name, `${player} ${Date.now()}`);
      } catch {
        // Storage is blocked: the next page asks the cluster.
      }
    },
    inherits(player) {
      try {
        const [heir, at] = sessionStorage.getItem(name)?.split(" ") ?? [];
        sessionStorage.removeItem(name);
        const now = Date.now();
        const navigated = now - performance.now(); // Firefox's performance.timeOrigin can lag after a sleep
        return heir === player && Number(at) > navigated - RELOAD_MS && Number(at) <= now + RELOAD_MS;
      } catch {
        return false;
      }
    },
  };
}
