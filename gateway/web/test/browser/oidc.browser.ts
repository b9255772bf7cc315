// External login on a real cluster: the package oidc-provider beside a studio's own login page, with optional features off.
import { generateKeyPairSync, randomBytes, sign } from "node:crypto";
import { once } from "node:events";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { json } from "node:stream/consumers";
import Provider from "oidc-provider";
import type { Page } from "playwright-core";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { Code, connect } from "../../kit/node.ts";
import { looks, type Look } from "./browser.ts";
import { stage } from "./cluster.ts";
import { Player } from "./player.ts";

const [desktop, phone] = looks as [Look, Look];

// An identity provider that logs every visitor in as Dora, and a backend that echoes calls.
const keys = generateKeyPairSync("rsa", { modulusLength: 2048 });
const now = () => Math.floor(Date.now() / 1000);
function jwt(changes: object, typ = "JWT"): string {
  const claims = { iss: issuer, aud: "game", sub: "7", name: "Dora", iat: now(), exp: now() + 3600, ...changes };
  const signed = [{ alg: "RS256", kid: "1", typ }, claims].map((part) => Buffer.from(JSON.stringify(part)).toString("base64url")).join(".");
  return `${signed}.${sign("sha256", Buffer.from(signed), keys.privateKey).toString("base64url")}`;
}
const provider = createServer((request, response) => {
  const { pathname, searchParams: asked } = new URL(request.url!, issuer);
  if (pathname === "/app") return void json(request).then((call) => response.end(JSON.stringify(call)));
  if (pathname === "/keys") return void response.end(JSON.stringify({ keys: [{ ...keys.publicKey.export({ format: "jwk" }), kid: "1" }] }));
  const token = jwt({ nonce: asked.get("nonce") });
  response.writeHead(302, { Location: `${asked.get("redirect_uri")}#id_token=${token}&state=${asked.get("state")}` }).end();
}).listen(0, "127.0.0.1");
await once(provider, "listening");
const issuer: string = `http://127.0.0.1:${(provider.address() as AddressInfo).port}`;
afterAll(() => void provider.close());

// oidc-provider with nothing but a client. The client needs the gateway's address, so it is registered later.
let serve: ReturnType<Provider["callback"]>;
const standardServer = createServer((request, response) => void serve(request, response)).listen(0, "127.0.0.1");
await once(standardServer, "listening");
const standard = `http://127.0.0.1:${(standardServer.address() as AddressInfo).port}`;
serve = new Provider(standard).callback();
afterAll(() => void standardServer.close());

