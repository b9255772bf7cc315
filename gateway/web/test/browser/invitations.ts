// Invitations to a player who is busy, for a scenario that already has two players in a room.
import { expect } from "vitest";
import type { Player } from "./player.ts";

const shown = (p: Player, selector: string, text: string | RegExp = ""): Promise<void> => p.page.locator(selector).filter({ hasText: text }).first().waitFor();
const roomCode = async (p: Player): Promise<string> => /\d{6}/.exec(await p.page.locator(".room h1").innerText())![0];

async function leave(p: Player): Promise<void> {
  await p.tap(".room footer > .button:last-child");
  await shown(p, ".hero");
}

async function openRoom(p: Player): Promise<string> {
  await p.tap(".side form + .button");
  return roomCode(p);
}

async function invite(from: Player, to: Player): Promise<void> {
  await from.tap("[data-does=inviteFriend]");
  await from.tap("dialog li button");
  await from.tap("dialog header button");
  await shown(to, "[data-invited]", await roomCode(from));
}

/** Both players see the host's room at the start. */
export async function invitations(url: string, host: Player, guest: Player): Promise<void> {
  await guest.tap(".room li:first-child b button");
  await guest.page.getByRole("button", { name: /Add friend|加好友/ }).click();
  await host.tap(".toast .button");
  await guest.tap("dialog header button");
  await leave(guest);

  // A link during practice asks first, and the room does not wait for the guest meanwhile.
  const code = await roomCode(host);
  await guest.tap(".hero .main");
  await shown(guest, ".mine");
  await guest.page.goto(`${url}/room/${code}`);
  await shown(guest, "dialog [data-does=accept]", /Leave practice and join|退出练习并加入/);
  await guest.check("invitation-practice");
  expect(await host.page.locator(".room li b").count()).toBe(1);
  await guest.tap("dialog [data-does=accept]");
  await shown(guest, ".room h1", code);
  await shown(host, ".room li", /Not ready|未准备/);

  // An invitation to a member of another room outlasts a reload, until it is declined.
  await leave(guest);
  const own = await openRoom(guest);
  await invite(host, guest);
  await guest.page.reload();
  await shown(guest, "[data-invited]", new RegExp(`${code}.*${own}`, "s"));
  await shown(guest, ".room h1", own);
  await guest.check("invitation-in-room");
  await guest.tap("[data-invited] [data-does=decline]");
  await guest.page.locator("[data-invited]").waitFor({ state: "detached" });

  // Both accept at once. The entry of one may remove the other's card before its click.
  await invite(host, guest);
  await invite(guest, host);
  await Promise.all([host, guest].map((p) => p.page.evaluate(() => document.querySelector<HTMLElement>("[data-invited] [data-does=accept]")?.click())));
  for (const p of [host, guest]) {
    await expect.poll(() => p.page.locator(".room li b").count()).toBe(2);
    await p.page.locator("[data-invited]").waitFor({ state: "detached" });
  }

  // A removed player reads why the invitation fails, and stays in the present room.
  const [owner, removed] = (await roomCode(host)) === code ? [host, guest] : [guest, host];
  await owner.tap(".room li > .button");
  await owner.tap(".room li > .button");
  await removed.tap(".none form + .button");
  const refuge = await roomCode(removed);
  await invite(owner, removed);
  await removed.tap("[data-invited] [data-does=accept]");
  await shown(removed, ".toast", /can't join it again|无法再次加入/);
  await removed.check("invitation-removed");
  const closed = await roomCode(owner);
  await leave(owner);
  await removed.page.evaluate((gone) => (location.hash = `#/room/${gone}`), closed);
  await removed.tap("[data-invited] [data-does=accept]");
  await shown(removed, ".toast", /no longer valid|已失效/);
  await removed.check("invitation-over");
  expect(await roomCode(removed)).toBe(refuge);
}
