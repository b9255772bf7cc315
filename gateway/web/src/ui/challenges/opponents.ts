// The opponents that a challenge's form has chosen. Pure.
import type { ChallengeWish } from "../../net/client";

export interface Opponent {
  who: string; // "link", "name", or a player's id
  name: string; // with "name": of an account
}

export const byLink = (): Opponent => ({ who: "link", name: "" });

export function invited(opponents: readonly Opponent[]): Pick<ChallengeWish, "players" | "names" | "linkSeats"> {
  return {
    players: opponents.filter(({ who }) => who !== "link" && who !== "name").map(({ who }) => BigInt(who)),
    names: opponents.filter(({ who }) => who === "name").map(({ name }) => name.trim()),
    linkSeats: opponents.filter(({ who }) => who === "link").length,
  };
}