describe("with external login only, and optional features off", () => {
  const dir = mkdtempSync(join(tmpdir(), "teahouse-backend-"));
  afterAll(() => rmSync(dir, { recursive: true }));
  writeFileSync(join(dir, "secret"), `whsec_${randomBytes(32).toString("base64")}`, { mode: 0o600 });
  writeFileSync(join(dir, "client"), "s3cret+/=\n", { mode: 0o600 });
  const flags = (of: string, values: object) => ["--oidc-issuer", of, ...Object.entries(values).flatMap(([flag, value]) => [`--oidc-${flag}`, `${of}=${value}`])];
  const oidc = [
    ...flags(issuer, { jwks: `${issuer}/keys`, audience: "game", "login-url": `${issuer}/login`, label: "Studio", "name-claim": "name", "former-issuer": `${issuer}/old` }),
    ...flags(standard, { "client-id": "web", "client-secret-file": join(dir, "client"), label: "Standard", "name-claim": "nickname" }),
  ];
  const backend = ["--app-url", `${issuer}/app`, "--backend-secret-file", join(dir, "secret")];
  const on = stage("--nodes", "1", "--gateways", "1", "--no-guest-login", "--no-password-login", "--disable", "chat,friends,clips,daily,ladder", ...oidc, ...backend);

  beforeAll(() => {
    serve = new Provider(standard, {
      clients: [{ client_id: "web", client_secret: "s3cret+/=", redirect_uris: [new URL(on.cluster.url).href] }],
      claims: { profile: ["nickname"], email: ["email"] }, // which it states in UserInfo only
      findAccount: (_, sub) => ({ accountId: sub, claims: () => ({ sub, ...(sub === "gus" && { nickname: "Gus" }) }) }),
    }).callback();
  });
  // The provider's pages import a web font.
  const visitor = () => Player.enter(on, desktop, (page) => page.route(({ hostname }) => hostname !== "127.0.0.1", (route) => route.abort()));
  const post = async (page: Page, path: string, data: object) => (await on.cluster.request(page, `/api/v1/${path}`, { data })).json();

  test("a browser logs in through oidc-provider, and the second issuer's subject is another player", async () => {
    const p = await visitor();
    const { page } = p;
    const button = page.getByRole("button", { name: "Log in with Standard" });
    const signIn = async () => {
      await button.click();
      await page.locator("[name=login]").fill("7");
      await page.locator("[name=password]").fill("any");
      await page.getByRole("button", { name: "Sign-in" }).click();
    };
    // The player reads that the login failed, and the console has the reason.
    const fails = async (reason: string, action: () => Promise<unknown>) => {
      await Promise.all([page.waitForEvent("console", (message) => message.text().includes(reason)), action()]);
      expect(await page.locator(".toast span").innerText()).toBe("Login failed. Please try again.");
    };
    await button.click();
    await fails("access_denied", () => page.getByRole("link", { name: "Cancel" }).click());
    await button.click();
    await page.locator("[name=login]").waitFor();
    await fails("another login attempt (state)", () => page.goto(new URL("/?code=foreign&state=foreign", on.cluster.url).href));

    await signIn();
    await page.getByRole("button", { name: "Continue" }).click();
    await page.locator("nav .me", { hasText: /player-\d+/ }).waitFor();
    expect(page.url()).not.toContain("code=");
    await p.check("external-named");
    const { data } = JSON.parse((await post(page, "app/echo", { json: "1", idempotencyKey: "order-1" })).json);
    expect(data).toMatchObject({ issuer: standard, subject: "7", idempotency_key: "order-1", request: 1 });

    // After ten minutes, a change needs the credentials again, although the provider still has a session.
    await page.route("**/me/name", (route) => route.fulfill({ status: 401, json: { status: 401, code: "LOGIN_WRONG", request: "A".repeat(26) } }), { times: 1 });
    const rename = async () => {
      const form = page.locator("details", { has: page.getByLabel("New name") });
      await form.locator("summary").click();
      await form.getByLabel("New name").fill("Eve");
      await page.keyboard.press("Enter");
    };
    await p.tap("nav .me");
    await rename();
    await button.waitFor();
    await p.check("external-confirm");
    await signIn();
    await rename();
    await page.locator("nav .me", { hasText: "Eve" }).waitFor();

    expect(await post(page, "auth/oidc", { idToken: jwt({}) })).toMatchObject({ name: "Dora" });
    expect(p.wrong).toEqual({});
    await page.context().close();
  });

  test("UserInfo names the player, and a login for which the provider asks no credentials is not recent", async () => {
    const { page } = await visitor();
    const button = page.getByRole("button", { name: "Log in with Standard" });
    await button.click();
    await page.locator("[name=login]").fill("gus");
    await page.locator("[name=password]").fill("any");
    await page.getByRole("button", { name: "Sign-in" }).click();
    await page.getByRole("button", { name: "Continue" }).click();
    await page.locator("nav .me", { hasText: "Gus" }).waitFor();
    expect(await post(page, "me/name", { name: "Gustav" })).toEqual({ name: "Gustav" });

    // Without max_age, the provider does not say how old its session is.
    await post(page, "auth/logout", {});
    await page.route("**/auth/authorize", async (route) => {
      const begun = await post(page, "auth/authorize", route.request().postDataJSON());
      await route.fulfill({ headers: { "X-Request-Id": "A".repeat(26) }, json: { ...begun, url: begun.url.replace(/&max_age=\d+/, "") } });
    });
    await page.reload();
    await button.click();
    await page.locator("nav .me", { hasText: "Gustav" }).waitFor();
    expect(await post(page, "me/delete", {})).toMatchObject({ code: "LOGIN_WRONG" });
    await page.context().close();
  });

  test("each wrong token gets a clear error", async () => {
    const { page } = await visitor();
    const login = (claims: object, typ?: string) => post(page, "auth/oidc", { idToken: jwt({ sub: "8", name: "Finn", ...claims }, typ) });
    const refusal = (code: string, detail: string) => ({ code, detail: expect.stringContaining(detail) });
    expect(await login({ aud: ["game", "account"], azp: "forum", typ: "Bearer" })).toMatchObject(refusal("TOKEN_INVALID", "access token"));
    expect(await login({ events: { "http://schemas.openid.net/event/backchannel-logout": {} } }, "logout+jwt")).toMatchObject(refusal("TOKEN_INVALID", "logout token"));
    expect(await login({ aud: "web" })).toMatchObject(refusal("TOKEN_INVALID", "wrong audience"));
    expect(await login({ aud: "web", iss: standard })).toMatchObject(refusal("TOKEN_INVALID", "signature"));
    expect(await login({ iss: `${issuer}/other` })).toMatchObject(refusal("TOKEN_INVALID", "does not accept the issuer"));

    const { player } = await login({ iat: now() - 9 * 3600 });
    expect(await post(page, "me/delete", {})).toMatchObject(refusal("LOGIN_WRONG", "recent login"));
    const iat = now();
    await on.cluster.tell("admin", "kick", player);
    expect(await login({ iat })).toMatchObject(refusal("TOKEN_EXPIRED", "revoked"));
    expect(await login({ iat: now() + 1 })).toMatchObject({ player });
    expect(await post(page, "me/delete", {})).toEqual({});
    await page.context().close();
  });

  test("the npm package logs in with a JWT, calls the backend and resigns", async () => {
    const idToken = jwt({});
    await expect(connect(on.cluster.url, { idToken: idToken.replace(/[^.]+$/, "AAAA") })).rejects.toMatchObject({ code: Code.TOKEN_INVALID });
    const client = await connect(on.cluster.url, { idToken });
    expect(client.player?.name).toBe("Dora");
    expect(await client.app("echo", { page: 1 }, { idempotencyKey: "k" })).toMatchObject({ type: "app.echo", data: { issuer: `${issuer}/old`, subject: "7", idempotency_key: "k", request: { page: 1 } } });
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
    await page.locator("[data-does=provider]").first().waitFor();
    expect(await page.locator(".middle button").allInnerTexts()).toEqual(["Log in with Studio", "Log in with Standard"]);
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
