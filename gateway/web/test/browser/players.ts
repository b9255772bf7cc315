// What players meet around a table, on states.html. screens.browser.ts runs the checks.
import { create, toBinary } from "@bufbuild/protobuf";
import type { Page } from "playwright-core";
import { expect } from "vitest";
import { Over_Reason, ViewSchema } from "../../src/proto/gomoku.ts";
import { Code, WatchedSchema } from "../../src/proto/wire.ts";
import { faults, shoot } from "./browser.ts";
import { obscured } from "./obscured.ts";

type Check = (page: Page, base: string) => Promise<void>;

const change = (page: Page, fields: string) => page.evaluate(`client.set((s) => ({ ...s, ${fields} }))`);
const changeTable = (page: Page, fields: string) => change(page, `table: { ...s.table, ${fields} }`);
const openChat = (page: Page) => page.click("header [data-does=talk]");
const roundEnds = "ended: true, released: true, between: true, question: undefined, turn: undefined";

async function look(page: Page, name: string): Promise<void> {
  await shoot(page, `players-${name}-${page.viewportSize()!.width}`);
  expect(await obscured(page), name).toEqual([]);
}

/** The number of elements that a selector finds and that are not wholly inside the closest frame. */
const outside = (page: Page, selector: string, frame: string) =>
  page.locator(selector).evaluateAll(
    (all, frame) =>
      all.filter((e) => {
        const [inner, outer] = [e.getBoundingClientRect(), e.closest(frame)!.getBoundingClientRect()];
        return Math.max(outer.top - inner.top, inner.bottom - outer.bottom, outer.left - inner.left, inner.right - outer.right) > 1;
      }).length,
    frame,
  );

