// Drafts and unread marks, on states.html. screens.browser.ts runs this.
import type { Page } from "playwright-core";
import { expect } from "vitest";
import { shoot } from "./browser.ts";
import { obscured } from "./obscured.ts";

const openChat = (page: Page) => page.click("header [data-does=talk]");
const choose = (page: Page, conversation: string) => page.locator("[data-chat] nav button", { hasText: conversation }).click();

/** A table marks its own and private messages until their conversation is opened. */
export async function checkUnread(page: Page, url: string): Promise<void> {
  const tell = (place: string, n: number) =>
    page.evaluate(`client.tell({ case: "said", value: { place: ${place}, line: { player: 3n, name: "Old Zhou", number: ${n}n, key: ${n}n, text: "Hello", timeMs: 0n } } })`);
  const mark = () => page.locator("header [data-does=talk] [data-unread]:visible").allInnerTexts();
  await page.goto(url);
  await expect.poll(mark, { message: "the earlier private messages" }).toEqual(["2"]);
  await tell(`{ case: "table", value: client.state.table.id }`, 1);
  await tell(`{ case: "private", value: 3n }`, 3);
  await expect.poll(mark).toEqual(["4"]);
  await shoot(page, `unread-${new URL(url).searchParams.get("state")}`);
  await openChat(page);
  expect(await page.innerText("[data-chat] [aria-current=true]")).toBe("Table");
  expect(await mark()).toEqual(["3"]);
  await choose(page, "Old Zhou");
  expect(await mark()).toEqual([]);
  expect(await obscured(page)).toEqual([]);
}

/** On a phone, the chat leaves these parts of a table in view, and shows both the open conversation and an unread one. */
export async function checkInView(page: Page, url: string, parts: string): Promise<void> {
  const hidden = (selector: string) =>
    page.locator(selector).evaluateAll((all) =>
      all.map((e) => {
        const box = e.getBoundingClientRect();
        const frame = e.closest(".game, nav")!.getBoundingClientRect();
        return Math.max(frame.top - box.top, box.bottom - frame.bottom, frame.left - box.left, box.right - frame.right) > 1;
      }),
    );
  await page.goto(url);
  await page.evaluate("client.set((s) => ({ ...s, room: { code: 42817, members: [] } }))");
  await openChat(page);
  await choose(page, "Table");
  await page.evaluate(`client.tell({ case: "said", value: { place: { case: "private", value: 3n }, line: { player: 3n, name: "Old Zhou", number: 3n, key: 3n, text: "Hello", timeMs: 0n } } })`);
  await page.locator(".toast").waitFor();
  expect(await hidden(parts), parts).toEqual([false, false, false]);
  expect(await hidden("[data-chat] nav :is([aria-current=true], b)"), "the tabs").toEqual([false, false]);
  expect(await obscured(page)).toEqual([]);
}

/** Each conversation and account has its own draft, and sending loses no text. The chat must be open at a table. */
export async function checkDrafts(page: Page): Promise<void> {
  const field = page.locator("[data-chat] input");
  const change = (fields: string) => page.evaluate(`client.set((s) => ({ ...s, ${fields} }))`);
  async function draft(conversation: string): Promise<string> {
    await choose(page, conversation);
    return field.inputValue();
  }
  const conversations = ["Table", "Room", "Lobby", "Old Zhou"];
  await change("room: { code: 42817, members: [] }");
  for (const name of conversations) {
    expect(await draft(name), name).toBe("");
    await field.fill(`for ${name}`);
  }
  await page.reload();
  await change("room: { code: 42817, members: [] }");
  await openChat(page);
  for (const name of conversations) expect(await draft(name)).toBe(`for ${name}`);

  await page.evaluate(`{
    const ask = client.ask;
    client.ask = (method, ...rest) => (["chat.say", "friend.ask"].includes(method) ? new Promise((done, fail) => Object.assign(window, { done, fail })) : ask(method, ...rest));
    undefined;
  }`);
  await field.press("Enter");
  await field.pressSequentially("next");
  expect(await page.locator("[role=log] .pending p").allInnerTexts()).toEqual(["Sending…", "for Old Zhou"]);
  await page.evaluate("done({})");
  expect(await page.locator("[role=log] .pending").count()).toBe(0);
  expect(await field.inputValue()).toBe("next");
  await field.press("Enter");
  await field.pressSequentially("more");
  await choose(page, "Lobby");
  await page.evaluate("fail(new Error())");
  expect(await field.inputValue()).toBe("for Lobby");
  expect(await page.locator("[data-unsent]").count()).toBe(0);
  expect(await draft("Old Zhou")).toBe("more");
  expect(await page.innerText("[data-unsent] [dir]"), "a failed message stays in its own conversation").toBe("next");

  await change("room: { code: 7, members: [] }");
  expect(await draft("Room"), "another room").toBe("");
  await change("player: { id: 99n, name: 'Next' }");
  await openChat(page);
  for (const name of conversations) expect(await draft(name), `${name}, in another account`).toBe("");

  await page.evaluate("location.hash = '#/'");
  const friend = page.getByLabel("Account name");
  await friend.fill("Ann");
  await friend.press("Enter");
  await friend.fill("Bob");
  await page.evaluate("done({})");
  await page.getByText("it will get your request").waitFor();
  expect(await friend.inputValue()).toBe("Bob");
}
