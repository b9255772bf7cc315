<!-- A Chinese character in the Chinese interface, and a short text or nothing in the English one. Screen readers skip both. -->
<script lang="ts">
  import { speaks } from "../settings.svelte";
  import Glyph from "./Glyph.svelte";

  let { zh, en = "" }: { zh: string; en?: string } = $props();
</script>

{#if speaks() === "zh"}<Glyph name={zh} />{:else if en}<span aria-hidden="true">{en}</span>{/if}

<style>
  span {
    flex: none;
    font: 700 max(11px, 0.55em) / 1 var(--ui);
  }
</style>
