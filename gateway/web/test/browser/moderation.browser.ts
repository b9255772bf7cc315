import { randomBytes } from "node:crypto";
import { appendFileSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { en } from "../../dashboard/en.ts";
import { zh } from "../../dashboard/zh.ts";
import { faults, looks, open, sample, type Look } from "./browser.ts";
import { stage } from "./cluster.ts";
import { survey } from "./operator.ts";
import { Player } from "./player.ts";

const on = stage("--nodes", "1", "--gateways", "1");

const journeys = [
  { look: { size: "1440x900", theme: "night", language: "en" }, words: en, names: ["Ann", "Bobby"], chat: "lobby", rude: "<b>You</b> are slow", muted: "You have been muted until" },
  { look: { size: "390x844", theme: "day", language: "zh" }, words: zh, names: ["小安", "老鲍鱼"], chat: "room", rude: "<b>你</b>打得太慢了", muted: "你已被管理员禁言，将于" },
] as const satisfies { look: Look; [more: string]: unknown }[];

test.each(sample(journeys, 0))("report, inbox, mute, unmute and password reset: $look.language", async ({ look, words, names, chat, rude, muted }) => {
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
    await survey(page, `moderation-${screen}`);
  };
  await page.goto(on.cluster.dashboard);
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
  await bob.page.locator("aside [role=status]", { hasText: muted }).waitFor();
  await say("again");
  await bob.check("moderation-muted");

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
  await survey(page, "notices");
  await page.getByRole("link", { name: word("overview") }).click();
  await page.getByRole("region", { name: word("maintenance") }).getByText(word("maintenanceAt").split("{")[0]!).waitFor();
  await check("maintenance");
  await press("endMaintenance");
  await press("doIt", "dialog");
  await page.getByRole("region", { name: word("maintenance") }).waitFor({ state: "detached" });
  await page.getByRole("link", { name: word("notices") }).click();
  await page.getByText(word("maintenanceOff")).waitFor();
  await press("remove");
  await press("doIt", "dialog");
  await page.getByText(word("noAnnouncements")).waitFor();
  await ann.page.locator("#news").waitFor({ state: "detached" });

  await page.getByRole("link", { name: word("chat"), exact: true }).click();
  await page.getByText(apology).waitFor();
  expect(await page.getByText("again", { exact: true }).count()).toBe(0);
  await check("chat");
  await survey(page, "chat-limit", async ({ change, choose }) => {
    await page.getByRole("button", { name: change as string }).click();
    expect(await page.locator("dialog option:checked").textContent()).toBe(choose);
    expect(await page.locator("dialog .danger").isDisabled()).toBe(true);
  });
  await press("remove");
  await press("doIt", "dialog");
  await page.locator("main").getByText(apology).waitFor({ state: "detached" });

  expect(errors).toEqual([]);
  for (const p of [page, ann.page, bob.page]) await p.context().close();
});

