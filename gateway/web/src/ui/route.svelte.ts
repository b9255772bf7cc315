// Which page is shown stands behind the # of the address, so that the browser's Back works and the server needs to
// know nothing of it. Any part of the page can lead elsewhere by a link: <a href={address("lobby")}>.
import { push, rewrite, track } from "./history";

export type Page = "lobby" | "learn" | "boards" | "rules" | "profile" | "settings" | "room" | "person" | "replay" | "clip" | "watch" | "daily" | "table" | "matches" | "challenge";
const pages: readonly Page[] = ["lobby", "learn", "boards", "rules", "profile", "settings", "room", "person", "replay", "clip", "watch", "daily", "table", "matches", "challenge"];

export interface Place {
  page: Page;
  of: string; // what the page is about, such as a mode
}

export function place(hash: string): Place {
  const [page, of = ""] = hash.replace(/^#\/?|\?.*/g, "").split("/"); // a page may have words of its own behind a ?
  return { page: pages.find((p) => p === page) ?? "lobby", of: decoded(of) };
}

/** A link that somebody shares is a path without a #: /r/TOKEN, /watch/TABLE, /room/CODE or /challenge/LINK. */
export function start({ pathname, hash }: { pathname: string; hash: string }): Place {
  const [, kind, of] = /^\/(r|watch|room|challenge)\/([\w-]+)$/.exec(pathname) ?? [];
  return of && hash.length < 2 ? { page: kind === "r" ? "replay" : (kind as Page), of } : place(hash);
}

function decoded(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    return ""; // somebody typed it
  }
}

export const address = (page: Page, of = "") => (page === "lobby" ? "#/" : `#/${page}${of && "/" + encodeURIComponent(of)}`);

export class Route {
  at: Place = $state(start(location));

  /** gone reports a screen that no longer exists, such as a table that was left. Back skips it. */
  constructor(gone: (at: Place) => boolean) {
    const stop = track(() => {
      if (this.#shared && location.hash.length > 1) rewrite(`/${location.hash}`);
      const [from, to] = [this.at, start(location)];
      if (gone(to)) this.go(from.page, from.of);
      else this.at = to;
      return this.at.page !== from.page || this.at.of !== from.of;
    });
    $effect(() => stop);
  }

  /** The path of a shared link must not stay in the address of what follows, which may be shared too. */
  get #shared(): boolean {
    return start({ pathname: location.pathname, hash: "" }).of !== "";
  }

  /** go changes the page without a step that Back would return to. */
  go(page: Page, of = ""): void {
    this.#move(rewrite, page, of);
  }

  /** open changes the page as a link would. */
  open(page: Page): void {
    if (page !== this.at.page) this.#move(push, page, "");
  }

  #move(write: (url: string) => void, page: Page, of: string): void {
    write(`${this.#shared ? "/" : ""}${address(page, of)}`);
    this.at = place(location.hash);
  }
}

/** replace is Route.go for a component that has no Route. */
export function replace(page: Page, of: string): void {
  rewrite(`/${address(page, of)}`);
  dispatchEvent(new PopStateEvent("popstate"));
}
