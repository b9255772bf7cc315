import { beforeAll, test } from "vitest";
import { sample, type Look } from "./browser.ts";
import { stage, swift } from "./cluster.ts";
import { Player } from "./player.ts";

const on = stage("--nodes", "1", "--gateways", "1", "--bots-after", "1s", ...swift);
beforeAll(() => on.cluster.hasten());

const looks: Look[] = [
  { size: "390x664", theme: "night", language: "en", still: true },
  { size: "1440x900", theme: "day", language: "zh", still: true },
];

let lastInQueue: Promise<unknown> = Promise.resolve();
/** Lets one journey at a time use the rated queue. Two at once would be matched with each other instead of with bots. */
function aloneInQueue(sit: () => Promise<void>): Promise<void> {
  const seated = lastInQueue.then(sit);
  lastInQueue = seated.catch(() => {});
  return seated;
}

/** Finishes the tutorial using only the highlighted tiles and the offered calls. Returns whether it taught a kong. */
async function learn(p: Player): Promise<boolean> {
  const first = (name: string) => `[data-call=${name}]:enabled`;
  const steps = [...["next", "on", "swap", "void0", "peng", "bu17", "hu", "discard"].map(first), ".mine .live:not(.picked):has(.tile.ask)"];
  let kong = false;
  while (!(await p.page.locator(".lesson.done").count())) {
    const step = await p.page.evaluate((all) => all.find((s) => document.querySelector(s)), steps);
    if (step === first("bu17") && !kong) await p.check("journey-kong");
    kong ||= step === first("bu17");
    if (step) await p.page.evaluate((s) => document.querySelector<HTMLElement>(s)?.click(), step);
    await p.page.waitForTimeout(100);
  }
  return kong;
}

// Concurrent tests need their own expect: the global one belongs to whichever test started last.
test.concurrent.for(sample(looks, 0))("tutorial, practice, quit, register while seated, rated game: $size, $language", async (look, { expect }) => {
  const p = await Player.enter(on, look);
  const { page } = p;
  const name = `Carol ${look.language}`;
  await p.tap("form .main");
  await p.tap(".hero a[href='#/learn']");
  await page.locator(".teacher figcaption").first().waitFor();
  await page.locator(".mine .tile").first().waitFor();
  expect((await page.locator(".mine .tile i").count()) > 0, "numerals").toBe(look.language === "en");
  await p.check("journey-suits");
  expect(await learn(p), "kong").toBe(true);
  await p.tap(".teacher .accent");

  // Practice can be quit, and Back closes a panel before it leaves the table.
  await p.tap(".hero:has([data-rated=false]) .main");
  await page.locator("[data-call=suggest]").waitFor();
  await p.tap(".me .about");
  await page.locator("dialog code").waitFor();
  expect(await page.locator("dialog .button:visible").count(), "the table ID, and no spectator link").toBe(1);
  await page.goBack();
  await page.locator("dialog").waitFor({ state: "detached" });
  await p.check("journey-practice");
  await p.tap("[data-does=leave]");
  await page.locator(".hero .main:enabled").waitFor();
  await expect.poll(async () => (await on.cluster.whereabouts(page)).table).toBe(false);
  await p.check("journey-lobby");

  await p.tap(".hero .main");
  await page.locator("[data-call=suggest]").waitFor();
  await page.goBack();
  await p.tap("nav .page[href='#/profile']");
  await page.locator("[autocomplete=username]").fill(name);
  await page.locator("[autocomplete=new-password]").fill("green-tea-43");
  await page.keyboard.press("Enter");
  await page.locator("dialog .codes code").first().waitFor();
  await p.check("journey-codes");
  await p.tap("[data-does=saved]");
  await page.locator("h1", { hasText: name }).waitFor();
  await page.locator("[type=password]").first().waitFor({ state: "attached" });
  expect(await page.locator("[type=password]").evaluateAll((all) => all.map((e) => (e as HTMLInputElement).value).join(""))).toBe("");
  await p.tap(".seated a");
  await page.locator(".ping[data-online=true]").waitFor();
  await p.until(".river.own [data-discard]"); // the seat still works

  // A rated game can be started while the practice table is still open.
  await page.goBack();
  await p.tap("nav .page[href='#/']");
  await p.tap(".cards .card");
  await p.tap(".choices fieldset:last-child label:has-text('1')");
  await p.check("journey-rated");
  await aloneInQueue(async () => {
    await p.tap(".hero:has([data-rated=true]) .main");
    await page.locator(".mine").waitFor();
  });
  await p.hurry();
  await page.locator("dialog .place").first().waitFor({ timeout: 600_000 });
  const { rating } = (await (await on.cluster.request(page, "/api/v1/me")).json()) as { rating: string };
  const figures = async () => (await page.locator("[data-rating]").innerText()).replace(/,/g, "").replace("−", "-").match(/-?\d+/g)?.map(Number);
  await expect.poll(figures).toEqual([Number(rating), Number(rating) - 1000]);
  expect(await page.locator("dialog footer button").count(), "no rematch with bots").toBe(2);
  await p.check("journey-result");

  await p.tap(".replays a");
  await page.locator("[data-seat]").first().waitFor();
  if (look.size === "390x664") await p.tap("header [aria-pressed]");
  await page.locator("aside .accuracy").waitFor();
  const handVisible = async () => {
    const [hand, felt] = [(await page.locator(".seen .hand").boundingBox())!, (await page.locator("main").boundingBox())!];
    return hand.y >= felt.y && hand.y + hand.height <= felt.y + felt.height;
  };
  await expect.poll(handVisible, { message: "the hand is visible beside the review" }).toBe(true);
  await p.check("journey-review");
  expect(p.wrong).toEqual({});
  await page.context().close();
});
