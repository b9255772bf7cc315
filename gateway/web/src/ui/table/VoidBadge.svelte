<!-- A void suit: its Chinese name, or in English its symbol as the tiles show it. Suits differ in shape, not only in color. -->
<script lang="ts">
  import { speaks } from "../settings.svelte";
  import Glyph from "../tiles/Glyph.svelte";
  import { showFaces } from "../tiles/sprite";

  let { suit, label = "" }: { suit: number; label?: string } = $props();

  void showFaces();
  const symbols = [["#wan", "5 32 50 50"], ["#cb", "-13 -13 26 26"], ["#sg", "-13 -13 26 26"]] as const;
  const [href, viewBox] = $derived(symbols[suit] ?? []);
</script>

<span class="badge s{suit}">
  {#if speaks() === "zh"}
    <span class="shape"></span>
    <Glyph name={"万筒条"[suit]!} />
  {:else}
    <svg class="symbol" {viewBox} aria-hidden="true"><use {href} /></svg>
  {/if}
  {#if label}<span class="hidden">{label}</span>{/if}
</span>

<style>
  .badge {
    position: relative;
    display: inline-grid;
    place-items: center;
    flex: none;
    width: 1.7em;
    height: 1.7em;
    color: #fff;
  }
  .shape {
    position: absolute;
    inset: 0.14em;
    border-radius: 0.25em;
    background: #b3261e;
    box-shadow: 0 0 0 1px rgb(255 255 255 / 0.25);
  }
  .s1 .shape {
    border-radius: 50%;
    background: #1f4f8f;
  }
  .s2 .shape {
    inset: 0.22em;
    border-radius: 0.12em;
    background: #1d6b46;
    rotate: 45deg;
  }
  .badge > :global(svg) {
    position: relative;
  }
  .symbol {
    width: 100%;
    height: 100%;
    border-radius: 0.25em;
    background: #fbf6ea;
  }
  .s2 > :global(svg:not(.symbol)) {
    scale: 0.86;
  }
</style>
