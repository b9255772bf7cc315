import { expect, test } from "vitest";
import { looks, sample } from "./browser.ts";
import { stage, swift } from "./cluster.ts";
import { Player } from "./player.ts";

// The daily hand is played by two people. One of them loads the page anew in its midst, and goes on.
const on = stage("--nodes", "1", "--gateways", "1", ...swift);

test.each(sample(looks, 1))("the daily hand, $size, $theme, $language", async (look) => {
  const p = await Player.enter(on, look);
  await p.tap("form .main");
  await p.tap("a[href='#/daily']");
  await p.page.locator("code").first().waitFor();
  await p.check("daily-before");
  await p.tap(".hero .main");
  await p.page.locator(".mine").waitFor();
  await p.check("daily-table");
  await p.page.reload();
  await p.tap(".hero .main");
  await p.until("[data-points]"); // who has read the hand's result sees how others did
  await p.check("daily-after");
  expect(await p.page.locator("a[href*=replay]").count()).toBe(0); // not before the day is open
  expect(p.wrong).toEqual({});
});
