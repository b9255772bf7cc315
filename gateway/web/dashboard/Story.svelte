<!-- What happened, and what each fault has cost, in milliseconds. -->
<script lang="ts">
  import type { Happening } from "./types";
  import { clock, t, took } from "./words";

  let { events }: { events: readonly Happening[] } = $props();

  const group = (e: Happening) => (e.group ? t("shard", { n: e.group }) : t("coordinator"));

  const reasons = ["shutdown", "removal", "gateway", "token_key", "game_version", "database", "cut_off", "workers", "full_disk", "probation", "slow_database", "preferred"] as const;

  /** A reason from a later release is shown as it is. */
  function why(e: Happening): string {
    const known = reasons.find((reason) => reason === e.reason);
    return e.reason ? " · " + t("h_transferred", { why: known ? t(`why_${known}`) : e.reason }) : "";
  }

  function says(e: Happening): string {
    const time = took(e.took_us);
    switch (e.kind) {
      case "killed":
      case "started":
      case "added":
      case "joined":
      case "drained":
      case "undrained":
      case "evicted":
      case "left":
      case "restarted":
        return t(`h_${e.kind}`, { node: e.node, took: time });
      case "stopped":
        return t(e.groups ? "h_stoppedLeading" : "h_stopped", { node: e.node, n: e.groups });
      case "link lost":
        return t(e.groups ? "h_linkLost" : "h_followerLost", { node: e.node, n: e.groups }) + (e.took_us ? " · " + t("h_foundAfter", { took: time }) : "");
      case "link back":
        return t("h_linkBack", { node: e.node });
      case "new leader":
        return t("h_newLeader", { group: group(e), node: e.node, term: String(e.term) }) + why(e) + (e.took_us ? " · " + t("h_without", { took: time }) : "");
      case "settled":
        return t("h_settled", { took: time }) + " · " + t("h_costs", { n: e.resent, unknown: e.unknown });
    }
    return e.kind;
  }
  const looks: Record<string, string> = {
    killed: "red", evicted: "red", "new leader": "green", settled: "green strong", started: "green", added: "green", joined: "green", restarted: "green",
  };
</script>

<section class="card" aria-labelledby="happened">
  <header><h2 id="happened">{t("happened")}</h2><small>{t("newestFirst")}</small></header>
  <!-- svelte-ignore a11y_no_noninteractive_tabindex -- it scrolls -->
  <ol tabindex="0" aria-labelledby="happened">
    {#each events as e (e.number)}
      <li class={looks[e.kind]}><time datetime={new Date(e.at_ms).toISOString()}>{clock(e.at_ms)}</time> <span>{says(e)}</span></li>
    {:else}
      <li>{t("nothingYet")}</li>
    {/each}
  </ol>
</section>

<style>
  section {
    display: flex;
    flex-direction: column;
  }
  ol {
    flex: 1 1 300px;
    min-height: 240px;
    max-height: 640px;
    height: 0;
    margin: 0;
    padding: 0;
    overflow-y: auto;
    list-style: none;
    font-size: var(--fs-s);
  }
  li {
    display: flex;
    gap: var(--s3);
    margin-bottom: var(--s2);
    padding-left: var(--s2);
    border-left: 3px solid var(--line-2);
  }
  time {
    color: var(--text-2);
    font-size: var(--fs-xs);
    line-height: 1.8;
  }
  .red {
    border-color: var(--cinnabar);
  }
  .green {
    border-color: var(--good);
  }
  .strong {
    font-weight: 700;
  }
</style>
