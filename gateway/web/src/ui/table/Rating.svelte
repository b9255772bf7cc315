<!-- What a finished round did to the player's rating in this game. A round ends only after all its hands are in the database. -->
<script lang="ts">
  import { untrack } from "svelte";
  import type { TableState } from "../../model/state";
  import type { Client } from "../../net/client";
  import type { Match } from "../../proto/matches";
  import { ListReplySchema, ListRequestSchema } from "../../proto/wire";
  import { isFinished } from "../matches/describe";
  import { listOf } from "../matches/list.svelte";
  import { t as matches } from "../matches/words";
  import { ratings } from "../profile/ratings";
  import { t as profile } from "../profile/words";
  import { count } from "../texts";
  import { whyUnrated } from "./result";
  import { t } from "./words";

  let { client, table }: { client: Client; table: TableState } = $props();

  const { ratingBefore = 0, ratingAfter } = untrack(() => (table.match ? undefined : table.seatResults?.[table.seat])) ?? {}; // an older table reports none
  let changed = $state(ratingAfter !== undefined);
  async function result(): Promise<string> {
    if (table.untimed || table.unrated || table.chairs || table.aborted) return whyUnrated(table);
    if (ratingAfter !== undefined) return t("ratingChange", { rating: ratingAfter, change: count(ratingAfter - ratingBefore, true) });
    const [rated, [last], { queues, correspondence }] = await Promise.all([ratings(client), client.hands(1), client.ask("queue.list", ListRequestSchema, {}, ListReplySchema)]);
    if (last?.table !== table.id) return "";
    if (![...queues, ...correspondence].some((q) => q.name === last.queue)) return t("unrated"); // a private table
    const before = table.seats[table.seat]!.rating; // as the player queued; 0 = unknown
    const mode = String((!table.json && table.rules.mode) || table.game);
    const rating = Number(rated.find((r) => r.mode === mode)?.rating ?? 0);
    if (rating === 0) return t("unrated"); // such as a round against bots only
    changed = true;
    if (last.ratingChange !== undefined) return t("ratingChange", { rating, change: count(last.ratingChange, true) });
    return before > 0 ? t("ratingChange", { rating, change: count(rating - before, true) }) : t("ratingNow", { rating });
  }
  const coming = untrack(() => (table.match ? undefined : result()));

  // A result that the player has seen is not in the list.
  const listed = $derived(listOf(client).find(table.match));
  const unlisted = $derived(table.released && !listed ? table.match : undefined);
  let stored = $state.raw<Match>();
  $effect(() => {
    if (unlisted) client.finishedMatch(unlisted).then((match) => (stored = match), () => undefined); // the line then stays empty
  });

  /** A match may have ended several games ago, so only its own change is shown. */
  const ofMatch = $derived.by(() => {
    const match = listed ?? stored;
    if (match?.ratingChange !== undefined) return matches("ratingChange", { change: count(match.ratingChange, true) });
    if (table.unrated || table.aborted || match?.rated === false) return whyUnrated(table);
    return match && !isFinished(match) ? t("ratingPending") : "";
  });
</script>

<p data-rating>{#if coming}{#await coming}{t("ratingPending")}{:then text}{text}{:catch}{/await}{:else}{ofMatch}{/if}</p>
{#if changed || (listed ?? stored)?.ratingChange !== undefined}<p class="note">{profile("ratingSays")} {t("ratingSays")}</p>{/if}

<style>
  p {
    margin-bottom: 10px;
    font-size: var(--fs-l);
    font-weight: 700;
  }
  .note {
    color: var(--text-2);
    font-size: var(--fs-s);
    font-weight: 400;
  }
</style>
