// The operator's announcements.

import type { Client } from "../src/net/client";
import { NewsReplySchema, NewsRequestSchema, type News } from "../src/proto/people";

/** An operator's message to all players. Show it as plain text. */
export interface Announcement {
  id: bigint;
  /** In English, or in Chinese if the operator has written only that. */
  en: string;
  /** In Chinese, or in English if the operator has written only that. */
  zh: string;
}

/** Reports each announcement once: a new one at once, and those for players who log in after each login. Returns the function that stops it. */
export function followAnnouncements(core: Client, listener: (announcement: Announcement) => void): () => void {
  const reported = new Set<bigint>();
  let [online, stopped] = [false, false];

  function report({ id, en, zh }: News): void {
    if (stopped || reported.has(id)) return;
    reported.add(id);
    queueMicrotask(() => listener({ id, en: en || zh, zh: zh || en }));
  }

  async function list(): Promise<void> {
    const reply = await core.ask("news.list", NewsRequestSchema, {}, NewsReplySchema).catch(() => undefined); // the next login asks again
    reply?.news.filter(({ atLogin }) => atLogin).reverse().forEach(report);
  }

  const stops = [
    core.listen((told) => {
      if (told.case === "news") report(told.value);
    }),
    core.subscribe(({ connection: { stage } }) => {
      if (stage === "online" && !online) queueMicrotask(list);
      online = stage === "online";
    }),
  ];
  return () => {
    stopped = true;
    for (const stop of stops) stop();
  };
}
