<!-- Gateways, their links, and the nodes with a cell for each group. -->
<script lang="ts">
  import Cells from "./Cells.svelte";
  import { verbs } from "./command";
  import Hold from "./Hold.svelte";
  import type { Live } from "./live.svelte";
  import type { Node, View } from "./types";
  import { bytes, loadOf, named, storeProblems, t, took } from "./words";

  let { live, view, acts, ask, all }: { live: Live; view: View; acts: boolean; ask: (what: "drain" | "undrain", node: string) => void; all: () => void } = $props();

  // Of many nodes those come first with which something is wrong.
  const most = 12;
  const odd = (n: Node) => !n.linked || n.draining || n.outlier || storeProblems(n).length > 0 || n.groups.some((g) => g.does !== "leads" && g.does !== "follows");
  const nodes = $derived(view.nodes.length <= most ? view.nodes : [...view.nodes].sort((a, b) => Number(odd(b)) - Number(odd(a))).slice(0, most));
  const shards = $derived(new Set(view.nodes.flatMap((n) => n.groups.map((g) => g.group))).size - 1);

  let map: HTMLElement;
  let height = $state(0);
  let width = $state(0);
  let links: { d: string; down: boolean; key: string }[] = $state.raw([]);
  $effect(() => {
    void [height, width];
    const middle = (name: string) => {
      const box = map.querySelector<HTMLElement>(`[data-name="${CSS.escape(name)}"]`);
      return box ? box.offsetTop + box.offsetHeight / 2 : 0;
    };
    links = view.gateways.flatMap((g) =>
      nodes.filter((n) => g.silent_ms === 0 && !n.stopped).map((n) => {
        const [from, to] = [middle(g.name), middle(n.name)];
        return { key: `${g.name} ${n.name}`, d: `M0 ${from}C32 ${from} 32 ${to} 64 ${to}`, down: g.down.split(" ").includes(n.name) };
      }),
    );
  });

  let busy: Record<string, boolean> = $state({});
  let refused = $state("");
  async function act(name: string, path: string) {
    busy[name] = true;
    refused = "";
    try {
      await live.post(`demo/${path}`, { name });
    } catch (err) {
      refused = t("failed", { why: (err as Error).message });
    }
    busy[name] = false;
  }
</script>

