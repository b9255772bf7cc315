import { afterEach, expect, onTestFinished, test, vi } from "vitest";
import { Code } from "../proto/wire";
import { Api } from "./api";

afterEach(() => vi.unstubAllGlobals());

test.each([
  ["a broken connection", () => Promise.reject(new TypeError("reset"))],
  ["a proxy's 504", async () => new Response("timeout", { status: 504 })],
  ["a truncated body", async () => new Response(new ReadableStream({ pull: (body) => body.error(new TypeError("reset")) }))],
])("%s leaves a change in doubt, but not a read", async (_, answer) => {
  vi.stubGlobal("fetch", answer);
  const api = new Api("http://127.0.0.1");
  await expect(api.mine("delete", {})).rejects.toMatchObject({ code: Code.OUTCOME_UNKNOWN });
  await expect(api.mine("settings")).rejects.toMatchObject({ code: Code.UNAVAILABLE });
});

const id = { "X-Request-Id": "A".repeat(26) };
const problem = (status: number, code: string) => Response.json({ status, code, request: id["X-Request-Id"] }, { status });
const html = (status: number, headers = {}) => new Response("<h1>Sign in</h1>", { status, headers: { "Content-Type": "text/html", ...headers } });

test.each([
  ["401 with a page", () => html(401)],
  ["401 with a code of its own", () => Response.json({ title: "Unauthorized", status: 401, code: "TOKEN_EXPIRED" }, { status: 401 })],
  ["403 with null", () => Response.json(null, { status: 403 })],
  ["200 with a page", () => html(200)],
  ["200 with JSON", () => Response.json({ ok: true })],
  ["204", () => new Response(null, { status: 204 })],
  ["redirect to the gateway's own page", () => html(200, id)],
])("a foreign %s is a passing fault", async (_, answer) => {
  const api = new Api("http://127.0.0.2");
  vi.stubGlobal("fetch", async () => Response.json({ player: "7" }, { headers: id }));
  await api.resume();
  vi.stubGlobal("fetch", async () => answer());
  for (const call of [() => api.resume(), () => api.guest("Ann"), () => api.logout(), () => api.mine("settings"), () => api.queues()]) {
    await expect(call()).rejects.toMatchObject({ code: Code.UNAVAILABLE });
  }
});

test("the gateway's answers count behind a proxy that removes the request id", async () => {
  const api = new Api("http://127.0.0.3");
  const answers = [new Response(null, { status: 204 }), problem(401, "NOT_LOGGED_IN"), Response.json({ ok: true }), Response.json({ player: "7" }), problem(401, "LOGGED_OUT")];
  vi.stubGlobal("fetch", async () => answers.shift());
  await expect(api.resume()).rejects.toMatchObject({ code: Code.NOT_LOGGED_IN });
  await expect(api.guest("Ann")).rejects.toMatchObject({ code: Code.UNAVAILABLE });
  await expect(api.guest("Ann")).resolves.toMatchObject({ id: 7n });
  await expect(api.resume()).rejects.toMatchObject({ code: Code.LOGGED_OUT });
});

test.each([["arrives", 64, 256_000], ["stalls", 20, Code.UNAVAILABLE]])("a download at 32 kbit/s that %s", async (_, seconds, want) => {
  vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"] });
  onTestFinished(() => void vi.useRealTimers());
  vi.stubGlobal("fetch", async (_: string, { signal }: RequestInit) => new Response(new ReadableStream({
    start(body) {
      signal!.onabort = () => body.error(signal!.reason);
      for (let s = 1; s <= seconds; s++) setTimeout(() => body.enqueue(new Uint8Array(4000)), s * 1000);
      if (seconds === 64) setTimeout(() => body.close(), 64_001);
    },
  }), { headers: { "Content-Type": "application/protobuf" } }));
  const got = new Api("http://127.0.0.1").read("archive/shared").then((bytes) => bytes.length, (err) => err.code);
  await vi.advanceTimersByTimeAsync(seconds * 1000 + 15_000);
  expect(await got).toBe(want);
});
