<!-- Points that fly from who pays to who gets them. -->
<script lang="ts">
  import { count } from "../texts";
  import Sign from "../tiles/Sign.svelte";
  import { pace } from "./motion";
  import type { Paid } from "./show.svelte";

  let { paid }: { paid: readonly Paid[] } = $props();

  const plate = (seat: number) => document.querySelector(`[data-plate="${seat}"]`)?.getBoundingClientRect();

  function fly(chip: HTMLElement, { from, to }: Paid) {
    const start = plate(from);
    const end = plate(to);
    if (!start || !end) return { duration: 0 };
    const at = (rect: DOMRect) => [
      rect.x + rect.width / 2 - chip.offsetWidth / 2,
      rect.y + rect.height / 2 - chip.offsetHeight / 2,
    ];
    const [x0, y0] = at(start) as [number, number];
    const [x1, y1] = at(end) as [number, number];
    return {
      duration: pace(1100),
      css: (k: number) => {
        const way = k < 0.2 ? 0 : 1 - (1 - (k - 0.2) / 0.8) ** 3;
        return `transform: translate(${x0 + (x1 - x0) * way}px, ${y0 + (y1 - y0) * way}px); opacity: ${k > 0.9 ? (1 - k) * 10 : 1}`;
      },
    };
  }
</script>

<div class="coins" aria-hidden="true">
  {#each paid as one (one.id)}
    <span class={one.why} in:fly={one}>
      {#if one.why === "rain"}<Sign zh="雨" />{:else if one.why === "wind"}<Sign zh="风" />{/if}{count(one.points)}
    </span>
  {/each}
</div>

<style>
  span {
    position: fixed;
    z-index: 7;
    top: 0;
    left: 0;
    display: inline-flex;
    align-items: center;
    gap: 4px;
    padding: 3px 11px;
    border-radius: 14px;
    background: #1e4a3c;
    box-shadow: 0 2px 10px rgb(0 0 0 / 0.4);
    color: #fff;
    font: 800 15px/1.4 var(--num);
    opacity: 0;
    pointer-events: none;
  }
  .rain {
    background: #24568f;
  }
  .moved {
    background: var(--amber);
    color: #241a08;
  }
</style>
