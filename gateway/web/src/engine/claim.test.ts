import { expect, test } from "vitest";
import { CHECK_EVERY_MS, Claim, type Holder } from "./claim";

const holders: Holder[] = ["nobody", "idle", "hidden", "live", "unknown"];
const playing = { visible: true, needsSession: true };
const reading = { visible: true, needsSession: false };

function loaded(visible = true): Claim {
  const claim = new Claim();
  claim.opened(0, visible);
  return claim;
}

function superseded(stake: "idle" | "live"): Claim {
  const claim = loaded();
  claim.took();
  claim.superseded(10_000, stake, false);
  return claim;
}

const after = (claim: Claim, act: (claim: Claim) => void): Claim => (act(claim), claim);
const returned = (stake: "idle" | "live"): Claim => after(superseded(stake), (c) => c.opened(20_000, true));

test.each([
  ["a new page", loaded, playing, ["nobody", "idle"]],
  ["a new page that only reads", loaded, reading, ["nobody"]],
  ["a page that loads in the background", () => loaded(false), playing, ["nobody"]],
  ["a page that is hidden again", loaded, { ...playing, visible: false }, ["nobody"]],
  ["a superseded page", () => superseded("live"), playing, ["nobody"]],
  ["a superseded page whose program makes a call", () => after(superseded("live"), (c) => c.needed(20_000)), playing, ["nobody"]],
  ["a superseded page that the player clicks", () => after(superseded("idle"), (c) => c.touched(20_000)), playing, ["nobody", "idle"]],
  ["a table that the player returns to", () => returned("live"), playing, ["nobody", "idle", "hidden"]],
  ["a lobby that the player returns to", () => returned("idle"), playing, ["nobody", "idle"]],
  ["a list that the player returns to", () => returned("live"), reading, ["nobody", "idle"]],
  ["a page whose other tab has closed", () => after(superseded("live"), (c) => c.abandoned(20_000, true, 0)), playing, ["nobody"]],
])("whom %s supersedes", (_, make, page, from) => {
  expect(holders.filter((holder) => make().checked(30_000, holder, page))).toEqual(from);
});

test("later checks of one cause take only a free session, unless the first had no answer", () => {
  for (const [first, takes] of [["live", false], ["unknown", true]] as const) {
    const claim = loaded();
    claim.checked(100, first, playing);
    expect(claim.due).toBe(100 + CHECK_EVERY_MS);
    expect(claim.checked(1100, "idle", playing)).toBe(takes);
  }
});

test("a return takes the seat back although the other tab first reports that it is in view", () => {
  const claim = returned("live");
  expect([claim.checked(20_100, "live", playing), claim.checked(21_100, "hidden", playing)]).toEqual([false, true]);
});

test("checks end, and clicks do not speed them up", () => {
  const claim = loaded();
  for (const now of [0, 1000, 2000]) claim.checked(now, "live", playing);
  expect(claim.due).toBeUndefined();
  claim.touched(2001);
  expect(claim.due).toBe(3000);
});

test("a closed tab has time to reload, and a visible tab goes before a hidden one", () => {
  const due = (visible: boolean, jitter: number) => after(superseded("live"), (c) => c.abandoned(20_000, visible, jitter)).due;
  expect([due(true, 0), due(true, 1), due(false, 0)]).toEqual([22_000, 23_000, 23_000]);
});

test.each([[500, false, true], [5000, false, false], [5000, true, true], [120_000, true, false]])(
  "a page that learns of its loss %i ms after a return (on a reconnect: %s) resumes: %s",
  (ms, onReconnect, resumes) => {
    const claim = loaded();
    claim.took();
    claim.opened(10_000, true);
    claim.superseded(10_000 + ms, "idle", onReconnect);
    expect(claim.checked(200_000, "idle", playing)).toBe(resumes);
  },
);

test("a page resumes a free session after a loss, but not again without the player", () => {
  const claim = superseded("live");
  expect(claim.due).toBe(10_000 + CHECK_EVERY_MS);
  claim.took();
  claim.superseded(20_000, "live", false);
  expect(claim.due).toBeUndefined();
});

test("one return wins the session back once", () => {
  const claim = loaded();
  claim.took();
  claim.opened(10_000, true);
  claim.superseded(11_000, "idle", true);
  claim.took();
  claim.superseded(12_000, "idle", true);
  expect(claim.checked(13_000, "idle", playing)).toBe(false);
});

interface Page { claim: Claim; device: number; visible: boolean; needsSession: boolean; hadSeat: boolean }

