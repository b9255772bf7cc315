// A seeded walk that interrupts every state with account actions, navigation, reloads and loss of the network. After each step the page must
// agree with the server, and at the end of each state it must lead back to a usable lobby. TEAHOUSE_SEED chooses another walk.
import type { WebSocketRoute } from "playwright-core";
import { beforeAll, expect, test } from "vitest";
import { rounds, shoot } from "./browser.ts";
import { stage, swift } from "./cluster.ts";
import { Player } from "./player.ts";

const on = stage("--nodes", "1", "--gateways", "1", "--bots-after", "1h", "--deserted-after", "1h", ...swift);
beforeAll(() => on.cluster.hasten());

/** How long the server keeps an absent player's ticket and place in a room, in ms, less a margin. */
const expiry: Record<string, number> = { queue: 8_000, room: 100_000 };

const seed = Number(process.env.TEAHOUSE_SEED ?? 1);

test(`no dead ends, seed ${seed}`, async () => {
  let x = seed;
  const random = () => (x = (x * 48271 + 11) % 2147483647) / 2147483647;
  const shuffled = <T>(all: T[]) => all.map((one) => ({ one, at: random() })).sort((a, b) => a.at - b.at).map(({ one }) => one);

  // Chromium's offline mode does not cut open WebSockets.
  let offline = false;
  const sockets = new Set<WebSocketRoute>();
  const p = await Player.enter(on, { size: "390x664", theme: "day", language: "en", still: true }, (page) =>
    page.routeWebSocket(/./, (socket) => {
      if (offline) return void socket.close();
      sockets.add(socket).add(socket.connectToServer());
    }),
  );
  const { page } = p;
  const there = (selector: string) => page.locator(selector).first().waitFor();
  const shows = (selector: string) => page.locator(selector).first().isVisible();
  const go = (hash: string) => page.evaluate((to) => void (location.hash = to), hash);
  const closePanels = async () => {
    while (await shows("dialog[open]")) await page.keyboard.press("Escape");
  };
  const toLobby = async () => {
    await expect.poll(async () => (await closePanels(), await go("#/"), shows(".side .card"))).toBe(true);
  };

  let accounts = 0;
  const password = "green-tea-43";
  async function submit(name: string) {
    await page.locator("dialog [autocomplete=username]").fill(name);
    await page.locator("dialog [type=password]").fill(password);
    await page.keyboard.press("Enter");
  }

  const steps: Record<string, () => Promise<unknown>> = {
    reload: async () => {
      await page.reload();
      await there("main");
    },
    back: async () => {
      const from = page.url();
      await go("#/rules");
      await there("nav [aria-current][href='#/rules']");
      await page.goBack();
      await expect.poll(() => page.url().split("?")[0]).toBe(from.split("?")[0]);
    },
    offline: async () => {
      offline = true;
      await page.context().setOffline(true);
      for (const socket of sockets) await socket.close();
      sockets.clear();
      await there(".offline, .ping[data-online=false]");
      await go("#/boards");
      await there("nav [aria-current][href='#/boards']");
      await there(".offline");
      expect(await shows("[data-failed=newVersion]")).toBe(false);
      const reloads = await page.locator("main h1, [data-failed]").first().getAttribute("data-failed");
      const loaded = reloads && page.waitForEvent("load");
      offline = false;
      await page.context().setOffline(false);
      await loaded;
      await there("main");
      await page.locator(".offline, [data-failed]").first().waitFor({ state: "detached" });
    },
    // A guest fails to log in and then registers. An account renews its recovery codes.
    account: async () => {
      await toLobby();
      if (!(await shows("[data-does=login]"))) {
        await go("#/profile");
        await p.tap("summary:has-text('Recovery codes')");
        await page.locator("details[open] [type=password]").fill(password);
        await page.keyboard.press("Enter");
        return there("details[open] .codes");
      }
      await p.tap("[data-does=login]");
      await submit("Nobody Here");
      await there("dialog [role=alert]:has-text('Wrong name or password')");
      await p.tap("dialog .other");
      await submit(`Walker ${++accounts}`);
      await p.tap("[data-does=saved]");
    },
  };

  /**
   * The lobby shows the name, ticket and table that the server has, and the room that the walk is in. Returns the state, which is the lobby
   * if the step that began at `since` was slow enough for the server to expire an absent player's ticket or room.
   */
  async function agrees(expected: string, what: string, since = Date.now()) {
    let state = expected;
    let away: boolean | undefined;
    const compare = async () => {
      await toLobby();
      away ??= Date.now() - since >= (expiry[expected] ?? Infinity);
      const { name, ticket, table } = await on.cluster.whereabouts(page);
      const lost = expected === "queue" ? !ticket : expected === "room" && !(await shows(".side a[href='#/room']"));
      state = lost && away ? "lobby" : expected;
      const server = { name, ticket, table, room: state === "room" };
      const shown = {
        name: await page.locator("nav .me b").textContent({ timeout: 2000 }).catch(() => ""),
        ticket: await shows(".queue"),
        table: await shows(".seated:has-text('in progress')"),
        room: await shows(".side a[href='#/room']"),
      };
      return JSON.stringify(shown) === JSON.stringify(server) && ticket === (state === "queue") && table === (state === "table") ? "" : JSON.stringify({ shown, server });
    };
    await expect.poll(compare, { message: what }).toBe("");
    return state;
  }

  const practise = async () => {
    if (await shows("[data-rated=true]")) await p.tap(".cards .card:has-text('Practice')");
    await p.tap(".choices fieldset:last-child label:has-text('1')");
    await p.tap(".hero .main");
    await there(".mine");
  };
  let replay = "";
  const finish = async () => {
    await practise();
    await p.until("dialog .place");
    replay = (await page.locator(".replays a").first().getAttribute("href"))!;
  };
  /** enter reaches a state from the lobby, show returns to its screen, and exit leaves it. */
  const states: Record<string, { enter?: () => Promise<unknown>; show?: () => Promise<unknown>; exit?: () => Promise<unknown> }> = {
    lobby: {},
    queue: {
      enter: async () => {
        if (await shows("[data-rated=false]")) await p.tap(".cards .card");
        await p.tap(".hero .main");
        await there(".queue");
      },
      exit: () => p.tap(".queue .button"),
    },
    room: {
      enter: async () => {
        await p.tap(".side form + .button");
        const box = (await page.locator("footer .main").boundingBox())!;
        expect(box.y + box.height, "Start is above the navigation bar").toBeLessThanOrEqual((await page.locator("nav").boundingBox())!.y);
        await p.check("wander-room");
      },
      show: () => p.tap(".side a[href='#/room']"),
      exit: async () => {
        await p.tap(".side a[href='#/room']");
        await p.tap("footer button:last-child");
      },
    },
    table: { enter: practise, show: () => p.tap(".seated a").then(() => there(".mine")), exit: () => p.tap("[data-does=quit]") },
    result: { enter: finish, show: async () => (await shows(".seated a")) && p.tap(".seated a").then(() => there("dialog")) },
    replay: { show: () => go(replay).then(() => there("[data-seat]")) },
  };

  const order = [...shuffled(["lobby", "queue", "room", "table"]), "result", "replay"];
  for (const state of Array.from({ length: Math.max(1, rounds) }, () => order).flat()) {
    const { enter, show, exit } = states[state]!;
    if (state !== "replay") {
      // A new guest, so that each state meets a registration. Only its owner can open a replay.
      if (accounts > 0) {
        await go("#/profile");
        await p.tap(".leave");
      }
      await p.tap(".door .main");
    }
    await toLobby();
    await there(".hero .main:enabled");
    await enter?.();
    for (const step of shuffled(Object.keys(steps))) {
      try {
        const since = Date.now();
        await steps[step]!();
        if ((await agrees(state, `${state}, after ${step}`, since)) !== state) await enter?.();
        await show?.();
      } catch (cause) {
        await shoot(page, "wander-failed");
        throw new Error(`${state}: ${step}`, { cause });
      }
    }
    await toLobby();
    await exit?.();
    await agrees("lobby", `after leaving ${state}`);
    await there(".hero .main:enabled");
  }
  expect(p.wrong).toEqual({});
});
