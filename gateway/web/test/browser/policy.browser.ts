// What a game declares, as players see it, on a real cluster without mahjong.
import { join } from "node:path";
import type { Page } from "playwright-core";
import { afterEach, expect, test } from "vitest";
import { closePages, looks, open, type Look } from "./browser.ts";
import { stage } from "./cluster.ts";
import { correspondence } from "./correspondence.ts";
import { Player } from "./player.ts";

const [desktop, phone] = looks as [Look, Look];
const duel = `node ${join(import.meta.dirname, "../../kit/run.js")} ${join(import.meta.dirname, "duel.ts")}`;
const on = stage("--nodes", "1", "--gateways", "1", "--bots-after", "1h", "--disable", "mahjong,room-list", "--game", duel);
afterEach(() => closePages(on.browser));

const mahjong = /mahjong|sichuan|\btiles?\b|\bstakes?\b|\b(pung|kong)\b|blood (battle|river)|麻将|底分|血战|血流|(?<!令)牌|[碰杠胡]/gi;

/** Collects what a page says of mahjong, even for a moment: in its text, its attributes and its head, or by drawing a tile. */
async function listen(page: Page, found: Set<string>): Promise<void> {
  await page.exposeFunction("said", (html: string) => {
    for (const { 0: word, index } of html.matchAll(mahjong)) found.add(`${word} in ${html.slice(Math.max(0, index - 40), index + 40)}`);
  });
  await page.addInitScript(() => {
    new MutationObserver(() => {
      const copy = document.documentElement.cloneNode(true) as HTMLElement;
      for (const unseen of copy.querySelectorAll("symbol, defs, script, style, link")) unseen.remove();
      const html = copy.outerHTML.replace(/ (class|style)="[^"]*"/g, "") + (copy.querySelector(".tile:has(use)") ? " a tile" : "");
      (window as unknown as { said: (html: string) => void }).said(html);
    }).observe(document, { subtree: true, childList: true, characterData: true });
  });
}

async function visit(page: Page, hash: string, shows: string): Promise<void> {
  await page.evaluate((to) => (location.hash = to), hash);
  await page.locator(shows).first().waitFor();
}

