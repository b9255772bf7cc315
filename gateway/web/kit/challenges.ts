// Challenges to correspondence matches as plain objects.

import { Refused } from "../src/engine/outcome";
import type { ChallengeRef, ChallengeWish, MatchWish } from "../src/net/client";
import { Challenge_State, type Challenge as WireChallenge } from "../src/proto/matches";
import { ChallengeChanged_Kind, Code, type ChallengeChanged } from "../src/proto/wire";
import { idOf } from "./errors";
import { playOf, settingsOf, type RoomSettings } from "./room";

/** Give either `settings` or `queue`, and at least one opponent. */
export interface ChallengeRequest {
  /** Opponents by id. */
  players?: (bigint | string)[];
  /** Opponents by the name of their account. */
  names?: string[];
  /** The number of further opponents, who accept with the link. */
  linkSeats?: number;
  /** The game, its rules and times, as in a private room. */
  settings?: RoomSettings;
  /** A correspondence queue from which to take them. */
  queue?: string | (MatchWish & Pick<RoomSettings, "watchDelayS">);
  /** Needs accounts, and a queue with `ratedChallenges`. */
  rated?: boolean;
}

export interface Challenge {
  id: bigint;
  /** "ended": declined, withdrawn or expired. */
  state: "waiting" | "started" | "ended";
  /** The challenger's comes first. `player` is 0 for a seat that the link has yet to fill, and `rating` is 0 if it is unknown. */
  seats: { player: bigint; name: string; accepted: boolean; rating: number }[];
  title: string;
  settings: RoomSettings;
  queue?: string;
  rated: boolean;
  /** The secret with which a player takes a free seat. Only the challenger gets it. */
  link?: string;
  /** Unix time in milliseconds. */
  expiresAt: number;
  /** The id of the match that it repeats. */
  rematch?: bigint;
  /** The id of the match that it has started, once that is known. */
  match?: bigint;
  /** How it has ended. */
  outcome?: "declined" | "withdrawn" | "expired";
  /** The player that has declined or withdrawn it, unless an operator has. */
  endedBy?: bigint;
}

export interface ChallengeNotice {
  kind: "received" | "accepted" | "declined" | "withdrawn" | "expired";
  id: bigint;
  /** Absent with "expired". */
  by?: { player: bigint; name: string };
  /** The game's name for players. */
  title: string;
}

const KEYS: readonly string[] = ["players", "names", "linkSeats", "settings", "queue", "rated"] satisfies (keyof ChallengeRequest)[];

export function wishOf(request: ChallengeRequest): ChallengeWish {
  const unknown = Object.keys(request).find((key) => !KEYS.includes(key));
  if (unknown) throw new Refused(Code.NOT_SENT, `"${unknown}" is not part of a challenge, which has ${KEYS.join(", ")}`);
  const { players, names, linkSeats, settings, queue, rated } = request;
  if (!settings === !queue) throw new Refused(Code.NOT_SENT, "a challenge needs either settings or a queue");
  const wish = typeof queue === "string" ? { queue, watchDelayS: undefined } : queue;
  const fromQueue = { ...wish, watchS: wish?.watchDelayS };
  return { players: players?.map((id) => idOf("player", id)), names, linkSeats, rated, play: settings ? playOf(settings) : fromQueue };
}

export const refOf = (which: bigint | string | { link: string }): ChallengeRef => (typeof which === "object" ? { link: which.link } : { id: idOf("challenge", which) });

const states: Partial<Record<Challenge_State, Challenge["state"]>> = { [Challenge_State.WAITING]: "waiting", [Challenge_State.STARTED]: "started" };

const outcomes: Partial<Record<ChallengeChanged_Kind, Challenge["outcome"]>> = {
  [ChallengeChanged_Kind.DECLINED]: "declined", [ChallengeChanged_Kind.WITHDRAWN]: "withdrawn", [ChallengeChanged_Kind.EXPIRED]: "expired",
};

export function challengeOf({ id, state, seats, play, rated, link, expiresUnixMs, rematch, match, outcome, endedBy }: WireChallenge): Challenge {
  return {
    id, state: states[state] ?? "ended", seats: seats.map(({ player, name, accepted, rating }) => ({ player, name, accepted, rating: Number(rating) })),
    title: play?.title || play?.game || "", settings: play ? settingsOf(play) : { game: "" }, queue: play?.queue || undefined, rated,
    link: link || undefined, expiresAt: Number(expiresUnixMs), rematch: rematch || undefined, match: match || undefined,
    outcome: outcomes[outcome], endedBy: endedBy || undefined,
  };
}

const kinds: Partial<Record<ChallengeChanged_Kind, ChallengeNotice["kind"]>> = {
  [ChallengeChanged_Kind.RECEIVED]: "received", [ChallengeChanged_Kind.ACCEPTED]: "accepted", ...outcomes,
};

/** Returns undefined for a kind of notice that this version does not know. */
export function challengeNoticeOf({ kind, id, by, title }: ChallengeChanged): ChallengeNotice | undefined {
  return kinds[kind] && { kind: kinds[kind], id, by: by && { player: by.player, name: by.name }, title };
}
