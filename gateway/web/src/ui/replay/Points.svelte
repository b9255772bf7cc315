<!-- What the seats have won and lost over the hand. -->
<script lang="ts">
  import { count } from "../texts";
  import { t } from "./words";

  let { lines, at, go }: { lines: readonly { name: string; points: readonly number[] }[]; at: number; go: (to: number) => void } = $props();

  const [wide, high] = [280, 96];
  const last = $derived(Math.max(1, (lines[0]?.points.length ?? 1) - 1));
  const range = $derived.by(() => {
    const all = lines.flatMap((l) => l.points);
    return { low: Math.min(0, ...all), top: Math.max(1, ...all) };
  });
  const x = (i: number) => (i / last) * wide;
  const y = (points: number) => 6 + ((range.top - points) / (range.top - range.low || 1)) * (high - 12);
  const path = (points: readonly number[]) =>
    points.map((p, i) => (i === 0 ? `M0 ${y(p).toFixed(1)}` : p === points[i - 1] ? "" : `H${x(i).toFixed(1)}V${y(p).toFixed(1)}`)).join("") + `H${wide}`;
</script>

<!-- The slider does the same for keys. -->
<!-- svelte-ignore a11y_click_events_have_key_events, a11y_no_static_element_interactions -->
<svg
  viewBox="0 0 {wide} {high}"
  preserveAspectRatio="none"
  aria-hidden="true"
  onclick={(e) => go(Math.round((e.offsetX / e.currentTarget.clientWidth) * last))}
>
  <path class="zero" d="M0 {y(0)}H{wide}" />
  {#each lines as line, i (i)}<path class="p{i}" d={path(line.points)} />{/each}
  <path class="now" d="M{x(at)} 0V{high}" />
</svg>
<ul>
  {#each lines as { name, points }, i (i)}
    <li><i class="p{i}"></i>{t("pointsOf", { name, points: count(points[at] ?? 0, true) })}</li>
  {/each}
</ul>

<style>
  svg {
    display: block;
    width: 100%;
    height: 96px;
    border-radius: var(--r2);
    background: var(--surface);
    cursor: pointer;
  }
  path {
    fill: none;
    stroke: var(--line-2);
    stroke-width: 2;
    vector-effect: non-scaling-stroke;
  }
  .zero,
  .now {
    stroke-width: 1;
  }
  .now {
    stroke: var(--text-2);
    stroke-dasharray: 3 3;
  }
  ul {
    display: grid;
    grid-template-columns: 1fr 1fr;
    gap: 2px 12px;
    margin: var(--s2) 0 0;
    padding: 0;
    font-size: var(--fs-s);
    list-style: none;
  }
  li {
    display: flex;
    align-items: center;
    gap: 7px;
    min-width: 0;
    overflow-wrap: anywhere;
  }
  i {
    flex: none;
    width: 12px;
    height: 3px;
    border-radius: 2px;
  }
  .p0 {
    background: #e0a84a;
    stroke: #e0a84a;
  }
  .p1 {
    background: #5b9be0;
    stroke: #5b9be0;
  }
  .p2 {
    background: #e2678a;
    stroke: #e2678a;
  }
  .p3 {
    background: #4fae83;
    stroke: #4fae83;
  }
</style>
