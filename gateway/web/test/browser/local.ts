// A real cluster: the processes of deploy/local, on ports and with a state file of its own.
import { execFile, spawn, type ChildProcess } from "node:child_process";
import { createWriteStream } from "node:fs";
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { createServer, type AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import type { APIResponse, Page } from "playwright-core";
import { artefacts } from "./browser.ts";

const run = promisify(execFile);

export class Cluster {
  url = "";
  dashboard = ""; // with what it takes to come in
  playground = ""; // with its token, after --playground
  directory: string | undefined; // the working directory, if set before start
  #folder = "";
  #process: ChildProcess | undefined;

  /** start builds it (or takes the program TEAHOUSE_LOCAL), starts it, and waits until it says where one plays. */
  async start(...flags: string[]): Promise<void> {
    this.#folder = await mkdtemp(join(tmpdir(), "teahouse-cluster-"));
    if (!process.env.TEAHOUSE_LOCAL)
      await run("go", ["build", "-tags", "scripted", "-o", this.program, "./deploy/local"], { cwd: join(import.meta.dirname, "../../../..") });
    const listen = `127.0.0.1:${process.env.TEAHOUSE_PORT || (await freePort())}`;
    this.#process = spawn(this.program, ["--listen", listen, "--state", this.state, ...flags], { cwd: this.directory, stdio: ["ignore", "pipe", "pipe"] });
    const log = createWriteStream(join(artefacts, "cluster.log"), { flags: "a" });
    this.#process.stderr!.pipe(log, { end: false });
    this.url = await new Promise<string>((found, failed) => {
      let said = "";
      this.#process!.stdout!.on("data", (data: Buffer) => {
        log.write(data);
        const play = /^Play: (\S+)\nDashboard: (\S+)$/m.exec((said += data));
        if (!play) return;
        this.dashboard = play[2]!;
        this.playground = /^Playground: (\S+)$/m.exec(said)?.[1] ?? "";
        found(play[1]!);
      });
      this.#process!.once("exit", () => failed(new Error(`the cluster has ended: ${said}`)));
    });
  }

  get program() {
    return process.env.TEAHOUSE_LOCAL || join(this.#folder, "local");
  }
  get state() {
    return join(this.#folder, "state.json");
  }

  /** tell is a command of deploy/local: tell("kill", "node-2"). It returns what that prints. */
  async tell(...command: string[]): Promise<string> {
    return (await run(this.program, [...command, "--state", this.state])).stdout;
  }

  /**
   * request sends a GET, or a POST of data, with a page's cookies. Each request has its own connection: Playwright would reuse one at the
   * moment when the gateway's idle timeout closes it, and unlike a browser it does not retry.
   */
  request(page: Page, path: string, options: { data?: object; failOnStatusCode?: boolean } = {}): Promise<APIResponse> {
    return page.request.fetch(this.url + path, { method: options.data ? "POST" : "GET", headers: { Connection: "close" }, ...options });
  }

  /** whereabouts is what the server knows of the player who is logged in on a page. */
  async whereabouts(page: Page): Promise<{ name: string; ticket: boolean; table: boolean }> {
    const me = (await (await this.request(page, "/api/v1/me", { failOnStatusCode: true })).json()) as { player: string; name: string };
    const why = JSON.parse(await this.tell("admin", "why", me.player, "--json")) as { ticket?: unknown; table?: unknown };
    return { name: me.name, ticket: !!why.ticket, table: !!why.table };
  }

  /** hasten takes the pause out of new tables that follows each discard, which is most of a hand with bots that do not think. */
  hasten(): Promise<void> {
    return this.editQueues(/"min_claim_ms": *\d+/g, '"min_claim_ms": 0');
  }

  /** editQueues replaces text in the JSON of the cluster's queues. */
  async editQueues(pattern: RegExp, replacement: string): Promise<void> {
    const file = join(this.#folder, "queues.json");
    await writeFile(file, (await this.tell("admin", "queues")).replace(pattern, replacement));
    await this.tell("admin", "queues", "set", file);
  }

  async stop(): Promise<void> {
    const running = this.#process;
    if (running && running.exitCode === null) {
      const over = new Promise((done) => running.once("exit", done));
      running.kill("SIGTERM");
      await over;
    }
    if (this.#folder) await rm(this.#folder, { recursive: true, force: true });
  }
}

function freePort(): Promise<number> {
  return new Promise((found) => {
    const server = createServer().listen(0, "127.0.0.1", () => {
      const { port } = server.address() as AddressInfo;
      server.close(() => found(port));
    });
  });
}
