// Tables as they really were, for tests and pages that show them without a server:
//
//	const client = fakeClient({ table: moment("claim peng") })
//	mount(Table, { target, props: { client } })
//
// They come from recorded rounds, so they are what a player can meet; `moments` lists the names.

import { fromBinary } from "@bufbuild/protobuf";
import { BinaryReader } from "@bufbuild/protobuf/wire";
import type { TableState } from "../src/model/state";
import { paused, sitDown, take } from "../src/model/table";
import type { Client, ClientState } from "../src/net/client";
import { Meld_Type, Prompt_Kind, View_Phase, Win_How } from "../src/proto/mahjong";
import { Code, PushSchema, type Push } from "../src/proto/wire";
import rounds from "./data/rounds.json";

let read: Map<string, Push[]> | undefined;

/** The events that the first seat was told in each recorded round. */
export function recorded(): Map<string, Push[]> {
  return read ??= new Map(Object.entries(rounds).map(([name, text]) => {
    const r = new BinaryReader(Uint8Array.from(atob(text), (c) => c.charCodeAt(0)));
    const pushes: Push[] = [];
    while (r.pos < r.len) pushes.push(fromBinary(PushSchema, r.bytes()));
    return [name, pushes];
  }));
}

type Search = (t: TableState) => boolean;

const asked = (t: TableState, kind: Prompt_Kind) => (t.question?.mahjong?.kind === kind ? t.question.mahjong : undefined);
const last = (t: TableState) => t.log.at(-1)?.what;

const searches = {
  "waiting for the deal": (t) => t.hand === 0 && t.committed !== undefined && t.seats[2]?.here === true,
  swap: (t) => asked(t, Prompt_Kind.SWAP) !== undefined,
  "swap answered": (t) => t.mahjong?.phase === View_Phase.SWAP && t.mahjong.given.length === 3,
  void: (t) => asked(t, Prompt_Kind.VOID) !== undefined,
  "own turn": (t) => asked(t, Prompt_Kind.TURN) !== undefined && t.mahjong!.drawn !== undefined && t.mahjong!.seats[0]!.river.length > 5,
  "own turn hu": (t) => asked(t, Prompt_Kind.TURN)?.hu === true,
  "own turn gang": (t) => (asked(t, Prompt_Kind.TURN)?.anGang.length ?? 0) + (asked(t, Prompt_Kind.TURN)?.buGang.length ?? 0) > 0,
  "claim peng": (t) => asked(t, Prompt_Kind.CLAIM)?.peng === true && !asked(t, Prompt_Kind.CLAIM)!.gang,
  "claim gang": (t) => asked(t, Prompt_Kind.CLAIM)?.gang === true,
  "claim hu": (t) => asked(t, Prompt_Kind.CLAIM)?.hu === true,
  "others think": (t) => t.mahjong?.phase === View_Phase.TURN && t.turn !== undefined && !t.question && t.mahjong.seats[1]!.river.length > 8,
  "after a gang": (t) => last(t)?.kind === "gang",
  "after a peng": (t) => last(t)?.kind === "peng",
  "won by a discard": (t) => won(t, Win_How.DIANPAO),
  "won by self-draw": (t) => won(t, Win_How.ZIMO),
  "own win": (t) => !t.between && (t.mahjong?.seats[0]!.wins.length ?? 0) > 0,
  "hidden an-gang": (t) => t.mahjong?.seats.some((s) => s.melds.some((m) => m.type === Meld_Type.AN_GANG && m.kind === undefined)) === true,
  "short wall": (t) => !t.between && t.mahjong !== undefined && t.mahjong.wall < 5,
  "somebody away": (t) => t.seats.some((s) => !s.here) && t.mahjong !== undefined && !t.between,
  "somebody in auto-play": (t) => t.seats.some((s) => s.autoPlay) && t.mahjong !== undefined && !t.between,
  settlement: (t) => t.between && t.results.length === 1 && !t.ended,
  "result saved": (t) => t.between && t.results.length === 1 && t.results[0]!.settled && !t.ended,
  "ready for the next hand": (t) => t.between && t.hand === 1 && t.seats[0]!.ready,
  "second hand": (t) => t.hand === 2 && t.mahjong?.phase === View_Phase.TURN,
  "round over": (t) => t.ended,
  released: (t) => t.released,
  gomoku: (t) => t.gomoku !== undefined && t.gomoku.stones.length > 9,
  "gomoku over": (t) => t.gomoku?.over !== undefined,
} satisfies Record<string, Search>;

