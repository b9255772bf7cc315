<!-- What admin health prints. The gateway words the problems, in English. -->
<script lang="ts">
  import { onMount } from "svelte";
  import type { Live } from "./live.svelte";
  import type { Health } from "./types";
  import { moment, t } from "./words";

  let { live }: { live: Live } = $props();

  const every = 5000;
  let health: Health | undefined = $state.raw();
  let failure = $state("");

  onMount(() => {
    let timer: ReturnType<typeof setTimeout> | undefined;
    let mounted = true;
    async function check() {
      try {
        if (!document.hidden || !health) health = await live.get<Health>("health");
        failure = "";
      } catch (err) {
        health = undefined;
        failure = t("failed", { why: (err as Error).message });
      }
      if (mounted) timer = setTimeout(check, every);
    }
    void check();
    return () => {
      mounted = false;
      clearTimeout(timer);
    };
  });
</script>

<section class="card wide" aria-labelledby="health">
  <header>
    <h2 id="health">{t("health")}</h2>
    {#if !health}<small>{failure || t("checking")}</small>{:else if health.healthy}<span class="tag on">{t("healthy")}</span>{/if}
  </header>
  {#if health && !health.healthy}
    <ul>
      {#each health.problems as p, i (i)}
        <li>
          <span class="tag" class:bad={p.severity === "page"}>{t(p.severity === "page" ? "urgent" : "canWait")}</span>
          <span lang="en"><b>{p.where.join(", ")}</b>: {p.what}</span>
          <small>{t("problemSince", { since: moment(Date.parse(p.since)), runbook: p.runbook })}</small>
        </li>
      {/each}
      {#each health.unchecked as u, i (i)}
        <li><span class="tag">{t("unchecked")}</span> <span lang="en"><b>{u.where}</b>: {u.why}</span></li>
      {/each}
    </ul>
  {/if}
</section>

<style>
  section > header:last-child {
    margin-bottom: 0;
  }
  ul {
    display: grid;
    gap: var(--s2);
    margin: 0;
    padding: 0;
    list-style: none;
    overflow-wrap: anywhere;
  }
  li small {
    display: block;
    color: var(--text-2);
  }
</style>
