import { fromBinary } from "@bufbuild/protobuf";
import { readFileSync } from "node:fs";
import { afterEach, beforeAll, expect, test } from "vitest";
import { tableName } from "../../src/model/id.ts";
import { EnvelopeSchema } from "../../src/proto/wire.ts";
import { closePages } from "./browser.ts";
import { stage, swift } from "./cluster.ts";
import { befriend, invitations } from "./invitations.ts";
import { Player } from "./player.ts";
import { absence, listedRoom, spectatedRoom } from "./rooms.ts";

process.env.TEAHOUSE_ROOM_ABSENCE ??= "10s"; // in place of two minutes; only a scripted build reads it

// Two friends in a room watch a hand of one of them in step: whoever moves on does so for both. And one watches while the other one plays.
const on = stage("--nodes", "1", "--gateways", "1", "--watch-delay", "1s", "--bots-after", "1s", ...swift);
beforeAll(() => on.cluster.hasten());
afterEach(() => closePages(on.browser));

test("a replay in step, then invitations to a busy player", async () => {
  const host = await Player.enter(on, { size: "1440x900", theme: "night", language: "en", still: true });
  const guest = await Player.enter(on, { size: "390x844", theme: "day", language: "zh", still: true });
  let table = 0n; // as the page hears of it
  host.page.on("websocket", (ws) =>
    ws.on("framereceived", ({ payload }) => {
      if ("+.".includes(payload.toString()[0]!)) return; // a part of a large message
      const { body } = fromBinary(EnvelopeSchema, new Uint8Array(payload as Buffer));
      if (body.case === "push" && body.value.table !== 0n) table = body.value.table;
    }),
  );
  await guest.tap("form .main");
  await host.tap("form .main");
  await host.tap(".cards .card:last-child"); // alone with bots
  await host.tap(".choices fieldset:last-child label:has-text('1')");
  await host.tap(".hero .main");
  await host.page.locator(".mine").waitFor();
  await expect.poll(() => table).not.toBe(0n);
  await guest.page.evaluate((id) => (location.hash = `#/watch/${id}`), tableName(table));
  await guest.page.locator(".felt .backs .tile").first().waitFor();
  await guest.check("watch-table");
  await guest.tap("header [aria-keyshortcuts=C]");
  await guest.page.locator("section input").fill("好牌！");
  await guest.sees("发送中…", () => guest.tap("section form button"));
  await expect.poll(() => guest.page.locator("[role=log] p").allInnerTexts()).toEqual([expect.stringMatching(/^(?!发送中).+ 好牌！$/)]);
  await guest.check("watch");
  await guest.page.evaluate(() => (location.hash = "#/"));

  await host.hurry(); // replay.browser.ts plays a hand with real taps
  await host.page.locator("dialog .place").first().waitFor({ timeout: 600_000 });
  const replay = await host.page.locator(".replays a").first().getAttribute("href");
  await host.tap("dialog .button:has-text('obby')");
  await host.tap(".side form + .button"); // opens a room
  await host.page.locator("header h1", { hasText: /\d{3}/ }).waitFor();
  const code = (await host.page.locator("header h1").textContent())!.replace(/\D/g, "");
  await guest.page.evaluate((c) => (location.hash = `#/room/${c}`), code);
  await guest.page.locator("footer .button").first().waitFor();

  await host.page.evaluate((to) => (location.hash = to!), replay);
  await host.tap("[data-does=show]");
  await guest.page.locator(".toast .button").first().click();
  await guest.page.locator("footer input").waitFor();
  const at = (p: Player) => p.page.locator("footer input").inputValue();
  await host.page.locator(".together").waitFor();
  await host.page.locator("footer input").press("End");
  const end = await at(host);
  await expect.poll(() => at(guest)).toBe(end);
  await guest.page.locator("footer .steps button").first().click(); // the guest steers as well
  await expect.poll(() => at(host)).not.toBe(end);
  await expect.poll(async () => (await at(guest)) === (await at(host))).toBe(true);
  expect(await host.page.locator(".toast").count()).toBe(0); // he is there already
  for (const p of [host, guest]) {
    await p.check("together");
    await p.page.evaluate(() => (location.hash = "#/room"));
  }
  await befriend(host, guest);
  await host.page.reload(); // ends the hurry
  await on.cluster.editQueues(/("bots_after": *)"1s"/g, '$1"10m"');
  await invitations(on.cluster.url, host, guest);
  expect([host.wrong, guest.wrong]).toEqual([{}, {}]);
});

