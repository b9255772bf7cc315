// Open tables, finished seats and offers, on a real cluster.
import { join } from "node:path";
import { afterEach, expect, test } from "vitest";
import { closePages, looks, type Look } from "./browser.ts";
import { stage } from "./cluster.ts";
import { Player } from "./player.ts";

const [desktop, phone] = looks as [Look, Look];
const ring = `node ${join(import.meta.dirname, "../../kit/run.js")} ${join(import.meta.dirname, "ring.ts")}`;
const on = stage("--nodes", "1", "--gateways", "1", "--bots-after", "1h", "--game", ring);
afterEach(() => closePages(on.browser));

/** Logs in as a guest at an address, such as a room's link. */
async function guest(name: string, look: Look, path = "/"): Promise<Player> {
  const p = await Player.enter(on, look);
  if (path !== "/") await p.page.goto(on.cluster.url + path);
  await p.page.locator(".door input").fill(name);
  await p.tap("form .main");
  return p;
}

const shown = (p: Player, selector: string, text: string | RegExp) => p.page.locator(selector).filter({ hasText: text }).first().waitFor();

/** Opens a room for a game without bots, and returns the path of its link. */
async function openRoom(host: Player, game: string, open: boolean): Promise<string> {
  await host.page.locator(".hero .main").waitFor();
  await host.page.evaluate(() => (location.hash = "#/room"));
  await host.tap(".none > button");
  await host.tap("[data-does=edit]");
  await host.tap(`label:has([value=${game}])`);
  await host.page.getByRole("checkbox", { name: /bots/i }).uncheck();
  await host.page.locator("[name=open]").setChecked(open);
  await host.tap("form .accent");
  await host.page.locator("[data-does=edit]").waitFor();
  return `/room/${/\d{6}/.exec(await host.page.locator("h1").innerText())![0]}`;
}

/** Makes a move for whichever player has the turn, and returns that player. */
async function move(players: Player[], name: string): Promise<Player> {
  let mover: Player | undefined;
  await expect.poll(async () => {
    for (const p of players) if ((await p.page.locator("[data-move]:enabled").count()) > 0) mover = p;
    return mover !== undefined;
  }).toBe(true);
  await mover!.tap(`[data-move]:has-text('${name}')`);
  await mover!.page.locator("[data-move]").first().waitFor({ state: "detached" });
  return mover!;
}

test("a third player joins a running table by its link, sits out, leaves and returns", async () => {
  const ann = await guest("Ann", desktop);
  const link = await openRoom(ann, "ring", true);
  await ann.tap("footer .main");
  await shown(ann, "[data-seat-status]", "Waiting for more players");
  await ann.check("open-waiting");

  const bob = await guest("Bob", desktop, link);
  await shown(bob, "[data-view]", "secret-of-Bob");
  await move([ann, bob], "pass");
  const cy = await guest("Cy", phone, link);
  await shown(cy, "[data-seat-status]", "下一局");
  await shown(cy, "[data-view]", "none");
  expect(await cy.page.content()).not.toContain("secret-of");
  await cy.check("open-watching");
  await ann.tap("[data-does=roster]");
  await shown(ann, "[data-roster] li", /Cy\s+Joins the next hand/);
  await ann.check("open-roster");
  await ann.tap("dialog header button");

  await move([ann, bob], "pass");
  await shown(cy, "[data-view]", "secret-of-Cy");
  await shown(ann, "header", "Hand 2");
  expect(await ann.page.locator("[data-plate]").count()).toBe(3);
  await cy.check("open-playing");

  await cy.tap("[data-call=sitOut]");
  for (let n = 0; n < 3; n++) await move([ann, bob, cy], "pass");
  await shown(ann, "header", "Hand 3");
  expect(await ann.page.locator("[data-plate]").count()).toBe(2);
  await cy.tap("[data-call=leave]");
  await cy.tap("[data-does=sit]");
  await cy.tap("[data-does=roster]");
  await shown(cy, "[data-roster] li", /Cy\s+下一局加入\s+3/); // with the score of the first stay
  expect([ann.wrong, bob.wrong, cy.wrong]).toEqual([{}, {}, {}]);
});

test("a player that is out leaves, keeps the place and is told the result", async () => {
  const ann = await guest("Ann", desktop);
  const bob = await guest("Bob", desktop, await openRoom(ann, "ring", false));
  await bob.tap("footer .main");
  await ann.tap("footer .main");
  const out = await move([ann, bob], "drop");
  await shown(out, "[data-seat-status]", "You are out");
  await out.check("finished-seat");
  await out.tap("[data-call=leave]");
  await out.page.locator("[data-play]").waitFor();
  await out.sees("Ring has ended · You lost", () => move([ann, bob], "pass"));
  expect([ann.wrong, bob.wrong]).toEqual([{}, {}]);
});

test("two gomoku players agree to a draw", async () => {
  const [ann, bob] = [await guest("Ann", desktop), await guest("Bob", phone)];
  for (const p of [ann, bob]) {
    await p.page.locator(".cards .card").filter({ hasText: /Gomoku|五子棋/ }).click();
    await p.tap(".hero .choices > :last-child label:has([value='1'])"); // one hand
  }
  await Promise.all([ann, bob].map((p) => p.tap(".hero .main")));
  await ann.page.locator("[data-call=offerDraw]").waitFor();
  await ann.page.addInitScript(() => localStorage.clear()); // like a device that has not joined the queue
  await ann.page.reload();
  await ann.tap("[data-call=offerDraw]");
  await bob.page.locator("[data-call=acceptDraw]").waitFor();
  await bob.check("draw-offered");
  await bob.tap("[data-call=declineDraw]");
  await shown(ann, ".ask", "Bob declined the draw");
  await bob.tap("[data-call=offerDraw]");
  await shown(ann, ".ask", "Bob offers a draw");
  await ann.tap("[data-call=acceptDraw]");
  await shown(ann, "[data-ending=draw]", "Draw by agreement");
  expect(await ann.page.locator("dialog .place").allInnerTexts()).toEqual(["=", "="]);
  await shown(ann, "dialog footer .last", "New game");
  await ann.tap("dialog footer > .button");
  await shown(ann, "tbody small", "Draw"); // in Recent hands
  expect([ann.wrong, bob.wrong]).toEqual([{}, {}]);
});
