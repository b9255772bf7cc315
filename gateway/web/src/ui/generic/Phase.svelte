<!-- The time until a phase or pause ends. The two look alike, because a secret turn must look like a pause. -->
<script lang="ts">
  import { ticks } from "../table/ticks.svelte";
  import { countdown } from "../texts/times";
  import { t } from "./words";

  let { ends }: { ends: number } = $props();

  const time = ticks(() => true, () => [ends]);
</script>

<span role="timer" data-phase>{t("phaseEnds")} <b>{countdown(ends - time.now)}</b></span>

<style>
  span {
    display: inline-block;
    padding: var(--s1) var(--s3);
    border-radius: var(--r2);
    background: var(--jade-deep);
    color: #e9f1ea;
    white-space: nowrap;
  }
  b {
    color: #ffd27a;
    font: 800 var(--fs-l) / 1.3 var(--num);
    font-variant-numeric: tabular-nums;
  }
</style>
