<!-- The options of a game that this client has no catalogue for, by the type of their values. The cluster validates them. -->
<script lang="ts">
  let { rules, set }: { rules: Record<string, unknown>; set: (key: string, value: boolean | number | string) => void } = $props();
</script>

{#each Object.entries(rules) as [key, value] (key)}
  {#if typeof value === "boolean"}
    <label>{key}<input type="checkbox" checked={value} onchange={(e) => set(key, e.currentTarget.checked)} /></label>
  {:else if typeof value === "number"}
    <label>{key}<input class="field" type="number" required {value} onchange={(e) => e.currentTarget.checkValidity() && set(key, e.currentTarget.valueAsNumber)} /></label>
  {:else if typeof value === "string"}
    <label>{key}<input class="field" {value} onchange={(e) => set(key, e.currentTarget.value)} /></label>
  {/if}
{/each}

<style>
  label {
    display: flex;
    align-items: center;
    justify-content: space-between;
    gap: var(--s3);
    min-height: var(--hit);
  }
  .field {
    width: 9em;
  }
</style>
