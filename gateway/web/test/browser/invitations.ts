// Invitations to a player who is busy, for a scenario that already has two players in a room.
import { expect } from "vitest";
import type { Player } from "./player.ts";

const shown = (p: Player, selector: string, text: string | RegExp = ""): Promise<void> => p.page.locator(selector).filter({ hasText: text }).first().waitFor();
const go = (p: Player, hash: string): Promise<string> => p.page.evaluate((to) => (location.hash = to), hash);
const roomCode = async (p: Player): Promise<string> => /\d{6}/.exec(await p.page.locator(".room h1").innerText())![0];

async function leave(p: Player): Promise<void> {
  await p.tap(".room footer > .button:last-child");
  await shown(p, ".hero");
}

async function openRoom(p: Player): Promise<string> {
  await p.tap(".side form + .button");
  return roomCode(p);
}

async function sendInvitation(from: Player): Promise<void> {
  await from.tap("[data-does=inviteFriend]");
  await from.tap("dialog li button");
  await from.tap("dialog header button");
}

async function invite(from: Player, to: Player): Promise<void> {
  await sendInvitation(from);
  await shown(to, "[data-invited]", await roomCode(from));
}

/** Both players see the host's room. The host's page must not be loading: it shows no toast for a request that it finds in its list. */
export async function befriend(host: Player, guest: Player): Promise<void> {
  await guest.tap(".room li:first-child b button");
  await guest.page.getByRole("button", { name: /Add friend|加好友/ }).click();
  await host.tap(".toast .button");
  await guest.page.getByRole("button", { name: /Remove friend|删除好友/ }).waitFor();
  await guest.tap("dialog header button");
}

/** The two friends see the host's room at the start. */
export async function invitations(url: string, host: Player, guest: Player): Promise<void> {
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

  // Both read why a removed player cannot return, who stays in the present room.
  const [owner, removed] = (await roomCode(host)) === code ? [host, guest] : [guest, host];
  await owner.tap(".room li > .button");
  await owner.tap(".room li > .button");
  await removed.tap(".none form + .button");
  const refuge = await roomCode(removed);
  await Promise.all([shown(owner, ".toast", /was removed from this room|已被移出本房间/), sendInvitation(owner)]);
  await owner.check("invitation-to-removed");
  const closed = await roomCode(owner);
  await go(removed, `#/room/${closed}`);
  await removed.tap("[data-invited] [data-does=accept]");
  await shown(removed, ".toast", /can't join it again|无法再次加入/);
  await removed.check("invitation-removed");
  await leave(owner);
  await go(removed, `#/room/${closed}`);
  await removed.tap("[data-invited] [data-does=accept]");
  await shown(removed, ".toast", /no longer valid|已失效/);
  await removed.check("invitation-over");
  expect(await roomCode(removed)).toBe(refuge);

  if (owner === guest) {
    await leave(host);
    await openRoom(guest);
  }
  await whileEngaged(guest, host);
}

/** The host sees a room at the start, and the friend the lobby. No bots may end a search. */
async function whileEngaged(host: Player, friend: Player): Promise<void> {
  const code = await roomCode(host);
  await friend.tap(".cards .card");
  await friend.tap(".hero .main");
  await invite(host, friend);
  await shown(friend, "[data-invited]", /ends your search|匹配将取消/);
  await friend.check("invitation-in-queue");
  await friend.tap("[data-invited] [data-does=accept]");
  await shown(friend, ".room h1", code);

  // During a round, the invitation waits in the lobby.
  await leave(friend);
  await openRoom(friend);
  await invite(friend, host);
  await friend.tap(".room footer .main");
  await shown(friend, ".mine");
  await Promise.all([shown(friend, ".toast", /after this round|本轮结束后/), sendInvitation(host)]);
  await friend.check("invitation-in-round");
  await go(friend, "#/");
  await shown(friend, "[data-invited] [data-does=accept]:disabled");

  // An invitation ends with the friendship, of which the other player gets no notice.
  const { player } = await host.page.evaluate(async () => (await (await fetch("/api/v1/me")).json()) as { player: string });
  await go(friend, `#/person/${player}`);
  await friend.page.getByRole("button", { name: /Remove friend|删除好友/ }).click();
  await friend.page.getByRole("button", { name: /Add friend|加好友/ }).waitFor();
  await host.tap("[data-invited] [data-does=accept]");
  await shown(host, ".toast", /no longer friends|已不是好友/);
  await host.check("invitation-no-friend");
  expect(await roomCode(host)).toBe(code);
}