test("two players set up a room and play, and no page mentions mahjong", async () => {
  const found = new Set<string>();
  const [ann, bob] = [await Player.enter(on, desktop, (page) => listen(page, found)), await Player.enter(on, phone, (page) => listen(page, found))];
  expect(await (await on.cluster.request(ann.page, "/manifest.webmanifest")).text()).not.toMatch(mahjong);
  for (const p of [ann, bob]) {
    await visit(p.page, "#/rules", ".rules .card");
    await visit(p.page, "#/learn", ".door");
    await p.check("plain-door");
    await p.tap("form .main");
    await p.page.locator(".hero .main").waitFor();
    await p.tap(".cards .card:has-text('Duel <i>royale</i>')");
    await p.page.locator(".hero").getByText("Agree to begin.").waitFor();
    await p.check("plain-lobby");
    expect(await p.page.locator("[data-open-rooms]").count(), "room-list is disabled").toBe(0);
    await visit(p.page, "#/rules/duel.duel", "[data-help]");
    expect(await p.page.locator("[data-help]").innerText()).toBe("Agree to begin.\n<img src=x> Then take turns.");
    await visit(p.page, "#/boards", ".boards .card p");
    await visit(p.page, "#/settings", ".settings");
    await p.page.keyboard.press("?");
    await p.page.locator("dialog kbd").first().waitFor();
    await p.tap("dialog header button");
    await p.page.locator("dialog").waitFor({ state: "detached" });
    await visit(p.page, "#/room", ".none");
  }

  // The host's settings.
  await ann.tap(".none > button");
  await ann.tap("[data-does=edit]");
  await ann.tap("label:has([value=duel])");
  await ann.page.locator("[name=reserveMs]").fill("3000");
  await ann.page.locator("[name=data]").fill('{"treasure": 7}');
  await ann.sees("<b>treasure</b> must be a string", () => ann.tap("form .accent"));
  await ann.page.locator("[name=data]").fill('{"treasure": "rubies"}');
  await ann.tap("form .accent");
  await ann.page.locator("[data-play]").getByText(/3 hands .* 50 min time bank · custom setup/).waitFor();

  // Seats: the guest takes the one that moves first.
  await visit(bob.page, `#/room/${/\d+/.exec((await ann.page.locator("h1").innerText()).replaceAll(" ", ""))![0]}`, "[data-seat]");
  expect(await bob.page.content()).not.toContain("rubies");
  await bob.tap("[data-seat='0']");
  await ann.page.locator("[data-seat='0']:disabled").waitFor();
  await bob.check("plain-room");
  expect(await ann.page.locator("[data-publish]").count(), "room-list is disabled").toBe(0);
  await bob.tap("footer .main");
  await ann.tap("footer .main");

  // A phase with optional prompts.
  await ann.page.getByRole("heading", { name: "You may move" }).waitFor();
  expect(await ann.page.locator("h1").innerText()).toBe("Duel <i>royale</i>");
  expect(await ann.page.locator("[data-team='2'] h2").innerText()).toBe("Team 2 (yours)");
  expect(await ann.page.locator("[data-phase] b").innerText()).toMatch(/^(30:00|2\d:\d\d)$/);
  await ann.check("plain-phase");
  for (const p of [ann, bob]) await p.tap("[data-move]");

  // Chess clocks: the opponent sees the time that a seat has used, also after a reload.
  const clock = (state: string) => ann.page.locator(`[data-seat='0'] [data-clock=${state}]`).innerText();
  await expect.poll(() => clock("running")).toMatch(/^4\d:/);
  await bob.check("plain-clocks");
  await bob.tap("[data-move]:has-text('step')");
  const left = await clock("stopped");
  expect(left).toMatch(/^5\d:\d\d$/); // 50 minutes, less what the move took, plus 10
  await ann.page.reload();
  expect(await clock("stopped")).toBe(left);
  await ann.tap("[data-does=rules]");
  await ann.page.locator("dialog [data-help]").waitFor();
  await ann.tap("dialog header button");
  await ann.page.locator("dialog").waitFor({ state: "detached" });
  await ann.tap("[data-does=leave]");
  await ann.page.getByText("Your clock keeps running.").waitFor();
  await ann.tap(".seated a");

  // The result.
  await bob.tap("[data-call=quit]");
  await bob.tap("[data-call=resign]");
  for (const p of [ann, bob]) await p.page.locator("[data-ending=resignation]").waitFor();
  expect(await ann.page.locator("[data-final] dd").allInnerTexts()).toEqual(["1", "rubies", "everyone"]);
  expect(await ann.page.locator("dialog .team").allInnerTexts()).toEqual(["Team 2", "Team 1"]);
  expect(await ann.page.locator("dialog li:last-child [data-quit]").innerText()).toBe("Resigned");
  await ann.check("plain-result");
  await ann.tap(".replays a");
  await ann.page.locator(".replay [data-view]").waitFor();
  // The game has no open replays, so the replay and its link show only Ann's seat.
  const seen = await ann.page.locator(".replay [data-view]").innerText();
  expect(await ann.page.locator("[data-partial]").innerText()).toBe("Your view only");
  await ann.tap("[data-does=share]");
  const link = await ann.page.locator("dialog .link input").inputValue();
  await ann.tap("dialog header button");
  await ann.page.locator("dialog").waitFor({ state: "detached" });
  const { page: stranger } = await open(on.browser, desktop);
  await stranger.goto(link.replace(/seat=\d+/, "seat=2"));
  expect(await stranger.locator("[data-partial]").innerText()).toMatch(/^Only the view of (?!You$)/);
  expect(await stranger.locator(".replay [data-view]").innerText()).toBe(seen);
  expect(await stranger.locator("[data-does=share], [data-does=again]").count()).toBe(0);
  for (const p of [ann, bob]) await visit(p.page, "#/profile", ".profile table");

  // A rated round changes the rating of its game.
  for (const p of [ann, bob]) {
    await visit(p.page, "#/table", "dialog .place");
    await p.tap("dialog footer .accent");
    await visit(p.page, "#/room", "[data-play]");
    await p.tap("footer button:last-child");
    await p.page.locator(".hero").waitFor();
    await p.tap(".cards .card:has-text('Duel <i>royale</i>')");
  }
  await Promise.all([ann, bob].map((p) => p.tap(".hero .main")));
  await bob.page.locator("[data-move]").waitFor();
  await bob.tap("[data-call=quit]");
  await bob.tap("[data-call=resign]");
  const rating = /^Rating (1,\d{3}) \(\+\d+ this round\)$/;
  await expect.poll(() => ann.page.locator("[data-rating]").innerText()).toMatch(rating);
  const [, now] = rating.exec(await ann.page.locator("[data-rating]").innerText())!;
  expect(await ann.page.locator("dialog li:last-child [data-change]").innerText(), "the opponent's rating").toMatch(/^Rating 927 \(.73\)$/);
  expect(await ann.page.innerText("[data-rating] + .note")).toContain("measures playing strength");
  await visit(ann.page, "#/profile", "[data-rating=duel]");
  expect(await ann.page.innerText("[data-legend]")).toMatch(/^Points are .* A rating .* Total score /);
  expect(await ann.page.locator("[data-rating=duel]").innerText()).toBe(`Duel <i>royale</i> rating\n${now}`);
  // A result reaches the leaderboard after its settlement, and the page reads it only once.
  await expect.poll(async () => (await on.cluster.request(ann.page, "/api/v1/boards?board=rating")).text(), { timeout: 60_000, interval: 500 }).toContain('"place"');
  await visit(ann.page, "#/boards", ".boards table");

  const { page } = await open(on.browser, desktop);
  await listen(page, found);
  await page.goto(on.cluster.dashboard);
  for (const language of ["中文", "English"]) {
    await page.getByRole("button", { name: language }).click();
    for (const tab of ["overview", "tables", "players", "queues", "nodes", "reports"]) await visit(page, tab, `a[href='#${tab}'][aria-current]`);
    await visit(page, "tables", "td:text-is('duel')"); // the game versions, which load later
  }
  expect([...found]).toEqual([]);
  expect([ann.wrong, bob.wrong]).toEqual([{}, {}]);
});

correspondence(on);
