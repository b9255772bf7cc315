import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { toBinary } from "@bufbuild/protobuf";
import type { Browser, Page } from "playwright-core";
import { build, preview, type PreviewServer } from "vite";
import { afterAll, beforeAll, describe, test } from "vitest";
import { Friend_State } from "../../src/proto/people.ts";
import { EventsReplySchema } from "../../src/proto/replay.ts";
import { Code } from "../../src/proto/wire.ts";
import { screens } from "../../src/states/screens.ts";
import { states } from "../../src/states/states.ts";
import { delimited, unzipped } from "../recorded.ts";
import { faults, launch, named, open, rounds, sample, shoot, touch, type Look } from "./browser.ts";
import { checkDrafts, checkInView, checkUnread } from "./chat.ts";
import { obscured, obscuredInAnyCase } from "./obscured.ts";
import { checks } from "./players.ts";

// Every screen and state, without a cluster: see states.html.
const root = join(import.meta.dirname, "../..");
const looks: Look[] = [
  { size: "1280x800", theme: "night", language: "en" },
  { size: "360x640", theme: "day", language: "zh" },
];
if (rounds > 0) {
  looks.push({ size: "1440x900", theme: "day", language: "zh" }, { size: "360x640", theme: "night", language: "en" });
  for (const size of ["320x568", "390x844", "844x390", "667x375", "768x1024", "1024x768", "1280x720", "2560x1440"]) {
    looks.push({ size, theme: "night", language: "en" }, { size, theme: "day", language: "zh" });
  }
}

const only = process.env.TEAHOUSE_LOOK; // a pattern, such as 320x568-night
if (only) looks.splice(0, looks.length, ...looks.filter((look) => new RegExp(only).test(named(look))));

let server: PreviewServer, browser: Browser, base: string, outDir: string;

beforeAll(async () => {
  outDir = await mkdtemp(join(tmpdir(), "teahouse-states-"));
  const output = { codeSplitting: true }; // this page loads the protocol at once, so the client's own grouping would form a cycle
  const built = { outDir, emptyOutDir: true, rolldownOptions: { input: join(root, "states.html"), output } };
  await build({ root, build: built, logLevel: "error" });
  server = await preview({ root, build: { outDir }, preview: { port: 0, host: "127.0.0.1" } });
  base = `${server.resolvedUrls!.local[0]}states.html`;
  browser = await launch();
});
afterAll(async () => {
  await browser?.close();
  await server?.close();
  await rm(outDir, { recursive: true, force: true });
});

/** A screen is a state of states.html, where in it to go, and what to do there before looking. */
type Screen = [name: string, state: string, hash?: string, does?: (page: Page) => Promise<unknown>];

