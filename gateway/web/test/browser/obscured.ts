// Finds what is covered or cut on a screen of states.html.
import type { Page } from "playwright-core";
import { shoot } from "./browser.ts";

/** The window widths at which nothing may be covered or cut. */
const isChecked = (page: Page): boolean => [360, 1280].includes(page.viewportSize()!.width);

/** Returns what is covered or cut once the layout has settled. */
export async function obscured(page: Page): Promise<string[]> {
  if (!isChecked(page)) return [];
  let found = await page.evaluate(inspect);
  for (let again = 0; again < 5 && found.length > 0; again++) {
    await page.evaluate(() => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done))));
    found = await page.evaluate(inspect);
  }
  return found;
}

/** Checks the screen as it is, then with a toast, and then with the toast at 360 px in both languages. */
export async function obscuredInAnyCase(page: Page, name: string): Promise<string[]> {
  if (!isChecked(page)) return [];
  const size = page.viewportSize()!;
  const found = await obscured(page);
  await page.evaluate("toast('Old Zhou: I have a seat for you.', { does: 'Reply', act() {}, ms: 600_000 })");
  if (size.width !== 360) {
    await shoot(page, `${name}-toast-${size.width}-${await page.evaluate("settings.language")}`);
    found.push(...(await obscured(page)).map((fault) => `with a toast: ${fault}`));
    await page.setViewportSize({ width: 360, height: 640 });
  }
  for (const language of ["en", "zh"]) {
    await page.evaluate(`settings.language = "${language}"; new Promise(requestAnimationFrame)`);
    await shoot(page, `${name}-toast-360-${language}`);
    found.push(...(await obscured(page)).map((fault) => `360 px, ${language}: ${fault}`));
  }
  await page.setViewportSize(size);
  return found;
}

/**
 * Runs in the page. Lists what a player cannot see or reach: whatever lies under a toast or the chat, a control that stays covered
 * however the page is scrolled, and text that is cut off. Only a long name in an element with data-may-cut may be shortened.
 */
function inspect(): string[] {
  const found = new Set<string>();
  const scrolled = [...document.querySelectorAll("*")].map((e) => [e, e.scrollLeft, e.scrollTop] as const);
  scrollTo({ top: 0, behavior: "instant" }); // a page may scroll under the toasts, as under a header
  const chat = document.querySelector("[data-chat]");
  const chatAlone = chat?.clientWidth === innerWidth && !document.querySelector("[data-at-table]");
  const root = [...document.querySelectorAll("dialog:modal")].at(-1) ?? (chatAlone ? chat! : document.body);
  const name = (e: Element) => `<${e.localName} class="${e.classList[0] ?? ""}"> ${(e.ariaLabel ?? e.textContent).trim().slice(0, 40)}`;

  /** The element and its ancestors, up to one that is fixed in the window. */
  function lineage(e: Element | null): Element[] {
    if (!e || e === document.body) return [];
    return [e, ...(getComputedStyle(e).position === "fixed" ? [] : lineage(e.parentElement))];
  }
  const shown = (e: Element) => e.checkVisibility({ opacityProperty: true, visibilityProperty: true }) && lineage(e).every((a) => getComputedStyle(a).clipPath !== "inset(50%)");
  function shared(a: DOMRect, b: DOMRect): DOMRect {
    const [x, y] = [Math.max(a.left, b.left), Math.max(a.top, b.top)];
    return new DOMRect(x, y, Math.max(0, Math.min(a.right, b.right) - x), Math.max(0, Math.min(a.bottom, b.bottom) - y));
  }
  const inView = (e: Element) =>
    lineage(e).filter((a) => getComputedStyle(a).overflow !== "visible").reduce((box, a) => shared(box, a.getBoundingClientRect()), e.getBoundingClientRect());

  const controls = [...root.querySelectorAll("a[href], button, input, select, textarea, summary, [role=option]")].filter((e) => shown(e) && !e.closest("[inert]"));
  const needed = [...controls, ...[...root.querySelectorAll("h1, .board, [data-plate], [data-discard], [role=timer]")].filter(shown)];
  for (const cover of document.querySelectorAll(".toast, .offline, [data-chat]")) {
    if (root.localName === "dialog" && !root.contains(cover)) continue;
    for (const e of needed.filter((e) => !cover.contains(e))) {
      const { width, height } = shared(inView(cover), inView(e));
      if (width > 2 && height > 2) found.add(`${name(cover)} covers ${name(e)}`);
    }
  }

  const texts = document.createTreeWalker(root, NodeFilter.SHOW_TEXT);
  const range = document.createRange();
  while (texts.nextNode()) {
    const e = texts.currentNode.parentElement!;
    const { length } = texts.currentNode.textContent!.trim();
    const isLongName = length > 8 && e.closest("[data-may-cut]");
    if (length === 0 || isLongName || e.closest("svg, select, textarea, [aria-hidden=true]") || !shown(e)) continue;
    range.selectNodeContents(texts.currentNode);
    const text = range.getBoundingClientRect();
    const slack = parseFloat(getComputedStyle(e).fontSize) / 3; // a font's box is higher than its letters
    let [scrollsX, scrollsY] = [false, false];
    for (const a of lineage(e)) {
      const { overflowX, overflowY } = getComputedStyle(a);
      const box = a.getBoundingClientRect();
      scrollsX ||= overflowX === "auto";
      scrollsY ||= overflowY === "auto";
      const outX = !scrollsX && (overflowX !== "visible" || a.matches("button, .button")) && Math.max(box.left - text.left, text.right - box.right) > 1;
      const outY = !scrollsY && overflowY !== "visible" && Math.max(box.top - text.top, text.bottom - box.bottom) > slack;
      if (outX || outY) found.add(`${name(e)} is cut`);
    }
    if (!scrollsX && (text.left < -1 || text.right > innerWidth + 1)) found.add(`${name(e)} leaves the window`);
  }
  const pen = new OffscreenCanvas(1, 1).getContext("2d")!;
  for (const field of controls.filter((e) => e instanceof HTMLInputElement)) {
    const { fontWeight, fontSize, fontFamily, paddingLeft } = getComputedStyle(field);
    pen.font = `${fontWeight} ${fontSize} ${fontFamily}`;
    if (field.placeholder && pen.measureText(field.placeholder).width > field.clientWidth - 2 * parseFloat(paddingLeft)) found.add(`the placeholder ${field.placeholder} is cut`);
  }

  function coverOf(e: Element): Element | undefined {
    const { x, y, width, height } = e.getClientRects()[0]!;
    const top = document.elementFromPoint(x + width / 2, y + height / 2) ?? document.documentElement;
    return e.contains(top) || e.closest("label")?.contains(top) ? undefined : top;
  }
  for (const e of controls.filter((e) => getComputedStyle(e).pointerEvents !== "none" && coverOf(e))) {
    e.scrollIntoView({ block: "center", inline: "center", behavior: "instant" });
    const cover = coverOf(e);
    if (cover) found.add(`${name(e)} stays under ${name(cover)}`);
  }
  for (const [e, left, top] of scrolled) if (e.scrollLeft !== left || e.scrollTop !== top) e.scrollTo({ left, top, behavior: "instant" });
  return [...found];
}
