// An author finds a planted bug in the playground, saves the fix, and continues from the move before it.
import { spawnSync } from "node:child_process";
import { copyFileSync, cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Browser } from "playwright-core";
import { afterAll, beforeAll, expect, test } from "vitest";
import { faults, launch, looks, open, shoot } from "./browser.ts";
import { Cluster } from "./local.ts";

const web = join(import.meta.dirname, "../..");
const dir = mkdtempSync(join(tmpdir(), "teahouse-playground-"));

// The seats play cards in turn, and score their values. The planted bug: a 3 throws. The view earns a warning.
const rules = (three: string): string => `
import { serve } from "teahouse-client/worker";
serve({
  name: "cards", minSeats: 2, maxSeats: 4, limitMs: 600_000,
  setup: ({ seats, random }) => ({
    turn: 0, points: Array(seats).fill(0), hands: Array.from({ length: seats }, () => [1, 2, 3]),
    tokens: Array.from({ length: seats }, () => "<b>" + random.int(1e9)),
  }),
  active: (state, seat) => state.turn === seat,
  moves: (state, seat) => state.hands[seat],
  move(table, state, seat, card) {
    state.points[seat] += card === 3 ? ${three} : card;
    state.hands[seat] = state.hands[seat].filter((held) => held !== card);
    state.turn = (seat + 1) % table.seats;
  },
  view: (state, seat) => ({ points: state.points, hand: state.hands.at(seat) ?? [], token: state.tokens[seat] ?? "" }),
  result: (state) => state.hands.every((hand) => hand.length === 0) && state.points,
});`;
const save = (text: string): void => writeFileSync(join(dir, "cards.mjs"), text);
const fixed = rules("30").replace(".at(seat)", "[seat]");

// An open table, at which any seat ends the hand.
const lounge = `
import { serve } from "teahouse-client/worker";
serve({
  name: "lounge", minSeats: 2, maxSeats: 3, limitMs: 600_000, openSeats: true,
  setup: ({ players, carried }) => ({ names: players.map(({ name }) => name).join(), carried, scores: players.map(() => 0), over: false }),
  active: () => true,
  moves: () => ["win"],
  move: (table, state, seat) => void Object.assign(state, { over: true, scores: state.scores.with(seat, 1) }),
  resign: (table, state) => void (state.over = true),
  view: ({ names }) => ({ names }),
  result: (state) => state.over && state.scores,
  signalTo: (state, seat) => (seat === 0 ? [1, -1] : []),
  chatTo: (state, seat) => (seat === 0 ? [] : [0]),
  afterHand: (table, state, { reason }) => ({ carry: reason }),
}, { api: 2 });`;

const cluster = new Cluster();
let browser: Browser;
beforeAll(async () => {
  const kit = join(dir, "node_modules/teahouse-client");
  cpSync(join(web, "kit/dist"), join(kit, "dist"), { recursive: true });
  copyFileSync(join(web, "kit/package.json"), join(kit, "package.json"));
  cpSync(join(web, "../../deploy/local/internal/starter/templates/common/web"), join(dir, "web"), { recursive: true }); // that of a new project
  copyFileSync(join(kit, "dist/teahouse.js"), join(dir, "web/teahouse.js"));
  save(rules("state.bonus.three"));
  mkdirSync(join(dir, "lounge")); // so that saving the other game does not reload it
  writeFileSync(join(dir, "lounge/main.mjs"), lounge);
  cluster.directory = dir;
  await cluster.start("--nodes", "1", "--game-workers", "1", "--game-timeout", "30s", "--game", "node cards.mjs", "--game", "node lounge/main.mjs", "--web", "web", "--playground");
  browser = await launch();
});
afterAll(async () => {
  await browser?.close();
  await cluster.stop();
  rmSync(dir, { recursive: true, force: true });
});

const localTest = () => spawnSync(cluster.program, ["test", "--hands", "4", "--game-timeout", "30s", "--game", "node cards.mjs"], { cwd: dir, encoding: "utf8" });

