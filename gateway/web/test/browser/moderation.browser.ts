import { expect, test } from "vitest";
import { en } from "../../dashboard/en.ts";
import { zh } from "../../dashboard/zh.ts";
import { faults, named, open, shoot, type Look } from "./browser.ts";
import { stage } from "./cluster.ts";
import { Player } from "./player.ts";

const on = stage("--nodes", "1", "--gateways", "1");

const journeys = [
  { look: { size: "1440x900", theme: "night", language: "en" }, words: en, names: ["Ann", "Bobby"], chat: "lobby", rude: "<b>You</b> are slow", muted: "You have been muted" },
  { look: { size: "390x844", theme: "day", language: "zh" }, words: zh, names: ["小安", "老鲍鱼"], chat: "room", rude: "<b>你</b>打得太慢了", muted: "你已被管理员禁言" },
] as const satisfies { look: Look; [more: string]: unknown }[];

test.each(journeys)("report, inbox, mute, unmute and password reset: $look.language", async ({ look, words, names, chat, rude, muted }) => {
  const [ann, bob] = (await Promise.all(names.map(() => Player.enter(on, { ...look, still: true })))) as [Player, Player];
  for (const [i, player] of [ann, bob].entries()) {
    await player.page.locator("form .field").first().fill(names[i]!);
    await player.tap("form .main");
    await player.page.locator("[aria-labelledby=friends]").waitFor();
  }
  await on.cluster.request(bob.page, "/api/v1/auth/register", { data: { name: names[1], password: "correct horse" }, failOnStatusCode: true });
  await bob.page.reload();
  if (chat === "room") {
    await ann.tap(".side form + .button");
    const code = await ann.page.locator("header h1", { hasText: /\d{3}/ }).textContent();
    await bob.page.evaluate((c) => (location.hash = `#/room/${c}`), code!.replace(/\D/g, ""));
    await ann.page.getByText(names[1]).first().waitFor();
  }
  for (const player of [ann, bob]) await player.tap(chat === "room" ? "button:text-is(\"聊天\")" : "[aria-labelledby=friends] header .button");
  const say = async (text: string) => {
    await bob.page.locator("aside input").fill(text);
    await bob.tap("aside form > .button");
  };
  await say(rude);
  await ann.tap("[role=log] .who button");
  await ann.page.locator("form.report input").fill("insult");
  await ann.tap("form.report button");
  await ann.page.locator("form.report").waitFor({ state: "detached" });

  const { page, errors } = await open(on.browser, look);
  const word = (key: keyof typeof en) => words[key] as string;
  const press = (key: keyof typeof en, within = "main") => page.locator(within).getByRole("button", { name: word(key), exact: true }).first().click();
  const check = async (screen: string) => {
    expect(await faults(page), screen).toEqual([]);
    await shoot(page, `moderation-${screen}-${named(look)}`);
  };
  await page.goto(on.cluster.dashboard);
  await page.locator("dl svg").first().waitFor();
  await check("overview");
  await page.getByRole("link", { name: word("reports") }).click();
  const report = page.locator("article", { hasText: "insult" });
  await report.locator("li.reported", { hasText: rude }).waitFor();
  await report.getByText(word(`k_${chat}`)).waitFor();
  await check("inbox");

  await press("mute");
  await page.locator("dialog select").selectOption("86400000");
  await check("mute");
  await press("doIt", "dialog");
  await press("resolve");
  await page.locator("dialog input").fill("muted for a day");
  await press("doIt", "dialog");
  await page.getByText(word("noReports")).waitFor();
  // Room chat learns of a mute only after some seconds; the lobby does at once.
  if (chat === "room") await bob.page.locator("aside nav button").nth(1).click();
  await bob.sees(muted, () => say("again"));

  await page.getByRole("link", { name: word("players") }).click();
  await page.getByLabel(word("nameOrID")).fill(names[1].slice(0, 2).toUpperCase());
  await press("search");
  await page.getByRole("link", { name: names[1] }).click();
  await page.getByText(`${word("mute")} (24h)`).waitFor();
  await page.getByText("muted for a day").waitFor();
  await check("player");
  await press("unmute");
  await press("doIt", "dialog");
  await page.locator("main").getByRole("button", { name: word("mute"), exact: true }).waitFor();
  const apology = `sorry (${look.language})`; // the journeys share one lobby
  await say(apology);
  await bob.page.locator("[role=log] .text", { hasText: apology }).waitFor();

  await press("reset");
  await press("doIt", "dialog");
  const code = await page.locator("dialog code").textContent();
  await check("reset");
  await press("close", "dialog");
  const recovered = await on.cluster.request(bob.page, "/api/v1/auth/recover", { data: { name: names[1], code, password: "battery staple" } });
  expect(recovered.status()).toBe(200);
  expect(await on.cluster.tell("admin", "search", names[1])).toContain("account");
  expect(await on.cluster.tell("admin", "reports", "--resolved")).toContain(`): ${rude}`);

  await page.getByRole("link", { name: word("notices") }).click();
  await page.getByLabel(word("inEnglish")).fill(`Back soon (${chat})`);
  await press("announce");
  await ann.sees(`Back soon (${chat})`, () => press("doIt", "dialog"));
  await press("schedule");
  await press("doIt", "dialog");
  await page.getByRole("button", { name: word("endMaintenance") }).waitFor();
  await check("notices");
  await press("endMaintenance");
  await press("doIt", "dialog");
  await page.getByText(word("maintenanceOff")).waitFor();

  expect(errors).toEqual([]);
  for (const p of [page, ann.page, bob.page]) await p.context().close();
});