<section class="card" aria-labelledby="cluster">
  <header>
    <h2 id="cluster">{t("cluster")}</h2>
    <small>{t("clusterSays", { n: view.nodes.length, shards: t("shards", { n: Math.max(0, shards) }) })}</small>
    {#if view.hold}<span class="tag">{t("held")}</span>{:else if view.next}<small>{t("next", { next: view.next })}</small>{/if}
    {#if acts && verbs(view).includes("add")}
      <span class="right"><button class="button small" disabled={busy[""]} onclick={() => act("", "add")}>{busy[""] ? t("adding") : t("addNode")}</button></span>
    {/if}
  </header>
  {#if view.nodes_wanted}
    {const { count, reason, seated, waiting } = $derived(view.nodes_wanted)}
    <p class="wanted">
      <b>{t("nodesWanted", { n: count })}</b>
      {#if reason !== "measuring"}{t("playersNeed", { seated: seated.toFixed(1), waiting: waiting.toFixed(1) })}{/if}
      {named(`w_${reason}`)}
    </p>
  {/if}
  {#each view.full ?? [] as shortage, i (i)}
    <p class="full"><b class="bad">{t("clusterFull")}</b> <span lang="en">{shortage}</span></p>
  {/each}
  {#if refused}<p class="bad" role="alert">{refused}</p>{/if}
  <div class="map" bind:this={map} bind:clientHeight={height} bind:clientWidth={width}>
    <div class="gateways">
      {#each view.gateways as g (g.name)}
        <div class={["box", { lost: g.silent_ms > 0 && !g.drained }]} data-name={g.name}>
          <b>{g.name}</b>
          <small>{g.silent_ms > 0 ? t("gatewaySilent", { s: Math.round(g.silent_ms / 1000) }) : g.clients < 0 ? t("unknownClients") : t("clientsHere", { n: g.clients })}</small>
          {#if g.drained}<small class="bad">{t("gatewayDrained")}</small>{/if}
          {#if g.name === view.gateway}<small>{t("thisOne")}</small>{/if}
          {#if g.down}<span class="hidden">{t("unlinked")}: {g.down}</span>{/if}
        </div>
      {/each}
    </div>
    <svg width="64" height="1" aria-hidden="true">
      {#each links as l (l.key)}<path d={l.d} class={{ down: l.down }} />{/each}
    </svg>
    <div class="nodes">
      {#each nodes as n (n.name)}
        {const led = $derived(n.groups.filter((g) => g.does === "leads"))}
        {const load = $derived(loadOf(n))}
        <div class={["box node", { lost: !n.linked && !n.stopped, stopped: n.stopped }]} data-name={n.name}>
          <div class="name">
            <b><i aria-hidden="true"></i>{n.name}</b>
            <small>
              {#if n.stopped}{t("stopped")}
              {:else if !n.linked}{n.silent_ms < 0 ? t("neverHeard") : t("silent", { s: Math.round(n.silent_ms / 1000) })}
              {:else if n.draining}{t("draining")}
              {:else}{t("leadsOf", { n: led.filter((g) => g.group).length })}{led.some((g) => !g.group) ? " · " + t("coordinates") : ""}{/if}
            </small>
            {#if n.weight > 1}<small>{t("weight", { n: n.weight })}</small>{/if}
            {#if n.linked && n.why}<small class="bad" title={n.why}>{t("saysNothing")}</small>{/if}
            {#if n.outlier}<small class="bad">{t("outlier")}</small>{/if}
            {#each storeProblems(n) as problem (problem)}<small class="bad">{problem}</small>{/each}
          </div>
          <Cells groups={n.groups} />
          <dl>
            <dt>{t("load")}</dt><dd>{load.percent}</dd>
            {#if load.resource}<dd class="resource">({load.resource})</dd>{/if}
            <dt>{t("cpu")}</dt><dd>{n.linked && n.old_ms >= 0 ? `${Math.round(n.cpu * 100)} %` : "–"}</dd>
            <dt>{t("heap")}</dt><dd>{n.linked ? bytes(n.heap_bytes) : "–"}</dd>
            <dt>{t("fsync")}</dt><dd>{n.linked && n.sync_us ? took(n.sync_us) : "–"}</dd>
            <dt>{t("callMean")}</dt><dd class={{ bad: n.outlier }}>{n.linked && n.calls ? took(n.mean_us) : "–"}</dd>
          </dl>
          {#if acts}
            <div class="acts">
              {#if view.demo && !n.linked}
                <button class="button small go" disabled={busy[n.name]} onclick={() => act(n.name, "start")}>{busy[n.name] ? t("starting") : t("start", { name: n.name })}</button>
              {:else}
                <button class="button small" onclick={() => ask(n.draining ? "undrain" : "drain", n.name)}>{n.draining ? t("undrain") : t("drain")}</button>
                {#if view.demo}<Hold name={n.name} act={() => act(n.name, "kill")} />{/if}
              {/if}
            </div>
          {/if}
        </div>
      {/each}
      {#if view.nodes.length > nodes.length}<button class="button small" onclick={all}>{t("more", { n: view.nodes.length - nodes.length })}</button>{/if}
    </div>
  </div>
</section>

<style>
  .wanted,
  .full {
    margin-bottom: var(--s3);
    overflow-wrap: anywhere;
  }
  .map {
    position: relative;
    display: grid;
    grid-template-columns: minmax(110px, 140px) 64px minmax(0, 1fr);
  }
  .gateways,
  .nodes {
    display: flex;
    flex-direction: column;
    justify-content: space-around;
    gap: var(--s3);
  }
  .box {
    display: flex;
    flex-direction: column;
    padding: var(--s3);
    border: 1px solid transparent;
    border-radius: var(--r2);
    background: var(--surface-2);
  }
  small {
    color: var(--text-2);
    font-size: var(--fs-xs);
  }
  small.bad {
    color: var(--bad);
  }
  svg {
    display: block;
    overflow: visible; /* with a height of its own, it would keep the map from shrinking */
  }
  path {
    fill: none;
    stroke: var(--celadon);
    stroke-width: 1.6;
    opacity: 0.7;
  }
  path.down {
    stroke: var(--bad);
    stroke-dasharray: 4 5;
    opacity: 1;
  }
  .node {
    display: grid;
    grid-template-columns: 104px minmax(0, 1fr) 104px auto;
    align-items: center;
    gap: var(--s2) var(--s3);
    min-height: 84px;
  }
  .lost {
    border-color: var(--bad);
    background: color-mix(in srgb, var(--bad) 18%, var(--surface-2));
  }
  .name {
    display: flex;
    flex-direction: column;
  }
  i {
    display: inline-block;
    width: 9px;
    height: 9px;
    margin-right: var(--s2);
    border-radius: 50%;
    background: var(--good);
  }
  .stopped i {
    border-radius: 1px;
    background: var(--text-2);
  }
  .lost i {
    border-radius: 1px;
    background: var(--bad);
  }
  dl {
    display: grid;
    grid-template-columns: auto 1fr;
    margin: 0;
    font-size: var(--fs-xs);
    line-height: 1.6;
  }
  dt {
    color: var(--text-2);
  }
  dd {
    margin: 0;
    text-align: right;
    font-weight: 700;
  }
  .resource {
    grid-column: 1 / -1;
    color: var(--text-2);
    font-weight: 400;
    overflow-wrap: anywhere;
  }
  .acts {
    display: flex;
    justify-content: end;
    gap: var(--s2);
    min-width: 190px;
  }
  @media (max-width: 1250px) {
    .node {
      grid-template-columns: 104px minmax(0, 1fr) 104px;
    }
    .acts {
      grid-column: 1 / -1;
    }
  }
  @media (max-width: 700px) {
    .map {
      grid-template-columns: minmax(0, 1fr);
      gap: var(--s3);
    }
    .map > svg {
      display: none;
    }
    .node {
      grid-template-columns: minmax(0, 1fr);
    }
    .acts {
      justify-content: start;
      flex-wrap: wrap;
      min-width: 0;
    }
  }
</style>
