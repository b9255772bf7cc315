<!-- The lines and coordinates of a gomoku board, inside an SVG in which point (x, y) lies at x, y. -->
<script lang="ts">
  import { columnName } from "./words";

  let { size }: { size: number } = $props();
</script>

{#each { length: size }, i (i)}
  <path d="M0 {i}H{size - 1}M{i} 0V{size - 1}" />
  <!-- Browsers round the metrics of a font that is smaller than a pixel. -->
  <text transform="translate({i} -0.85) scale(0.04)">{columnName(i)}</text>
  <text transform="translate(-0.88 {i}) scale(0.04)">{i + 1}</text>
{/each}

<style>
  path {
    fill: none;
    stroke: #5b4220;
    shape-rendering: crispEdges;
    vector-effect: non-scaling-stroke;
  }
  text {
    fill: #33240e;
    font: 700 12px var(--ui);
    text-anchor: middle;
    dominant-baseline: central;
    text-rendering: geometricPrecision;
  }
</style>
