import { create } from "@bufbuild/protobuf";
import type { Client, ClientState } from "../net/client";
import { Hint_Reason, HintSchema } from "../proto/hints";
import { ChallengeSchema, MatchListReplySchema } from "../proto/matches";
import { TalkReplySchema } from "../proto/people";
import { Code } from "../proto/wire";

/** A client without a cluster: its state is what it is told to be, and it writes down what it was asked for. */
export interface Fake extends Client {
  asked: unknown[];
  answers: Code; // what each call returns
  set(change: (state: ClientState) => ClientState): void;
}

export function fake(state: ClientState, matches = create(MatchListReplySchema)): Fake {
  const readers = new Set<(state: ClientState) => void>();
  const asked: unknown[] = [];
  const does =
    (name: string) =>
    async (...given: unknown[]) => {
      asked.push([name, ...given]);
      return client.answers as never;
    };
  const challenges =
    (name: string) =>
    async (...given: unknown[]) => {
      asked.push([name, ...given]);
      return matches.challenges[0] ?? create(ChallengeSchema);
    };
  const client: Fake = {
    asked,
    answers: Code.OK,
    set(change) {
      state = change(state);
      for (const read of readers) read(state);
    },
    get state() {
      return state;
    },
    subscribe(run) {
      readers.add(run);
      run(state);
      return () => readers.delete(run);
    },
    guest: does("guest"),
    resume: does("resume"),
    enter: does("enter"),
    mine: async (what, request) => {
      asked.push([what, request]);
      const codes = ["WFI7-N6V7-54TX", "GLMM-ODFR-MRNM", "TEFB-H3UO-IICN", "SG33-MBL7-BKKI", "JCS6-IYVH-OND6", "FEXC-Q2BD-SKSZ", "GS7L-WFF2-4XYL", "HXN2-YJV6-GVKJ"];
      const devices = [{ id: "9", name: "Firefox, Linux", sinceUnix: "1797965024", here: true }, { id: "7", name: "Safari, iPhone", sinceUnix: "1797365024", here: false }];
      return (what === "codes" ? { codes } : { name: "Li Wei", createdUnix: "1797365024", codes: 3, devices }) as never;
    },
    logout: does("logout"),
    takeOver: () => void asked.push(["takeOver"]),
    now: () => void asked.push(["now"]),
    watchQueues: () => () => {},
    join: does("join"),
    cancel: does("cancel"),
    matches: async () => matches,
    finishedMatches: async () => [],
    finishedMatch: async () => undefined,
    joinMatch: does("joinMatch"),
    cancelMatch: does("cancelMatch"),
    dismissChallenge: does("dismissChallenge"),
    sendChallenge: challenges("sendChallenge"),
    challengeRematch: challenges("challengeRematch"),
    challenge: challenges("challenge"),
    talkInMatch: async (match, talk) => {
      asked.push(["talkInMatch", match, talk]);
      return create(TalkReplySchema);
    },
    dismissMatch: does("dismissMatch"),
    openMatch: does("openMatch"),
    closeMatch: () => {},
    answer: does("answer"),
    place: does("place"),
    play: does("play"),
    app: does("app"),
    hint: async () =>
      create(HintSchema, { move: { answer: { case: "discard", value: 14 } }, why: Hint_Reason.READY, waits: [9, 12, 15, 17], tiles: 7 }),
    autoPlay: does("autoPlay"),
    ready: does("ready"),
    act: does("act"),
    leave: does("leave"),
    resign: does("resign"),
    room: does("room"),
    ask: async (method, _, about, reply) => {
      asked.push([method, about]);
      return create(reply);
    },
    listen: () => () => {},
    signal: () => false,
    clearSignals: () => false,
    listenToSignals: () => () => {},
    report: does("report"),
    profile: does("profile"),
    hands: async () => [],
    board: does("board"),
    verify: async () => (state.table?.results ?? []).map(({ hand }) => ({ hand, committed: true, mixed: true, tiles: true, whole: true })),
    dismiss: () => {},
    dismissRoundResult: () => client.set((s) => ({ ...s, roundResult: undefined })),
    close: () => {},
  };
  return client;
}
