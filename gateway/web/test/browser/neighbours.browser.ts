// Where features meet, on a real cluster: friends and spectators, the moderator's search and clips.
import { readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { looks, open, shoot, type Look } from "./browser.ts";
import { stage } from "./cluster.ts";
import { Player } from "./player.ts";

const [desktop, phone] = looks as [Look, Look];

describe("with every feature", () => {
  const on = stage("--nodes", "1", "--gateways", "1", "--bots-after", "1s", "--watch-delay", "1s");

  async function register(name: string): Promise<Player> {
    const p = await Player.enter(on, desktop);
    await on.cluster.request(p.page, "/api/v1/auth/register", { data: { name, password: "correct horse" }, failOnStatusCode: true });
    await p.page.reload();
    await p.page.locator("[aria-labelledby=friends]").waitFor();
    return p;
  }

  test("a friend can watch a rated table but not practice, and an operator finds and ends the table", async () => {
    const [ann, bob] = [await register("Ann"), await register("Bob")];
    await bob.page.locator("[aria-labelledby=friends] input").fill("Ann");
    await bob.page.keyboard.press("Enter");
    await ann.tap("[aria-labelledby=friends] li .accent");
    const friend = bob.page.locator("[aria-labelledby=friends] li");

    await ann.tap(".hero:has([data-rated=false]) .main");
    await friend.getByText("Playing").waitFor();
    const offered = await friend.locator(".button").evaluateAll((all) => all.map((button) => button.ariaLabel ?? button.textContent));
    expect(offered).toEqual(["Message", "Challenge"]);
    await ann.tap("[data-does=leave]");
    await friend.getByText("Online").waitFor();

    await ann.tap(".cards .card");
    await ann.tap(".choices fieldset:last-child label:has-text('16')"); // outlasts the test
    await ann.tap(".hero:has([data-rated=true]) .main");
    await friend.getByRole("link", { name: "Watch" }).click();
    const near = () => bob.page.locator(".me [data-plate]").getAttribute("aria-label");
    expect(await near()).toBe("Ann");
    const other = bob.page.locator("[data-plate]:not(.me *)").first();
    const name = await other.getAttribute("aria-label");
    await other.locator(".about").click();
    await expect.poll(near).toBe(name);
    await bob.check("spectator");
    expect(await bob.page.locator(".side form button").evaluate((send) => send.getBoundingClientRect().right - innerWidth)).toBeLessThan(0);

    await ann.tap(".me .about");
    const id = await ann.page.locator("dialog code").innerText();
    expect(await on.cluster.tell("admin", "search", id)).toContain("Ann");
    const { page } = await open(on.browser, desktop);
    await page.goto(on.cluster.dashboard);
    await page.getByRole("link", { name: "Tables", exact: true }).click();
    await page.getByLabel("Table ID").fill(id);
    await page.keyboard.press("Enter");
    await page.getByRole("region", { name: "Search" }).getByRole("link", { name: "Ann" }).first().waitFor();

    await page.getByRole("region", { name: "Game versions" }).getByRole("row", { name: /Mahjong \d+ 1 node-1/i }).first().waitFor();
    expect(await on.cluster.tell("admin", "games")).toMatch(/mahjong +\d+ +1 +\d+-\d+ +node-1/);
    await shoot(page, "dashboard-end-table");
    await page.getByRole("region", { name: "Search" }).getByRole("button", { name: "End table" }).click();
    await page.getByLabel("Reason shown").fill("Closing <b>now</b>");
    await page.getByRole("button", { name: "Confirm" }).click();
    await ann.page.getByText("Closing <b>now</b>").waitFor();
    await shoot(ann.page, "ended-by-operator");
    await expect.poll(() => on.cluster.tell("admin", "audit")).toContain("Closing <b>now</b>");
    expect([ann.wrong, bob.wrong]).toEqual([{}, {}]);
    for (const one of [page, ann.page, bob.page]) await one.context().close();
  });

  test("a moderator lists and removes a clip", async () => {
    const cat = await register("Cat");
    await cat.page.evaluate(() => (location.hash = "#/clip"));
    const buffer = readFileSync(new URL("../data/clip.webm", import.meta.url));
    await cat.page.locator("input[type=file]").setInputFiles({ name: "昨晚 <b>.webm", mimeType: "video/webm", buffer });
    const clip = (await cat.page.locator("li a", { hasText: "昨晚" }).getAttribute("href"))!.replace("#/clip", "/clips");
    const status = async () => (await on.cluster.request(cat.page, clip)).status();
    expect(await status()).toBe(200);
    expect(await on.cluster.tell("admin", "clips")).toContain("昨晚 <b>");

    const { page } = await open(on.browser, phone);
    await page.goto(on.cluster.dashboard);
    await page.getByRole("link", { name: "短片" }).click();
    await page.locator("tr", { hasText: "昨晚 <b>" }).getByRole("button", { name: "删除" }).click();
    await page.locator("dialog").getByRole("button", { name: "确定" }).click();
    await page.getByText("暂无短片").waitFor();
    await expect.poll(status).toBe(404);

    await page.evaluate(() => (location.hash = "#players/987654321"));
    await page.getByText("未找到").waitFor(); // the server's error, in Chinese
    for (const one of [page, cat.page]) await one.context().close();
  });
});
