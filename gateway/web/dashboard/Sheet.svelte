<!-- A table that can be had as a file too: <Sheet title file head={[…]}>rows</Sheet> -->
<script lang="ts">
  import type { Snippet } from "svelte";
  import type { Live } from "./live.svelte";
  import Rows from "./Rows.svelte";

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
</script>

<section class="card" aria-label={title}>
  <header>
    <h2>{title}</h2>
    {#if says}<small>{says}</small>{/if}
    <span class="right">
      {#each ["csv", "json"] as kind (kind)}
        <button class="button small" aria-label={`${title}: ${kind.toUpperCase()}`} onclick={() => void live.save(`${file}.${kind}`)}>{kind.toUpperCase()}</button>
      {/each}
    </span>
  </header>
  {@render above?.()}
  {#if empty}
    <p class="quiet">{empty}</p>
  {:else}
    <Rows label={title} {head} {children} />
  {/if}
</section>
