<!-- What a card of the lobby shows of its game. -->
<script lang="ts">
  import Tile from "../tiles/Tile.svelte";

  let { of }: { of: string } = $props();
  const hands: Record<string, number[]> = { practice: [9, 10, 11], xuezhan: [0, 4, 8], xueliu: [18, 22, 26] };
</script>

{#if of === "gomoku"}
  <svg viewBox="0 0 104 52" preserveAspectRatio="xMinYMid" aria-hidden="true">
    <path d="M4 10h96M4 26h96M4 42h96M20 2v48M36 2v48M52 2v48M68 2v48M84 2v48" />
    <g class="black"><circle cx="20" cy="42" r="7" /><circle cx="52" cy="26" r="7" /><circle cx="68" cy="10" r="7" /></g>
    <g class="white"><circle cx="52" cy="42" r="7" /><circle cx="68" cy="26" r="7" /></g>
  </svg>
{:else if of === "json"}
  <svg viewBox="0 0 104 52" preserveAspectRatio="xMinYMid" aria-hidden="true">
    <g class="white"><rect x="2" y="4" width="44" height="44" rx="9" /></g>
    <g class="black"><circle cx="13" cy="37" r="4" /><circle cx="24" cy="26" r="4" /><circle cx="35" cy="15" r="4" /></g>
  </svg>
{:else}
  <span aria-hidden="true"
    >{#each hands[of] ?? [2, 13, 24] as kind (kind)}<Tile {kind} />{/each}</span
  >
{/if}

<style>
  span {
    --tile: 36px;
    display: flex;
    gap: 2px;
    height: 52px;
  }
  svg {
    width: 104px;
    max-width: 100%;
    height: 52px;
    fill: none;
    stroke: var(--line-2);
  }
  .black circle {
    fill: #14120f;
  }
  .white circle {
    fill: var(--ivory);
  }
  @media (max-width: 599px) {
    span {
      --tile: 25px;
      height: 36px;
    }
    svg {
      height: 36px;
    }
  }
</style>
