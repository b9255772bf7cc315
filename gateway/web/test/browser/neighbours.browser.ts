// Where features meet, on a real cluster: friends and spectators, the moderator's search and clips, external login and features that are off.
import { generateKeyPairSync, randomBytes, sign } from "node:crypto";
import { once } from "node:events";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { json } from "node:stream/consumers";
import { afterAll, describe, expect, test } from "vitest";
import { Code, connect } from "../../kit/node.ts";
import { looks, open, type Look } from "./browser.ts";
import { stage } from "./cluster.ts";
import { Player } from "./player.ts";

const [desktop, phone] = looks as [Look, Look];

describe("with every feature", () => {
  const on = stage("--nodes", "1", "--gateways", "1", "--bots-after", "1s", "--watch-delay", "1s");

  async function register(name: string): Promise<Player> {
    const p = await Player.enter(on, desktop);
    await on.cluster.request(p.page, "/api/v1/auth/register", { data: { name, password: "correct horse" }, failOnStatusCode: true });
    await p.page.reload();
    await p.page.locator("[aria-labelledby=friends]").waitFor();
    return p;
  }

  test("a friend can watch a rated table but not practice, and its ID finds the table", async () => {
    const [ann, bob] = [await register("Ann"), await register("Bob")];
    await bob.page.locator("[aria-labelledby=friends] input").fill("Ann");
    await bob.page.keyboard.press("Enter");
    await ann.tap("[aria-labelledby=friends] li .accent");
    const friend = bob.page.locator("[aria-labelledby=friends] li");

    await ann.tap(".hero:has([data-rated=false]) .main");
    await friend.getByText("Playing").waitFor();
    expect(await friend.locator(".button").allInnerTexts()).toEqual(["Message"]);
    await ann.tap("[data-does=leave]");
    await friend.getByText("Online").waitFor();

    await ann.tap(".cards .card");
    await ann.tap(".choices fieldset:last-child label:has-text('16')"); // outlasts the test
    await ann.tap(".hero:has([data-rated=true]) .main");
    await friend.getByRole("link", { name: "Watch" }).click();
    const near = () => bob.page.locator(".me [data-plate]").getAttribute("aria-label");
    expect(await near()).toBe("Ann");
    const other = bob.page.locator("[data-plate]:not(.me *)").first();
    const name = await other.getAttribute("aria-label");
    await other.locator(".about").click();
    await expect.poll(near).toBe(name);
    await bob.check("spectator");
    expect(await bob.page.locator(".side form button").evaluate((send) => send.getBoundingClientRect().right - innerWidth)).toBeLessThan(0);

    await ann.tap(".me .about");
    const id = await ann.page.locator("dialog code").innerText();
    expect(await on.cluster.tell("admin", "search", id)).toContain("Ann");
    const { page } = await open(on.browser, desktop);
    await page.goto(on.cluster.dashboard);
    await page.getByRole("link", { name: "Tables", exact: true }).click();
    await page.getByLabel("Table ID").fill(id);
    await page.keyboard.press("Enter");
    await page.getByRole("region", { name: "Search" }).getByRole("link", { name: "Ann" }).first().waitFor();
    expect([ann.wrong, bob.wrong]).toEqual([{}, {}]);
    for (const one of [page, ann.page, bob.page]) await one.context().close();
  });

  test("a moderator lists and removes a clip", async () => {
    const cat = await register("Cat");
    await cat.page.evaluate(() => (location.hash = "#/clip"));
    const buffer = readFileSync(new URL("../data/clip.webm", import.meta.url));
    await cat.page.locator("input[type=file]").setInputFiles({ name: "昨晚 <b>.webm", mimeType: "video/webm", buffer });
    const clip = (await cat.page.locator("li a", { hasText: "昨晚" }).getAttribute("href"))!.replace("#/clip", "/clips");
    const status = async () => (await on.cluster.request(cat.page, clip)).status();
    expect(await status()).toBe(200);
    expect(await on.cluster.tell("admin", "clips")).toContain("昨晚 <b>");

    const { page } = await open(on.browser, phone);
    await page.goto(on.cluster.dashboard);
    await page.getByRole("link", { name: "短片" }).click();
    await page.locator("tr", { hasText: "昨晚 <b>" }).getByRole("button").click();
    await page.locator("dialog").getByRole("button", { name: "确定" }).click();
    await page.getByText("暂无短片").waitFor();
    await expect.poll(status).toBe(404);

    await page.evaluate(() => (location.hash = "#players/987654321"));
    await page.getByText("未找到").waitFor(); // the server's error, in Chinese
    for (const one of [page, cat.page]) await one.context().close();
  });
});

