// Plays the example's Go quiz with the page of a new project and the guide's other clients, in a directory outside the checkout.
import { exec, spawn, type ChildProcess } from "node:child_process";
import { once } from "node:events";
import { cp, mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import type { Browser, Page } from "playwright-core";
import { afterAll, afterEach, beforeAll, expect, test } from "vitest";
import WebSocket from "ws";
import { closePages, faults, launch, looks, open, shoot } from "./browser.ts";

const checkout = join(import.meta.dirname, "../../../..");
const env = { ...process.env, TEAHOUSE: checkout, npm_config_prefer_offline: "true", npm_config_audit: "false" };
let dir = "";
let guide = "";
let browser: Browser;
let running = new AbortController(); // ends the commands that a failed test leaves behind
let cluster: ChildProcess | undefined;

async function sh(command: string, cwd = dir): Promise<string> {
  try {
    return (await promisify(exec)(`exec ${command}`, { cwd, env, signal: running.signal })).stdout;
  } catch (cause) {
    throw new Error(`${command}\n${(cause as { stdout: string }).stdout}`, { cause });
  }
}

function fromGuide(command: string): string {
  expect(guide).toContain(`\n${command}`);
  return command;
}

/** Starts a cluster and returns its URL. */
function start(command: string): Promise<string> {
  const child = (cluster = spawn("sh", ["-c", `exec ${command} --listen 127.0.0.1:0 --state state.json`], { cwd: dir, env }));
  return new Promise((started, failed) => {
    let output = "";
    for (const stream of [child.stdout, child.stderr]) {
      stream.on("data", (data: Buffer) => {
        const url = /^Play: (\S+)\n/m.exec((output += data))?.[1];
        if (url) started(url);
      });
    }
    child.once("exit", () => failed(new Error(`the cluster has ended: ${output}`)));
  });
}

/** Clicks the first move of each prompt until `end` appears. */
async function playUntil(page: Page, move: string, end: string): Promise<void> {
  while ((await page.locator(end).count()) === 0) {
    await page.locator(`${move}, ${end}`).first().waitFor();
    await page.evaluate((selector) => document.querySelector<HTMLElement>(selector)?.click(), move);
    await page.waitForTimeout(50);
  }
}

/** Plays a round with nothing but JSON, as the guide's transcript does. Returns the final totals. */
function playInJSON(url: string): Promise<string[]> {
  const ws = new WebSocket(`${url.replace("http", "ws")}/ws`, "teahouse.v1.json");
  const methods: string[] = [];
  let [table, number] = ["0", 1];
  const send = (message: object) => ws.send(JSON.stringify(message));
  const call = (method: string, payload: object) => send({ call: { id: methods.push(method), method, table: method.startsWith("table.") ? table : 0, payload } });
  ws.on("open", () => send({ hello: { version: 2 } }));
  return new Promise<string[]>((done, failed) => {
    ws.on("error", failed).on("close", (_, why) => failed(new Error(`closed: ${why}`)));
    ws.on("message", (data) => {
      const { welcome, ping, reply, push } = JSON.parse(String(data));
      const { matched, prompt, roundEnded } = push?.payload ?? {};
      if (welcome) call("auth.guest", { name: "Jason" });
      if (ping) send({ pong: ping });
      if (reply && reply.code !== "OK") failed(new Error(String(data)));
      if (methods[reply?.id - 1] === "auth.guest") call("queue.join", { number: 1, queue: "quiz" });
      if (matched && table === "0") {
        table = matched.table;
        call("table.attach", {});
      }
      if (prompt) call("table.move", { number: number++, prompt: push.number, move: prompt.game.moves[2] });
      if (roundEnded) done(roundEnded.totals);
    });
  }).finally(() => ws.close());
}

beforeAll(async () => {
  dir = await mkdtemp(join(tmpdir(), "teahouse-author-"));
  guide = await readFile(join(checkout, "deploy/docs/en/guides/clients.md"), "utf8");
  await cp(join(checkout, "deploy/example"), dir, { recursive: true });
  await sh('go mod edit -replace "teahouse=$TEAHOUSE"');
  await sh('npm pack "$TEAHOUSE/gateway/web/kit"');
  await sh("npm install --prefix . ./teahouse-client-*.tgz");
  await cp(join(checkout, "deploy/local/internal/starter/templates/common/web"), join(dir, "web"), { recursive: true });
  await sh("cp node_modules/teahouse-client/dist/teahouse.js web/");
  browser = await launch();
});

afterEach(async () => {
  running.abort();
  running = new AbortController();
  await closePages(browser);
  if (cluster?.exitCode !== null || cluster.signalCode) return;
  const closed = once(cluster, "close"); // of its output, which the cluster holds open until it has stopped
  cluster.kill("SIGKILL"); // go run forwards no signals; the cluster stops when it has gone
  await closed;
});

afterAll(async () => {
  await browser?.close();
  await rm(dir, { recursive: true, force: true });
});

test("the README's example type-checks against the installed package, and a wrong move does not", async () => {
  const example = /```ts\n([^]*?)```/.exec(await readFile(join(dir, "node_modules/teahouse-client/README.md"), "utf8"))![1];
  await writeFile(join(dir, "typed.mts"), `${example}\n// @ts-expect-error a move is a number\nawait client.move("one");\n`);
  expect(await sh('node "$TEAHOUSE/gateway/web/node_modules/typescript/bin/tsc" --noEmit --strict --module nodenext --target es2022 typed.mts')).toBe("");
});

test("--web serves the author's page", async () => {
  const url = await start("go run teahouse/deploy/local --build . --web web --nodes 1 --bots-after 1h");
  const { page, errors } = await open(browser, looks[0]!);
  await page.goto(url);
  await page.click("#again");
  const node = sh(`${fromGuide("node play.mjs")} ${url}`);
  await playUntil(page, "#moves button", "#results li");
  expect(await page.innerText("#status")).toMatch(/^The number was \d+\. The round is (over|a draw)\.$/);
  expect(await node).toMatch(/^1\. .*\n[12]\. .*\n$/);
  expect(errors).toEqual([]);
});

test("two browsers, a Node.js client and a JSON client play the quiz, and a swarm survives a node kill", async ({ onTestFinished }) => {
  let url = "";
  const elsewhere = createServer(async (request, response) => {
    const script = ["teahouse.js", "page.js"].find((name) => request.url === `/${name}`);
    const text = await readFile(join(dir, "web", script ?? "index.html"), "utf8");
    response.setHeader("Content-Type", script ? "text/javascript" : "text/html").end(text.replace("connect(location.origin", `connect("${url}"`));
  }).listen(0, "127.0.0.1");
  onTestFinished(() => void elsewhere.close());
  await once(elsewhere, "listening");
  const origin = `http://127.0.0.1:${(elsewhere.address() as AddressInfo).port}`;
  // The table starts when all four are there, however slow this machine is.
  await writeFile(join(dir, "four.json"), JSON.stringify({ queues: [
    { name: "quiz", modes: [{ name: "quiz", game: "quiz", min_seats: 4, max_seats: 4 }], stakes: [1], hands: [1], turn_limit: "5m" },
    { name: "bench", modes: [{ name: "quiz", game: "quiz" }], stakes: [1], hands: [1], start_after: "1s" },
  ] }));
  url = await start(`go run teahouse/deploy/local --build . --origin ${origin} --queues four.json`);

  const [own, generic] = [await open(browser, looks[0]!), await open(browser, { ...looks[1]!, language: "en" })];
  await own.page.goto(origin);
  await own.page.click("#again");
  await generic.page.goto(url);
  await generic.page.click("form .main");
  await generic.page.click(".hero .main");
  const others = Promise.all([sh(`node play.mjs ${url}`), playInJSON(url)]);
  await Promise.race([others, generic.page.locator("[data-move]").first().waitFor()]); // a client that fails ends the wait
  expect(await generic.page.locator("[data-plate]").count()).toBe(4);
  expect(await generic.page.locator("[data-view]").innerText()).toContain("points");
  await generic.page.click("summary");
  await generic.page.fill("details input", "11");
  await generic.page.keyboard.press("Enter");
  await generic.page.locator("main [role=alert]").waitFor(); // not a legal guess
  await shoot(generic.page, "quiz");
  expect(await faults(generic.page)).toEqual([]);
  await own.page.locator("#moves button").first().waitFor();
  await own.page.reload(); // the cookie brings it back to its seat

  await Promise.all([playUntil(own.page, "#moves button", "#results li"), playUntil(generic.page, "[data-move]", "dialog .place")]);
  const [printed, totals] = await others;
  const scores = (lines: string[]) => lines.map((line) => Number(/\d+$/.exec(line.trim())![0]));
  const want = totals.map(Number).sort((a, b) => b - a);
  expect(want).toHaveLength(4);
  expect(scores(printed.trim().split("\n"))).toEqual(want);
  expect(scores(await own.page.locator("#results li").allInnerTexts())).toEqual(want);
  expect(scores(await generic.page.locator("dialog .score").allInnerTexts())).toEqual(want);
  await generic.page.click(".replays a");
  await generic.page.click(".replay header [aria-pressed]");
  expect(await generic.page.locator("aside").innerText()).not.toMatch(/accuracy|waits|show (all )?hands/i);
  await shoot(generic.page, "quiz-replay");
  expect([...own.errors, ...generic.errors]).toEqual([]);

  await sh(`go build -o "${dir}/bench" ./bench`, checkout);
  const flags = "swarm --state state.json --mode quiz --players 26 --duration 0 --proofs proofs.json";
  const swarm = promisify(exec)(`exec ./bench ${flags}`, { cwd: dir });
  onTestFinished(() => void swarm.child.kill("SIGKILL"));
  const hands = async () => (await readFile(join(dir, "proofs.json"), "utf8").catch(() => "")).split("\n").slice(0, -1).map((line) => JSON.parse(line));
  const killDuringPlay = async () => {
    // Which players meet depends on timing, so the swarm plays until both a full and a partial table have finished.
    await expect.poll(async () => new Set((await hands()).map((hand) => hand.players.length === 12)).size, { timeout: 600_000 }).toBe(2);
    await sh("go run teahouse/deploy/local kill node-2 --state state.json");
    const before = (await hands()).length;
    await expect.poll(async () => (await hands()).length, { timeout: 600_000 }).toBeGreaterThan(before + 52); // two more rounds each
    swarm.child.kill("SIGINT"); // it finishes its rounds and audits them
  };
  const [{ stdout }] = await Promise.all([swarm, killDuringPlay()]); // rejects unless every check passes
  expect(stdout).not.toMatch(/not audited.*replay/);
  expect(Math.max(...(await hands()).map((hand) => hand.players.length))).toBe(12);
});