/** Two or three pages on two devices, and a server that keeps one session. */
class World {
  now = 0;
  live = false;
  blind = false; // the cluster reports no holder
  causes = 0;
  takeovers = 0;
  pages: Page[] = [];
  holder: Page | undefined;

  constructor(readonly random: (n: number) => number) {}

  open(at: number): void {
    const page = { claim: new Claim(), device: this.random(2), visible: this.random(4) > 0, needsSession: this.random(3) > 0, hadSeat: false };
    this.pages[at] = page;
    page.claim.opened(this.now, page.visible);
    this.causes++;
  }

  close(at: number): void {
    const page = this.pages[at]!;
    if (page === this.holder) {
      this.holder = undefined;
      for (const other of this.pages.filter((p) => p !== page && p.device === page.device)) {
        other.claim.abandoned(this.now, other.visible, this.random(100) / 100);
        this.causes++;
      }
    }
    this.open(at);
  }

  show(page: Page): void {
    page.visible = true;
    page.claim.opened(this.now, true);
    this.causes++;
  }

  take(page: Page): void {
    if (this.holder) this.holder.hadSeat = this.live;
    this.holder?.claim.superseded(this.now, this.live ? "live" : "idle", this.random(2) === 0);
    this.holder = page;
    page.claim.took();
  }

  /** A login ends the session and starts none. */
  login(): void {
    if (this.holder) this.holder.hadSeat = this.live;
    this.holder?.claim.superseded(this.now, this.live ? "live" : "idle", false);
    this.holder = undefined;
    this.causes++;
  }

  seenBy(page: Page): Holder {
    if (!this.holder || this.blind) return "nobody";
    if (!this.live) return "idle";
    return this.holder.device === page.device && !this.holder.visible ? "hidden" : "live";
  }

  /** Lets time pass without the player. Programs go on making calls. */
  run(ms: number, failing: boolean): void {
    for (const end = this.now + ms; this.now < end; this.now += 250) {
      for (const page of this.pages.filter((p) => (p.claim.due ?? Infinity) <= this.now)) {
        const seen = failing && this.random(4) === 0 ? "unknown" : this.seenBy(page);
        if (!page.claim.checked(this.now, seen, page)) continue;
        const followsPlayer = page.hadSeat && page.visible && this.seenBy(page) === "hidden";
        if (this.holder && this.live && !followsPlayer) throw new Error("a live seat in use was taken unasked");
        this.takeovers++;
        this.take(page);
      }
      if (this.random(8) === 0) this.pages[this.random(this.pages.length)]!.claim.needed(this.now);
    }
  }
}

test("pages settle, leave live seats alone, and resume when the player returns", () => {
  for (let seed = 1; seed <= 300; seed++) {
    let state = seed;
    const w = new World((n) => Math.floor(((state = (state * 48271) % 2147483647) / 2147483647) * n));
    for (let at = 0; at < 2 + (seed % 2); at++) w.open(at);
    for (let step = 0; step < 40; step++) {
      const at = w.random(w.pages.length);
      const page = w.pages[at]!;
      [
        () => w.show(page),
        () => (page.visible = false),
        () => page.visible && (page.claim.touched(w.now), w.causes++),
        () => page.visible && page !== w.holder && w.take(page), // "Play here"
        () => (page.needsSession = !page.needsSession),
        () => (w.live = !w.live),
        () => w.close(at),
        () => w.login(),
      ][w.random(8)]!();
      w.run(w.random(3000), true);
      expect(w.takeovers, `seed ${seed}`).toBeLessThanOrEqual(w.causes);
    }

    w.live = false;
    for (const page of w.pages) page.visible = page.needsSession = true;
    w.takeovers = 0;
    w.run(120_000, false);
    expect(w.takeovers, `seed ${seed}: takeovers without the player`).toBeLessThanOrEqual(w.pages.length + 1);

    const page = w.pages[w.random(w.pages.length)]!;
    const others = w.pages.filter((p) => p !== page);
    for (const other of others) other.visible = false;
    w.show(page);
    w.run(5000, false);
    expect(w.holder, `seed ${seed}: the holder after a return`).toBe(page);

    w.run(10_000, false);
    w.live = true;
    page.claim.touched(w.now);
    w.login();
    w.run(2000, false);
    expect(w.holder, `seed ${seed}: the holder after a login`).toBe(page);

    w.live = false;
    w.blind = true;
    w.takeovers = 0;
    for (const p of w.pages) p.claim.touched(w.now);
    w.run(120_000, false);
    expect(w.takeovers, `seed ${seed}: takeovers without presence`).toBeLessThanOrEqual(2 * w.pages.length);
  }
});
