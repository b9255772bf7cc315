<!-- A board of gomoku that is only looked at. -->
<script lang="ts">
  import type { SeatClock } from "../../model/state";
  import type { View } from "../../proto/gomoku";
  import Grid from "../table/Grid.svelte";
  import Plate from "../table/Plate.svelte";
  import type { Sitter } from "../table/seat";
  import SeatTime from "../table/SeatTime.svelte";
  import { shape } from "../table/shape.svelte";
  import { t } from "../table/words";

  /** clocks are by seat. */
  let { view, people, clocks }: { view: View; people: readonly Sitter[]; clocks?: readonly SeatClock[] } = $props();
  const size = $derived(view.size || 15);
  const won = $derived(view.over?.line ?? []);
  const last = $derived(view.stones.at(-1));
</script>

<div class="game">
  <div class="people">
    {#each people as sitter (sitter.seat)}
      {const clock = $derived(clocks?.[sitter.seat])}
      {const colour = $derived(sitter.seat === view.black ? "black" : "white")}
      <div>
        <Plate {sitter} small={shape() !== "wide"} turn={view.turn === sitter.seat} />
        <p><span data-colour={colour}><i></i>{t(colour)}</span>{#if clock}<SeatTime {clock} />{/if}</p>
      </div>
    {/each}
  </div>
  <svg viewBox="-1.5 -1.5 {size + 1.4} {size + 1.4}" role="img" aria-label={t("board")}>
    <rect x="-1.3" y="-1.3" width={size + 1} height={size + 1} rx="0.3" />
    <Grid {size} />
    {#each view.stones as { x, y }, i (i)}<circle class={{ white: i % 2 === 1 }} cx={x} cy={y} r="0.44" />{/each}
    {#if last}<circle class="last" cx={last.x} cy={last.y} r="0.16" />{/if}
    {#each won as { x, y }, i (i)}<circle class="line" cx={x} cy={y} r="0.44" />{/each}
  </svg>
</div>

<style>
  .game {
    display: grid;
    grid-template-columns: auto minmax(0, 1fr);
    align-items: center;
    justify-items: center;
    gap: 20px;
    height: 100%;
    padding: 14px;
  }
  .people {
    display: grid;
    grid-template-columns: minmax(0, 192px);
    gap: 16px;
  }
  p {
    display: flex;
    align-items: center;
    justify-content: space-between;
    height: 38px;
    --seat-time: 20px;
  }
  [data-colour] {
    display: flex;
    align-items: center;
    gap: 6px;
    color: var(--felt-text);
    text-transform: capitalize;
  }
  i {
    width: 18px;
    height: 18px;
    border: 1px solid #f4efe2;
    border-radius: 50%;
    background: #1b2126;
  }
  [data-colour="white"] i {
    background: #f4efe2;
  }
  svg {
    width: 100%;
    height: calc(100cqh - 28px);
  }
  rect {
    fill: #d3a665;
  }
  circle {
    fill: #1b2126;
  }
  .white {
    fill: #f4efe2;
  }
  .last {
    fill: var(--cinnabar);
  }
  .line {
    fill: none;
    stroke: var(--amber);
    stroke-width: 0.12;
  }
  @container felt (max-width: 700px) {
    .game {
      grid-template: auto minmax(0, 1fr) / minmax(0, 1fr);
      padding: 8px;
    }
    .people {
      grid-template-columns: repeat(2, minmax(0, 192px));
    }
    svg {
      height: calc(100cqh - 90px);
    }
    .game:has(p) svg {
      height: calc(100cqh - 128px);
    }
  }
</style>
