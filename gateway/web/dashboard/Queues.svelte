<!-- Who waits for what. -->
<script lang="ts">
  import type { Live } from "./live.svelte";
  import Sheet from "./Sheet.svelte";
  import type { View } from "./types";
  import { named, t } from "./words";

  let { live, view, fits, few }: { live: Live; view: View; fits: (...texts: string[]) => boolean; few: boolean } = $props();

  const busy = $derived(
    view.queues.filter((q) => fits(q.queue, q.mode, named(q.mode)) && (!few || q.waiting + q.playing > 0)).sort((a, b) => b.waiting - a.waiting || b.playing - a.playing),
  );
</script>

<Sheet
  {live}
  title={t("queues")}
  file="queues"
  head={few ? [t("queue"), t("waiting"), t("playing")] : [t("queue"), t("waiting"), t("playing"), t("wait")]}
  empty={view.queues.length === 0 ? t("noQueues") : busy.length > 0 ? "" : few && !view.queues.some((q) => q.waiting + q.playing > 0) ? t("nobodyWaits") : t("nothingFits")}
>
  {#each few ? busy.slice(0, 8) : busy as q (`${q.queue} ${q.mode} ${q.stake} ${q.waiting}`)}
    <tr>
      <td>{named(q.queue)} · {named(q.mode)}{q.stake > 1 ? ` · ×${q.stake}` : ""}{#if q.correspondence}&nbsp;<span class="tag">{t("matches")}</span>{/if}</td>
      <td><b>{q.waiting}</b></td>
      <td>{q.playing}</td>
      {#if !few}<td>{q.wait_ms ? `${Math.ceil(q.wait_ms / 1000)} s` : "–"}</td>{/if}
    </tr>
  {/each}
</Sheet>
