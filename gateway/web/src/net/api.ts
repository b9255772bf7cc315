// The few calls that go by HTTP: those that set the cookie, which no script may see, and what is shown before a login. The front door has this and
// not yet protobuf.

import { Refused } from "../engine/outcome";
import { Code } from "../proto/wire";
import { rejected } from "./origin";
import { problemOf } from "./problem";

export interface Known {
  id: bigint;
  name: string;
  guest: boolean;
}

/** What an account is asked for, by its path. */
export interface Mine {
  settings: { name: string; createdUnix: string; codes: number; external?: boolean; devices: { id: string; name: string; sinceUnix: string; here: boolean }[] };
  name: { name: string };
  codes: { codes: string[] };
  password: object;
  signout: object;
  bots: { bots: { player: string; name: string; programs: number }[] };
  "bots/make": { name: string; key: string };
  "bots/drop": object;
  delete: object;
}

export class Api {
  private timeouts = 0; // requests in a row

  /** base is an origin such as https://teahouse.example. */
  constructor(private readonly base: string) {}

  guest(name: string): Promise<Known> {
    return this.login("guest", { name });
  }

  /** live: the player has a live seat or ticket. */
  async enter(how: "login" | "register" | "recover" | "oidc", request: object): Promise<{ player: Known; live: boolean }> {
    const reply = await this.ask(`auth/${how}`, post(request));
    return { player: await playerOf(reply), live: reply.headers.has("Teahouse-Live") };
  }

  /** Without a request it only reads. */
  async mine<What extends keyof Mine>(what: What, request?: object): Promise<Mine[What]> {
    return (await this.ask(`me/${what}`, request ? post(request) : {})).json() as Promise<Mine[What]>;
  }

  /** Renews the cookie. Without one it asks for 204 instead of 401, which a browser would log as an error. */
  async resume(): Promise<Known> {
    const reply = await this.ask("auth/resume", { method: "POST", headers: { Accept: "application/json; login=optional" } });
    if (reply.status !== 204) return playerOf(reply);
    if (hasRequestId(reply)) throw new Refused(Code.NOT_LOGGED_IN, "log in first");
    return playerOf(await this.ask("auth/resume", { method: "POST" })); // the body of a 401 shows who has sent it
  }

  async logout(): Promise<void> {
    await this.ask("auth/logout", post({}));
  }

  /** A ListReply. */
  queues(): Promise<Uint8Array> {
    return this.read("queues");
  }

  /** What stands at a path, as a message of the protocol. */
  async read(path: string): Promise<Uint8Array> {
    const reply = await this.ask(path, { headers: { Accept: protobuf } });
    return new Uint8Array(await reply.arrayBuffer());
  }

  /** What stands at a path, as JSON. */
  async json(path: string): Promise<unknown> {
    return (await this.ask(path, {})).json();
  }

  /** Has something done at a path; a Refused says why not. */
  async change(path: string, request: object): Promise<unknown> {
    return (await this.ask(path, post(request))).json();
  }

  private async login(how: string, request: object): Promise<Known> {
    return playerOf(await this.ask(`auth/${how}`, post(request)));
  }

  /**
   * Throws Refused. Without an answer, a change is OUTCOME_UNKNOWN, and a read or a login, which are safe to repeat, UNAVAILABLE. The answer
   * of a proxy or a captive portal counts as none, whatever it says.
   */
  private async ask(path: string, request: RequestInit): Promise<Response> {
    const lost = request.method === "POST" && (!path.startsWith("auth/") || path === "auth/recover") ? Code.OUTCOME_UNKNOWN : Code.UNAVAILABLE;
    const silence = this.timeouts % 2 === 0 ? longestSilence : 3 * longestSilence; // a new connection takes three round trips to answer
    const failed = (cause: unknown): never => {
      if (cause instanceof DOMException && cause.name === "TimeoutError") this.timeouts++;
      throw new Refused(lost, path, { cause });
    };
    const r = await download(`${this.base}/api/v1/${path}`, { ...request, credentials: "include", cache: "no-store" }, silence).catch(failed);
    this.timeouts = 0;
    if (hasRequestId(r)) withRequestIds.add(this.base);
    if (r.status === 204 && path === "auth/resume") return r;
    if (r.ok) {
      const type = new Headers(request.headers).get("Accept") === protobuf ? protobuf : "application/json";
      const own = r.headers.get("Content-Type")?.startsWith(type) && (hasRequestId(r) || !withRequestIds.has(this.base));
      return own ? r : failed(new Error("the answer is not the gateway's"));
    }
    const problem = await problemOf(r);
    const code = Code[problem?.code as keyof typeof Code];
    if (code) throw new Refused(code, problem?.detail);
    if (r.status === 403 && problem?.detail) rejected(problem.detail);
    throw new Refused(r.status >= 500 ? lost : Code.UNAVAILABLE, `${path}: ${r.status}`);
  }
}

const protobuf = "application/protobuf";

/** Whether a response has a gateway's request id, which is 26 characters of base32. A proxy may remove or replace it. */
const hasRequestId = (r: Response): boolean => /\b[A-Z2-7]{26}\b/.test(r.headers.get("X-Request-Id") ?? "");

/** The origins from which request ids arrive. There, a success without one is somebody else's. */
const withRequestIds = new Set<string>();

const longestSilence = 15_000; // ms
const slowLink = 3; // bytes per ms that remain of 32 kbit/s

/** Fetches a whole response, however long that takes while bytes keep arriving. An upload shows no progress, so it gets a slow link's time. */
async function download(url: string, request: RequestInit, firstSilence: number): Promise<Response> {
  const abort = new AbortController();
  let timer: ReturnType<typeof setTimeout> | undefined;
  const expectWithin = (ms: number): void => {
    clearTimeout(timer);
    timer = setTimeout(() => abort.abort(new DOMException("the gateway is silent", "TimeoutError")), ms);
  };
  try {
    expectWithin(firstSilence + new Blob([(request.body as string | undefined) ?? ""]).size / slowLink);
    const r = await fetch(url, { ...request, signal: abort.signal });
    if (r.status === 204 || !r.body) return r;
    const reader = r.body.getReader();
    const chunks: BlobPart[] = [];
    for (;;) {
      expectWithin(longestSilence);
      const { done, value } = await reader.read();
      if (done) return new Response(new Blob(chunks), { status: r.status, headers: r.headers });
      chunks.push(value);
    }
  } finally {
    clearTimeout(timer);
  }
}

async function playerOf(reply: Response): Promise<Known> {
  const known = (await reply.json().catch(() => undefined)) as { player: string; name: string; guest: boolean } | null | undefined;
  if (!known || !/^\d+$/.test(known.player)) throw new Refused(Code.UNAVAILABLE, "the answer is not the gateway's");
  return { ...known, id: BigInt(known.player) };
}

const post = (body: object): RequestInit => ({
  method: "POST", headers: { "Content-Type": "application/json" }, body: JSON.stringify(body),
});
