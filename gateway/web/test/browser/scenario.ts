// A scenario of pkg/mahjong/testdata/scenarios, and a seat that plays its part of it on the screen.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { Locator, Page } from "playwright-core";
import { expect } from "vitest";
import { touch } from "./browser.ts";
import type { Player } from "./player.ts";

/** kinds reads tiles such as "123m55p". */
const kinds = (text: string) =>
  [...text.matchAll(/(\d+)([mps])/g)].flatMap(([, ranks, suit]) => [...ranks!].map((rank) => "mps".indexOf(suit!) * 9 + Number(rank) - 1));

export function scenario(name: string) {
  const file = join(import.meta.dirname, "../../../../pkg/mahjong/testdata/scenarios", `${name}.txt`);
  const [script, outcome] = readFileSync(file, "utf8").split("----\n") as [string, string];
  return {
    file,
    hands: [...script.matchAll(/^\d (.*)$/gm)].map(([, tiles]) => kinds(tiles!).sort((a, b) => a - b)),
    steps: [...script.matchAll(/^> (.*)$/gm)].flatMap(([, line]) => line!.split(", ")),
    scores: /^scores \[(.*)\]/m.exec(outcome)![1]!.split(" ").map(Number),
  };
}

/** shown is the kinds of the tiles that a page shows within something, in ascending order; not those that the hand waits for. */
export const shown = (page: Page, within: string) =>
  page.locator(`${within} .tile use:not(.waits use)`).evaluateAll((all) => all.map((use) => Number(use.getAttribute("href")!.slice(2))).sort((a, b) => a - b));

/** The keys of the calls, and of the places in the hand. */
const keys: Record<string, string> = { hu: "h", gang: "g", an: "g", bu: "g", peng: "p", pass: "x" };
const places = "1234567890-=[]";

export class Actor {
  readonly player: Player;
  readonly page: Page;
  readonly #blind: boolean;
  /** What a screen reader had for each question. */
  readonly heard: string[] = [];

  /** Who is blind plays by keys alone. */
  constructor(player: Player, blind: boolean) {
    [this.player, this.page, this.#blind] = [player, player.page, blind];
  }

  /** question is there while the seat is asked something. */
  get question(): Locator {
    return this.page.locator(".question .ask:not(.tile):has(> i)");
  }

  /** does is a step without its seat: does("discard", "4m"). */
  async does(action: string, tiles = ""): Promise<void> {
    const asked = (await this.question.elementHandle())!;
    await this.page.waitForTimeout(300); // a question takes no answer in its first moment
    if (this.#blind) await this.#listen();
    if (action === "swap") {
      for (const kind of kinds(tiles)) await this.#pick(`[data-kind="${kind}"]:not(.picked)`);
      await this.#call("swap");
    } else if (action === "discard" || action === "-") {
      await this.#pick(action === "-" ? ".apart" : `[data-kind="${kinds(tiles)[0]}"]`);
      if (this.#blind) await this.page.keyboard.press("Enter");
      else if (touch(this.player.look)) await this.#call("discard");
    } else {
      await this.#call(action + (kinds(tiles)[0] ?? ""), keys[action]);
    }
    await asked.waitForElementState("hidden");
  }

  async #listen(): Promise<void> {
    const spoken = (await this.page.locator(".table > [role=alert]").textContent())!;
    expect(spoken).toContain(await this.question.getAttribute("aria-label"));
    for (const call of await this.question.locator(".call :is(b, .hidden)").allTextContents()) expect(spoken).toContain(call);
    this.heard.push([`# ${spoken}`, await this.question.ariaSnapshot(), await this.page.locator(".mine").ariaSnapshot()].join("\n"));
  }

  async #pick(tile: string): Promise<void> {
    if (!this.#blind) return this.player.tap(`.mine ${tile}`);
    const place = await this.page.locator(".mine [role=option]").evaluateAll((all, wanted) => all.findIndex((e) => e.matches(wanted)), tile);
    await this.page.keyboard.press(places[place]!);
  }

  async #call(name: string, key?: string): Promise<void> {
    const button = `[data-call=${name}]`;
    if (!this.#blind) return this.player.tap(button);
    if (key) return this.page.keyboard.press(key);
    for (let stops = 0; !(await this.page.locator(`${button}:focus`).count()); stops++) {
      expect(stops, `stops on the way to ${name}`).toBeLessThan(30);
      await this.page.keyboard.press("Shift+Tab");
    }
    await this.page.keyboard.press("Enter");
  }
}
