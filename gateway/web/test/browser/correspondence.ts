// The tests of correspondence matches. They share the cluster of policy.browser.ts, which has the JSON game "duel".
import { expect, test } from "vitest";
import { looks, open, shoot, touch, type Look } from "./browser.ts";
import type { stage } from "./cluster.ts";
import { Player } from "./player.ts";

const stones = (p: Player): Promise<number> => p.page.locator(".board :is(.black, .white)").count();

/** Places the game's nth stone. A tap waits until the point is enabled, and a finger needs two. */
export async function place(p: Player, point: number, n: number): Promise<void> {
  await p.tap(`[data-point='${point}']`);
  if (touch(p.look)) await p.tap(`[data-point='${point}'].chosen`);
  await expect.poll(() => stones(p)).toBe(n);
}

export function correspondence(on: ReturnType<typeof stage>): void {
  const [desktop, phone] = looks as [Look, Look];

  async function newcomer(look: Look): Promise<Player> {
    const p = await Player.enter(on, look);
    await p.tap("form .main");
    await p.tap("nav a[href='#/matches']");
    await p.page.locator("[data-none]").waitFor();
    return p;
  }

  /** Brings a player online for one visit to "My games". */
  async function visit(p: Player, does: () => Promise<unknown>): Promise<void> {
    await p.page.goto(`${on.cluster.url}/#/matches`);
    await does();
    await p.page.goto("about:blank");
  }

  test("two players who are never online together finish a game of gomoku", async () => {
    const ann = await newcomer(desktop);
    await ann.tap("[data-queue=correspondence][data-mode=gomoku] button");
    await ann.page.locator("[data-group=searching]").waitFor();
    await ann.page.goto("about:blank");

    const bob = await newcomer(phone);
    await bob.tap("[data-queue=correspondence][data-mode=gomoku] button");
    await expect.poll(async () => {
      await bob.page.evaluate(() => document.dispatchEvent(new Event("visibilitychange"))); // no notice announces the opponent's turn
      return bob.page.locator("[data-deadline]").count();
    }).toBe(1);
    const [black, white] = (await bob.page.locator("[data-group=yourTurn]").count()) > 0 ? [bob, ann] : [ann, bob];
    await bob.page.goto("about:blank");

    for (let n = 1; n <= 9; n++) {
      const p = n % 2 === 1 ? black : white;
      await visit(p, async () => {
        await p.page.locator("[data-group=yourTurn] a").waitFor();
        expect(await p.page.locator("[data-due]").innerText()).toBe("1");
        expect(await p.page.locator("[data-deadline] b").innerText()).toMatch(/^(2 days 23 hours left|还剩2天23小时)$/);
        await p.tap("[data-group=yourTurn] a");
        await p.page.locator(".board").waitFor();
        if (n === 2) await p.page.reload();
        expect(await p.page.locator("[data-clock=running]").innerText()).toMatch(/^(2d 23h|2天23小时)/);
        expect(await stones(p)).toBe(n - 1);
        if (n === 3) await p.check("match-table");
        await place(p, (p === black ? 105 : 135) + Math.ceil(n / 2), n);
        if (n === 1) {
          await p.tap("[data-does=leave]");
          await p.page.locator("[data-group=theirTurn] a").waitFor();
          expect(await p.page.locator(".seated, [data-due]").count()).toBe(0);
        }
        if (n === 9) {
          await p.tap("dialog footer .accent");
          await p.page.locator("[data-none]").waitFor();
        }
      });
    }

    await visit(white, async () => {
      expect(await white.page.locator("[data-group=finished] a").innerText()).toMatch(/You lost|你输了/);
      await white.tap("[data-group=finished] a");
      await white.tap("[data-does=board]");
      expect([await stones(white), await white.page.locator(".board .won").count()]).toEqual([9, 5]);
      await white.check("match-result");
      await white.tap("[data-does=leave]");
      await white.page.locator("[data-none]").waitFor();
    });
    expect([ann.wrong, bob.wrong]).toEqual([{}, {}]);
  });

  test("a finished match keeps its page", async () => {
    const players = [await newcomer({ ...desktop, size: "1366x768" }), await newcomer({ ...phone, size: "360x640" })] as const;
    const [ann, bob] = players;
    const rating = (p: Player) => expect.poll(() => p.page.locator("dialog [data-rating]").innerText());

    /** Opens a rated match for both players, and returns them with Black first. */
    async function start(): Promise<[Player, Player]> {
      for (const p of players) await p.tap("[data-queue=correspondence][data-mode=gomoku] button");
      const black = await Promise.any(players.map((p) => p.page.locator("[data-group=yourTurn]").waitFor().then(() => p)));
      for (const p of players) {
        await p.page.reload();
        await p.tap("a:has([data-deadline])");
      }
      return black === ann ? [ann, bob] : [bob, ann];
    }

    const [black, white] = await start();
    const page = ann.page.url();
    await place(black, 112, 1);
    await place(white, 113, 2);
    if (black === ann) await place(ann, 114, 3);

    // The first tap on a phone asks for the second, and the board stays under the finger.
    await bob.page.locator("[data-point='0'][aria-disabled=false]").waitFor();
    const board = await bob.page.locator(".board").boundingBox();
    await bob.tap("[data-point='0']");
    await bob.page.locator("[data-call=confirm]").waitFor();
    expect(await bob.page.locator(".board").boundingBox()).toEqual(board);
    await bob.check("match-confirm");

    // Ann resigns off turn.
    await ann.tap("[data-does=resign]");
    await ann.tap("[data-call=resign]");
    await rating(ann).toMatch(/^Rating −\d+$/);
    await rating(bob).toMatch(/^等级分 \+\d+$/);
    await bob.tap("dialog [data-does=talk]");
    await bob.page.locator("aside form input").fill("well played");
    await bob.page.keyboard.press("Enter");
    await ann.page.locator("dialog [data-unread]").waitFor();
    await bob.page.keyboard.press("Escape");
    await bob.tap(".ask .accent");

    for (const p of players) {
      const change = await p.page.locator("dialog [data-rating]").innerText();
      await p.tap(".replays a");
      await p.page.locator(".replay svg[role=img]").waitFor();
      await shoot(p.page, `match-replay-${p.name}`);
      await p.page.goBack();
      await rating(p).toBe(change);
      await p.tap("dialog footer .accent");
      await p.page.locator("[data-none]").waitFor();
      await p.page.locator("[data-past] [data-rating]").waitFor();
      await p.page.goto(`${on.cluster.url}/#/profile`);
      await p.tap("[data-does=match]");
      await p.page.reload();
      await rating(p).toBe(change);
      await p.check("match-reopened");
    }

    // Both have seen the result, and Ann opens it on another device.
    const cookies = await ann.page.context().cookies();
    await ann.page.goto("about:blank");
    const tablet = await Player.enter(on, { ...desktop, size: "360x640" }, (other) => other.context().addCookies(cookies));
    await tablet.page.goto(page);
    await rating(tablet).toMatch(/^Rating −\d+$/);
    expect(await stones(tablet)).toBe(black === ann ? 3 : 2);
    await tablet.page.locator("dialog [data-does=rematch]:enabled").waitFor();
    await tablet.tap("dialog [data-does=talk]");
    await tablet.page.locator("[role=log]", { hasText: "well played" }).waitFor();
    await tablet.page.context().close();

    const stranger = await newcomer(desktop);
    await stranger.sees("it is not one of yours", () => stranger.page.goto(page));
    await stranger.page.context().close();

    // An aborted match has no hand, and is in the history nevertheless.
    for (const p of players) await p.page.goto(`${on.cluster.url}/#/matches`);
    const [first] = await start();
    await first.tap("[data-does=abort]");
    await first.check("abort");
    await first.tap("[data-call=abort]");
    await first.page.locator("dialog .place").first().waitFor();
    await first.check("aborted");
    for (const p of players) {
      await p.tap("dialog footer .accent");
      await p.page.locator("[data-past] li").nth(1).waitFor();
      await p.page.goto(`${on.cluster.url}/#/profile`);
      await p.page.locator("[data-past]").scrollIntoViewIfNeeded();
      await p.check("match-history");
      await p.tap("[data-past] a");
      await p.tap("dialog [data-does=rematch]");
    }
    await bob.page.locator("[data-deadline]").waitFor();
    expect([ann.wrong, bob.wrong, tablet.wrong]).toEqual([{}, {}, {}]);
    for (const p of players) await p.page.context().close();
  });

  test("a room starts a match of a JSON game, and a notice announces the turn", async () => {
    const [ann, bob] = [await newcomer(desktop), await newcomer(desktop)];
    await ann.tap("main a[href='#/room']");
    await ann.tap(".none > button");
    await ann.tap("[data-does=edit]");
    for (const value of ["duel", "correspondence", 14 * 86_400_000]) await ann.tap(`label:has([value='${value}'])`);
    await ann.tap("form .accent");
    await ann.page.locator("[data-play]").getByText("correspondence game · 14 days per move").waitFor();
    await ann.tap("[data-seat='0']");
    await bob.page.goto(`${on.cluster.url}/#/room/${/\d+/.exec((await ann.page.locator("h1").innerText()).replaceAll(" ", ""))![0]}`);
    await bob.tap("footer .main");
    await ann.tap("footer .main");

    await bob.tap("[data-move]:has-text('agree')");
    await ann.tap("[data-move]:has-text('agree')");
    await bob.tap("[data-does=leave]");
    await bob.page.locator("[data-group=theirTurn] a").waitFor();
    await bob.sees("Your turn: Duel <i>royale</i> with", () => ann.tap("[data-move]:has-text('step')"));
    await bob.tap("[data-group=yourTurn] a");

    const { page } = await open(on.browser, desktop);
    await page.goto(on.cluster.dashboard);
    await page.getByRole("link", { name: "Tables", exact: true }).click();
    for (const [action, state] of [["Pause all matches", "visible"], ["Add time", "visible"], ["Resume all matches", "hidden"]] as const) {
      await page.getByRole("button", { name: action }).click();
      await page.getByRole("button", { name: "Confirm" }).click();
      await page.locator("dialog").waitFor({ state: "hidden" });
      await bob.page.locator("[data-paused]").waitFor({ state });
      if (action === "Add time") await shoot(page, "dashboard-matches-paused");
    }
    await expect.poll(() => on.cluster.tell("admin", "audit")).toContain("matches add-time 1h");
    await page.context().close();

    await bob.tap("[data-call=quit]");
    await bob.tap("[data-call=resign]");
    for (const p of [ann, bob]) await p.page.locator("[data-ending=resignation]").waitFor();
    expect([ann.wrong, bob.wrong]).toEqual([{}, {}]);
  });
}
