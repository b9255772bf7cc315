// Listed rooms, invitations and absences, for the test files that have a cluster.
import { expect } from "vitest";
import { open, refusals, shoot, type Look } from "./browser.ts";
import type { stage } from "./cluster.ts";
import { place } from "./correspondence.ts";
import { Player } from "./player.ts";

type Stage = ReturnType<typeof stage>;

const desktop: Look = { size: "1366x768", theme: "night", language: "en", still: true };
const phone: Look = { size: "360x740", theme: "day", language: "zh", still: true };

const shown = (p: Player, selector: string, text: string | RegExp = ""): Promise<void> => p.page.locator(selector).filter({ hasText: text }).first().waitFor();
const roomCode = async (p: Player): Promise<string> => /\d{6}/.exec(await p.page.locator(".room h1").innerText())![0];

async function logIn(p: Player, name: string): Promise<Player> {
  await p.page.locator(".door input").fill(name);
  await p.tap("form .main");
  await p.page.locator(".door").waitFor({ state: "detached" });
  return p;
}

/** Creates a room for one hand of gomoku, and returns its code. */
async function createRoom(host: Player): Promise<string> {
  await host.tap(".side form + .button");
  await host.tap("[data-does=edit]");
  await host.tap("form label:has([value=gomoku])");
  await host.tap("form fieldset:has([value='16']) label:has([value='1'])");
  await host.tap("form .accent");
  await shown(host, "[data-play]", /Gomoku|五子棋/);
  return roomCode(host);
}

async function start(host: Player, guest: Player): Promise<void> {
  await guest.tap("footer .main");
  await host.tap("footer .main");
  for (const p of [host, guest]) await shown(p, "[data-call=offerDraw]");
}

/** Starts the room's round and plays it. The first player to move wins with a row. */
async function playRound(host: Player, guest: Player): Promise<void> {
  const free = ".board [aria-disabled=false]";
  await start(host, guest);
  await expect.poll(async () => (await host.page.locator(free).count()) + (await guest.page.locator(free).count())).toBeGreaterThan(0);
  const [first, second] = (await host.page.locator(free).count()) > 0 ? [host, guest] : [guest, host];
  for (let move = 0; move < 9; move++) await place(move % 2 === 0 ? first : second, (move >> 1) + (move % 2) * 30, move + 1);
  for (const p of [host, guest]) await shown(p, "[data-rematch=possible]");
}

export async function spectatedRoom(on: Stage): Promise<void> {
  const [ann, bob, cy] = await Promise.all(["Ann", "Bob", "Cy"].map(async (name) => logIn(await Player.enter(on, desktop), name))) as [Player, Player, Player];
  for (const host of [ann, bob]) {
    await shown(host, ".hero", "Sichuan mahjong");
    await host.tap(".side form + .button");
    await shown(host, "[data-play]", "no spectators");
  }
  await bob.tap("[data-does=edit]");
  await bob.page.getByRole("group", { name: "Spectators" }).getByLabel("Short delay").check();
  await bob.tap("form .accent");
  await shown(bob, "[data-play]", "open to spectators");

  for (const [host, links, seen] of [[ann, 0, "text=does not allow spectators"], [bob, 1, ".felt .backs .tile"]] as const) {
    await host.tap("footer .main");
    await host.tap(".me .about");
    const table = await host.page.locator("dialog code").innerText();
    expect(await host.page.locator("dialog dt:visible", { hasText: "Spectator" }).count()).toBe(links);
    await cy.page.evaluate((id) => (location.hash = `#/watch/${id}`), table);
    await shown(cy, seen);
  }
}

export async function listedRoom(on: Stage): Promise<void> {
  const name = "<i>Ann</i>";
  const [ann, bob, cy] = await Promise.all([
    Player.enter(on, desktop).then((p) => logIn(p, name)),
    Player.enter(on, phone).then((p) => logIn(p, "Bob")),
    Player.enter(on, { ...phone, language: "en" }).then((p) => logIn(p, "Cy")),
  ]);
  await shown(ann, ".hero", "Sichuan mahjong");
  const unlisted = await createRoom(ann);
  await shown(bob, "[data-open-rooms]", "暂时没有公开房间");
  await ann.tap("[data-publish] input");
  await shown(bob, "[data-open-rooms] li", /<i>Ann<\/i>\s*五子棋 · 1\/2 人/);
  await bob.tap("[data-open-rooms] label:has([value=mahjong])");
  await shown(bob, "[data-open-rooms]", "暂时没有公开房间");
  await bob.tap("[data-open-rooms] label:has([value=gomoku])");

  // Cy's page stops refreshing, so its join comes too late.
  await shown(cy, "[data-open-rooms] li", name);
  await cy.page.evaluate(() => Object.defineProperty(document, "hidden", { value: true }));
  await bob.tap("[data-open-rooms] li button");
  await shown(ann, ".room li", "Bob");
  await cy.sees("That room is full.", () => cy.tap("[data-open-rooms] li button"));
  await shown(cy, "[data-open-rooms]", "No open rooms");

  await playRound(ann, bob);
  await ann.tap("dialog footer .last");
  await ann.tap("[data-publish] input");
  await expect.poll(() => roomCode(ann)).not.toBe(unlisted);
  await cy.page.context().clearCookies();
  await cy.page.goto(`${on.cluster.url}/room/${unlisted}`);
  await shown(cy, "[data-invitation]", "no longer valid");
  await finish([ann, bob, cy]);
}