test("a moderator opens the evidence against a guest, and a ban takes the guest's content down", async () => {
  // One hand with long turns and no bots, so that the round ends only when the test says so.
  const { data } = JSON.parse(readFileSync(on.cluster.state, "utf8")) as { data: string };
  const config = JSON.parse(await on.cluster.tell("admin", "queues")) as { queues: { name: string }[] };
  Object.assign(config.queues.find((q) => q.name === "standard")!, { hands: [1], turn_limit: "10m", bots_after: undefined });
  writeFileSync(join(data, "queues.json"), JSON.stringify(config));
  await on.cluster.tell("admin", "queues", "set", join(data, "queues.json"));
  // The servers cache the list for a moment. A page with the old one would ask for four hands, and be refused.
  const listed = async () => (await fetch(`${on.cluster.url}/api/v1/queues`)).json();
  await expect.poll(listed, { interval: 300 }).toHaveProperty("queues", expect.arrayContaining([expect.objectContaining({ name: "standard", hands: [1] })]));

  const [desktop, phone] = looks as [Look, Look];
  const [dan, eve] = await Promise.all([Player.enter(on, desktop), Player.enter(on, phone)]);
  const chat = (p: Player) => p.tap("[aria-labelledby=friends] header .button");
  const say = async (p: Player, text: string) => {
    await p.page.locator("aside input").fill(text);
    await p.tap("aside form > .button");
  };
  for (const [p, name, text] of [[dan, "Dan", "good evening"], [eve, "Spammer", "cheap points"]] as const) {
    await p.page.locator("form .field").first().fill(name);
    await p.tap("form .main");
    await chat(p);
    await say(p, text);
    await p.page.locator("[role=log] .text", { hasText: text }).waitFor();
    await p.tap("aside header .icon");
    await p.page.locator(".cards .card", { hasText: /Gomoku|五子棋/ }).click();
  }
  await Promise.all([dan, eve].map((p) => p.page.locator(".hero", { hasText: /Gomoku|五子棋/ }).locator(".main").click()));
  await dan.tap("[data-plate][aria-label=Spammer] .about");
  await dan.page.locator("#report").fill("stalls on purpose");
  await dan.tap("dialog form .button");
  await dan.page.locator("dialog [role=status]").waitFor();
  await dan.page.keyboard.press("Escape");

  const token = randomBytes(24).toString("hex");
  appendFileSync(join(data, "admin.token"), `\nnight-shift ${token} scope=moderation\n`);
  const { origin } = new URL(on.cluster.dashboard);
  const { page, errors } = await open(on.browser, desktop);
  const press = (name: string) => page.getByRole("button", { name, exact: true }).first().click();
  const drain = await page.request.post(`${origin}/admin/api/v1/drain`, { headers: { Authorization: `Bearer ${token}` }, data: { node: "node-1" } });
  expect(drain.status()).toBe(403);
  await page.goto(`${origin}/#token=${token}`);
  await page.getByRole("link", { name: en.evidence }).click();
  await page.getByText(en.notOver).waitFor();
  await dan.check("moderation-running", page);

  // These cards stay open while the table ends.
  const [tableCard, playerCard] = [(await open(on.browser, desktop)).page, (await open(on.browser, desktop)).page];
  for (const p of [tableCard, playerCard]) await p.goto(on.cluster.dashboard);
  const tile = (count: number) => tableCard.locator("dl > div", { has: tableCard.getByText(en.tables, { exact: true }) }).locator("b", { hasText: new RegExp(`^${count}$`) });
  await tile(1).waitFor();
  const found = tableCard.getByRole("region", { name: en.search });
  await tableCard.getByRole("region", { name: en.tables }).locator("td a").first().click();
  await found.getByText(en.p_playing).waitFor();
  await survey(tableCard, "table");
  await playerCard.goto(`${origin}/${await found.getByRole("link", { name: "Dan" }).getAttribute("href")}`);
  await playerCard.getByText(en.atTable).waitFor();

  const resign = (p: Player) => p.page.getByRole("button", { name: /^(Resign|认输)$/ });
  const onTurn = await Promise.any([dan, eve].map((p) => p.page.locator(".board [aria-disabled=false]").first().waitFor().then(() => p)));
  await resign(onTurn).click();
  await resign(onTurn).click();
  const patient = { interval: 300 }; // within the rate limit
  const names = async (path: string) => ((await (await on.cluster.request(dan.page, `/api/v1/${path}`)).json()) as { lines?: { name: string }[] }).lines?.map((l) => l.name).sort();
  await expect.poll(() => names("boards?board=rating"), patient).toEqual(["Dan", "Spammer"]);
  await found.getByText(en.p_ended).waitFor();
  await found.getByRole("link", { name: en.replay }).first().waitFor();
  await playerCard.getByRole("link", { name: en.replay }).waitFor();
  await playerCard.getByText(en.atTable).waitFor({ state: "detached" });
  await survey(playerCard, "player-hands");
  await survey(tableCard, "table-ended");
  await tableCard.getByRole("link", { name: en.overview }).click();
  await tile(0).waitFor(); // although both players still look at the result
  await tableCard.getByText(en.noTables).waitFor();
  for (const p of [tableCard, playerCard]) await p.context().close();
  await press(en.refresh);
  await page.locator(".replay main").getByText("Spammer").first().waitFor();
  await dan.check("moderation-evidence", page);
  await page.locator(".replay header a").click();

  await dan.page.evaluate(() => (location.hash = "#/"));
  await chat(dan);
  const spam = dan.page.getByText("cheap points");
  await spam.waitFor();
  await press(en.ban);
  await page.locator("dialog select").selectOption("86400000");
  await dan.check("moderation-ban", page);
  await press(en.doIt);
  await spam.waitFor({ state: "detached" });
  await expect.poll(() => names("boards?board=rating"), patient).toEqual(["Dan"]);
  expect(await names("chat/lines")).toContain("Dan");
  expect(await names("chat/lines")).not.toContain("Spammer");

  await eve.page.locator(".door").waitFor();
  await eve.page.reload();
  await eve.page.getByText("你已被管理员封禁，将于").waitFor();
  await eve.check("moderation-banned");
  expect(await (await on.cluster.request(eve.page, "/api/v1/auth/guest", { data: {} })).json()).toMatchObject({ code: "BANNED" });

  await page.getByRole("link", { name: "Spammer" }).click();
  await page.getByText("Banned until").waitFor();
  await dan.check("moderation-guest", page);
  for (const action of [en["remove-name"], en.unban]) {
    await press(action);
    await press(en.doIt);
  }
  await expect.poll(() => names("boards?board=rating"), patient).toEqual(["Dan", expect.stringMatching(/^player-/)]);
  await expect.poll(async () => (await on.cluster.request(eve.page, "/api/v1/me")).status(), patient).toBe(200);

  await on.cluster.tell("admin", "public-chat", "established", "--hands", "20");
  await dan.sees("you need an account or 20 finished", () => say(dan, "hello"));
  expect([errors, dan.wrong, eve.wrong]).toEqual([[], {}, {}]);
  for (const p of [page, dan.page, eve.page]) await p.context().close();
});

