<!-- The seats and the view of a JSON game, for players, spectators and replays. -->
<script lang="ts">
  import type { Snippet } from "svelte";
  import type { TableState } from "../../model/state";
  import Plate from "../table/Plate.svelte";
  import type { Sitter } from "../table/seat";
  import { shape } from "../table/shape.svelte";
  import Value from "./Value.svelte";
  import { t } from "./words";

  let { table, people, children }: { table: TableState; people: readonly Sitter[]; children?: Snippet } = $props();
</script>

<div class="scene">
  <ol aria-label={t("players")}>
    {#each people as sitter (sitter.seat)}
      <li>
        <Plate sitter={table.seats[sitter.seat]?.resigned ? { ...sitter, state: t("resigned") } : sitter} small={shape() !== "wide"} turn={table.turn?.seats.includes(sitter.seat)} />
      </li>
    {/each}
  </ol>
  {#if table.view !== undefined}<section class="card" aria-label={t("view")} data-view><Value value={table.view} /></section>{/if}
  {@render children?.()}
</div>

<style>
  .scene {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--s4);
    max-width: 880px;
    margin: 0 auto;
    padding: var(--s4);
  }
  ol {
    display: flex;
    flex-wrap: wrap;
    gap: var(--s4) var(--s2);
    margin: 0;
    padding: 0;
    list-style: none;
  }
  li {
    min-width: 112px;
  }
  section {
    color: var(--text);
  }
</style>