export async function absence(on: Stage): Promise<void> {
  const [ann, bob, cy, dee] = await Promise.all([
    Player.enter(on, desktop), Player.enter(on, phone, (page) => page.clock.install()), Player.enter(on, desktop), Player.enter(on, phone),
  ]);
  const code = await createRoom(await logIn(ann, "Ann"));
  await ann.page.goto("about:blank");

  // In another room, the round ends before the table notices that Dee has gone.
  // Dee's removal shows that Ann, who left earlier, has been removed too.
  await dee.page.goto(`${on.cluster.url}/room/${await createRoom(await logIn(cy, "Cy"))}`);
  await start(cy, await logIn(dee, "Dee"));
  await dee.page.goto("about:blank");
  await cy.tap("[data-call=quit]");
  await cy.tap("[data-call=resign]");
  await cy.tap("dialog footer .last");
  await shown(cy, ".room li", "Cy");
  await cy.page.locator(".room li", { hasText: "Dee" }).waitFor({ state: "detached", timeout: 300_000 });

  await dee.page.goto(on.cluster.url);
  await shown(dee, "[data-absence]", /五子棋.*你赢了.*1\s*Dee.*2\s*Cy.*离线时间过长/s);
  await dee.check("absence");
  await dee.tap("[data-does=return]");
  await shown(dee, ".room li", "Cy");
  await dee.page.locator("[data-absence]").waitFor({ state: "detached" });
  await dee.page.goto(on.cluster.url);
  await shown(dee, "[data-open-rooms]");
  expect(await dee.page.locator("[data-absence]").count(), "the return to the room has dismissed the result").toBe(0);

  await bob.page.goto(`${on.cluster.url}/room/${code}`);
  await shown(bob, "[data-invitation]", "Ann 邀请你一起玩五子棋");
  await shown(await logIn(bob, "Bob"), "[data-absent-host]", "Ann");

  // A refusal disappears with its cause, while the page's timers stand still.
  await bob.tap("footer > .button:last-child");
  await shown(bob, ".hero");
  await bob.page.evaluate(() => (location.hash = "#/room"));
  await bob.page.locator(".none input").fill(code === "111111" ? "222222" : "111111");
  await bob.page.clock.pauseAt(await bob.page.evaluate(() => Date.now() + 10_000));
  await bob.tap(".none form button");
  await shown(bob, ".toast", "房间不存在");
  await bob.page.locator(".none input").fill(code);
  await bob.tap(".none form button");
  await shown(bob, ".room li", "Bob");
  expect(await bob.page.locator(".toast").count()).toBe(0);
  await bob.page.clock.resume();

  await ann.page.goto(`${on.cluster.url}/#/room`);
  await shown(bob, ".room li:first-child", /Ann\s*房主/);
  await start(ann, bob);
  await finish([ann, bob, cy, dee]);
}

/** Two pages of a new project meet through its list. */
export async function starterRoom({ browser }: Stage, url: string): Promise<void> {
  const [{ page: host, errors }, { page: guest, errors: guestErrors }] = [await open(browser, desktop), await open(browser, phone)];
  const refused = refusals(guest);
  await host.goto(url);
  await host.click("#again");
  await host.locator("#status", { hasText: "Waiting for players" }).waitFor();
  await host.click("#host");
  await host.locator("#members li").waitFor();
  await guest.goto(url);
  await guest.locator("#rooms button").waitFor();
  await shoot(guest, "starter-list");
  expect([await guest.isVisible("#again"), await guest.innerText("#status"), refused], "a visitor is in no queue").toEqual([true, "", []]);
  await guest.fill("#name", "admin");
  await guest.click("#naming button");
  await guest.locator("#status", { hasText: "not allowed" }).waitFor();
  guestErrors.length = 0; // the browser logs the refusal
  await guest.fill("#name", "<b>Ada");
  await guest.click("#naming button");
  await guest.locator("#player", { hasText: "<b>Ada" }).waitFor();
  await host.reload();
  await host.locator("#members li").waitFor();
  const code = await guest.getAttribute("#rooms li", "data-code");
  await guest.click("#rooms button");
  await guest.click("#leave");
  await guest.locator("#again").waitFor();
  await guest.goto(`${url}/room/${code}`);
  await guest.click("#ready");
  await host.locator("#members li", { hasText: ": ready" }).waitFor();
  await shoot(host, "starter-room");
  await host.click("#start");
  for (const page of [host, guest]) await page.locator("#moves button").first().waitFor();
  expect(await guest.innerText("#points .own")).toContain("<b>Ada");
  expect(await host.innerText("#points .own")).toContain("guest-");
  await guest.locator("#clock", { hasText: /^[1-9]\d* s$/ }).waitFor();
  await shoot(guest, "starter-table");
  guest.once("dialog", (dialog) => void dialog.accept());
  await guest.click("#resign");
  await guest.locator("#status", { hasText: "You resigned." }).waitFor();
  await host.locator("#results li").first().waitFor();
  expect(await host.innerText("#status")).toBe("The round is over: a player resigned.");
  expect([await guest.innerText("#clock"), await guest.isVisible("#resign"), await guest.locator("#moves button").count()]).toEqual(["", false, 0]);
  expect([...errors, ...guestErrors]).toEqual([]);
}

async function finish(players: Player[]): Promise<void> {
  for (const p of players) {
    expect(p.wrong).toEqual({});
    await p.page.context().close();
  }
}