test("an author fixes a bug and continues from the move before it", async () => {
  const { page, errors } = await open(browser, looks[0]!);
  const shows = (selector: string, text: string | RegExp) => page.locator(selector, { hasText: text }).first().waitFor();
  const pane = (title: string) => page.frameLocator(`iframe[title="${title}"]`);
  const play = (seat: number, card: number) => pane(`Seat ${seat}`).getByRole("button", { name: `${card}`, exact: true }).click();

  await page.goto(cluster.playground.replace(/#.*/, ""));
  await shows("[role=alert]", "No access");
  await page.goto(cluster.playground);
  await shows("#console .warning", "PUBLIC");
  expect(await (await fetch(`${cluster.url}/_playground/seat.js`)).text()).not.toContain("frameElement");

  // First the author's page plays, then the built-in table.
  await pane("Seat 1").locator("#points", { hasText: "Player 0: 0" }).waitFor();
  await play(0, 1);
  await pane("Seat 1").locator("#points", { hasText: "Player 0: 1" }).waitFor();
  await shoot(page, "playground-own-page");
  await page.getByLabel("Your page").uncheck();
  await play(1, 2);
  await shows("#changes li", "points[1] 0 → 2");
  await shows("#changes li", "hands[1][1] 2 removed");

  const tokens = (await page.locator("#state").textContent())!.match(/<b>\d+/g)!;
  for (const [seat, title] of ["Seat 0", "Seat 1", "Spectator"].entries()) {
    await pane(title).locator("[data-view] dd").first().filter({ hasText: /1\s*2/ }).waitFor();
    expect((await pane(title).locator("[data-view]").textContent())!.match(/<b>\d+/g) ?? []).toEqual(tokens.slice(seat, seat + 1));
  }
  await pane("Seat 0").locator(".status [role=timer]").waitFor();
  expect(await pane("Seat 1").locator("[data-move]").count()).toBe(0);

  await play(0, 3);
  await shows("#situation", "Move 3 failed: seat 0 plays 3");
  await shows("#trace", /TypeError[^]*cards\.mjs:12/);
  await shoot(page, "playground-exception");
  expect(await faults(page)).toEqual([]);
  await page.getByRole("button", { name: "Save case" }).click();
  await page.getByLabel("Name").fill("three");
  await page.keyboard.press("Enter");
  await shows("#notice", "three.case.json");
  expect(localTest()).toMatchObject({ status: 1, stdout: expect.stringContaining("three.case.json: FAILED: step 3, seat 0 plays 3") });

  save("this is no JavaScript");
  await shows("#console .failure", "SyntaxError");
  save(fixed);
  await shows("#situation", "Paused after move 2");
  await play(0, 3);
  await shows("#changes li", "points[0] 1 → 31");
  expect((await page.locator("#state").textContent())!.match(/<b>\d+/g)).toEqual(tokens);

  // Back to the first move, and bots play another game from there.
  await page.getByRole("button", { name: "seat 0 plays 1" }).click();
  await pane("Seat 1").getByRole("button", { name: "2", exact: true }).waitFor();
  for (const seat of [0, 1]) await page.getByLabel(`Bot plays seat ${seat}`).click();
  await page.getByRole("button", { name: "Continue from here" }).click();
  await shows(".pane .status", "score 33");
  await pane("Seat 1").getByRole("dialog").waitFor();
  await page.getByRole("button", { name: "Save case" }).click();
  await page.getByLabel("Name").fill("whole");
  await page.keyboard.press("Enter");
  await shows("#notice", "whole.case.json");
  expect(JSON.parse(readFileSync(join(dir, "testdata/whole.case.json"), "utf8"))).toMatchObject({ scores: [33, 33], state: { tokens } });
  expect(localTest()).toMatchObject({ status: 0, stdout: expect.stringMatching(/three.case.json: ok\n.*whole.case.json: ok/) });

  await page.getByRole("button", { name: "One move back" }).click();
  await pane("Seat 1").locator("[data-move]").waitFor();
  expect(await pane("Seat 1").getByRole("dialog").count()).toBe(0);

  // Play again on the author's page starts a new round in every frame.
  await page.getByRole("button", { name: "One move forward" }).click();
  await shows("#ending", "Ending");
  for (const seat of [0, 1]) await page.getByLabel(`Bot plays seat ${seat}`).click();
  await expect.poll(() => page.locator(".pane input:checked").count()).toBe(0);
  await shoot(page, "playground-ended");
  await page.getByLabel("Your page").check();
  await pane("Seat 1").locator("#status", { hasText: "The round is a draw" }).waitFor();
  const title = await page.innerText("#title");
  await pane("Seat 1").getByRole("button", { name: "Play again" }).click();
  await pane("Seat 0").getByRole("button", { name: "3", exact: true }).waitFor();
  await pane("Seat 1").locator("#turn", { hasText: "Waiting for Player 0" }).waitFor();
  await expect.poll(() => page.locator("#moves li").count()).toBe(1);
  await pane("Spectator").getByRole("dialog").waitFor({ state: "detached" });
  await shoot(page, "playground-again");
  expect(await page.innerText("#title")).not.toBe(title);
  expect([await page.innerText("#ending"), await page.innerText("#notice"), await pane("Seat 0").locator("#results li").count()]).toEqual(["", "", 0]);

  // So does Rematch at the built-in table.
  await page.getByLabel("Your page").uncheck();
  for (const card of [1, 2, 3]) for (const seat of [0, 1]) await play(seat, card);
  await pane("Seat 0").locator("[data-does=rematch]").click();
  await pane("Seat 0").getByRole("button", { name: "1", exact: true }).waitFor();
  expect(await pane("Seat 0").locator("[data-rematch], .toast").count()).toBe(0);
  expect(errors).toEqual([]);
});

test("players arrive, sit out and leave at an open table", async () => {
  const { page, errors } = await open(browser, looks[0]!);
  const shows = (selector: string, text: string | RegExp) => page.locator(selector, { hasText: text }).first().waitFor();
  const pane = (seat: number) => page.frameLocator(`iframe[title="Seat ${seat}"]`);
  const press = (name: string) => page.getByRole("button", { name }).click();

  await page.goto(cluster.playground);
  await page.getByLabel("Your page").uncheck();
  await press("New table");
  await page.getByRole("combobox").selectOption("lounge");
  await press("Deal");
  await press("Arrive");
  await shows("#guests li", /Player 2\s*not dealt in/);
  await pane(0).getByRole("button", { name: "Sit out" }).click();
  await page.getByRole("checkbox", { name: "Sit out: Player 0", checked: true }).waitFor();
  expect(await page.locator(".hearers:visible").allInnerTexts()).toEqual(["Signals → seat 1, spectators\nChat → nobody", "Signals → nobody\nChat → seat 0"]);
  for (const seat of [0, 1]) {
    await page.getByRole("textbox", { name: `Signal of seat ${seat}` }).fill('{"hover":"<b>3"}');
    await press(`Send signal of seat ${seat}`);
  }
  await shows("#console .signal", 'Seat 0 → seat 1, spectators: {"hover":"<b>3"}');
  await shows("#notice", "the rules let nobody hear the seat");
  await shoot(page, "playground-open-table");
  expect(await faults(page)).toEqual([]);
  await pane(0).getByRole("button", { name: "win" }).click();
  await shows("#ending", "Ending: result");

  await press("Next hand");
  await pane(1).locator("[data-view]", { hasText: "Player 1,Player 2" }).waitFor();
  await press("Leave: Player 1");
  await shows("#ending", "Ending: departure");
  await press("Next hand");
  await shows("#notice", "needs 2 players");
  await shoot(page, "playground-too-few");
  await page.getByLabel("Sit out: Player 0").click();
  await page.getByRole("checkbox", { name: "Sit out: Player 0", checked: false }).waitFor();
  await press("Next hand");
  await shows("#state", "departure");
  await shows("#title", "totals 1, 0");
  await pane(0).locator("[data-view]", { hasText: "Player 0,Player 2" }).waitFor();
  expect(errors).toEqual([]);
});
