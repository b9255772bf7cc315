<!-- Open tables and nodes per game version. Every node has the built-in games, even disabled ones, so they appear only while they are played. -->
<script lang="ts">
  import type { Live } from "./live.svelte";
  import type { Desk } from "./moderation";
  import { Polled } from "./polled.svelte";
  import Rows from "./Rows.svelte";
  import { named, t } from "./words";

  interface Games {
    games: { game: string; version: number; open_tables: number; nodes: string[] }[];
    unreachable_shards: number[];
  }

  let { live, desk }: { live: Live; desk: Desk } = $props();

  const builtIn = ["mahjong", "gomoku"];
  const games = new Polled<Games>();
  const reply = $derived(games.value);
  $effect(() => {
    void desk.done;
    return games.follow(() => live.post<Games>("rpc/games", {}), 5000);
  });
</script>

<section class="card" aria-label={t("gameVersions")}>
  <header><h2>{t("gameVersions")}</h2></header>
  {#if reply}
    <Rows label={t("gameVersions")} head={[t("game"), t("gameVersion"), t("openTables"), t("nodes")]}>
      {#each reply.games.filter((g) => g.open_tables > 0 || !builtIn.includes(g.game)) as g (`${g.game} ${g.version}`)}
        <tr><td>{named(g.game)}</td><td>{g.version}</td><td>{g.open_tables}</td><td>{g.nodes.join(", ")}</td></tr>
      {:else}
        <tr><td colspan="4" class="quiet">{t("noTables")}</td></tr>
      {/each}
    </Rows>
    {#if reply.unreachable_shards.length > 0}<p class="bad" role="alert">{t("uncounted", { all: reply.unreachable_shards.join(", ") })}</p>{/if}
  {/if}
  {#if games.error}<p class="bad" role="alert">{games.error}</p>{/if}
</section>
