import type { Client } from "../../net/client";
import { Challenge_State } from "../../proto/matches";
import { listOf } from "../matches/list.svelte";
import { explain } from "../texts";
import * as calls from "../texts/calls";
import { toast } from "../toasts.svelte";
import { awaits } from "./describe";
import { t } from "./words";

/** The rematch of a finished match that is waiting: "offered" by another player, or "accepted" by this one. */
export function rematchOf(client: Client, match: bigint): "offered" | "accepted" | undefined {
  const challenge = listOf(client).reply?.challenges.find((c) => c.rematch === match);
  return challenge && (awaits(challenge, client.state.player?.id) ? "offered" : "accepted");
}

/** Sends or accepts the rematch of a finished match; false = it was rejected, and the player knows why. */
export async function askRematch(client: Client, match: bigint): Promise<boolean> {
  try {
    const { state } = await client.challengeRematch(match);
    if (state === Challenge_State.WAITING) toast(t("rematchSent"));
    return true;
  } catch (err) {
    toast(explain(err, calls.rematch), { ms: 10_000 });
    return false;
  } finally {
    void listOf(client).refresh();
  }
}
