// Live rematches, names that open a profile, and a join that waits for admission, on a real cluster.
import { writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import type { Page } from "playwright-core";
import { beforeAll, expect, test } from "vitest";
import type { Look } from "./browser.ts";
import { stage, swift } from "./cluster.ts";
import { Player } from "./player.ts";

const desktop: Look = { size: "1366x768", theme: "night", language: "en", still: true };
const phone: Look = { size: "360x640", theme: "day", language: "zh", still: true };
const ring = `node ${join(import.meta.dirname, "../../kit/run.js")} ${join(import.meta.dirname, "ring.ts")}`;
const on = stage("--nodes", "1", "--gateways", "1", "--bots-after", "1h", "--game", ring, ...swift);

// A second queue for gomoku, and two for ring.
beforeAll(async () => {
  await on.cluster.hasten();
  const file = join(dirname(on.cluster.state), "queues.json");
  const { queues } = JSON.parse(await on.cluster.tell("admin", "queues")) as { queues: { name: string; modes: { name: string }[] }[] };
  const standard = queues.find(({ name }) => name === "standard")!;
  const blitz = { ...standard, name: "blitz", modes: standard.modes.filter(({ name }) => name === "gomoku") };
  const three = { name: "three", hands: [1], modes: [{ name: "three", game: "ring", min_seats: 3 }] };
  const open = { name: "open", open_seats: true, modes: [{ name: "open", game: "ring", max_seats: 2 }] };
  await writeFile(file, JSON.stringify({ queues: [...queues, blitz, three, open] }));
  await on.cluster.tell("admin", "queues", "set", file);
});

const shown = (p: Player, selector: string, text: string | RegExp) => p.page.locator(selector).filter({ hasText: text }).first().waitFor();
const rematch = (p: Player, stage: string) => p.page.locator(`[data-rematch=${stage}]`).waitFor();

async function guest(name: string, look: Look, prepare?: (page: Page) => Promise<unknown>): Promise<Player> {
  const p = await Player.enter(on, look, prepare);
  await p.page.locator(".door input").fill(name);
  await p.tap("form .main");
  await p.page.locator(".cards").waitFor();
  return p;
}

/** Logs in as a guest, and chooses one hand of gomoku in the second queue. */
async function blitzPlayer(...login: Parameters<typeof guest>): Promise<Player> {
  const p = await guest(...login);
  await p.page.locator(".cards .card").filter({ hasText: /(Gomoku|五子棋) · blitz/ }).click();
  await p.tap(".hero .choices > :last-child label:has([value='1'])");
  return p;
}

/** Waits until two players have a new board with no bot, and returns the one that moves first. */
async function seated(a: Player, b: Player): Promise<Player> {
  for (const p of [a, b]) await p.page.locator("[data-call=offerDraw]").waitFor();
  expect(await a.page.locator("[data-plate]").allInnerTexts()).not.toContainEqual(expect.stringMatching(/Bot|机器人/));
  const onTurn = async (p: Player) => (await p.page.locator(".board [aria-disabled=false]").count()) > 0;
  await expect.poll(async () => (await onTurn(a)) || (await onTurn(b))).toBe(true); // a new prompt enables the board after a moment
  return (await onTurn(a)) ? a : b;
}

async function draw(a: Player, b: Player): Promise<void> {
  await a.tap("[data-call=offerDraw]");
  await b.tap("[data-call=acceptDraw]");
  for (const p of [a, b]) await rematch(p, "possible");
}

async function finish(players: Player[]): Promise<void> {
  for (const p of players) {
    expect(p.wrong).toEqual({});
    await p.page.context().close();
  }
}

test("one click each starts a rematch: after a reload, at once from both sides, and after an abort", async () => {
  const [ann, bob] = await Promise.all([blitzPlayer("Ann", desktop), blitzPlayer("Bob", phone)]);
  for (const p of [ann, bob]) await p.check("lobby-two-queues");
  await Promise.all([ann, bob].map((p) => p.tap(".hero .main")));
  const first = await seated(ann, bob);
  await draw(ann, bob);
  await shown(ann, "[data-does=rematch]", "unrated");
  await shown(bob, "[data-does=rematch]", "不计等级分");
  await bob.check("rematch-possible");

  await ann.tap("[data-does=rematch]");
  await shown(ann, "[data-rematch=waiting]", "Unrated rematch: waiting for Bob");
  await shown(bob, "[data-rematch=offered]", /Ann.*不计等级分/);
  for (const p of [ann, bob]) await p.check("rematch-asked");
  await ann.page.reload();
  await rematch(ann, "waiting");
  await ann.check("rematch-reloaded");
  await bob.tap("[data-does=rematch]");
  const second = await seated(ann, bob);
  expect(second).not.toBe(first);

  await second.tap("[data-does=abort]");
  await second.tap("[data-call=abort]");
  for (const p of [ann, bob]) await rematch(p, "possible");
  await Promise.all([ann, bob].map((p) => p.page.locator("[data-does=rematch]").dispatchEvent("click")));
  expect(await seated(ann, bob), "an abort gains no first move").toBe(second);

  await draw(ann, bob);
  await bob.tap("[data-does=rematch]");
  await rematch(ann, "offered");
  await bob.tap("[data-does=cancelRematch]");
  await shown(ann, "[data-rematch]", "Bob canceled the rematch");
  await shown(ann, "[data-does=rematch]", "unrated");
  await bob.tap("[data-does=rematch]");
  await ann.tap("[data-does=declineRematch]");
  await shown(bob, "[data-rematch]", "Ann 拒绝了再战");
  await bob.check("rematch-declined");

  // Neither is left in the rematch's room, where a join would be refused.
  await Promise.all([ann, bob].map((p) => p.tap("dialog footer .last")));
  await seated(ann, bob);
  await draw(ann, bob);
  await bob.tap("dialog footer > .button");
  await bob.page.locator(".hero").waitFor();
  await bob.page.goto("about:blank");
  await ann.tap("[data-does=rematch]");
  await rematch(ann, "waiting");
  await expect.poll(() => ann.page.evaluate(() => JSON.parse(localStorage["teahouse.rematch"]).room)).not.toBe(0); // the server has made the offer
  await bob.page.goto(on.cluster.url);
  await rematch(bob, "offered");
  await bob.check("rematch-in-lobby");
  await bob.tap("[data-does=rematch]");
  const waiting = (await seated(ann, bob)) === ann ? bob : ann;
  for (const p of [ann, bob]) await p.check("board-turns");

  // A player resigns off turn. Browsers that know nothing of the rematch then find its room, which must not hold them.
  await waiting.tap("[data-call=quit]");
  await waiting.tap("[data-call=resign]");
  await shown(waiting, "[data-ending=resignation]", /You resigned|你已认输/);
  for (const p of [ann, bob]) {
    await p.tap("[data-does=board]");
    await p.page.locator("dialog").waitFor({ state: "detached" });
    await p.page.addInitScript(() => localStorage.removeItem("teahouse.rematch"));
    await p.page.goto(on.cluster.url);
    await p.page.locator("[data-does=leaveRoom]").waitFor();
    await p.check("room-left-over");
  }
  await bob.tap("[data-does=leaveRoom]");
  await bob.page.locator("[data-does=leaveRoom]").waitFor({ state: "detached" });
  await ann.tap(".hero .main");
  await shown(ann, ".toast", "Leave your current room first");
  await ann.check("room-in-the-way");
  expect(await ann.page.isVisible("[data-does=leaveRoom]"), "Play now keeps a room that may be a host's").toBe(true);
  await Promise.all([ann.tap(".toast button:text-is('Leave and play')"), bob.tap(".hero .main")]);
  await seated(ann, bob);
  await finish([ann, bob]);
});

test("a player returns from auto-play in a private room with two bots, which plays again with one click each", async () => {
  const [ann, bob] = await Promise.all([guest("Ann", desktop), guest("Bob", phone)]);
  await ann.page.evaluate(() => (location.hash = "#/room"));
  await ann.tap(".none > button");
  await ann.tap("[data-does=edit]");
  await ann.tap("form fieldset:has(legend:text-is('Hands')) label:has([value='1'])");
  await ann.tap("form .accent");
  await shown(ann, "footer [role=status]", "bots take the 3 open seats");
  await bob.page.goto(`${on.cluster.url}/room/${/\d{6}/.exec(await ann.page.locator("h1").innerText())![0]}`);
  await bob.tap("footer .main");
  await bob.check("room-names");
  await ann.tap("footer .main");
  await shown(bob, "[data-plate]", "Ann");
  await bob.page.goto("about:blank");
  await shown(ann, "[data-plate]", "offline · auto");
  // As on a slow link, the page reads the table's events long after they have arrived.
  await bob.page.route("**/assets/games-*.js", (route) => void setTimeout(() => void route.continue(), 3000));
  await bob.page.goto(on.cluster.url);
  await shown(bob, ".toast", "由托管代打");
  for (const p of [ann, bob]) await p.hurry();
  for (const p of [ann, bob]) await p.page.locator("[data-rematch=possible]").waitFor({ timeout: 200_000 });
  await ann.page.goto("about:blank");
  await bob.tap("[data-does=rematch]");
  await rematch(bob, "waiting");
  await ann.page.goto(`${on.cluster.url}/#/room`);
  await shown(ann, "[data-rematch=offered]", "Bob wants an unrated rematch");
  await ann.check("rematch-room");
  await ann.tap("[data-does=rematch]");
  await ann.page.locator("dialog .place").first().waitFor({ state: "detached" });
  await shown(ann, "[data-plate]", "Bob");
  await shown(bob, "[data-plate]", "Ann");
  await finish([ann, bob]);
});

test("a rematch of three waits for all, and a lone player is told of a move to another table", async () => {
  const all = await Promise.all([guest("Ann", desktop), guest("Bob", phone), guest("Cy", { ...phone, language: "en" }), guest("Dee", { ...desktop, language: "zh" })]);
  const [ann, bob, cy, dee] = all;
  const three = [ann, bob, cy];
  async function queue(mode: string, players: Player[]): Promise<void> {
    for (const p of players) await p.tap(`.cards .card:has-text('· ${mode}')`);
    await Promise.all(players.map((p) => p.tap(".hero .main")));
    for (const p of players) await p.page.locator("[data-view]").waitFor();
  }
  const round = () => Promise.all(three.map((p) => p.tap("[data-move]:has-text('pass')")));
  await queue("three", three);
  await round();
  for (const p of [ann, bob]) await p.tap("[data-does=rematch]");
  await shown(ann, "[data-rematch=waiting]", "waiting for Cy…");
  await shown(cy, "[data-rematch=offered]", "want an unrated rematch");
  await cy.check("rematch-three");
  await cy.tap("[data-does=rematch]");
  await round();
  for (const p of [ann, bob]) await p.tap("[data-does=rematch]");
  await shown(cy, "[data-rematch=offered]", "want an unrated rematch");
  await cy.tap("dialog footer > .button");
  await shown(ann, "[data-rematch]", "Cy declined the rematch");
  await ann.page.locator("[data-does=openRoom]").waitFor();
  for (const p of [ann, bob]) await p.tap("dialog footer > .button");

  await queue("open", [ann, bob]);
  await queue("open", [cy, dee]);
  for (const p of [bob, cy]) {
    await p.tap("[data-call=leave]");
    await p.tap("[data-call=leaveNow]");
  }
  const told = async () => {
    const texts: string[] = [];
    for (const p of [ann, dee]) {
      // The hand must end first, and a player with a score is asked before the move.
      for (const button of ["[data-move]", "[data-call=changeTable]", "[data-call=changeTableNow]"]) {
        await p.page.locator(button).evaluateAll((found) => (found[0] as HTMLElement | undefined)?.click());
      }
      texts.push(...(await p.page.locator(".toast, [data-seat-status], [data-plate]").allInnerTexts())); // a failure shows where each is
    }
    return texts;
  };
  await expect.poll(told).toContainEqual(expect.stringMatching(/moving to another table|正在为你换/));
  await shown(ann, "[data-plate]", "Dee");
  await dee.tap("[data-does=roster]");
  await dee.tap("[data-roster] [data-person]");
  await dee.page.locator("[data-does=block]").waitFor();
  await dee.check("roster-profile");
  await finish(all);
});

test("a name at a seat opens the profile, and a block keeps rematch offers away", async () => {
  const [cy, dee] = await Promise.all([blitzPlayer("Cy", phone), blitzPlayer("Dee", desktop, (page) => page.clock.install())]);
  await Promise.all([cy, dee].map((p) => p.tap(".hero .main")));
  await seated(cy, dee);
  await dee.tap("[data-plate]:has-text('Cy') .about");
  await dee.tap("dialog button:text-is('Add friend')");
  await shown(dee, "dialog button", "Cancel request");
  await dee.check("seat-profile");
  await dee.tap("dialog header button");
  await cy.tap("[data-plate]:has-text('Dee') .about");
  await cy.page.locator("[data-does=block]").waitFor();
  await cy.check("seat-profile");
  await cy.tap("dialog header button");

  await draw(cy, dee);
  await cy.tap("dialog [data-person]");
  await cy.tap("[data-does=block]");
  await cy.tap("[data-does=blockNow]");
  await cy.page.locator("[data-rematch]").waitFor({ state: "detached" });
  await cy.check("result-blocked");
  await dee.tap("[data-does=rematch]");
  await rematch(dee, "waiting");
  await dee.page.clock.setSystemTime(Date.now() + 61_000);
  await dee.page.clock.fastForward(61_000);
  await shown(dee, "[data-rematch]", "Cy did not answer");
  expect(await cy.page.locator("[data-rematch]").count()).toBe(0);
  expect(cy.page.url()).toContain("#/table");
  await finish([cy, dee]);
});

test("a name on a challenge opens the profile, and a withdrawn challenge names the opponent", async () => {
  const [fay, gus] = await Promise.all([guest("Fay", desktop), guest("Gus", phone)]);
  const { player } = (await (await on.cluster.request(gus.page, "/api/v1/me")).json()) as { player: string };
  await gus.tap("nav a[href='#/matches']");
  async function challenge(): Promise<void> {
    await fay.page.goto(`${on.cluster.url}/#/challenge/${player}`);
    await fay.tap("label:has([value=gomoku])");
    await fay.tap("form .accent");
    await gus.page.locator("[data-group=received]").waitFor();
  }
  await challenge();
  await on.cluster.tell("admin", "challenges", "withdraw", (await gus.page.locator("[data-challenge]").getAttribute("data-challenge"))!);
  await shown(fay, "[data-group=ended]", "A moderator or the server withdrew a challenge: Gomoku with Gus");
  await challenge();
  await gus.tap("[data-does=accept]");
  await fay.page.locator("[data-match]").waitFor();
  await challenge();
  for (const p of [fay, gus]) await p.check("names-listed");
  await gus.tap("[data-challenge] [data-person]");
  await gus.page.locator("[data-does=block]").waitFor();
  await gus.check("challenge-profile");
  await gus.tap("[data-does=block]");
  await gus.tap("[data-does=blockNow]");
  await gus.page.locator("[data-challenge]").waitFor({ state: "detached" });
  await finish([fay, gus]);
});

test("a join that is not admitted shows the wait, and Cancel leaves no ticket", async () => {
  // The test holds a join back, as a crowded gateway does, and admits it just before its withdrawal arrives.
  let withdrawals = 0;
  const eve = await blitzPlayer("Eve", phone, (page) =>
    page.routeWebSocket(/\/ws/, (socket) => {
      const server = socket.connectToServer();
      const held: (string | Buffer)[] = [];
      socket.onMessage((frame) => {
        if (frame.includes("queue.join") || frame.includes("match.join")) return void held.push(frame);
        if (frame.includes("queue.withdraw")) {
          withdrawals++;
          for (const join of held.splice(0)) server.send(join);
        }
        server.send(frame);
      });
    }));
  async function cancels(join: string): Promise<void> {
    await eve.tap(join);
    await shown(eve, ".queue", "正在等待加入");
    await eve.check(`admission-wait-${withdrawals}`);
    await eve.tap(".queue button");
    await eve.page.locator(".queue").waitFor({ state: "detached" });
  }
  await cancels(".hero .main");
  await eve.page.locator(".hero .main:enabled").waitFor();
  expect((await on.cluster.whereabouts(eve.page)).ticket).toBe(false);

  await eve.tap("nav a[href='#/matches']");
  await cancels("[data-queue] > button");
  await eve.page.reload();
  await eve.page.locator("[data-none]").waitFor();
  expect(withdrawals).toBe(2);
  await finish([eve]);
});
