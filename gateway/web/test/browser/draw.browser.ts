// The draw-and-guess example, started with the command of its guide.
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import type { Page } from "playwright-core";
import { expect, test } from "vitest";
import { faults, looks, open, shoot, type Look } from "./browser.ts";
import { stage } from "./cluster.ts";

const checkout = join(import.meta.dirname, "../../../..");
const project = "deploy/example/draw";
const on = stage("--project", join(checkout, project));
const ROWS = [0.2, 0.4, 0.6, 0.8];

/** Draws a horizontal line at one of ROWS. */
async function drawLine(page: Page, row: number): Promise<void> {
  const { x, y, width, height } = (await page.locator("canvas").boundingBox())!;
  await page.mouse.move(x + 0.1 * width, y + ROWS[row]! * height);
  await page.mouse.down();
  await page.mouse.move(x + 0.9 * width, y + ROWS[row]! * height, { steps: 8 });
  await page.mouse.up();
}

/** Returns the rows whose lines a page shows without a gap. */
function linesOf(page: Page): Promise<number[]> {
  return page.locator("canvas").evaluate((canvas: HTMLCanvasElement, rows) => {
    const { width, height } = canvas;
    const isInked = (x: number, y: number) => canvas.getContext("2d")!.getImageData(x * width, y * height - 4, 1, 9).data.some((value) => value > 0);
    const columns = Array.from({ length: 70 }, (_, i) => 0.15 + i / 100);
    return [...rows.keys()].filter((row) => columns.every((x) => isInked(x, rows[row]!)));
  }, ROWS);
}

async function allShow(pages: Page[], rows: number[]): Promise<void> {
  for (const page of pages) await expect.poll(() => linesOf(page)).toEqual(rows);
}

async function send(page: Page, field: string, text: string): Promise<void> {
  await page.locator(field).fill(text);
  await page.locator(field).press("Enter");
}

const shown = (page: Page, selector: string, text: string) => page.locator(selector).filter({ hasText: text }).waitFor();

async function tableLeader(page: Page): Promise<string> {
  const token = await page.evaluate(() => sessionStorage.getItem("token"));
  const me = await fetch(`${on.cluster.url}/api/v1/me`, { headers: { Authorization: `Bearer ${token}` } });
  const { player } = (await me.json()) as { player: string };
  return (JSON.parse(await on.cluster.tell("admin", "why", player, "--json")) as { table: { leader: string } }).table.leader;
}

test("a picture survives reloads and its leader's death, and the drawer cannot tell the word", async () => {
  expect(await readFile(join(checkout, "deploy/docs/en/guides/signals.md"), "utf8")).toContain(`go run ./deploy/local --project ${project}`);
  await on.cluster.editQueues(/"seconds": *80/, '"seconds": 600'); // the machine may be busy
  const [desktop, phone] = looks as [Look, Look];
  const players = [await open(on.browser, desktop), await open(on.browser, phone)];
  const pages = players.map(({ page }) => page) as [Page, Page];
  for (const page of pages) {
    await page.goto(on.cluster.url);
    await page.locator("#play").click();
  }
  for (const page of pages) await page.locator("#game").waitFor();
  const [drawer, guesser] = (await pages[0].locator("#tools").isVisible()) ? pages : [pages[1], pages[0]];
  const word = await drawer.locator("#word").innerText();
  expect(await guesser.locator("#word").innerText()).toBe("_".repeat(word.length));

  await drawLine(drawer, 0);
  await allShow(pages, [0]);
  await drawer.locator("#clear").click();
  await drawLine(guesser, 0);
  await drawLine(drawer, 1);
  await allShow(pages, [1]);
  for (const page of pages) await page.reload();
  await allShow(pages, [1]);

  await on.cluster.tell("kill", await tableLeader(drawer));
  await drawLine(drawer, 2);
  await allShow(pages, [1, 2]);
  await guesser.reload();
  await drawLine(drawer, 3);
  await allShow(pages, [1, 2, 3]);

  await send(drawer, "#line", word);
  await shown(drawer, "#lines", word);
  await send(guesser, "#line", "<b>no idea</b>");
  await send(guesser, "#guess", "a cloud");
  for (const page of pages) {
    await shown(page, "#lines", "<b>no idea</b>");
    await shown(page, "#wrong", "a cloud");
    expect(await faults(page)).toEqual([]);
    await shoot(page, page === drawer ? "draw-drawer" : "draw-guesser");
  }
  expect(await guesser.locator("#lines").innerText()).not.toContain(word);

  await send(guesser, "#guess", ` ${word.toUpperCase()}`);
  await guesser.locator("#tools").waitFor();
  await allShow(pages, []);
  await drawLine(guesser, 0);
  await allShow(pages, [0]);
  expect(players.flatMap(({ errors }) => errors)).toEqual([]);
});