test("a stranger watches only the room that its host has opened", () => spectatedRoom(on));

// The film is ten minutes of ffmpeg's test picture: ffmpeg -f lavfi -i testsrc=size=96x54:rate=1/5:duration=600 -c:v libvpx-vp9 -pix_fmt yuv420p -crf 63 -g 30 clip.webm
test("a clip in step", async () => {
  const host = await Player.enter(on, { size: "1440x900", theme: "night", language: "en", still: true });
  const guest = await Player.enter(on, { size: "390x844", theme: "day", language: "zh", still: true });
  await guest.tap("form .main");
  await on.cluster.request(host.page, "/api/v1/auth/register", { data: { name: "Zhou", password: "correct horse" }, failOnStatusCode: true });
  await host.page.goto(on.cluster.url);
  await host.tap(".side form + .button"); // opens a room
  const code = (await host.page.locator("header h1", { hasText: /\d{3}/ }).textContent())!.replace(/\D/g, "");
  await guest.page.locator(".cards").waitFor();
  await guest.page.goto(`${on.cluster.url}/room/${code}`);
  await guest.page.locator("footer .button").first().waitFor();

  await host.tap("a[href='#/clip']");
  const upload = (buffer: Buffer) => host.page.locator("input[type=file]").setInputFiles({ name: "Last night.webm", mimeType: "video/webm", buffer });
  await upload(readFileSync(new URL("../data/clip.webm", import.meta.url)));
  await host.page.locator("li a", { hasText: "Last night" }).waitFor();
  await upload(Buffer.from("<html>"));
  await host.page.locator("[role=alert]", { hasText: "Only MP4" }).waitFor();
  await host.check("clips");
  await host.tap("li a");
  await host.tap("[data-does=show]");
  const fetched = guest.page.waitForResponse(/\/clips\/./);
  await guest.tap(".toast .button");
  expect((await fetched).status()).toBe(206);

  const film = <T>(p: Player, does: (v: HTMLVideoElement) => T) => p.page.locator("video").evaluate(does);
  for (const p of [host, guest]) {
    await p.page.locator("[data-together=true]").waitFor();
    await expect.poll(() => film(p, (v) => v.duration)).toBeGreaterThan(0);
  }
  await film(host, (v) => (v.currentTime = 100));
  await expect.poll(() => film(guest, (v) => v.currentTime)).toBe(100);
  await film(guest, (v) => v.play()); // the guest steers as well
  await expect.poll(() => film(host, (v) => !v.paused && v.currentTime > 100)).toBe(true);
  await film(host, (v) => v.pause());
  await expect.poll(() => film(guest, (v) => v.paused)).toBe(true);
  await expect.poll(async () => Math.abs((await film(guest, (v) => v.currentTime)) - (await film(host, (v) => v.currentTime)))).toBeLessThan(0.2);
  for (const p of [host, guest]) await p.check("clip");

  await host.tap("a[href='#/clip']");
  await host.tap("li button");
  await host.tap("dialog .main");
  await host.page.locator("li a").waitFor({ state: "detached" });
  await guest.page.reload();
  await guest.page.locator("footer [role=alert]").waitFor();
  expect([host.wrong, guest.wrong]).toEqual([{}, {}]);
});

test("a stranger finds a listed room and plays a round, and a late join gets an answer", () => listedRoom(on));
test("an invitation outlives the absence of its host, and a returning player learns what has happened", () => absence(on));
