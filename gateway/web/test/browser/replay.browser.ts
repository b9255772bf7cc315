import { beforeAll, expect, test } from "vitest";
import { looks, open, sample } from "./browser.ts";
import { stage, swift } from "./cluster.ts";
import { Player } from "./player.ts";

// A hand is played, watched again, judged, and shown to somebody who has never been here.
const on = stage("--nodes", "1", "--gateways", "1", ...swift);
beforeAll(() => on.cluster.hasten());

test.each(sample(looks, 0))("a hand again, $size, $theme, $language", async (look) => {
  const p = await Player.enter(on, look);
  await p.tap("form .main");
  await p.tap(".cards .card:last-child"); // alone with bots
  await p.tap(".choices fieldset:last-child label:has-text('1')");
  await p.tap(".hero .main");
  await p.until("dialog .place");
  await p.page.locator("dialog p.good").waitFor(); // the seal
  const scores = (await p.page.locator("dialog li .score").allTextContents()).sort();

  const opened = Date.now();
  await p.tap(".replays a");
  await p.page.locator("[data-seat]").first().waitFor();
  console.log(`the replay is there after ${Date.now() - opened} ms`);
  if (look.size === "390x844") await p.tap("header [aria-pressed]"); // the panel is closed on phones
  await p.page.locator("aside .accuracy").waitFor();
  console.log(`and what the bot thinks after ${Date.now() - opened} ms`);
  const worst = p.page.locator("aside section button").first();
  if (await worst.isVisible()) {
    await worst.click();
    await p.page.locator("aside .options").waitFor();
  }
  await p.check("replay-analysis");
  await p.page.locator("footer input").press("End");
  await expect.poll(async () => (await p.page.locator("[data-seat] .score").allTextContents()).sort()).toEqual(scores);

  // Another line from that moment on, as somebody plays who takes what is offered.
  if (await worst.isVisible()) {
    await worst.click();
    await p.tap("[data-does=again]");
    await p.until("dialog table");
    expect(await p.page.locator("dialog tbody tr").count()).toBe(4);
    await p.check("replay-lines");
    await p.tap("dialog footer .accent");
  }
  const back = p.page.url();
  await p.page.goto(`${on.cluster.url}/#/profile`);
  await p.tap("[data-does=judge]");
  await p.page.locator("[data-lately]").waitFor();
  await p.check("replay-progress");
  await p.page.goto("about:blank");
  await p.page.goto(back);
  await p.tap("[data-does=share]");
  const link = await p.page.locator("dialog input.field").inputValue();
  await p.check("replay-share");
  const { page, errors } = await open(on.browser, look);
  await page.goto(link);
  await page.locator("[data-seat]").first().waitFor();
  await page.locator("footer input").press("End"); // the link leads to the moment at which it was shared
  await expect.poll(async () => (await page.locator("[data-seat] .score").allTextContents()).sort()).toEqual(scores);
  await p.check("replay-stranger", page);

  // The analysis of a hand on auto-play is empty.
  await p.page.route("**/archive/analyse?*", (route) => route.fulfill({ body: "", contentType: "application/protobuf", headers: { "X-Request-Id": "A".repeat(26) } }));
  await p.page.reload();
  await p.page.locator("[data-seat]").first().waitFor();
  if (!(await p.page.locator("aside").isVisible())) await p.tap("header [aria-pressed]");
  expect(await p.page.locator("aside .accuracy").innerText()).not.toContain("%");
  expect(errors).toEqual([]);
  expect(p.wrong).toEqual({});
});
