// Waits out the two minutes after which a room removes its disconnected members.
import { test } from "vitest";
import { stage } from "./cluster.ts";
import { Player } from "./player.ts";
import { createRoom, desktop, finish, logIn, phone, playRound, shown } from "./rooms.ts";

const on = stage("--nodes", "1", "--gateways", "1");

test("an invitation outlives its host's absence, and a removed member finds the way back", async () => {
  const [ann, bob, cy, dee] = await Promise.all([Player.enter(on, phone), Player.enter(on, desktop), Player.enter(on, desktop), Player.enter(on, phone)]);
  const link = `${on.cluster.url}/room/${await createRoom(await logIn(ann, "Ann"))}`;
  await dee.page.goto(`${on.cluster.url}/room/${await createRoom(await logIn(cy, "Cy"))}`);
  await shown(await logIn(dee, "Dee"), ".room li", "Cy");
  await ann.page.goto("about:blank");
  await dee.page.goto("about:blank");
  await cy.page.locator(".room li", { hasText: "Dee" }).waitFor({ state: "detached", timeout: 300_000 }); // Ann left earlier

  await bob.page.goto(link);
  await shown(bob, "[data-invitation]", "Ann invites you to play Gomoku");
  await shown(await logIn(bob, "Bob"), "[data-absent-host]", "Ann");
  await bob.check("room-host-away");
  await ann.page.goto(`${on.cluster.url}/#/room`);
  await shown(bob, ".room li:first-child", /Ann\s*Host/);
  await playRound(ann, bob);

  await dee.page.goto(on.cluster.url);
  await shown(dee, "[data-absence]", "离线时间过长");
  await dee.check("room-removed");
  await dee.tap("[data-does=return]");
  await shown(dee, ".room li", "Cy");
  await dee.page.locator("[data-absence]").waitFor({ state: "detached" });
  await finish([ann, bob, cy, dee]);
});
