// What a cluster keeps of a player, gathered over HTTP.

/** Read returns the JSON at a path; undefined = the cluster has no such service. */
export type Read = (path: string) => Promise<unknown>;

/** reader asks the gateway at base with the page's cookie, as fast as that lets it. */
export const reader =
  (base: string): Read =>
  async (path) => {
    for (let tries = 1; ; tries++) {
      const r = await fetch(base + path, { credentials: "same-origin", cache: "no-store" });
      const wait = Number(r.headers.get("Retry-After") ?? (r.status === 503 ? 1 : 0));
      if (r.ok) return r.json();
      if (r.status === 507) return undefined;
      if (r.status === 404 && (await r.text()).includes("UNKNOWN_METHOD")) return undefined; // switched off
      if (!wait || tries === 10) throw new Error(`${path}: ${r.status}`);
      await new Promise((go) => setTimeout(go, wait * 1000));
    }
  };

export async function ownData(read: Read) {
  const api = (path: string) => read(`/api/v1/${path}`);
  /** backwards reads a list page by page; oldest says where the next page ends. */
  async function backwards<Item>(path: string, field: string, oldest: (page: Item[]) => string): Promise<Item[][]> {
    const pages: Item[][] = [];
    for (let before = "0"; ; ) {
      const page = ((await api(`${path}limit=100&before=${before}`)) as Record<string, Item[]>)[field];
      if (!page?.length) return pages;
      pages.push(page);
      before = oldest(page);
    }
  }
  type Talk = { with: string; timeMs: string };
  const talks: (Talk & { lines: unknown[] })[] = [];
  for (let behind = ""; ; ) {
    const page = ((await api(`chat/talks${behind}`)) as { talks: Talk[] } | undefined)?.talks ?? [];
    for (const talk of page) {
      const pages = await backwards<{ number: string }>(`chat/lines?with=${talk.with}&`, "lines", (page) => page[0]!.number);
      talks.push({ ...talk, lines: pages.reverse().flat() });
    }
    if (page.length < 100) break;
    behind = `?timeMs=${page.at(-1)!.timeMs}&with=${page.at(-1)!.with}`;
  }
  const lobby: { number: string }[] = [];
  let from = "0";
  do {
    const page = (await api(`chat/said?from=${from}`)) as { lines: typeof lobby; next: string } | undefined;
    lobby.push(...(page?.lines ?? []));
    from = page?.next ?? "0";
  } while (from !== "0");
  const inMatches: { match: string; timeMs: string }[] = [];
  do {
    const page = (await api(`chat/said?inMatches=true&from=${from}`)) as { lines: { timeMs: string }[]; matches?: string[]; next: string } | undefined;
    inMatches.push(...(page?.matches ?? []).map((match, i) => ({ match, ...page!.lines[i]! })));
    from = page?.next ?? "0";
  } while (from !== "0");
  // An inventory stays JSON text, because parsing would round its large integers.
  const records = (await api("me/records")) as Partial<Record<"inventories" | "ratings" | "daily" | "logins", unknown[]>> | undefined;
  type Match = { id: string; state?: string };
  const current = (await api("me/matches")) as { matches?: Match[] } | undefined;
  const finished: Match[] = [];
  for (;;) {
    const page = (await api(`me/matches?finished=true&before=${finished.at(-1)?.id ?? "0"}`)) as typeof current;
    if (!page?.matches?.length) break;
    finished.push(...page.matches);
  }
  return {
    account: await api("me/settings"),
    standing: await api("me"),
    ...records,
    correspondence: { ...current, matches: [...(current?.matches ?? []).filter((m) => m.state !== "FINISHED"), ...finished] },
    bots: await api("me/bots"),
    friends: await api("friends"),
    blocked: await api("chat/blocked"),
    clips: await read("/clips/"),
    links: await api("archive/links"),
    lobby: lobby.sort((a, b) => Number(a.number) - Number(b.number)),
    talks,
    inMatches: inMatches.sort((a, b) => Number(a.timeMs) - Number(b.timeMs)),
    hands: (await backwards<{ id: string }>("me/hands?", "hands", (page) => page.at(-1)!.id)).flat(),
  };
}
