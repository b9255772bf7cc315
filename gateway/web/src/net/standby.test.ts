import { create, toBinary } from "@bufbuild/protobuf";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { Refused } from "../engine/outcome";
import { Match_State, MatchListReplySchema } from "../proto/matches";
import { Friend_Presence, PersonReplySchema } from "../proto/people";
import { BoardReplySchema, BoardRequestSchema, Code, MatchChanged_Kind } from "../proto/wire";
import type { Standby, Told } from "./client";
import { read } from "./reads";
import { Sharing, type TabEvent, type TabMessage } from "./standby";

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

/** The tabs of one browser, and the cluster as they read it over HTTP. */
class Browser {
  pages: Page[] = [];
  presence: Friend_Presence | Code[] | undefined = Friend_Presence.AWAY; // or the code of a refusal
  matches: { id: bigint; state: Match_State; yourTurn?: boolean }[] = [];

  read = async (path: string): Promise<Uint8Array> => {
    if (path === "me/matches") return toBinary(MatchListReplySchema, create(MatchListReplySchema, { matches: this.matches }));
    if (Array.isArray(this.presence)) throw new Refused(this.presence[0]!);
    return toBinary(PersonReplySchema, create(PersonReplySchema, this.presence === undefined ? {} : { friend: { presence: this.presence } }));
  };

  async open(as: Partial<Page> = {}): Promise<Page> {
    const page = Object.assign(new Page(this), as);
    this.pages.push(page);
    void page.sharing.begin(7n, true);
    await vi.advanceTimersByTimeAsync(200);
    return page;
  }
}

class Page {
  visible = true;
  needsSession = true;
  inherits = false;
  stake: "idle" | "live" | "unknown" = "idle";
  bequeathed = false;
  starts = 0;
  identified = 0;
  standby: Standby | undefined;
  told: Told[] = [];
  event!: (event: TabEvent) => void;
  message!: (message: TabMessage) => void;
  readonly sharing: Sharing;

  constructor(browser: Browser) {
    this.sharing = new Sharing({
      visible: () => this.visible, needsSession: () => this.needsSession, inherits: () => this.inherits, bequeath: () => (this.bequeathed = true),
      listen: (event, message) => (Object.assign(this, { event, message }), () => {}),
      post: (message) => browser.pages.forEach((p) => p !== this && setTimeout(() => p.message(message), 1)),
    }, browser, {
      stake: () => this.stake, show: (standby) => (this.standby = standby), tell: (told) => this.told.push(told), identify: () => this.identified++,
      start: () => {
        this.starts++;
        this.standby = undefined;
        this.sharing.took(7n);
      },
    });
  }
}

test.each([
  [Friend_Presence.AWAY, undefined], [Friend_Presence.ONLINE, undefined], [Friend_Presence.WAITING, "playing"], [Friend_Presence.PLAYING, "playing"],
  [[Code.UNAVAILABLE], "unknown"], [[Code.UNKNOWN_METHOD], undefined],
])("with the presence %s, a new page stands by because of: %s", async (presence, reason) => {
  const page = await Object.assign(new Browser(), { presence }).open();
  expect([page.standby?.reason, page.starts]).toEqual([reason, reason ? 0 : 1]);
});

test("a tab's room counts, which the cluster does not report", async () => {
  const browser = new Browser();
  await browser.open({ stake: "live" });
  const second = await browser.open();
  await vi.advanceTimersByTimeAsync(60_000);
  expect([second.standby?.reason, second.starts]).toEqual(["playing", 0]);
});

test.each(["closes", "crashes"])("a page resumes when the other tab %s", async (how) => {
  const browser = new Browser();
  const first = await browser.open({ stake: "live" });
  const second = await browser.open({ visible: false });
  await vi.advanceTimersByTimeAsync(10_000);
  if (how === "closes") first.event("closing");
  browser.pages.shift();
  await vi.advanceTimersByTimeAsync(how === "closes" ? 4200 : 8000);
  expect(second.starts).toBe(1);
});

test.each([[true, 1], [false, 2]])("the player returns to a table while the tab with its seat is in view (%s)", async (visible, starts) => {
  const browser = new Browser();
  const [first, second] = [await browser.open({ stake: "live" }), await browser.open({ stake: "live", visible })];
  second.sharing.took(7n);
  first.sharing.superseded("live", false);
  first.event("shown");
  await vi.advanceTimersByTimeAsync(10_000);
  expect(first.starts).toBe(starts);
});

test("a reload keeps the session, unless the page was offline", async () => {
  const browser = new Browser();
  const first = await browser.open({ stake: "unknown" });
  const second = await browser.open();
  await vi.advanceTimersByTimeAsync(10_000);
  first.event("closing");
  expect(first.bequeathed).toBe(false);
  first.stake = "live";
  first.event("closing");
  browser.pages.shift();
  browser.presence = Friend_Presence.PLAYING; // it lags
  const reloaded = await browser.open({ inherits: first.bequeathed, stake: "live" });
  await vi.advanceTimersByTimeAsync(60_000);
  expect([reloaded.starts, second.starts]).toEqual([1, 0]);
});

test.each([["idle", 1], ["live", 0]] as const)("a call on a page that only reads takes the session from a tab that is %s: %i", async (stake, starts) => {
  const browser = new Browser();
  await browser.open({ stake });
  const second = await browser.open({ needsSession: false });
  expect(second.starts).toBe(0);
  await Promise.all([second.sharing.demand(), vi.advanceTimersByTimeAsync(2000)]);
  expect(second.starts).toBe(starts);
});

