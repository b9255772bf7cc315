<!-- A table that can be had as a file too: <Sheet title file head={[…]}>rows</Sheet> -->
<script lang="ts">
  import type { Snippet } from "svelte";
  import type { Live } from "./live.svelte";
  import Rows from "./Rows.svelte";
  import { t } from "./words";

  interface Props {
    live: Live;
    title: string;
    file: string; // the panel's name at the gateway
    head: readonly string[];
    says?: string | undefined;
    empty?: string; // instead of rows
    above?: Snippet;
    children: Snippet;
  }
  let { live, title, file, head, says, empty = "", above, children }: Props = $props();

  let failure = $state("");
  function save(name: string): void {
    failure = "";
    live.save(name).catch((err: Error) => (failure = t("notSaved", { name, why: err.message })));
  }
</script>

<section class="card" aria-label={title}>
  <header>
    <h2>{title}</h2>
    {#if says}<small>{says}</small>{/if}
    <span class="right">
      {#each ["csv", "json"] as kind (kind)}
        <button class="button small" aria-label={`${title}: ${kind.toUpperCase()}`} onclick={() => save(`${file}.${kind}`)}>{kind.toUpperCase()}</button>
      {/each}
    </span>
  </header>
  {#if failure}<p class="bad" role="alert">{failure}</p>{/if}
  {@render above?.()}
  {#if empty}
    <p class="quiet">{empty}</p>
  {:else}
    <Rows label={title} {head} {children} />
  {/if}
</section>