const every: Screen[] = [
  ...Object.keys({ ...screens, ...states }).map((name): Screen => [name, name, name.startsWith("match-") ? "#/matches/9" : ""]),
  ["my-games", "matches", "#/matches", (page) => page.locator("[data-group=pausedGames] [data-match='4']").waitFor()],
  ["challenge", "matches", "#/challenge", (page) => page.locator("label:has([value=mahjong])").click()],
  ["challenge-rated", "matches", "#/challenge", (page) => page.locator("label:has([value=true])").first().click()],
  ...["boards", "rules", "profile", "settings"].map((name): Screen => [name, "lobby", `#/${name}`]),
  ["seasons", "lobby", "#/boards", async (page) => {
    await page.locator("label:has([value=week])").click();
    await page.locator("main select").selectOption("3");
  }],
  ["ladder", "lobby", "#/boards", async (page) => {
    await page.locator("label:has([value=ladder])").click();
    await page.getByText("bot-").first().waitFor();
  }],
  ["lobby-seated", "seated", "#/"],
  ["daily", "lobby", "#/daily", (page) => page.locator("[data-points]").waitFor()],
  ["person", "lobby", "#/person/3", async (page) => {
    await page.locator(".person .card:has(dl) thead:not(.hidden)").waitFor();
    // The buttons follow a friendship that changes while the profile is open.
    await page.evaluate(`{
      const ask = client.ask;
      const friend = { player: 3n, name: "Old Zhou", state: ${Friend_State.ASKS} };
      client.ask = async (...call) => ({ ...(await ask(...call)), friend });
      client.tell({ case: "friend", value: friend });
    }`);
    await page.locator(".person .buttons").getByText(/Accept friend|接受好友/).waitFor();
  }],
  ["block", "lobby", "#/person/3", (page) => page.click("[data-does=block]")],
  ["chat", "lobby", "", async (page) => {
    await page.locator("#friends + span + button").click();
    await page.locator("aside nav button").first().click();
    await page.locator("[role=log] .seal").waitFor();
  }],
  ...["match-next", "match-paused", "match-mahjong"].map((state): Screen => [`${state}-chat`, state, "#/matches/9", async (page) => {
    await page.click("header [data-does=talk]");
    await page.locator("[role=log] .text").first().waitFor();
  }]),
  ["replay", "lobby", "#/replay/11.1?step=74"],
  ["replay-share", "lobby", "#/replay/11.1", async (page) => {
    await page.locator("[data-does=share]").click();
    await page.locator("dialog input").first().waitFor();
  }],
  ["replay-end", "lobby", "#/replay/11.1?step=999&seat=3"],
  ["room-none", "lobby", "#/room"],
  ["room-host", "room", "#/room"],
  ["room-guest", "invited", "#/room"],
  ["room-teams", "teams", "#/room", (page) => page.locator("[data-seat]").first().waitFor()],
  ["room-setup", "teams", "#/room", async (page) => {
    await page.locator("[data-does=edit]").click();
    await page.locator("textarea").fill("{");
  }],
  ["room-rules", "room", "#/room"],
  ["room-correspondence", "room", "#/room", async (page) => {
    await page.locator("[data-does=edit]").click();
    await page.locator("label:has([value=correspondence])").click();
  }],
  ["room-host-away", "acting", "#/room", (page) => page.locator("[data-absent-host]").waitFor()],
];

/** archive answers a page that asks for a hand, or for a link to it. */
async function archive(page: Page) {
  const replay = delimited(EventsReplySchema, unzipped("replays.gz"))[11]!;
  replay.hand!.opened!.seats.forEach((s, i) => Object.assign(s, { name: ["Li", "Old Zhou", "Xiaomei", "Mr. Deng"][i], player: BigInt([41, 57, 23, 92][i]!) }));
  await page.route("**/api/v1/archive/events?*", (route) =>
    route.fulfill({ contentType: "application/protobuf", body: Buffer.from(toBinary(EventsReplySchema, replay)) }),
  );
  await page.route("**/api/v1/archive/analyse?*", (route) => route.fulfill({ status: 502 })); // else Vite's proxy asks a cluster on the default port
  await page.route("**/api/v1/archive/share", (route) => route.fulfill({ json: { link: "3K7Q2MZD5XHWJ4TNB6VRYAPLCE", hidden: false } }));
}

// A test for each screen: a limit of time for all of them together would be about the machine's speed.
describe.for(looks)("every screen, $size, $theme, $language", { concurrent: true }, (by) => {
  let page: Page, errors: string[];
  beforeAll(async () => {
    ({ page, errors } = await open(browser, by));
    return () => page.context().close();
  });

  // A default run gives each screen one of the looks; .ci/long browser and TEAHOUSE_LOOK check every combination.
  const mine = every.filter((_, i) => rounds > 0 || only || looks[i % looks.length] === by);
  test.for(mine)("%s", { concurrent: false }, async ([name, state, hash = "", does], { expect }) => {
    await page.goto("about:blank"); // a new # alone loads nothing
    await page.unrouteAll();
    if (hash.startsWith("#/replay")) await archive(page); // only there, because with routes the browser keeps nothing in its cache
    await page.goto(`${base}?state=${state}&theme=${by.theme}&language=${by.language}${hash}`);
    if (state === "seated" && hash) await page.evaluate((to) => (location.hash = to), hash);
    await page.locator(name.startsWith("match-") ? "[data-does=leave]" : "main").first().waitFor();
    await page.waitForFunction(() => document.querySelector("symbol") ?? !document.querySelector("use"));
    await does?.(page);
    await shoot(page, `${name}-${named(by)}`);
    const found = [...(await faults(page)), ...(await obscuredInAnyCase(page, name)), ...errors.splice(0)];
    expect(found, found.join("\n")).toEqual([]);
  });
});

