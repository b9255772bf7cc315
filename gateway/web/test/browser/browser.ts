// A browser and what every test asks of a page: no error, no message of the content policy, nothing that axe finds.
import { existsSync, mkdirSync, readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { chromium, type Browser, type Page } from "playwright-core";

/** Where screenshots and logs go. */
export const artefacts = process.env.TEAHOUSE_ARTEFACTS || join(tmpdir(), "teahouse-browser");
mkdirSync(artefacts, { recursive: true });

/** How often, and on how many sizes, if it is to take longer: see .ci/long. */
export const rounds = Number(process.env.TEAHOUSE_LONG ?? 0);

/** Look is how a page is looked at; size is WIDTHxHEIGHT. */
export interface Look {
  size: string;
  theme: "night" | "day";
  language: "en" | "zh";
  still?: boolean; // nothing moves: for tests that would only wait for it
}
/** looks: one of each. */
export const looks: Look[] = [
  { size: "1440x900", theme: "night", language: "en", still: true },
  { size: "390x844", theme: "day", language: "zh", still: true },
];
/** Returns the variant at index in a default run, and all variants under .ci/long. */
export const sample = <T>(variants: readonly T[], index: number): T[] => (rounds > 0 ? [...variants] : variants.slice(index, index + 1));
export const named = ({ size, theme, language }: Look) => `${size}-${theme}-${language}`;

/** touch: a small screen is a phone's or a tablet's. */
export const touch = ({ size }: Look) => Number(size.split("x")[0]) <= 1024;

const headlessShell = "/usr/bin/chromium-headless-shell";

/**
 * Starts Chromium's headless shell if it is installed: the same engine, without the browser window that costs seconds of CPU for each
 * context. The shell has no notifications, so their test asks for the full browser, which .ci/long uses throughout.
 */
export function launch({ full = rounds > 0 } = {}): Promise<Browser> {
  const installed = full || !existsSync(headlessShell) ? "/usr/bin/chromium" : headlessShell;
  return chromium.launch({ executablePath: process.env.CHROMIUM || installed, args: ["--no-sandbox"] });
}

/** open gives a page of its own user, and the list that its errors go to. */
export async function open(browser: Browser, look: Look): Promise<{ page: Page; errors: string[] }> {
  const [width, height] = look.size.split("x").map(Number) as [number, number];
  const context = await browser.newContext({
    viewport: { width, height },
    hasTouch: touch(look),
    colorScheme: look.theme === "day" ? "light" : "dark",
    reducedMotion: look.still ? "reduce" : "no-preference",
    locale: look.language === "zh" ? "zh-CN" : "en-US",
  });
  context.setDefaultTimeout(120_000); // the machine may be busy: nothing here is about its speed
  const page = await context.newPage();
  const errors: string[] = [];
  page.on("pageerror", (e) => errors.push(e.stack ?? e.message));
  page.on("console", (m) => {
    // A lost connection is no fault of the page, and the browser writes a line for each.
    if (m.type() === "error" && !/net::ERR_|WebSocket connection|Failed to load resource/.test(m.text())) errors.push(m.text());
  });
  return { page, errors };
}

/** Closes the pages that a test has left open, which would use CPU during the next one. */
export async function closePages(browser: Browser): Promise<void> {
  for (const context of browser.contexts()) await context.close();
}

/** Collects the requests that get an error status from now on. The browser logs each of them in its console. */
export function refusals(page: Page): string[] {
  const all: string[] = [];
  page.on("response", (response) => response.status() >= 400 && all.push(`${response.status()} ${response.url()}`));
  return all;
}

/**
 * faults is what axe finds, what stands out of the page or of its button sideways, what is too small for a finger, and what covers a player or a river.
 * What is half faded in has too little contrast, and no reader sees it so: only what stays counts.
 */
export async function faults(page: Page): Promise<string[]> {
  let found = await look(page);
  for (let again = 0; again < 3 && found.length > 0; again++) {
    await page.waitForTimeout(300);
    const now = (await look(page)).map(where);
    found = found.filter((fault) => now.includes(where(fault)));
  }
  if (found.length > 0) await screenshot(page, `fault-${Date.now()}`);
  return found;
}

const where = (fault: string) => fault.split("\n")[0];

const axeSource = readFileSync(createRequire(import.meta.url).resolve("axe-core/axe.min.js"), "utf8");

async function look(page: Page): Promise<string[]> {
  // The source is large, so it is sent only to a page that lacks it.
  const found = (await page.evaluate(violations, "")) ?? (await page.evaluate(violations, axeSource))!;
  return [...found, ...(await page.evaluate(misplaced))];
}

/** Runs in the page. Returns undefined if the page lacks axe and source is empty. */
async function violations(source: string): Promise<string[] | undefined> {
  if (source) (0, eval)(source);
  const { axe } = window as unknown as { axe?: typeof import("axe-core") };
  const result = await axe?.run(document, { resultTypes: ["violations"], rules: { "target-size": { enabled: true } } });
  return result?.violations.flatMap((v) => v.nodes.map((n) => `${v.id}: ${n.target.join(" ")}\n${n.failureSummary?.split("\n")[1]?.trim()}`));
}

function misplaced(): string[] {
  const found: string[] = [];
  const wider = document.documentElement.scrollWidth - innerWidth;
  if (wider > 0) found.push(`wider than the window by ${wider} px`);
  for (const button of document.querySelectorAll(".ask button")) {
    const all = button.getBoundingClientRect();
    for (const part of button.querySelectorAll("b, small, svg, span")) {
      const { left, right, width, height } = part.getBoundingClientRect();
      const out = Math.max(all.left - left, right - all.right);
      if (width > 1 && height > 1 && out > 1) found.push(`${button.textContent!.trim()}: ${part.tagName} stands out by ${out.toFixed()} px`);
    }
  }
  // Seven tiles in a row are narrower than a finger on the smallest phones; a first tap only picks one.
  for (const target of document.querySelectorAll<HTMLElement>(".answers button, .mine [role=option]")) {
    const { offsetWidth: width, offsetHeight: height } = target;
    if (height < 44 || width < (target.role === "option" ? 24 : 44)) found.push(`${target.ariaLabel ?? target.textContent} has only ${width}×${height} px`);
  }
  const higher = document.documentElement.scrollHeight - innerHeight;
  if (higher > 0 && document.querySelector(".table .mine")) found.push(`a table higher than the window by ${higher} px`);
  const tools = document.querySelector("header:not(.landscape) .what + .tools")?.getBoundingClientRect();
  for (const text of document.querySelectorAll("header .what > *")) {
    if (tools && text.getBoundingClientRect().right > tools.left + 1) found.push(`${text.textContent} runs into the switches`);
  }
  const nodes = document.querySelectorAll("*").length;
  if (nodes > 6000) found.push(`${nodes} elements`);
  const name = (e: Element) => e.ariaLabel ?? e.closest("[aria-label]")?.ariaLabel;
  const apart = (over: string, under: string) => {
    for (const one of document.querySelectorAll(over)) {
      for (const other of document.querySelectorAll(under)) {
        const [a, b] = [one.getBoundingClientRect(), other.getBoundingClientRect()];
        const [x, y] = [Math.min(a.right, b.right) - Math.max(a.left, b.left), Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top)];
        if (x > 2 && y > 2) found.push(`${name(one)} covers ${name(other)} by ${x.toFixed()}×${y.toFixed()} px`);
      }
    }
  };
  apart(".question .ask[role=group]", "[data-plate]");
  apart("[data-paused], [data-restored], [data-out]", "[data-plate], [data-seat], .ask, .board");
  if (innerWidth < 600) apart("section:has([data-move])", "[data-view]");
  if (!location.pathname.endsWith("states.html")) return found; // elsewhere chance says how much lies on the table
  apart(".portrait :is(.ask[role=group], [data-plate], [data-meld], .waits)", "[data-discard]");
  for (const waits of document.querySelectorAll(".waits")) {
    if (waits.getBoundingClientRect().right > innerWidth) found.push("the waits run out of the window");
  }
  return found;
}

const screenshot = (page: Page, name: string) => page.screenshot({ path: join(artefacts, `${name}.png`) });

/** Saves a screenshot for review, under .ci/long or with TEAHOUSE_SCREENSHOTS. No test reads it, and it costs as much CPU as checking the screen. */
export async function shoot(page: Page, name: string): Promise<void> {
  if (rounds > 0 || process.env.TEAHOUSE_SCREENSHOTS) await screenshot(page, name);
}
