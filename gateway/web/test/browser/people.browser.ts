import { readFile } from "node:fs/promises";
import { expect, test } from "vitest";
import { challenges } from "./challenges.ts";
import { stage } from "./cluster.ts";
import { Player } from "./player.ts";

const on = stage();

test("two meet in the lobby's chat, become friends and write to each other", async () => {
  const [ann, bob] = await Promise.all(
    (["1440x900", "390x844"] as const).map((size) => Player.enter(on, { size, theme: "night", language: "en" })),
  ) as [Player, Player];
  for (const [player, name] of [[ann, "Ann of Chengdu"], [bob, "Bob"]] as const) {
    await player.page.locator("form .field").first().fill(name);
    await player.tap("form .main");
    await player.tap("[aria-labelledby=friends] header .button");
  }
  const log = (player: Player, text: string) => player.page.locator("[role=log] .text", { hasText: text }).waitFor();
  const say = async (player: Player, text: string) => {
    await player.page.locator("aside input").fill(text);
    await player.tap("aside form > .button");
    await log(player, text);
  };
  await say(ann, "Is <b>anybody</b> there?");
  await log(bob, "Is <b>anybody</b> there?"); // entered later, or heard it
  const field = bob.page.locator("aside input");
  await field.fill("🀄".repeat(201));
  await field.press("Enter");
  expect(await field.evaluate((e: HTMLInputElement) => [e.value, e.validationMessage])).toEqual(["🀄".repeat(201), "This message is too long. Shorten it to send it."]);
  await say(bob, "I am.");
  await log(ann, "I am.");

  await bob.tap("[role=log] a:has-text('Ann of Chengdu')");
  await ann.page.locator("nav a").first().press("?"); // a toast must work over a modal dialog
  await ann.page.locator("dialog").waitFor();
  await bob.tap(".button:has-text('Add friend')");
  await ann.page.waitForFunction(() => { // in the page, because the toast expires
    const box = (selector: string) => [...document.querySelectorAll(selector)].at(-1)?.getBoundingClientRect();
    return (box("dialog .toast")?.bottom ?? Infinity) < (box("dialog")?.top ?? 0) + 1;
  });
  await ann.tap("dialog .toast:has-text('Bob sent you a friend request') .button");
  await ann.tap("dialog header button");
  await bob.page.locator(".toast", { hasText: "now friends" }).waitFor();
  await bob.page.getByRole("button", { name: "Remove friend" }).waitFor(); // "Cancel request" would end the friendship
  await bob.tap(".button:has-text('Message')");
  await say(bob, "psst");
  await ann.tap(".toast:has-text('psst') .button");
  await log(ann, "psst");
  await say(ann, "yes?");
  await log(bob, "yes?");
  for (const player of [ann, bob]) await player.check("people");

  // She makes an account, and takes a copy of what is kept of her.
  await on.cluster.request(ann.page, "/api/v1/auth/register", { data: { name: "Ann", password: "correct horse" }, failOnStatusCode: true });
  await ann.page.goto(`${on.cluster.url}/?again#/profile`);
  await ann.tap("details:has(button:has-text('Download')) summary");
  const [file] = await Promise.all([ann.page.waitForEvent("download"), ann.tap("button:has-text('Download')")]);
  const kept = JSON.parse(await readFile(await file.path(), "utf8")) as { friends: object };
  expect(kept).toMatchObject({ account: { name: "Ann" }, talks: [{ lines: [{ text: "psst" }, { text: "yes?" }] }], hands: [], inventories: [], correspondence: { matches: [] } });
  expect(JSON.stringify(kept.friends)).toContain("Bob");

  // A block also stops the messages of the player who has set it.
  await bob.tap("aside header .icon");
  await bob.tap("[data-does=block]");
  await bob.page.getByText("the friendship ends").waitFor();
  await bob.tap("[data-does=blockNow]");
  await bob.page.getByRole("button", { name: "Unblock" }).waitFor();
  await bob.page.evaluate("location.hash = '#/'");
  await bob.tap("[aria-labelledby=friends] header .button");
  await bob.tap("aside nav button:has-text('Ann')");
  await field.fill("the last word");
  await field.press("Enter");
  await bob.page.locator(".toast", { hasText: "You have blocked this player" }).waitFor();
  await bob.page.locator("[data-unsent]", { hasText: "the last word" }).waitFor();

  for (const player of [ann, bob]) {
    expect(player.wrong).toEqual({});
    await player.page.context().close();
  }
});

challenges(on);