// A default run gives each check the phone's size only.
describe.for(process.env.TEAHOUSE_SCREENSHOTS ? ["360x640", "1280x800"] : sample(["360x640", "1280x800"], 0))("around a table, %s", (size) => {
  test.for(Object.keys(checks))("%s", async (name, { expect, onTestFinished }) => {
    const { page, errors } = await open(browser, { size, theme: "night", language: "en" });
    onTestFinished(() => page.context().close());
    await checks[name]!(page, base);
    expect(errors).toEqual([]);
  });
});

test("a table marks unread messages, and no draft is lost or shown in another conversation", async ({ expect }) => {
  const { page, errors } = await open(browser, { size: "1280x800", theme: "night", language: "en" });
  await page.setViewportSize({ width: 360, height: 640 });
  await checkUnread(page, `${base}?state=credit-cards#/table`);
  await checkInView(page, `${base}?state=credit#/table`, ".opponent [data-plate]");
  await checkInView(page, `${base}?state=match-restored#/matches/9`, ".side :is(.time, .ask)");
  await page.setViewportSize({ width: 1280, height: 800 });
  await checkUnread(page, `${base}?state=credit#/table`);
  await checkDrafts(page);
  await page.goto(`${base}?state=lobby`);
  await page.evaluate("client.set((s) => ({ ...s, player: { ...s.player, name: 'Paper Lantern 4821', guest: true } })); toast('Hello', { ms: 600_000 })");
  await page.locator("nav .me", { hasText: "4821" }).waitFor();
  expect(await obscured(page), "a guest's suggested name fits the menu").toEqual([]);
  expect(errors).toEqual([]);

  // The check itself finds planted faults.
  await page.setContent(`<button>A</button><div class="toast" style="position: fixed; inset: 0 0 auto; height: 40px"></div>
    <p style="margin-top: 50px; width: 20px; overflow: hidden">Unabridged</p><p style="margin-top: 2000px"><button>Reached by scrolling</button></p>`);
  expect(await obscured(page)).toEqual([/toast.* covers .* A/, /Unabridged is cut/, /A stays under/].map((fault) => expect.stringMatching(fault)));
  await page.context().close();
});

test("results show whole names, teams, quitters and auto-play on a narrow screen", async ({ expect }) => {
  const { page } = await open(browser, { size: "360x640", theme: "night", language: "en" });
  await page.goto(`${base}?state=flagged`);
  await page.locator("dialog li").first().waitFor();
  const cut = await page.locator("dialog .name, dialog .name button").evaluateAll((all) => all.filter((name) => name.scrollWidth > name.clientWidth + 1).length);
  expect(cut).toBe(0);
  expect((await page.locator("dialog .who").first().boundingBox())!.width).toBeGreaterThan(160);
  expect(await page.locator("dialog [data-quit]").allInnerTexts()).toEqual(["Resigned", "Out of time"]);
  expect(await page.locator("dialog [data-auto]").allInnerTexts()).toEqual(["Auto-play made every move", "Auto-play: 3 of 15 moves"]);

  // The player's own score is in view, also from last place.
  const inView = (selector: string) => page.locator(selector).evaluate((e) => e.getBoundingClientRect().bottom <= e.closest(".body")!.getBoundingClientRect().bottom);
  await page.goto(`${base}?state=over`);
  await page.locator("[data-row]").first().waitFor();
  await page.evaluate("client.set((s) => ({ ...s, table: { ...s.table, seat: 1 } }))");
  expect(await inView("[data-row='1']:last-child .score")).toBe(true);
  await page.goto(`${base}?state=sixteen`);
  await page.locator(".scene").waitFor();
  await page.evaluate("client.set((s) => ({ ...s, table: { ...s.table, ended: true, places: s.table.seats.map((_, i) => 16 - i) } }))");
  expect(await inView("dialog li:last-child.own .score")).toBe(true);

  await page.goto(`${base}?state=practice&hints=true`);
  expect(await page.innerText("[data-call=hint]")).toBe("Hint");
  await page.evaluate("client.set((s) => ({ ...s, table: { ...s.table, hand: 10, hands: 16, stake: 100 } }))");
  expect(await page.locator(".what p").evaluate((p) => [p.textContent, p.scrollWidth - p.clientWidth, p.scrollHeight - p.clientHeight])).toEqual(["Hand 10/16 · stake 100", 0, 0]);

  await page.goto(`${base}?state=returned`);
  expect(await page.locator("[data-absence] li").last().innerText()).toMatch(/Team 2\s*Resigned/);
  await page.context().close();
});

