import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import type { Page } from "playwright-core";
import { expect, test } from "vitest";
import { artefacts, type Look } from "./browser.ts";
import { stage } from "./cluster.ts";
import { Player } from "./player.ts";
import { Actor, scenario, shown } from "./scenario.ts";

// Four browsers at a prepared deal. The engine has said what must come of it.
const { file, hands, steps, scores } = scenario("0-every-call");
const on = stage("--script", file, "--gateways", "2", "--holds", "short", "--bots-after", "10m");

const looks: Look[] = [
  { size: "1440x900", theme: "night", language: "en", still: true },
  { size: "390x844", theme: "day", language: "zh", still: true },
  { size: "844x390", theme: "night", language: "zh", still: true },
  { size: "1280x720", theme: "day", language: "en", still: true },
];

/** What a test can know of a page, see watch. */
declare const watched: { socket: WebSocket; opened: number; fewest: number };

const watch = (page: Page) =>
  page.addInitScript(() => {
    Object.assign(window, { watched: { opened: 0, fewest: 0 } });
    window.WebSocket = class extends WebSocket {
      constructor(url: string | URL, protocols?: string | string[]) {
        super(url, protocols);
        this.addEventListener("open", () => Object.assign(watched, { socket: this, opened: watched.opened + 1 }));
      }
    };
    const count = () => (watched.fewest = Math.min(watched.fewest, document.querySelectorAll(".mine [role=option]").length));
    new MutationObserver(count).observe(document, { childList: true, subtree: true });
  });

/** sit returns the seats in the scenario's order. The dealer plays by keys. */
async function sit(): Promise<Actor[]> {
  const players = await Promise.all(looks.map((look) => Player.enter(on, look, watch)));
  const seats: Actor[] = [];
  await Promise.all(
    players.map(async (p) => {
      for (const selector of ["form .main", ".cards .card", ".choices fieldset:last-child label:has-text('1')", ".hero .main"]) await p.tap(selector);
      await p.page.locator("[data-call=swap]").waitFor();
      const tiles = await shown(p.page, "body");
      expect(hands, "a page shows its own tiles, and no others").toContainEqual(tiles);
      const seat = hands.findIndex((hand) => String(hand) === String(tiles));
      seats[seat] = new Actor(p, seat === 0);
    }),
  );
  return seats;
}

/** secondTab takes a seat over and gives it back. It is sent another seat's tiles, which must be noticed. */
async function secondTab({ page, player }: Actor, own: number[], others: number[]) {
  const tab = await page.context().newPage();
  await tab.routeWebSocket(/./, (socket) =>
    socket.connectToServer().onMessage((message) => {
      const bytes = Buffer.from(message);
      for (let at; (at = bytes.indexOf(Buffer.from(own))) >= 0; ) bytes.set(others, at);
      socket.send(bytes);
    }),
  );
  await tab.goto(on.cluster.url);
  const takeOver = "[data-does=takeOver]";
  await tab.click(takeOver);
  await expect.poll(() => shown(tab, "body")).toEqual(others);
  await page.locator(takeOver).waitFor();
  await player.check("scenario-elsewhere");
  await page.click(takeOver);
  await tab.locator(takeOver).waitFor();
  await tab.close();
  await expect.poll(() => shown(page, "body")).toEqual(own);
}

/** common is what all seats must see alike. */
async function common({ page }: Actor) {
  return page.evaluate(() => ({
    rivers: [...document.querySelectorAll(".river")].map((river) => [...river.querySelectorAll("use")].map((use) => use.getAttribute("href")).join()).sort(),
    scores: [0, 1, 2, 3].map((seat) => document.querySelector(`[data-plate="${seat}"] .score`)?.textContent),
    melds: document.querySelectorAll("[data-meld]").length,
  }));
}

const agree = (seats: Actor[]) => expect.poll(async () => [...new Set((await Promise.all(seats.map(common))).map((c) => JSON.stringify(c)))]).toHaveLength(1);

/** disturb cuts the line of a seat that is asked something, and kills every process in turn: he keeps tiles and question. */
async function disturb(seats: Actor[], asked: Actor) {
  const { page } = asked;
  await asked.question.waitFor();
  await agree(seats);
  const [before, tiles] = [await common(asked), await shown(page, ".mine .hand")];
  const opened = await page.evaluate((held) => {
    watched.fewest = held;
    watched.socket.close();
    return watched.opened;
  }, tiles.length);
  const back = (times: number) => page.waitForFunction((n) => watched.opened >= n && watched.socket.readyState === WebSocket.OPEN, opened + times);
  await back(1);
  for (const name of ["gateway-1", "gateway-2", "node-1", "node-2", "node-3"]) {
    await on.cluster.tell("kill", name);
    await on.cluster.tell("start", name);
  }
  await back(2);
  await asked.question.waitFor();
  expect([await common(asked), await shown(page, ".mine .hand"), await page.evaluate(() => watched.fewest)]).toEqual([before, tiles, tiles.length]);
}

/** playOut lets everybody pass, and discard what he draws. */
const playOut = (seats: Actor[]) =>
  Promise.all(
    seats.map(async (seat) => {
      const result = seat.page.locator("[data-row]").first();
      for (;;) {
        await seat.question.or(result).first().waitFor({ timeout: 0 });
        if (await result.isVisible()) return;
        await seat.does((await seat.page.locator("[data-call=pass]").isVisible()) ? "pass" : "-");
      }
    }),
  );

test("every call, with faults in each phase, comes to the engine's scores", async () => {
  const seats = await sit();
  await secondTab(seats[1]!, hands[1]!, hands[2]!);

  const voids = seats.map((_, seat) => `${seat} void2`);
  const phases = new Set(["swap", "void2", "an", "peng"]);
  for (const step of steps.slice(0, -1).toSpliced(4, 0, ...voids)) {
    const [seat, action, tiles] = step.split(" ") as [string, string, string?];
    const actor = seats[Number(seat)]!;
    if (phases.delete(action)) await disturb(seats, actor);
    await actor.does(action, tiles);
    await agree(seats);
  }
  await playOut(seats);
  await writeFile(join(artefacts, "scenario-screen-reader.txt"), seats[0]!.heard.join("\n\n"));

  for (const [seat, { page, player }] of seats.entries()) {
    await page.locator(".saved .yes").waitFor();
    await player.check("scenario-settlement");
    await player.tap("[data-call=next]");
    expect(Number((await page.locator("dialog .own .score").textContent())!.replace("−", "-"))).toBe(scores[seat]);
    await page.locator("dialog p.bad").waitFor(); // the seal finds out that the wall was stacked
    await player.check("scenario-unfair");
    expect([await player.stayed(), player.wrong]).toEqual([true, {}]);
  }
});