function won(t: TableState, how: Win_How): boolean {
  const what = last(t);
  return what?.kind === "won" && what.win.how === how;
}

export type Moment = keyof typeof searches;
export const moments = Object.keys(searches) as Moment[];

/**
 * The first state like this in the recorded rounds, with its times moved to now; from another round if one is
 * named ("xuezhan-1", "xueliu-5", "shown-7", …: see test/data/rounds.json).
 */
export function moment(name: Moment, round?: string): TableState {
  const search: Search = searches[name];
  for (const [from, pushes] of recorded()) {
    if (round !== undefined && round !== from) continue;
    const shift = (until: Push) => Date.now() - Number(until.timeMs);
    let t = sitDown(pushes[0]!.table, 0);
    for (const [i, p] of pushes.entries()) {
      t = take(t, p, { at: Number(p.timeMs), late: false });
      if (!search(t)) continue;
      // The same once more, by the clock of now.
      t = sitDown(p.table, 0);
      for (const q of pushes.slice(0, i + 1)) t = take(t, q, { at: Number(q.timeMs) + shift(p), late: false });
      return t;
    }
  }
  throw new Error(`no recorded round has the moment "${name}"`);
}

/** A table that nobody runs at the moment. */
export function unattended(t: TableState): TableState {
  return paused(t, { waiting: true });
}

export interface FakeClient extends Client {
  calls: [string, ...unknown[]][]; // what was asked of it, in order
  show(change: Partial<ClientState>): void;
}

/** A client without a server: it shows what it is told to, and every call succeeds and is written down. */
export function fakeClient(state: Partial<ClientState> = {}): FakeClient {
  const runs = new Set<(s: ClientState) => void>();
  const calls: FakeClient["calls"] = [];
  let now: ClientState = {
    connection: { stage: "online", since: Date.now(), tries: 0, nextTry: 0, code: Code.OK, ping: 40 },
    player: { id: 11n, name: "Li Wei" }, queues: [], bound: state.table?.id ?? 0n, notices: [], ...state,
  };
  const did = (name: string) => (...args: unknown[]) => {
    calls.push([name, ...args]);
    return Promise.resolve(Code.OK);
  };
  const nothing = () => Promise.reject(new Error("a fake client has no history"));
  return {
    calls,
    show(change) {
      now = { ...now, ...change };
      for (const run of runs) run(now);
    },
    get state() {
      return now;
    },
    subscribe(run) {
      runs.add(run);
      run(now);
      return () => runs.delete(run);
    },
    guest: did("guest"), enter: did("enter"), mine: nothing, resume: did("resume"), logout: did("logout"), join: did("join"), cancel: did("cancel"), answer: did("answer"),
    place: did("place"), play: async (move) => void calls.push(["play", move]), app: nothing, autoPlay: did("autoPlay"), ready: did("ready"), leave: did("leave"), resign: did("resign"), room: did("room"), ask: nothing, listen: () => () => {},
    signal: () => false, clearSignals: () => false, listenToSignals: () => () => {}, report: did("report"),
    takeOver: () => void calls.push(["takeOver"]), now: () => void calls.push(["now"]), close: () => void calls.push(["close"]),
    finishedMatches: nothing, finishedMatch: nothing,
    matches: nothing, joinMatch: nothing, cancelMatch: nothing, dismissMatch: nothing, openMatch: did("openMatch"), closeMatch: () => void calls.push(["closeMatch"]),
    sendChallenge: nothing, challengeRematch: nothing, dismissChallenge: nothing, challenge: nothing, talkInMatch: nothing, act: did("act"), dismissRoundResult() {},
    watchQueues: () => () => undefined,
    profile: nothing, hands: nothing, board: nothing, hint: () => Promise.resolve(undefined), verify: () => Promise.resolve([]),
    dismiss(id) {
      this.show({ notices: now.notices.filter((n) => n.id !== id) });
    },
  };
}