test.for(["1366x768", "1920x1080", "360x640"])("the gomoku table has all its lines, room for wide names, and Resign off turn at %s", async (size, { expect }) => {
  const { page } = await open(browser, { size, theme: "night", language: "en" });
  await page.goto(`${base}?state=gomoku&confirm=always`);
  const board = (await page.locator(".board").screenshot()).toString("base64");
  const lines = await page.evaluate(async (png) => {
    const image = await createImageBitmap(new Blob([Uint8Array.from(atob(png), (c) => c.charCodeAt(0))]));
    const canvas = new OffscreenCanvas(image.width, image.height).getContext("2d")!;
    canvas.drawImage(image, 0, 0);
    const cell = image.width / 16;
    const [margin, between, length] = [1.1 * cell, 14.8 * cell, 14.5 * cell]; // no stone lies between the last two lines
    const crossed = ({ data }: ImageData) => data.filter((red, i) => i % 4 === 0 && red < 150 && data[i - 4]! >= 150).length;
    return [crossed(canvas.getImageData(margin, between, length, 1)), crossed(canvas.getImageData(between, margin, 1, length))];
  }, board);
  expect(lines).toEqual([15, 15]);
  expect((await page.locator(".board text").allTextContents()).join("")).toMatch(/^A1B2.*O15$/);
  expect(await page.locator("[data-point='16']").getAttribute("aria-label")).toBe("B2");
  expect(await page.getByRole("timer").count(), "one clock for each seat").toBe(2);

  await page.click("[data-point='16']");
  const cancel = (await page.locator("[data-does=cancel]").boundingBox())!;
  await page.click("[data-does=cancel]");
  const resign = (await page.locator("[data-call=quit]").boundingBox())!;
  expect(resign.x + resign.width, "Resign is not where Cancel was").toBeLessThan(cancel.x);

  const change = (fields: string) => page.evaluate(`client.set((s) => ({ ...s, table: { ...s.table, ${fields} } }))`);
  // A confirmation keeps its meaning when the turn changes, or it closes.
  await change("hands: 4");
  for (const next of ["hand: s.table.hand + 1", "question: undefined"]) {
    await page.click("[data-call=quit]");
    expect(await page.innerText(".ask header")).toMatch(/only this game.*lower your rating/s);
    await change(next);
    expect(await page.locator("[data-call=resign]").count(), next).toBe(0);
  }
  await page.evaluate("client.set((s) => ({ ...s, room: { table: s.table.id, play: {} } }))");
  await page.click("[data-call=quit]");
  expect(await page.innerText(".ask header"), "a private room is unrated").toMatch(/whole match.*whatever the score\.$/s);
  await page.getByRole("button", { name: "Keep playing" }).click();

  await change(`chairs: 2, question: undefined, gomoku: { ...s.table.gomoku, turn: 1 }, seats: s.table.seats.map((seat) => ({ ...seat, name: "W".repeat(32) }))`);
  const right = (selector: string) => page.locator(selector).evaluateAll((all) => Math.max(...all.map((e) => e.getBoundingClientRect().right)));
  expect(await right(".side :is(.plate, .time, .ask, .ask b)")).toBeLessThanOrEqual(await right(".side"));
  await page.click("[data-call=quit]");
  await page.click("[data-call=resign]");
  await page.getByText("when your turn comes").waitFor();
  expect(await page.evaluate("client.asked")).not.toContainEqual(["place"]);
  await change("question: { number: 9n, gomoku: true, askedAt: 0, deadline: 0, reserveUntil: 0 }");
  await expect.poll(() => page.evaluate("client.asked")).toContainEqual(["place"]);
  await page.context().close();
});

