<!-- A table that scrolls sideways on a small screen. -->
<script lang="ts">
  import type { Snippet } from "svelte";

  let { label, head, children }: { label: string; head: readonly string[]; children: Snippet } = $props();
</script>

<!-- svelte-ignore a11y_no_noninteractive_tabindex (it scrolls) -->
<div class="scroll" tabindex="0" role="group" aria-label={label}>
  <table>
    <thead>
      <tr>{#each head as name, i (i)}<th>{#if name}{name}{:else}<span class="hidden">…</span>{/if}</th>{/each}</tr>
    </thead>
    <tbody>{@render children()}</tbody>
  </table>
</div>
