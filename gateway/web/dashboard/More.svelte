<!-- The end of a paged list: its error, its empty state or the button for the next page. -->
<script lang="ts">
  import type { Paged } from "./paged.svelte";
  import { t } from "./words";

  let { list, empty }: { list: Pick<Paged<unknown>, "items" | "next" | "error" | "more">; empty: string } = $props();
</script>

{#if list.error}<p class="bad" role="alert">{list.error}</p>
{:else if !list.items}<p class="quiet">{t("loading")}</p>
{:else if list.items.length === 0}<p class="quiet">{empty}</p>{/if}
{#if list.next}<button class="button small" onclick={() => list.more()}>{t("showMore")}</button>{/if}
