<!-- A void suit. Suits differ in shape, not only in colour. -->
<script lang="ts">
  import { speaks } from "../settings.svelte";
  import Glyph from "../tiles/Glyph.svelte";
  import { suitName } from "./words";

  let { suit, label = "" }: { suit: number; label?: string } = $props();
</script>

<span class="badge s{suit}">
  <span class="shape"></span>
  {#if speaks() === "zh"}<Glyph name={"万筒条"[suit]!} />{:else}<span class="letter" aria-hidden="true">{suitName(suit)[0]}</span>{/if}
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
  .letter {
    position: relative;
    font: 700 0.9em/1 var(--ui);
  }
  .s2 > :global(svg) {
    scale: 0.86;
  }
</style>