test("the gomoku board is disabled for as long as a new prompt ignores taps", async ({ expect }) => {
  const { page } = await open(browser, { size: "1440x900", theme: "night", language: "en" });
  await page.clock.install();
  await page.clock.pauseAt(Date.now() + 3_600_000);
  await page.goto(`${base}?state=gomoku&confirm=always`);
  const point = page.locator("[data-point='113']");
  const confirm = page.locator("[data-call=confirm]");
  const change = (fields: string) => page.evaluate(`client.set((s) => ({ ...s, table: { ...s.table, ${fields} } }))`);
  await point.waitFor();
  for (const prompt of ["first", "second"]) {
    await page.clock.runFor(249);
    expect(await point.isEnabled(), prompt).toBe(false);
    await point.dispatchEvent("click");
    expect(await confirm.count(), prompt).toBe(0);

    await page.clock.runFor(1);
    expect(await point.isEnabled(), prompt).toBe(true);
    await point.dispatchEvent("click");
    expect(await confirm.count(), prompt).toBe(1);

    // A snapshot repeats the prompt.
    await change("question: { ...s.table.question }");
    expect(await point.isEnabled(), prompt).toBe(true);
    expect(await confirm.count(), prompt).toBe(1);

    await change("question: { ...s.table.question, number: s.table.question.number + 1n }");
  }
  await page.context().close();
});

test("a table names the other players that are reconnecting, for as long as they are", async ({ expect }) => {
  const { page } = await open(browser, { size: "360x640", theme: "night", language: "en" });
  await page.goto(`${base}?state=credit-cards`);
  await page.getByText(/, .* are reconnecting after a server problem/).waitFor();
  const list = (seats: string) => page.evaluate(`client.set((s) => ({ ...s, table: { ...s.table, turn: { ...s.table.turn, reconnecting: ${seats} } } }))`);
  await list("[0, 1]");
  await page.getByText(/^[^,]* is reconnecting/).waitFor();
  await list("[0]");
  expect(await page.getByText("reconnecting").count()).toBe(0);

  // A disconnected page cannot know whether a credit has stopped the clocks.
  await page.evaluate(`client.set((s) => ({ ...s, connection: { ...s.connection, stage: "connecting", since: Date.now() - 5000 } }))`);
  await page.locator("[data-clock=unknown]").first().waitFor();
  expect((await page.locator("[data-clock]").allInnerTexts()).join()).not.toMatch(/\d/);
  await page.context().close();
});

test.for([
  ["gomoku-auto", "en", "Saving the result is taking longer"], ["cards-auto", "zh", "保存结果比平时慢"], ["delayed", "en", "Saving the result is taking longer"],
] as const)("%s says in %s that the round's end is late", async ([state, language, text], { expect }) => {
  const { page } = await open(browser, { size: "360x640", theme: "night", language });
  await page.goto(`${base}?state=${state}&language=${language}`);
  await page.locator(".game").waitFor();
  await page.evaluate(`client.set((s) => ({ ...s, table: { ...s.table, question: undefined, between: true, delayed: 74, endDelayed: true } }))`);
  await page.getByText(text).first().waitFor();
  expect(await page.getByText(text).first().isVisible()).toBe(true);
  await page.context().close();
});

test.for(["gomoku-auto", "cards-auto"])("%s offers to stop auto-play", async (state, { expect }) => {
  const { page } = await open(browser, { size: "360x640", theme: "night", language: "en" });
  await page.goto(`${base}?state=${state}`);
  await page.getByText("Auto-play is on").waitFor();
  await page.getByRole("button", { name: "Stop auto-play" }).tap();
  expect(await page.evaluate("window.client.asked")).toContainEqual(["autoPlay", false]);
  await page.context().close();
});

