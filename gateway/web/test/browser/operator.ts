// Checks of the dashboard's layout.
import type { Page } from "playwright-core";
import { expect } from "vitest";
import { en } from "../../dashboard/en.ts";
import { zh } from "../../dashboard/zh.ts";
import { shoot } from "./browser.ts";

/** offscreen lists the elements with text that reach sideways beyond the window, or beyond an ancestor that scrolls or clips, and a dialog's cut options. */
export function offscreen(page: Page): Promise<string[]> {
  return page.evaluate(async () => {
    await new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done))); // tables adapt after they are measured
    const cut = (element: Element): boolean => {
      const box = element.getBoundingClientRect();
      const leaves = (left: number, right: number) => box.width > 0 && (box.left < left - 1 || box.right > right + 1);
      for (let outer = element.parentElement; outer; outer = outer.parentElement) {
        const { left, right } = outer.getBoundingClientRect();
        if (getComputedStyle(outer).overflowX !== "visible" && leaves(left, right)) return true;
      }
      return leaves(0, document.documentElement.clientWidth);
    };
    const shown = [...document.querySelectorAll("#app *:not(.hidden, .hidden *)")].filter((e) => e.textContent!.trim() || e.matches("input, video"));
    const pen = document.createElement("canvas").getContext("2d")!;
    const overlong = [...document.querySelectorAll<HTMLOptionElement>("dialog option")].filter((option) => {
      const select = option.closest("select")!;
      pen.font = getComputedStyle(select).font;
      return pen.measureText(option.text).width > select.clientWidth - 36; // its padding and arrow
    });
    return [...shown.filter(cut), ...overlong].map((e) => `${e.tagName}: ${e.textContent!.trim().slice(0, 40)}`);
  });
}

/**
 * survey checks the current screen, and any open dialog, at a phone's width in both languages. Screenshots add a laptop's width.
 * A dialog or an error keeps the language in which it has appeared, so show may bring it up in each.
 */
export async function survey(page: Page, screen: string, show?: (words: typeof zh) => Promise<void>): Promise<void> {
  const size = page.viewportSize()!;
  for (let languages = 0; languages < 2; languages++) {
    const other = page.locator(".tools button[lang]");
    const language = (await other.getAttribute("lang")) === "en" ? "zh" : "en";
    await show?.(language === "zh" ? zh : en);
    for (const width of process.env.TEAHOUSE_SCREENSHOTS ? [360, 1280] : [360]) {
      await page.setViewportSize({ width, height: 800 });
      expect.soft(await offscreen(page), `${screen} at ${width} px in ${language}`).toEqual([]);
      await shoot(page, `${screen}-${width}-${language}`);
    }
    if (show) await page.keyboard.press("Escape");
    await other.dispatchEvent("click"); // it may lie under a dialog
  }
  await page.setViewportSize(size);
}
