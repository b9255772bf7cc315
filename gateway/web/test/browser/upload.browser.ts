import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { looks, sample } from "./browser.ts";
import { stage } from "./cluster.ts";
import { Player } from "./player.ts";

// A game from elsewhere is watched and judged like an own one, and kept as a file that can be uploaded again. One that another seat would have begun is refused.
const on = stage("--nodes", "1", "--gateways", "1");

const [line] = readFileSync(new URL("../../../../pkg/mahjong/testdata/games.jsonl", import.meta.url), "utf8").split("\n");

test.each(sample(looks, 1))("an uploaded hand, $size, $theme, $language", async (look) => {
  const p = await Player.enter(on, look);
  const upload = async (file: string) => {
    const input = p.page.locator("input[type=file]");
    await input.setInputFiles({ name: "hand.json", mimeType: "application/json", buffer: Buffer.from(file) });
  };
  await p.tap("form .main");
  await p.page.locator(".cards").waitFor();
  await p.page.goto(`${on.cluster.url}/#/profile`);
  await upload(line!.replace('"dealer":2', '"dealer":1'));
  await p.page.locator("[role=alert] p").waitFor();
  await p.check("upload-refused");
  await upload(line!);
  await p.page.locator("[data-seat]").first().waitFor();
  const hand = p.page.url().split("?")[0];
  if (look.size === "390x844") await p.tap("header [aria-pressed]"); // the panel is closed on phones
  await p.page.locator("aside .accuracy").waitFor();
  await p.check("upload-watched");
  const download = p.page.waitForEvent("download");
  await p.tap("button:has-text('JSON')");
  const kept = readFileSync(await (await download).path(), "utf8");
  await p.page.goto(`${on.cluster.url}/#/profile`);
  await p.page.locator("td a").waitFor();
  await p.check("upload-listed");
  await upload(kept);
  await p.page.locator("[data-seat]").first().waitFor();
  expect(p.page.url().split("?")[0]).toBe(hand);
  expect(p.wrong).toEqual({});
});
