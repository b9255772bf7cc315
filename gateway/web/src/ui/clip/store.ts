// A player's clips at the gateway.
import { Code } from "../../proto/wire";
import { explain } from "../texts";
import { en } from "./en";
import { t } from "./words";

export interface Clip {
  id: string;
  title: string;
  size: number;
  ends?: string;
}
export interface Shelf {
  clips: Clip[];
  mostSize: number;
  mostTotal: number;
  mostClips: number;
}

/** An id comes from an address, or from somebody in the room: it leads nowhere else. */
export const source = (id: string) => `/clips/${id.replace(/[^\w-]/g, "_")}`;

export const list = () => ask("GET", source("")) as Promise<Shelf>;
export const remove = (id: string) => ask("DELETE", source(id));

/** upload does not send a file only to hear that it is too much. */
export async function upload(file: File, shelf: Shelf, sent: (part: number) => void, signal: AbortSignal): Promise<void> {
  if (file.size > shelf.mostSize) throw new Error("CLIP_TOO_LARGE");
  if (shelf.clips.length >= shelf.mostClips || shelf.clips.reduce((sum, c) => sum + c.size, file.size) > shelf.mostTotal) throw new Error("CLIPS_FULL");
  const title = [...file.name.replace(/(.)\.\w+$/, "$1")].slice(0, 80).join("");
  await ask("POST", `${source("")}?${new URLSearchParams({ title })}`, { file, sent, signal });
}

/** why is what a failure of these means for the player. */
export function why(err: unknown): string {
  const code = err instanceof Error ? err.message : "";
  return Object.hasOwn(en, code) ? t(code as keyof typeof en) : explain(Code[code as keyof typeof Code] ?? Code.UNAVAILABLE);
}

// Not by fetch, which does not say how much of a body is sent.
function ask(verb: string, path: string, body?: { file: File; sent: (part: number) => void; signal: AbortSignal }): Promise<unknown> {
  return new Promise((done, failed) => {
    const r = new XMLHttpRequest();
    r.open(verb, path);
    r.responseType = "json";
    const lost = () => (verb !== "GET" && [0, 502, 504].includes(r.status) ? "OUTCOME_UNKNOWN" : undefined);
    r.onloadend = () => (r.status >= 200 && r.status < 300 ? done(r.response) : failed(new Error(r.response?.code ?? lost())));
    if (body) {
      r.upload.onprogress = (e) => body.sent(e.loaded / Math.max(1, e.total));
      body.signal.addEventListener("abort", () => r.abort());
    } else r.timeout = 15_000;
    r.send(body?.file);
  });
}