test("a superseded page counts turns, and reports each change once", async () => {
  const browser = new Browser();
  browser.matches = [{ id: 1n, state: Match_State.OPEN, yourTurn: true }, { id: 2n, state: Match_State.OPEN }, { id: 3n, state: Match_State.OPEN }];
  const page = await browser.open();
  browser.presence = Friend_Presence.ONLINE;
  page.sharing.superseded("idle", false);
  await vi.advanceTimersByTimeAsync(0);
  expect([page.standby?.turns, page.told]).toEqual([1, []]);
  browser.matches[1]!.yourTurn = true;
  browser.matches[2]!.state = Match_State.FINISHED;
  browser.matches.push({ id: 4n, state: Match_State.PAUSED, yourTurn: true });
  await vi.advanceTimersByTimeAsync(60_000);
  expect([page.standby?.turns, page.starts]).toEqual([2, 1]);
  expect(page.told.map(({ value }) => value)).toMatchObject([
    { id: 2n, kind: MatchChanged_Kind.YOUR_TURN }, { id: 3n, kind: MatchChanged_Kind.FINISHED }, { id: 4n, kind: MatchChanged_Kind.STARTED },
  ]);
  page.sharing.close();
  expect(vi.getTimerCount()).toBe(0);
});

test("a login in another tab reaches a page on standby at once, and the holder when its session ends", async () => {
  const browser = new Browser();
  const [holder, waiting, other] = [await browser.open({ stake: "live" }), await browser.open(), await browser.open()];
  other.sharing.announce("login");
  await vi.advanceTimersByTimeAsync(10);
  expect([holder.identified, waiting.identified]).toEqual([0, 1]);
  holder.sharing.loggedOut();
  expect(holder.identified).toBe(1);
});

test.each([[Friend_Presence.PLAYING, 0], [Friend_Presence.AWAY, 1]])("after a login, a browser's tabs wait for the other device (presence %s)", async (presence, starts) => {
  const browser = new Browser();
  const [page, sibling] = [new Page(browser), new Page(browser)];
  browser.pages.push(page, sibling);
  page.sharing.giveWay(7n);
  await vi.advanceTimersByTimeAsync(500);
  await sibling.sharing.begin(7n, false);
  page.event("touched");
  await vi.advanceTimersByTimeAsync(4000);
  expect([page.standby?.reason, sibling.standby?.reason]).toEqual(["playing", "playing"]);
  browser.presence = presence;
  await vi.advanceTimersByTimeAsync(60_000);
  expect([page.starts, sibling.starts]).toEqual([starts, 0]);
});

test("a superseded page whose login was revoked does not resume", async () => {
  const browser = new Browser();
  const page = await browser.open({ stake: "live" });
  browser.presence = [Code.LOGGED_OUT];
  page.sharing.superseded("live", false);
  await vi.advanceTimersByTimeAsync(1500);
  expect([page.starts, page.identified]).toEqual([1, 1]);
});

test("a read puts the fields that are set into the query", async () => {
  const api = { read: vi.fn(async () => new Uint8Array()) };
  await read(api, "board.show", BoardRequestSchema, { mode: "a&b", limit: 5, from: 0 }, BoardReplySchema);
  expect(api.read).toHaveBeenCalledWith("boards?mode=a%26b&limit=5");
});

test("a page on standby follows what another device does, and takes no session by that", async () => {
  const browser = Object.assign(new Browser(), { presence: Friend_Presence.PLAYING });
  const [page, hidden] = [await browser.open(), await browser.open({ visible: false })];
  await vi.advanceTimersByTimeAsync(10_000);
  for (const [presence, reason] of [[Friend_Presence.ONLINE, "elsewhere"], [Friend_Presence.AWAY, "closed"], [Friend_Presence.WAITING, "playing"]] as const) {
    browser.presence = presence;
    await vi.advanceTimersByTimeAsync(15_000);
    expect([page.standby?.reason, page.starts, hidden.standby?.reason]).toEqual([reason, 0, "playing"]);
  }
});

test("a page on standby reads the player's profile four times a minute", async () => {
  const browser = Object.assign(new Browser(), { presence: Friend_Presence.PLAYING });
  await browser.open();
  await vi.advanceTimersByTimeAsync(20_000);
  const reads = vi.spyOn(browser, "read");
  await vi.advanceTimersByTimeAsync(60_000);
  expect(reads.mock.calls.filter(([path]) => path !== "me/matches")).toHaveLength(4);
});

test("a node that reports no presence lets a page connect, but does not say that the other device has gone", async () => {
  const page = await Object.assign(new Browser(), { presence: undefined }).open({ visible: false }); // a page that the player has seen would resume once
  page.visible = true;
  page.sharing.superseded("live", false);
  await vi.advanceTimersByTimeAsync(20_000);
  expect([page.standby?.reason, page.starts]).toEqual(["unknown", 1]);
});

test("a page on standby learns that the other tab's game is over", async () => {
  const browser = new Browser();
  const [first, second] = [await browser.open({ stake: "live" }), await browser.open()];
  await vi.advanceTimersByTimeAsync(10_000);
  first.stake = "idle";
  await vi.advanceTimersByTimeAsync(3500);
  expect([second.standby?.reason, second.starts]).toEqual(["elsewhere", 0]);
});
