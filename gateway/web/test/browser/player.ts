// Somebody who plays by what stands on the screen, with taps alone.
import { errors, type Page } from "playwright-core";
import { faults, named, open, shoot, touch, type Look } from "./browser.ts";
import type { stage } from "./cluster.ts";

/** What can be tapped, the best first. */
const offers = [
  "dialog:not(:has(.place, table)) footer .accent", // on from the result of a hand, not of the round
  "[data-call=hu]",
  "[data-call^=an], [data-call^=bu], [data-call=gang], [data-call=peng]",
  "[data-call=pass]",
  "[data-call=swap]",
  "[data-call=suggest]",
  ".fewest", // as the void suit
  "[data-call=back]", // from auto-play
  "[data-call=discard]",
  "[role=option].live:not([aria-disabled=true])",
];

export class Player {
  readonly page: Page;
  readonly errors: string[];
  readonly look: Look;
  taps = 0;
  #wrong: Record<string, string[]> = {};

  static async enter({ browser, cluster }: ReturnType<typeof stage>, look: Look, prepare?: (page: Page) => Promise<unknown>): Promise<Player> {
    const { page, errors } = await open(browser, look);
    await prepare?.(page);
    await page.goto(cluster.url);
    // A page that is loaded anew has forgotten it.
    await page.evaluate(() => Object.assign(window, { first: true }));
    return new Player(page, errors, look);
  }

  private constructor(page: Page, errors: string[], look: Look) {
    [this.page, this.errors, this.look] = [page, errors, look];
  }

  get name(): string {
    return named(this.look);
  }

  /** check takes a picture of a screen, and keeps what is wrong with it. */
  async check(screen: string, page = this.page): Promise<void> {
    const found = await faults(page);
    if (found.length > 0) this.#wrong[screen] = found;
    await shoot(page, `${screen}-${this.name}`);
  }

  /** wrong is what was wrong with screens, by their names, and with the page; {} = nothing. */
  get wrong(): Record<string, string[]> {
    return this.errors.length > 0 ? { ...this.#wrong, errors: this.errors } : this.#wrong;
  }

  async tap(selector: string): Promise<void> {
    const target = this.page.locator(selector).first();
    await (touch(this.look) ? target.tap() : target.click());
  }

  /** sees runs an action and waits for a text, even one that a toast shows too briefly for a busy machine to poll. */
  async sees(text: string, action: () => Promise<unknown>): Promise<void> {
    const watch = await this.page.evaluateHandle((wanted) => {
      const state = { seen: false };
      new MutationObserver(() => (state.seen ||= document.body.textContent.includes(wanted))).observe(document.body, { subtree: true, childList: true, characterData: true });
      return state;
    }, text);
    await action();
    await this.page.waitForFunction((state) => state.seen, watch);
  }

  /** act does the best that can be done now; false = nothing, or it was gone before the tap. */
  async act(): Promise<boolean> {
    const best = await this.page.evaluateHandle((selectors) => {
      const free = (e: Element) => e.checkVisibility() && !(e as HTMLButtonElement).disabled;
      for (const selector of selectors) {
        const found = [...document.querySelectorAll(selector)].find(free);
        if (found) return found;
      }
      return null;
    }, offers);
    const target = best.asElement();
    if (!target) return false;
    try {
      const timeout = 20_000; // on a busy machine a tap takes seconds; what goes away under it ends it at once
      await (touch(this.look) ? target.tap({ timeout }) : target.click({ timeout }));
      this.taps++;
      return true;
    } catch (e) {
      if (e instanceof errors.TimeoutError || /not attached|detached/.test(String(e))) return false;
      throw e;
    } finally {
      await target.dispose(); // else the page could never forget it
    }
  }

  /** until plays until a selector is there. It fails where the table is gone without it. */
  async until(selector: string): Promise<void> {
    let sat = false;
    while (!(await this.page.locator(selector).first().isVisible())) {
      sat ||= await this.page.locator(".mine").isVisible();
      if (sat && (await this.page.locator(".cards").isVisible())) throw new Error(`${this.name} is in the lobby again, and has not seen ${selector}`);
      if (!(await this.act())) await this.page.waitForTimeout(50);
    }
  }

  /** hurry has the page tap by itself from now on, which is much faster, and does not look whether a finger could. */
  async hurry(): Promise<void> {
    await this.page.evaluate((selectors) => {
      setInterval(() => selectors.flatMap((selector) => [...document.querySelectorAll<HTMLButtonElement>(selector)]).find((e) => !e.disabled)?.click(), 140);
    }, offers);
  }

  /** stayed tells whether the page has never been loaded anew. */
  stayed(): Promise<boolean> {
    return this.page.evaluate(() => "first" in window);
  }
}
