// What a code means for one kind of call, where the code's own text is too general: explain(err, calls.rematch).
import { Code } from "../../../proto/wire";
import { gameSettings, t as common, texts, type Call } from "..";
import { en } from "./en";
import { zh } from "./zh";

const t = texts(en, zh);
const text = (key: keyof typeof en) => (): string => t(key);

// Only the detail says which limit of challenges applies, and its number.
const limits = [
  [/(\d+) challenges from you or your address already wait/, "invitationsWait"],
  [/(\d+) challenges from you or your address without a match/, "invitationsUnplayed"],
  [/limit of (\d+) rated challenges in 7 days/, "ratedPerWeek"],
] as const;

const limit = (otherwise: keyof typeof en) => (detail: string): string => {
  for (const [pattern, key] of limits) {
    const n = pattern.exec(detail)?.[1];
    if (n) return t(key, { n: Number(n) });
  }
  return t(otherwise);
};

export const challenge: Call = {
  [Code.NOT_FOUND]: text("challengeNotFound"),
  [Code.BAD_REQUEST]: text("challengeOpponents"),
  [Code.RULES_INVALID]: text("challengeSettings"),
  [Code.CHALLENGES_FULL]: limit("challengesWait"),
  [Code.MATCHES_FULL]: text("matchesFull"),
  [Code.NO_ACCOUNT]: text("ratedAccounts"),
};

export const ratedChallenge: Call = { ...challenge, [Code.CHALLENGES_FULL]: limit("ratedLimit") };

/** An unrated challenge in a JSON game, whose author checks the settings. */
export const customChallenge: Call = { ...challenge, ...gameSettings };

export const challengeAnswer: Call = {
  [Code.RULES_INVALID]: text("acceptSettings"),
  [Code.CHALLENGES_FULL]: limit("acceptLimit"),
  [Code.MATCHES_FULL]: text("matchesFull"),
  [Code.NO_ACCOUNT]: text("ratedAccounts"),
};

export const rematch: Call = {
  ...ratedChallenge,
  [Code.NOT_FOUND]: text("rematchGone"),
  [Code.BAD_REQUEST]: text("rematchGone"),
  [Code.RULES_INVALID]: text("rematchGone"),
};

/** Only the detail says that the player has blocked the recipient. */
const toPlayer: Call = { [Code.BAD_REQUEST]: (detail) => (detail.endsWith("you have blocked this player") ? t("youBlocked") : common("BAD_REQUEST")) };

export const friendRequest: Call = { ...toPlayer, [Code.NOT_FOUND]: text("friendNotFound") };

export const chat: Call = {
  ...toPlayer,
  [Code.PROMPT_GONE]: text("chatLate"),
  // Only the detail carries the operator's limit.
  [Code.NO_ACCOUNT]: (detail) => {
    const hands = /hands required: (\d+)/.exec(detail);
    return hands ? t("chatHands", { n: Number(hands[1]) }) : t("chatAccount");
  },
};

/** Only the detail tells a move on which the game has failed from another error of the server. */
const failedMove: Call = { [Code.INTERNAL]: (detail) => (detail.endsWith("the table is unchanged") ? t("moveFailed") : common("INTERNAL")) };

/** A move that is not in the prompt's list. The server rejects it in its own words, unless the list is partial. */
export const unlistedMove: Call = { ...failedMove, [Code.NOT_OFFERED]: text("illegalMove") };

/** Any other move of a JSON game. A rejection carries the message of the game's author. */
export const gameMove: Call = { ...failedMove, [Code.NOT_OFFERED]: (message) => message || t("illegalMove") };

const loginFailed = (): string => common("loginFailed");

export const providerLogin: Call = {
  [Code.OK]: loginFailed, // the page could not read the provider's response
  [Code.BAD_REQUEST]: loginFailed,
  [Code.TOKEN_INVALID]: loginFailed,
  [Code.TOKEN_EXPIRED]: loginFailed,
  [Code.LOGIN_WRONG]: loginFailed,
  [Code.HAS_ACCOUNT]: text("linkedElsewhere"),
};