export const checks: Record<string, Check> = {
  async "a result takes no keys from the chat or the table"(page, base) {
    const field = page.locator("[data-chat] input");
    const joins = () => page.evaluate("client.asked.filter(([what]) => ['leave', 'join', 'room'].includes(what))");
    await page.goto(`${base}?state=credit-cards#/table`);
    await page.evaluate("settings.wish = { queue: 'standard', mode: 'gomoku', stake: 1, hands: 1 }");
    await openChat(page);
    await field.pressSequentially("good ");
    await changeTable(page, roundEnds);
    await page.locator("dialog .last").waitFor();
    await page.keyboard.type("game to you");
    expect(await field.inputValue()).toBe("good game to you");
    await shoot(page, `players-result-beside-chat-${page.viewportSize()!.width}`);
    await page.click("dialog .last", { trial: true });
    expect(await faults(page)).toEqual([]);

    await page.keyboard.press("Escape");
    await page.locator("dialog:modal").waitFor();
    await page.keyboard.type(" \n");
    expect([await joins(), await page.locator("dialog:modal").count()]).toEqual([[], 1]);

    await page.goto(`${base}?state=match-next#/matches/9`);
    await openChat(page);
    await field.fill("well");
    await changeTable(page, "hand: 2, previous: { hand: 1, scores: [1, -1], totals: [1, -1] }");
    await page.locator("[data-previous]").waitFor();
    await page.keyboard.type(" done");
    expect(await field.inputValue()).toBe("well done");
    await shoot(page, `players-previous-beside-chat-${page.viewportSize()!.width}`);
    await page.keyboard.press("Escape");
    await page.locator("dialog:modal").waitFor();
    await page.keyboard.type(" \n");
    expect(await page.locator("dialog:modal").count()).toBe(1);

    await page.goto(`${base}?state=teams#/room`);
    await page.click("[data-does=edit]");
    await page.locator("textarea").fill("");
    await page.keyboard.type("why? so");
    expect(await page.locator("textarea").inputValue(), "the shortcut for help").toBe("why? so");
  },

  async "a rematch that is asked for again reaches the lobby"(page, base) {
    const opponent = (ready: boolean) => change(page, `room: { ...s.room, members: s.room.members.map((m, i) => ({ ...m, ready: i === 1 && ${ready} })) }`);
    const offer = page.locator("[data-rematch=offered]");
    await page.goto(`${base}?state=room#/`);
    await opponent(false);
    await expect.poll(async () => {
      await page.evaluate("client.tell({ case: 'rematchOffered', value: { table: 7n, by: { player: 2n, name: 'Old Zhou' } } })");
      return offer.count();
    }, { timeout: 60_000 }).toBe(1); // the page loads the rematch's code late
    await opponent(true);
    await page.evaluate("client.tell({ case: 'rematchDeclined', value: { table: 7n, player: 2n } })");
    await opponent(false);
    expect(await offer.count()).toBe(0);
    await opponent(true);
    expect(await offer.innerText()).toContain("Old Zhou wants an unrated rematch");
    await shoot(page, `players-rematch-${page.viewportSize()!.width}`);
    await page.click("[data-does=declineRematch]");
  },

  async "a guest learns that a name is taken"(page, base) {
    await page.goto(`${base}?state=door`);
    for (const [id, detail, text] of [[1, "a registered player has this name or one that looks like it", /^That name is taken\./], [2, "blocked", /not allowed/]] as const) {
      await change(page, `connection: { ...s.connection, detail: "${detail}" }, notices: [{ id: ${id}, code: ${Code.BAD_REQUEST}, about: "login", at: 0 }]`);
      expect(await page.innerText(".toast span")).toMatch(text);
      await look(page, `name-${id}`);
    }
  },

  async "a tied round of gomoku also names the winner of its last game"(page, base) {
    await page.goto(`${base}?state=gomoku`);
    await changeTable(page, `${roundEnds}, hand: 2, hands: 2, places: [1, 1], gomoku: { ...s.table.gomoku, over: { winner: 0, reason: ${Over_Reason.ROW}, line: [] } }`);
    const both = ["Draw", "Last game · Five in a row: You won"];
    expect(await page.locator("dialog .reason").allInnerTexts()).toEqual(both);
    await look(page, "tie");
    await page.click("[data-does=board]");
    expect(await page.locator(".ask header div > *").allInnerTexts()).toEqual(both);
    await look(page, "tie-board");
  },

  async "the leaderboard opens on the rating in one mode, as a profile shows it"(page, base) {
    const chosen = () => page.locator("fieldset").last().locator(":checked").inputValue();
    await page.goto(`${base}?state=lobby`);
    await page.evaluate(`{
      const board = client.board;
      client.board = async (about) => ({ ...(await board((window.last = about))), ...(about.mode === "gomoku" && { players: 0n }) });
      settings.wish = undefined;
      location.hash = "#/boards";
    }`);
    await page.locator(".boards table").waitFor();
    expect([await chosen(), await page.evaluate("last.mode")], "the first mode with ratings").toEqual(["xueliu", "xueliu"]);
    expect(await page.getByText("All", { exact: true }).count()).toBe(0);
    await look(page, "boards");
    await page.click("label:has([value=points])");
    expect([await chosen(), await page.evaluate("last.mode")]).toEqual(["", ""]);
  },

  async "mahjong shows the discards beside the chat, and a whole hand in its result"(page, base) {
    await page.goto(`${base}?state=match-mahjong#/matches/9`);
    await openChat(page);
    await page.locator("[data-chat] input").waitFor();
    await look(page, "discards");
    expect(await page.locator("[data-discard]").count()).toBeGreaterThan(20);
    expect(await outside(page, "[data-discard], [data-plate], .ask, [role=option]", ".game")).toBe(0);
    expect(await faults(page)).toEqual([]);

    await page.goto(`${base}?state=over`);
    await changeTable(page, "mahjong: { ...s.table.mahjong, seats: s.table.mahjong.seats.map((seat) => ({ ...seat, melds: [], hand: [0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12] })) }");
    await look(page, "hand");
    expect(await page.locator(".held .tile").count()).toBeGreaterThanOrEqual(4 * 13);
    expect(await outside(page, ".held .tile", ".held")).toBe(0);
  },

  async "rejected messages stay apart, and so do the tabs of namesakes"(page, base) {
    const field = page.locator("[data-chat] input");
    const unsent = () => page.locator("[data-unsent] [dir]").allInnerTexts();
    const press = (name: string) => page.locator("[data-unsent]").first().getByRole("button", { name }).click();
    await page.goto(`${base}?state=lobby`);
    await page.click("#friends + span + button");
    await page.evaluate(`{
      const ask = client.ask;
      window.calls = [];
      client.ask = (method, ...rest) => (method === "chat.say" ? new Promise((done, fail) => calls.push({ text: rest[1].text, done, fail })) : ask(method, ...rest));
      undefined;
    }`);
    await field.pressSequentially("one\ntwo\nthree\nfo");
    await page.evaluate("calls.splice(0).forEach(({ fail }) => fail(new Error()))");
    await page.keyboard.type("ur");
    expect([await unsent(), await field.inputValue()]).toEqual([["one", "two", "three"], "four"]);
    await look(page, "unsent");
    expect(await faults(page)).toEqual([]);
    await press("Retry");
    await page.keyboard.press("Enter");
    expect(await page.evaluate("calls.map(({ text, done }) => (done({}), text))")).toEqual(["one", "four"]);

    await page.reload();
    await page.click("#friends + span + button");
    await press("Edit");
    await press("Delete");
    expect([await unsent(), await field.inputValue()]).toEqual([[], "two"]);
    await field.fill("");

    for (const id of ["7100042n", "7200042n"]) {
      await page.evaluate(`client.tell({ case: "said", value: { place: { case: "private", value: ${id} }, line: { player: ${id}, name: "Ann", number: 1n, key: 1n, text: "Hello", timeMs: 0n } } })`);
    }
    expect(await page.locator("[data-chat] nav small").allInnerTexts()).toEqual(["#200042", "#100042"]);
    await look(page, "namesakes");
  },

  async "a spectator of gomoku sees who has which colour"(page, base) {
    const game = toBinary(ViewSchema, create(ViewSchema, { size: 15, black: 1, stones: [{ x: 7, y: 7 }], turn: 0 }));
    const opened = { game: "gomoku", rules: new TextEncoder().encode("{}"), hands: 1, seats: [{ player: 2n, name: "Ann" }, { player: 3n, name: "Bob" }] };
    const watched = create(WatchedSchema, { table: 7n, hand: 1, items: [{ body: { case: "view", value: { opened, hand: 1, game } } }] });
    await page.goto(`${base}?state=lobby`);
    await page.evaluate((watched) => Object.assign(window, { watched }) && undefined, watched);
    await page.evaluate(`{
      const ask = client.ask;
      client.ask = async (method, ...rest) => (method === "table.watch" ? { watched, delayMs: 0 } : ask(method, ...rest));
      location.hash = "#/watch/7";
    }`);
    await page.locator("[data-colour]").first().waitFor();
    expect(await page.locator(".people > div").allInnerTexts()).toEqual([expect.stringMatching(/Ann.*White/s), expect.stringMatching(/Bob.*Black/s)]);
    await look(page, "spectator");
  },
};
