// Four browsers play deploy/example/scripts/werewolf.js with the built-in table.
import { execFileSync } from "node:child_process";
import { copyFileSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, afterEach, expect, test } from "vitest";
import { looks, shoot, type Look } from "./browser.ts";
import { stage } from "./cluster.ts";
import { Player } from "./player.ts";

const phone: Look = { ...looks[1]!, language: "en" };
const web = join(import.meta.dirname, "../..");
const dir = mkdtempSync(join(tmpdir(), "teahouse-werewolf-"));
const kit = join(dir, "node_modules/teahouse-client");
execFileSync("node", [join(web, "kit/build.js"), join(kit, "dist")]);
copyFileSync(join(web, "kit/package.json"), join(kit, "package.json"));
copyFileSync(join(web, "../../deploy/example/scripts/werewolf.js"), join(dir, "werewolf.mjs"));

const on = stage("--nodes", "1", "--gateways", "1", "--disable", "mahjong,gomoku", "--game", `node ${dir}/werewolf.mjs`);
afterEach(() => Promise.all(on.browser.contexts().map((context) => context.close())));
afterAll(() => rmSync(dir, { recursive: true, force: true }));

interface Sight { step?: string; news?: string; role?: string; moves: number; awaited: number; seconds: number }
declare const sights: Sight[];

/** Records all that a page shows, because a busy machine can miss a whole phase between two looks. */
function record(): void {
  const sights: Sight[] = [];
  Object.assign(window, { sights });
  new MutationObserver(() => {
    const terms = [...document.querySelectorAll("[data-view] > dl > dt")].map((dt) => [dt.textContent, dt.nextElementSibling!.textContent.trim()]);
    const [minutes, seconds] = (document.querySelector("[data-phase] b")?.textContent ?? "").split(":").map(Number);
    const count = (selector: string) => document.querySelectorAll(selector).length;
    if (terms.length > 0) sights.push({ ...Object.fromEntries(terms), moves: count("[data-move]"), awaited: count("[data-plate].turn, [data-clock=running]"), seconds: 60 * minutes! + seconds! });
  }).observe(document, { subtree: true, childList: true, characterData: true, attributes: true });
}

/** Clicks a seat's button as soon as the step offers it. */
function choose(p: Player, step: string, seat: number): Promise<unknown> {
  return p.page.waitForFunction(([step, seat]) => {
    const button = [...document.querySelectorAll<HTMLButtonElement>("[data-move]:enabled")].find((b) => b.textContent.includes(String(seat)));
    return sights.at(-1)?.step === step && button && (button.click(), true);
  }, [step, seat], { polling: 100 });
}

const seen = async (p: Player, step: string) => (await p.page.evaluate(() => sights)).filter((sight) => sight.step === step);

test("the village banishes the wolf with changed votes", async () => {
  const rules = { night: 45, pause: 9, day: 72 }; // phases do not wait for a slow machine
  const name = "village";
  writeFileSync(join(dir, "queues.json"), JSON.stringify({ queues: [{ name, modes: [{ name, game: "werewolf", rules, min_seats: 4, max_seats: 4 }] }] }));
  await on.cluster.tell("admin", "queues", "set", join(dir, "queues.json"));

  const players = await Promise.all(Array.from({ length: 4 }, () => Player.enter(on, phone, (page) => page.addInitScript(record))));
  for (const p of players) await p.tap("form .main");
  await Promise.all(players.map((p) => p.tap(".hero .main")));
  const seated = await Promise.all(players.map(async (p) => {
    const found = await p.page.waitForFunction(() => sights[0] && { role: sights[0].role, seat: Number(document.querySelector<HTMLElement>("[data-plate][aria-label=You]")!.dataset.plate) }, undefined, { polling: 100 });
    p.page.setDefaultTimeout(2000 * rules.day);
    return { p, ...(await found.jsonValue())! };
  }));
  const wolf = seated.find((s) => s.role === "wolf")!;
  const [victim, ann, bob] = seated.filter((s) => s.role === "villager") as [typeof wolf, typeof wolf, typeof wolf];

  await choose(wolf.p, "night", victim.seat);
  await Promise.all([choose(wolf.p, "day", bob.seat), choose(bob.p, "day", wolf.seat), choose(ann.p, "day", bob.seat)]);
  await ann.p.page.waitForFunction((day) => sights.at(-1)!.seconds < day - 1, rules.day, { polling: 100 });
  await choose(ann.p, "day", wolf.seat); // without this, Bob would be banished
  for (const p of players) p.page.setDefaultTimeout(120_000);
  await shoot(ann.p.page, "werewolf-day");
  for (const p of players) expect(await p.page.locator("[data-final]").innerText()).toMatch(new RegExp(`winner\\s+village\\s+wolves\\s+${wolf.seat}`));
  await ann.p.check("werewolf-result");

  const [night, dawn, day] = await Promise.all(["night", "dawn", "day"].map((step) => seen(ann.p, step))) as [Sight[], Sight[], Sight[]];
  expect(new Set([...night, ...dawn].map((sight) => sight.moves + sight.awaited))).toEqual(new Set([0]));
  expect(dawn[0]!.news).toBe(`Seat ${victim.seat} was attacked.`);
  const countdown = day.map((sight) => sight.seconds).filter((seconds) => seconds > 0);
  expect(countdown.slice(countdown.findIndex((seconds) => seconds > 1 && seconds < rules.day - 1)), "votes do not extend the day").not.toContain(rules.day);
  expect(new Set((await seen(victim.p, "day")).map((sight) => sight.moves))).toEqual(new Set([0]));
  expect(players.map((p) => p.wrong)).toEqual([{}, {}, {}, {}]);
});
