// The connection to the gateway: what it sends, how old that is, and what it is asked to do.
import { speaks } from "../src/ui/settings.svelte";
import { refusal, type Problem } from "./refusal";
import { join, Messages } from "./stream";
import type { Sample, View } from "./types";
import { t } from "./words";

const api = "/admin/api/v1/";
const stored = "teahouse.operator";
const history = 900;

/** The token comes behind the # of the address, which no server sees, and stays in this tab. */
function token(): string {
  const given = /^#token=(.+)$/.exec(location.hash)?.[1];
  if (given) {
    sessionStorage.setItem(stored, given);
    window.history.replaceState(null, "", "#overview");
  }
  return given ?? sessionStorage.getItem(stored) ?? "";
}

export class Refused extends Error {
  constructor(message: string, readonly code = "") {
    super(message);
  }
}

export class Live {
  view: View | undefined = $state.raw();
  samples: readonly Sample[] = $state.raw([]);
  state: "connecting" | "live" | "lost" | "full" | "token" = $state("connecting");
  heard = $state(0); // when something came last, by this machine's clock
  now = $state(Date.now());
  rejected = $state(false); // the gateway has refused the token
  moderator = $state(false); // the token has scope=moderation

  #token = token();
  #messages = new Messages();
  #stop: AbortController | undefined;

  /** age is how old all that is shown is, in seconds. */
  get age(): number {
    return this.heard === 0 ? 0 : Math.max(0, Math.round((this.now - this.heard) / 1000));
  }

  /** follow keeps a stream open while the page is visible. Call it from onMount: an $effect would rerun after every message. */
  follow(): () => void {
    const tick = setInterval(() => (this.now = Date.now()), 1000);
    const seen = () => {
      if (document.hidden) this.#stop?.abort(); // another page may have its place
      else this.#begin();
      if (document.hidden) this.#stop = undefined;
    };
    document.addEventListener("visibilitychange", seen);
    seen();
    return () => {
      clearInterval(tick);
      document.removeEventListener("visibilitychange", seen);
      this.#stop?.abort();
      this.#stop = undefined;
    };
  }

  /** addressed takes the token of an address that was put into an open page. */
  addressed(): void {
    if (location.hash.startsWith("#token=")) this.prove(token());
  }

  /** prove tries a token that somebody has typed. */
  prove(text: string): void {
    this.#token = text.trim();
    this.rejected = false;
    sessionStorage.setItem(stored, this.#token);
    this.#stop?.abort();
    this.#begin(true);
  }

  #begin(anew = false): void {
    if (this.#stop && !anew) return;
    this.#stop = new AbortController();
    void this.#keep(this.#stop.signal);
  }

  async #keep(signal: AbortSignal): Promise<void> {
    for (let pause = 500; !signal.aborted; pause = Math.min(2 * pause, 5000)) {
      const before = this.heard;
      try {
        await this.#read(signal);
      } catch {
        // It is tried again.
      }
      if (signal.aborted || this.state === "token") return;
      if (this.state !== "full") this.state = this.heard ? "lost" : "connecting";
      if (this.heard > before) pause = 500;
      await new Promise((done) => setTimeout(done, pause));
    }
  }

  async #read(signal: AbortSignal): Promise<void> {
    const response = await fetch(api + "dashboard/stream", { signal, headers: this.#headers(this.#messages.last ? { "Last-Event-ID": this.#messages.last } : {}) });
    const refused = response.status === 401 || response.status === 403;
    this.rejected = refused && this.#token !== "";
    if (refused) this.state = "token";
    if (response.status === 429) this.state = "full";
    if (!response.ok || !response.body) return void response.body?.cancel();
    this.moderator = response.headers.get("Teahouse-Scope") === "moderation";
    this.#messages.broken();
    for (const reader = response.body.pipeThrough(new TextDecoderStream()).getReader(); ; ) {
      const { done, value } = await reader.read();
      if (done) return;
      for (const text of this.#messages.take(value)) {
        const message = JSON.parse(text) as { samples: Sample[]; view: View };
        this.samples = join(this.samples, message.samples, history);
        this.view = message.view;
        this.heard = this.now = Date.now();
        this.state = "live";
      }
    }
  }

  #headers(more: Record<string, string>): Record<string, string> {
    const sendable = this.#token.replace(/[^ -~]/g, "?"); // fetch throws for most other characters, and the gateway would not be asked
    return sendable ? { ...more, Authorization: `Bearer ${sendable}` } : more;
  }

  async #ask(path: string, init: RequestInit = {}): Promise<Response> {
    const sent = this.#token;
    const response = await fetch(api + path, { ...init, headers: this.#headers({ "Content-Type": "application/json" }) }).catch(() => undefined);
    const unanswered = !response || (response.status >= 500 && !response.headers.get("Content-Type")?.includes("problem+json"));
    if (unanswered && init.method === "POST") throw new Refused(t("unanswered"));
    if (!response) throw new Refused(t("unreachable"));
    if (response.status === 401 && sent === this.#token) {
      this.#stop?.abort();
      [this.state, this.rejected] = ["token", true];
    }
    if (!response.ok) {
      const why = (await response.json().catch(() => ({}))) as Partial<Problem>;
      throw new Refused(refusal({ ...why, status: response.status }, speaks()), why.code);
    }
    return response;
  }

  async get<T>(path: string): Promise<T> {
    return (await (await this.#ask(path)).json()) as T;
  }

  async post<T>(path: string, body: object): Promise<T> {
    return (await (await this.#ask(path, { method: "POST", body: JSON.stringify(body) })).json()) as T;
  }

  async blob(path: string, signal: AbortSignal): Promise<Blob> {
    return (await this.#ask(path, { signal })).blob();
  }

  /** save has the browser keep a panel as a file. */
  async save(file: string): Promise<void> {
    const url = URL.createObjectURL(await (await this.#ask("dashboard/" + file.replace(/\.json$/, ""))).blob());
    const link = Object.assign(document.createElement("a"), { href: url, download: file });
    link.click();
    setTimeout(() => URL.revokeObjectURL(url), 1000);
  }
}
