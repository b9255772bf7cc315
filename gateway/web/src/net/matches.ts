// The calls about correspondence matches, and the search for the table of the one that is open.

import type { DescMessage, MessageInitShape, MessageShape } from "@bufbuild/protobuf";
import { Refused } from "../engine/outcome";
import {
  ChallengeReplySchema, ChallengeRequestSchema, ChallengeSendRequestSchema, Match_State, MatchRematchRequestSchema, MatchTalkRequestSchema,
  MatchCancelReplySchema, MatchCancelRequestSchema, MatchJoinReplySchema, MatchJoinRequestSchema, MatchListReplySchema, MatchListRequestSchema,
  MatchResultReplySchema, MatchResultRequestSchema, MatchSeenReplySchema, MatchSeenRequestSchema, type Challenge, type Match, type MatchListReply,
} from "../proto/matches";
import { TalkReplySchema, type TalkReply } from "../proto/pkg/wire/wirepb/chat_pb";
import { Code, type TableView } from "../proto/wire";
import type { ChallengeAsk, ChallengeRef, ChallengeWish, MatchTalk, MatchWish } from "./client";

/** Sends an idempotent call until its answer is definite, and throws a rejection. */
type Repeat = <Q extends DescMessage, R extends DescMessage>(
  method: string, request: Q, about: MessageInitShape<Q>, reply: R, signal?: AbortSignal,
) => Promise<MessageShape<R>>;

/** An idempotency key, which is never 0. */
const newKey = (): bigint => crypto.getRandomValues(new BigUint64Array(1))[0]! | 1n;

export class Matches {
  private readonly dismissed = new Set<bigint>(); // matches that the player has left, and for which match.seen has not returned yet

  constructor(private readonly repeat: Repeat) {}

  async list(): Promise<MatchListReply> {
    const dismissed = new Set(this.dismissed);
    const reply = await this.repeat("match.list", MatchListRequestSchema, {}, MatchListReplySchema);
    return { ...reply, matches: reply.matches.filter((m) => !dismissed.has(m.id) && !this.dismissed.has(m.id)) };
  }

  async finished(before: bigint): Promise<Match[]> {
    const { matches } = await this.repeat("match.list", MatchListRequestSchema, { finished: true, before }, MatchListReplySchema);
    return matches;
  }

  async summary(id: bigint): Promise<Match | undefined> {
    return (await this.repeat("match.result", MatchResultRequestSchema, { id }, MatchResultReplySchema)).match;
  }

  /** Every retry has the same key, so a lost reply cannot lead to a second ticket. */
  async join({ queue, mode, hands }: MatchWish, signal?: AbortSignal): Promise<bigint> {
    const { ticket } = await this.repeat("match.join", MatchJoinRequestSchema, { key: newKey(), queue, mode, hands }, MatchJoinReplySchema, signal);
    if (!signal?.aborted) return ticket;
    await this.cancel(ticket);
    throw new Refused(Code.NO_TICKET, "match.join: canceled");
  }

  async cancel(ticket: bigint): Promise<void> {
    await this.repeat("match.cancel", MatchCancelRequestSchema, { ticket }, MatchCancelReplySchema);
  }

  sendChallenge(wish: ChallengeWish): Promise<Challenge> {
    return this.challengeCall("challenge.send", ChallengeSendRequestSchema, { ...wish, key: newKey() });
  }

  challengeRematch(id: bigint): Promise<Challenge> {
    return this.challengeCall("match.rematch", MatchRematchRequestSchema, { id, key: newKey() });
  }

  challenge(what: ChallengeAsk, which: ChallengeRef): Promise<Challenge> {
    return this.challengeCall(`challenge.${what}`, ChallengeRequestSchema, which);
  }

  async dismissChallenge(id: bigint): Promise<void> {
    await this.repeat("challenge.dismiss", ChallengeRequestSchema, { id }, ChallengeReplySchema);
  }

  private async challengeCall<Q extends DescMessage>(method: string, request: Q, about: MessageInitShape<Q>): Promise<Challenge> {
    const { challenge } = await this.repeat(method, request, about, ChallengeReplySchema);
    if (!challenge) throw new Refused(Code.BAD_FRAME, "the reply has no challenge");
    return challenge;
  }

  talk(id: bigint, talk: MatchTalk): Promise<TalkReply> {
    const posts = !!(talk.text || talk.emote);
    return this.repeat("match.talk", MatchTalkRequestSchema, { id, talk: { ...talk, key: talk.key || (posts ? newKey() : 0n) } }, TalkReplySchema);
  }

  /** Hides a result at once, and marks it as seen when `left` resolves to OK. */
  async dismiss(id: bigint, left = Promise.resolve(Code.OK)): Promise<void> {
    this.dismissed.add(id);
    try {
      if ((await left) === Code.OK) await this.repeat("match.seen", MatchSeenRequestSchema, { id }, MatchSeenReplySchema);
    } finally {
      this.dismissed.delete(id);
    }
  }

  /** Returns the table of an open match, 0 if it has none at the moment, or the final view of a finished match. */
  async locate(id: bigint): Promise<bigint | TableView> {
    const match = (await this.list()).matches.find((m) => m.id === id);
    if (match && match.state !== Match_State.FINISHED) return match.table;
    const { view } = await this.repeat("match.result", MatchResultRequestSchema, { id }, MatchResultReplySchema);
    if (!view?.opened) throw new Refused(Code.BAD_FRAME, "the result has no view");
    return { ...view, opened: { ...view.opened, match: id }, game: view.game.length > 0 ? view.game : view.finalView, roundEnded: true, released: true };
  }
}

const longestPause = 5000;

/** The match that the client shows. Its table can change, because a restore continues it at a new one. */
export class OpenMatch {
  /** The table to attach to; 0 = none, undefined = the live table stays until the match is found. */
  table: bigint | undefined;
  /** Resolves once the match is shown, or with the reason why it will not be. */
  readonly opened: Promise<Code>;
  settled = false;
  private resolve!: (code: Code) => void;
  private searches = 0;
  private misses = 0; // searches since the match was last shown
  private timer: ReturnType<typeof setTimeout> | undefined;

  constructor(
    readonly id: bigint,
    /** The live table that the player had when opening the match; 0 = none. */
    readonly bound: bigint,
    private readonly on: { locate(): Promise<bigint | TableView>; found(at: bigint | TableView): void; failed(err: unknown): void },
  ) {
    this.opened = new Promise((done) => (this.resolve = done));
  }

  /** Looks for the match, after a pause that grows while the searches lead nowhere. */
  search(): void {
    const search = this.stop();
    const run = (): Promise<void> =>
      this.on.locate().then((at) => {
        if (search !== this.searches) return;
        if (at === 0n) this.search();
        else this.on.found(at);
      }).catch((err: unknown) => {
        if (search === this.searches) this.on.failed(err);
      });
    if (this.misses++ === 0) void run();
    else this.timer = setTimeout(run, Math.min(100 * 2 ** this.misses, longestPause));
  }

  /** Ends the search, and resolves `opened` unless it has been resolved. */
  settle(code: Code): void {
    this.stop();
    this.misses = 0;
    this.settled = true;
    this.resolve(code);
  }

  private stop(): number {
    clearTimeout(this.timer);
    return ++this.searches;
  }
}