// An identity provider that logs every visitor in as Dora, and a backend that echoes calls.
const keys = generateKeyPairSync("rsa", { modulusLength: 2048 });
const provider = createServer((request, response) => {
  const { pathname, searchParams: asked } = new URL(request.url!, issuer);
  if (pathname === "/app") return void json(request).then((call) => response.end(JSON.stringify(call)));
  if (pathname === "/keys") return void response.end(JSON.stringify({ keys: [{ ...keys.publicKey.export({ format: "jwk" }), kid: "1" }] }));
  const now = Math.floor(Date.now() / 1000);
  const claims = { iss: issuer, aud: "game", sub: "7", name: "Dora", nonce: asked.get("nonce"), iat: now, exp: now + 3600 };
  const signed = [{ alg: "RS256", kid: "1" }, claims].map((part) => Buffer.from(JSON.stringify(part)).toString("base64url")).join(".");
  const token = `${signed}.${sign("sha256", Buffer.from(signed), keys.privateKey).toString("base64url")}`;
  response.writeHead(302, { Location: `${asked.get("redirect_uri")}#id_token=${token}&state=${asked.get("state")}` }).end();
}).listen(0, "127.0.0.1");
await once(provider, "listening");
const issuer: string = `http://127.0.0.1:${(provider.address() as AddressInfo).port}`;
afterAll(() => void provider.close());

describe("with external login only, and optional features off", () => {
  const oidc = ["--oidc-issuer", issuer, "--oidc-jwks", `${issuer}/keys`, "--oidc-audience", "game", "--oidc-login-url", `${issuer}/login`, "--oidc-label", "Studio"];
  const dir = mkdtempSync(join(tmpdir(), "teahouse-backend-"));
  afterAll(() => rmSync(dir, { recursive: true }));
  writeFileSync(join(dir, "secret"), `whsec_${randomBytes(32).toString("base64")}`, { mode: 0o600 });
  const backend = ["--app-url", `${issuer}/app`, "--backend-secret-file", join(dir, "secret")];
  const on = stage("--nodes", "1", "--gateways", "1", "--no-guest-login", "--no-password-login", "--disable", "chat,friends,clips,daily,ladder", ...oidc, ...backend);

  test("the npm package logs in with a JWT, calls the backend and resigns", async () => {
    const redirect = await fetch(`${issuer}/login?redirect_uri=${on.cluster.url}`, { redirect: "manual" });
    const idToken = /id_token=([^&]+)/.exec(redirect.headers.get("Location")!)![1]!;
    await expect(connect(on.cluster.url, { idToken: idToken.replace(/[^.]+$/, "AAAA") })).rejects.toMatchObject({ code: Code.TOKEN_INVALID });
    const client = await connect(on.cluster.url, { idToken });
    expect(client.player?.name).toBe("Dora");
    expect(await client.app("echo", { page: 1 })).toMatchObject({ type: "app.echo", data: { subject: "7", request: { page: 1 } } });
    await client.join({ queue: "practice", mode: "gomoku" });
    await new Promise<void>((asked) => client.on("prompt", (prompt) => prompt && asked()));
    await client.resign();
    const table = async () => JSON.parse(await on.cluster.tell("admin", "why", String(client.player!.id), "--json")).table;
    await expect.poll(table).toBeFalsy();
    client.close();
  });

  test("the client offers only what works", async () => {
    const p = await Player.enter(on, { ...phone, language: "en" });
    const { page } = p;
    await page.locator("[data-does=provider]").waitFor();
    expect(await page.locator(".middle button").allInnerTexts()).toEqual(["Log in with Studio"]);
    await p.check("external-door");
    await p.tap("[data-does=provider]");
    await page.locator("nav .me", { hasText: "Dora" }).waitFor({ state: "attached" });
    expect(page.url()).not.toContain("id_token");

    const offered = () => page.locator("[aria-labelledby=friends], a[href='#/daily'], a[href='#/clip'], [value=ladder], [aria-label=Chat]").count();
    for (const [hash, loaded] of [["#/", ".side .card"], ["#/boards", "main fieldset"], ["#/profile", "main details"], ["#/daily", ".side .card"]] as const) {
      await page.evaluate((to) => (location.hash = to), hash);
      await page.locator(loaded).first().waitFor();
      await expect.poll(offered, { message: hash }).toBe(0);
      await p.check(`external-${hash.slice(2) || "lobby"}`);
    }
    await p.tap(".hero .main");
    await page.locator(".mine").waitFor();
    expect(await offered()).toBe(0);
    expect(p.wrong).toEqual({});
  });
});
