// The tests of challenges. They share the cluster of people.browser.ts, which has enough nodes for a rolling restart.
import { expect, test } from "vitest";
import { looks, type Look } from "./browser.ts";
import type { stage } from "./cluster.ts";
import { place } from "./correspondence.ts";
import { Player } from "./player.ts";

export function challenges(on: ReturnType<typeof stage>): void {
  const [desktop, phone] = looks as [Look, Look];
  const text = (p: Player, selector: string): Promise<string> => p.page.locator(selector).first().innerText();

  /** Brings a player online for one visit to "My games". */
  async function visit(p: Player, does: () => Promise<unknown>): Promise<void> {
    await p.page.goto(`${on.cluster.url}/#/matches`);
    await does();
    await p.page.goto("about:blank");
  }

  /** Waits until the list shows something. No notice announces an opponent's turn. */
  async function listed(p: Player, selector: string): Promise<void> {
    await expect.poll(async () => {
      await p.page.evaluate(() => document.dispatchEvent(new Event("visibilitychange")));
      return p.page.locator(selector).count();
    }, { interval: 1000 }).toBe(1);
  }

  /** Opens the match's chat, in which a message is new, and answers it. */
  async function chat(p: Player, from: string, { reads, writes }: { reads?: string; writes?: string }): Promise<void> {
    if (reads) await p.page.locator(`${from} [data-does=talk] [data-unread]`).waitFor();
    await p.tap(`${from} [data-does=talk]`);
    if (reads) await p.page.locator("[role=log] .line:not(.own):has(button)", { hasText: reads }).waitFor(); // the button reports it
    await p.page.locator("[data-unread]").waitFor({ state: "detached" });
    if (writes) {
      await p.page.locator("aside form input").fill(writes);
      await p.page.keyboard.press("Enter");
      await p.page.locator("[role=log] .own", { hasText: writes }).waitFor();
    }
    await p.page.keyboard.press("Escape");
  }

  test("a player is challenged from a profile, and declines", async () => {
    const [ann, bob] = [await Player.enter(on, desktop), await Player.enter(on, desktop)];
    for (const p of [ann, bob]) await p.tap("form .main");
    await bob.tap("nav a[href='#/matches']");
    await bob.page.locator("[data-none]").waitFor();
    const { player } = (await (await on.cluster.request(bob.page, "/api/v1/me")).json()) as { player: string };
    await ann.page.locator("nav").waitFor();
    await ann.page.goto(`${on.cluster.url}/#/person/${player}`);
    await ann.tap("[data-does=challenge]");

    await ann.page.locator("[name=opponent]").selectOption("name");
    await ann.page.locator("[name=account]").fill("nobody at all");
    await ann.tap("form .accent");
    expect(await text(ann, "main [role=alert]")).toContain("not found");

    await ann.page.locator("[name=opponent]").selectOption(player);
    await bob.sees("challenges you: Gomoku", () => ann.tap("form .accent"));
    expect(await text(bob, "[data-due]")).toBe("1");
    await ann.page.locator("[data-group=sent]").waitFor();
    await ann.sees("declined the challenge: Gomoku", () => bob.tap("[data-group=received] [data-does=decline]"));
    await ann.page.reload();
    expect(await text(ann, "[data-group=ended] li p")).toContain("declined the challenge: Gomoku");
    await ann.tap("[data-group=ended] .button");
    for (const p of [ann, bob]) await p.page.locator("[data-none]").waitFor();
    expect([ann.wrong, bob.wrong]).toEqual([{}, {}]);
    for (const p of [ann, bob]) await p.page.context().close();
  });

  test("a challenge by link leads to a match, messages and a rematch, and its players are never online together", async () => {
    const ann = await Player.enter(on, desktop, (page) => page.addInitScript(() => globalThis.origin !== "null" && (localStorage["teahouse.settings"] ??= '{"confirm":"matches"}')));
    await ann.tap("form .main");
    await ann.tap("nav a[href='#/matches']");
    await ann.tap("[data-does=challenge]");
    for (const value of ["gomoku", 4, 7 * 86_400_000]) await ann.tap(`label:has([value='${value}'])`);
    const spectators = ann.page.getByRole("group", { name: "Spectators" });
    expect(await spectators.getByLabel("Off").isChecked()).toBe(true);
    await spectators.getByLabel("Short delay").check();
    await ann.tap("form .accent");
    const link = await ann.page.locator("[data-group=sent] input").inputValue();
    await ann.page.locator("[data-guest] [data-does=register]").waitFor();
    await ann.page.goto("about:blank");

    await on.cluster.tell("upgrade");

    const bob = await Player.enter(on, phone);
    await bob.page.goto(link);
    await bob.tap("form .main");
    expect(await text(bob, "[data-challenge]")).toMatch(/五子棋.*每步7天 · 4 局 · 允许观战/s);
    await bob.check("challenge-link");
    await bob.tap("[data-does=accept]");
    await listed(bob, "[data-deadline]");
    const [black, white] = (await bob.page.locator("[data-group=yourTurn]").count()) > 0 ? [bob, ann] : [ann, bob];
    await bob.tap("[data-match] a");
    if (bob === black) await place(bob, 112, 1);
    await chat(bob, "header", { writes: "good <b>luck</b>" });
    await bob.page.goto("about:blank");

    await visit(ann, async () => {
      expect(await text(ann, "[data-group=yourTurn] [data-unread]")).toBe("1");
      await expect.poll(() => ann.page.title()).toBe("(1) Teahouse · My games");
      await ann.tap("[data-match] a");
      await chat(ann, "header", { reads: "good <b>luck</b>" });
      const stones = ann.page.locator(".board :is(.black, .white)");
      const before = await stones.count();
      await ann.tap("[data-point='113']");
      await ann.page.locator("[data-call=confirm]").waitFor();
      expect(await stones.count()).toBe(before);
      await ann.tap("[data-call=confirm]");
      await expect.poll(() => stones.count()).toBe(before + 1);
      await expect.poll(() => ann.page.title()).toBe("Teahouse · My games");
    });

    // Bob gives up the first hand, and Ann returns to the second.
    await visit(bob, async () => {
      await bob.tap("[data-group=yourTurn] a");
      await bob.page.locator(".board [aria-disabled=false]").first().waitFor();
      await bob.tap(".ask button:text-is('认输本局')");
      expect(await text(bob, ".ask b")).toBe("只认输这一局吗？");
      await bob.tap(".ask .accent:has-text('认输')");
      await bob.tap("[data-does=leave]");
      await listed(bob, "[data-match]:has-text('第 2/4 局')");
      expect(await text(bob, "[data-match]")).toMatch(/比分 −1 : 1/);
    });
    await visit(ann, async () => {
      await ann.tap("[data-match] a");
      expect(await text(ann, "[data-previous] tr:has(.good)")).toMatch(/You\s+\+1\s+\+1/);
      expect(await ann.page.locator("[data-previous] circle:not(.last)").count()).toBe(ann === black ? 1 : 2);
      await ann.check("match-previous");
      await ann.tap("[data-does=replay]");
      await ann.page.locator("[data-partial]").waitFor();
      await ann.page.goBack();
      await ann.tap("[data-does=continue]");
      await chat(ann, "header", { writes: "I must go" });
      await ann.tap("[data-does=resign]");
      expect(await text(ann, "dialog h2")).toBe("Resign the whole match?");
      await ann.check("match-resign");
      await ann.tap("[data-call=resign]");
      await ann.tap("dialog:has(.place) footer .accent");
      await ann.page.locator(".matches").waitFor();
    });

    await visit(bob, async () => {
      await listed(bob, "[data-group=finished] [data-unread]");
      await bob.tap("[data-group=finished] a");
      await bob.page.locator("dialog [data-unread]").waitFor();
      await bob.check("match-end");
      await chat(bob, "dialog", { reads: "I must go", writes: "once more?" });
      await bob.tap(".ask .accent");
      await bob.tap("dialog [data-does=rematch]");
      await bob.page.locator("[data-group=sent] [data-does=withdraw]").waitFor();
    });
    await visit(ann, async () => {
      await ann.page.locator("[data-group=received]", { hasText: "Rematch" }).waitFor();
      await ann.tap("[data-group=finished] a");
      await chat(ann, "dialog", { reads: "once more?" });
      await ann.tap("[data-does=leave]");
      await ann.tap("[data-does=accept]");
      await listed(ann, "[data-deadline]");
      expect(await ann.page.locator("[data-group=yourTurn]").count()).toBe(ann === white ? 1 : 0); // the first move has passed on
      await ann.tap("nav a[href='#/profile']");
      expect(await text(ann, "tr:has([data-opponents])")).toMatch(/Gomoku · Correspondence.* with \S+/s);
    });
    expect([ann.wrong, bob.wrong]).toEqual([{}, {}]);
  });
}