test("a table says what Resign gives up, and what it does not know; Reload waits for a slow table", async ({ expect }) => {
  const { page } = await open(browser, { size: "1440x900", theme: "night", language: "en" });
  await page.goto(`${base}?state=solo`);
  await page.click("[data-call=quit]");
  await page.getByText("Resign this game?").waitFor();
  await page.evaluate("client.set((s) => ({ ...s, table: { ...s.table, hands: 3 } }))");
  const confirmation = page.getByText("Resign the whole round? You take last place");
  expect(await confirmation.innerText()).toMatch(/score\. In a rated round, this can lower your rating\.$/);
  await page.evaluate("client.set((s) => ({ ...s, room: { table: s.table.id, play: {} } }))");
  expect(await confirmation.innerText(), "a private room is unrated").not.toContain("rating");
  await page.getByRole("button", { name: "Keep playing" }).click();
  expect(await page.innerText("[data-call=quit]")).toBe("Resign round");

  // The list of matches says whether one is rated. The page reads it again after a reconnect.
  await page.goto(`${base}?state=match-next#/matches/9`);
  await page.click("[data-does=resign]");
  for (const [rated, text] of [[true, /^This can lower your rating\. You will take last place/], [false, /^You will take last place/]] as const) {
    await page.evaluate(`client.matches().then((list) => {
      client.matches = async () => ({ ...list, matches: [{ ...list.matches[0], id: 9n, rated: ${rated} }] });
      for (const returning of [true, false]) client.set((s) => ({ ...s, connection: { ...s.connection, returning } }));
    })`);
    await expect.poll(() => page.innerText("dialog p")).toMatch(text);
  }

  await page.goto(`${base}?state=over-missed`);
  await page.getByText("The payments are in the replay").first().waitFor();
  expect(await page.locator("body").innerText()).not.toMatch(/No points won|Saving result|No moves yet/);

  await page.clock.install();
  await page.clock.pauseAt(Date.now() + 60_000);
  await page.goto(`${base}?state=lobby`);
  await page.evaluate("client.set((s) => ({ ...s, bound: 5n }))");
  await page.getByText("Loading…").waitFor();
  expect(await page.getByRole("button", { name: "Reload" }).count()).toBe(0);
  await page.clock.runFor(10_000);
  await expect.poll(async () => (await page.clock.runFor(5000), page.getByText("Your table is not responding").count())).toBe(1);
  expect(await page.getByRole("button", { name: "Reload" }).getAttribute("class")).not.toContain("accent");

  await page.goto(`${base}?state=credit-cards`);
  await page.locator(".scene").waitFor();
  await page.evaluate("location.hash = '#/'; client.set((s) => ({ ...s, table: { ...s.table, released: true } }))");
  expect(await page.innerText(".seated p")).toBe("You are no longer playing in this round.");

  await page.goto(`${base}?state=expired`);
  for (const [code, reason] of [[Code.TOKEN_INVALID, /no longer valid/], [Code.LOGGED_OUT, /logged out/]] as const) {
    await page.evaluate(`client.set((s) => ({ ...s, connection: { ...s.connection, code: ${code} } }))`);
    expect(await page.innerText(".door [role=alert]")).toMatch(reason);
  }
  await page.context().close();
});

test.for(["1440x900", "360x640"])("the room form offers only what the cluster accepts, and the rules open on the game in play, at %s", async (size, { expect }) => {
  const { page } = await open(browser, { size, theme: "night", language: "en" });
  await page.goto(`${base}?state=teams#/room`);
  await page.locator("[data-does=edit]").dispatchEvent("click"); // without scrolling to it
  expect(await page.innerText(".room footer [role=status]")).toBe("To start, save or cancel your changes to the rules.");
  expect((await page.locator(".rules form").boundingBox())!.y, "the editor is in view").toBeLessThan(400);
  await page.fill("[name=turnMs]", "0");
  await page.fill("[name=reserveMs]", "");
  await page.getByRole("button", { name: "Save" }).click();
  await page.getByText("enter a time bank").scrollIntoViewIfNeeded();
  await shoot(page, `room-form-${size}`);
  expect(await page.locator("[name=open]").count(), "an open table for teams").toBe(0);
  expect(await page.evaluate("client.asked.filter(([what]) => what === 'room')")).toEqual([]);

  await page.goto(`${base}?state=room#/room`);
  await page.click("[data-does=inviteFriend]");
  expect(await page.locator("dialog li").allInnerTexts(), "friends outside the room").toEqual([expect.stringMatching(/Xiaomei\s+Playing\s+Invite$/), expect.stringMatching(/Offline$/)]);
  await page.click("dialog li button");
  expect(await page.evaluate("client.asked.at(-1)")).toEqual(["friend.invite", { player: 4n, room: 42817 }]);
  await page.evaluate("client.set((s) => ({ ...s, room: { ...s.room, members: s.room.members.map((m, i) => ({ ...m, playing: i === 1 })) } }))");
  await page.locator(".room li", { hasText: "Playing at another table" }).waitFor();
  expect(await page.innerText(".room footer [role=status]")).toMatch(/^Waiting for/);

  expect(await page.innerText("[data-play]")).toContain("· Unrated");
  await page.evaluate("client.set((s) => ({ ...s, room: { ...s.room, play: { ...s.room.play, queue: 'standard' } } }))");
  expect(await page.innerText("[data-play]")).toContain("· Rated");

  await page.goto(`${base}?state=queue`);
  await page.locator(".cards button", { hasText: "Arena" }).dispatchEvent("click");
  await page.evaluate("client.set((s) => ({ ...s, ticket: { ...s.ticket, queue: 'arena' } }))");
  expect(await page.innerText("#game")).toBe("Arena");
  expect(await page.innerText(".queue small")).toContain("Blood Battle · Arena");
  await shoot(page, `arena-${size}`);

  await page.goto(`${base}?state=acting#/room`);
  await page.locator("[data-absent-host]").waitFor();
  expect(await page.locator("[data-does=edit]").count()).toBe(0);
  await page.evaluate("location.hash = '#/rules'");
  await page.getByText("Changed from default").waitFor();
  await shoot(page, `rules-room-${size}`);

  await page.goto(`${base}?state=match-next#/matches/9`);
  await page.locator(".board").waitFor();
  await page.evaluate("location.hash = '#/rules'; client.set((s) => ({ ...s, table: undefined, match: undefined }))");
  await page.getByText("How to play").waitFor();
  await shoot(page, `rules-gomoku-${size}`);
  expect(await page.innerText("main h1")).toBe("Gomoku rules");
  await page.context().close();
});