test("a moderator without a player login watches a clip, and reaches nothing else in its bucket", async () => {
  const owner = (await open(on.browser, looks[0]!)).page;
  await on.cluster.request(owner, "/api/v1/auth/register", { data: { name: "Filmer", password: "correct horse" }, failOnStatusCode: true });
  const video = readFileSync(join(import.meta.dirname, "../data/clip.webm"));
  await owner.request.post(`${on.cluster.url}/clips/?title=sample`, { data: video, headers: { Connection: "close" }, failOnStatusCode: true });
  const token = randomBytes(16).toString("hex");
  const { data } = JSON.parse(readFileSync(on.cluster.state, "utf8")) as { data: string };
  appendFileSync(join(data, "admin.token"), `\nviewer ${token} scope=moderation\n`);

  const { page, errors } = await open(on.browser, { ...looks[0]!, language: "en" });
  const { origin } = new URL(on.cluster.dashboard);
  await page.goto(`${origin}/#token=${token}`);
  await page.getByRole("link", { name: en.clips }).click();
  await page.getByRole("button", { name: "sample" }).click();
  await expect.poll(() => page.locator("dialog video").evaluate((v: HTMLVideoElement) => v.readyState)).toBeGreaterThan(0);
  await survey(page, "moderation-clip");
  await page.getByRole("button", { name: en.close }).click();
  await page.locator("video").waitFor({ state: "detached" });
  expect(errors).toEqual([]);
  for (const [path, status] of [["clips/", 403], ["clips/..", 403], ["clips/missing?list-type=2", 404]] as const) {
    expect((await fetch(`${origin}/admin/api/v1/${path}`, { headers: { Authorization: `Bearer ${token}` } })).status, path).toBe(status);
  }
  await Promise.all([owner, page].map((p) => p.context().close()));
});

test("a practice table has no Watch link, ignores keys under a dialog, and is not abandoned without a warning", async () => {
  const guest = await Player.enter(on, looks[0]!);
  const { page } = guest;
  await guest.tap("form .main");
  await guest.tap(".hero:has([data-rated=false]) .main");
  await guest.tap(".me .about");
  await page.locator("dialog :focus").blur(); // as when a form's button is disabled
  await page.keyboard.press("Escape"); // the table would consume it
  await page.locator("dialog").waitFor({ state: "detached" });

  await page.evaluate(() => (location.hash = "#/profile"));
  await guest.tap("[data-does=login]");
  await page.getByRole("button", { name: "Abandon the seat and log in" }).waitFor();
  await guest.check("login-seated");

  await page.goto(on.cluster.dashboard);
  const row = page.getByRole("region", { name: en.tables }).locator("tr", { hasText: /practice/i });
  expect(await row.innerText()).not.toContain(en.watch);
  expect(guest.wrong).toEqual({});
  await page.context().close();
});
