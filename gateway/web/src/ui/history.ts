// The browser's history. Each screen and each open panel has an entry, so Back closes the top panel or returns to the previous screen.
//
// Closing a panel by its own button leaves its entry in place, because history.back() is asynchronous and would race with whatever the
// player does next. The next panel or screen reuses that entry, and Back skips it.

interface Entry {
  depth: number; // number of this site's entries before this one
  panel?: boolean;
}

const panels = new Set<{ depth: number; close: () => void }>();
let current: Entry = { depth: 0 };
let href = "";

const stored = (): Entry | undefined => (typeof history.state?.depth === "number" ? history.state : undefined);
const spent = () => !!current.panel && ![...panels].some((p) => p.depth === current.depth);

function write(how: "pushState" | "replaceState", entry: Entry, url?: string): void {
  history[how](entry, "", url);
  current = entry;
  href = location.href;
}

/** Changes the address of the current entry. */
export const rewrite = (url: string) => write("replaceState", current, url);

/** Adds an entry, or takes over that of a closed panel. */
export function push(url?: string, panel = false): void {
  if (spent()) write("replaceState", { depth: current.depth, panel }, url);
  else write("pushState", { depth: current.depth + 1, panel }, url);
}

/** Returns to the previous screen, or to the lobby if the visit began here. */
export function back(): void {
  const screen = current.depth - (current.panel ? 1 : 0);
  if (screen > 0) history.go(screen - current.depth - 1);
  else location.hash = "#/";
}

/** Makes Back call close, until the returned function is called: $effect(() => closesOnBack(close)). */
export function closesOnBack(close: () => void): () => void {
  push(undefined, true);
  const panel = { depth: current.depth, close };
  panels.add(panel);
  return () => panels.delete(panel);
}

/** Calls moved after each navigation, until the returned function is called. moved reports whether it shows another screen. */
export function track(moved: () => boolean): () => void {
  write("replaceState", stored() ?? { depth: 0 });
  const popped = () => {
    const from = current;
    // A link makes an entry without state. A link to the current address replaces the entry.
    write("replaceState", stored() ?? (location.href === href ? from : { depth: from.depth + 1 }));
    const closing = [...panels].filter((p) => p.depth > current.depth);
    for (const panel of closing) {
      panels.delete(panel);
      panel.close();
    }
    const changed = moved() || closing.length > 0;
    if (!changed && current.depth < from.depth && current.depth > 0) history.back();
  };
  addEventListener("popstate", popped);
  return () => removeEventListener("popstate", popped);
}
