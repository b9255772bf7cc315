<!-- What a finished round did to the player's rating. A round ends only after all its hands are in the database. -->
<script lang="ts">
  import { untrack } from "svelte";
  import type { TableState } from "../../model/state";
  import type { Client } from "../../net/client";
  import { ListReplySchema, ListRequestSchema } from "../../proto/wire";
  import { count } from "../texts";
  import { t } from "./words";

  let { client, table }: { client: Client; table: TableState } = $props();

  async function result(): Promise<string> {
    if (table.untimed) return t("unrated");
    const [profile, [last], { queues }] = await Promise.all([client.profile(), client.hands(1), client.ask("queue.list", ListRequestSchema, {}, ListReplySchema)]);
    if (last?.table !== table.id) return "";
    if (!queues.some((q) => q.name === last.queue)) return t("unrated"); // a private table
    const before = table.seats[table.seat]!.rating; // as the player queued; 0 = unknown
    const rating = Number(profile.rating);
    return before > 0 ? t("ratingChange", { rating, change: count(rating - before, true) }) : t("ratingNow", { rating });
  }
  const coming = untrack(result);
</script>

<p data-rating>{#await coming}{t("ratingPending")}{:then text}{text}{:catch}{/await}</p>

<style>
  p {
    margin-bottom: 10px;
    font-size: var(--fs-l);
    font-weight: 700;
  }
</style>
