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

test.each([75,0,0,0,0,0,0,0])("x %d", async (wait) => {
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
  await new Promise((r)=>setTimeout(r,wait*1000));
  await ann.tap("[data-does=roster]");
  try { await ann.page.locator("[data-roster] li").filter({hasText:/Cy\s+Joins the next hand/}).waitFor({timeout:20000}); } catch (e) { for (const p of [ann,bob,cy]) console.log(await p.page.locator("body").innerText()); throw e; }
});