test("leaving a room leads to the lobby, unless it fails", async ({ expect }) => {
  const { page } = await open(browser, looks[0]!);
  await page.goto(`${base}?state=room#/room`);
  for (const [code, hash] of [[Code.UNAVAILABLE, "#/room"], [Code.OK, "#/"]] as const) {
    await page.evaluate(`client.answers = ${code}`);
    await page.click(".room footer > .button:last-child");
    expect(await page.evaluate("location.hash")).toBe(hash);
  }
  await page.locator(".hero").waitFor();
  await page.context().close();
});

test("the login page keeps its player count current", async ({ expect }) => {
  const { page } = await open(browser, looks[0]!);
  await page.goto(`${base}?state=seated#/table`);
  await page.evaluate("client.watchQueues = () => { client.watching = true; return () => (client.watching = false); }; undefined");
  await page.evaluate("client.set((s) => ({ ...s, player: undefined, bound: 0n, connection: { ...s.connection, stage: 'out' } }))");
  await page.locator(".door .people").waitFor();
  expect(await page.evaluate("client.watching")).toBe(true);
  await page.context().close();
});

// The tutorial from its first text to its last one, by keys alone on the larger screen.
test.concurrent.for(sample(looks, 0))("the tutorial, $size, $theme, $language", async (by, { expect }) => {
  const { page, errors } = await open(browser, by);
  await page.goto(`${base}?state=door&theme=${by.theme}&language=${by.language}#/learn`);
  const found: Record<string, string[]> = {};
  const says = page.locator(".teacher p");
  const look = async (name: string) => {
    await says.waitFor();
    await shoot(page, `tutorial-${name}-${named(by)}`);
    const all = [...(await faults(page)), ...(await obscured(page)), ...errors.splice(0)];
    if (all.length > 0) found[name] = all;
  };
  const ready = async (selector: string) => {
    await page.locator(selector).first().waitFor();
    await page.waitForTimeout(300); // a question takes no answer in its first moment
  };
  const call = async (name: string) => {
    await ready(`[data-call=${name}]`);
    await page.locator(`[data-call=${name}]`).click();
  };
  const discard = async (position: number) => {
    await page.waitForFunction((n) => document.querySelectorAll("[role=option]").length === n, 11);
    await ready("[role=option].live");
    await page.getByRole("option").nth(position).click();
    if (touch(by)) await page.locator("[data-call=discard]").click();
  };
  await look("suits");
  await call("on");
  await look("goal");
  await call("on");
  await ready("[data-call=swap]");
  for (const key of ["1", "2", "4"]) await page.keyboard.press(key); // the last one is of another suit: begin anew
  for (const key of ["1", "2", "3"]) await page.keyboard.press(key);
  await call("swap");
  await call("on");
  const before = await says.textContent();
  await call("void1");
  await page.waitForFunction((old) => document.querySelector(".teacher p")?.textContent !== old, before);
  await look("another");
  await call("void0");
  await call("peng");
  await discard(9);
  await discard(10);
  await ready("[data-call=bu17]");
  await look("kong");
  await call("bu17");
  await call("on");
  await discard(9);
  await look("waits");
  await call("on");
  await call("hu");
  await call("on");
  await call("on");
  await call("next");
  await look("done");
  expect(found).toEqual({});
});
