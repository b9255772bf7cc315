<!-- The players at the tables that the gateway lists. -->
<script lang="ts">
  import type { Live } from "./live.svelte";
  import { playerPage, tablePage } from "./moderation";
  import Sheet from "./Sheet.svelte";
  import type { View } from "./types";
  import { place, t } from "./words";

  let { live, view, fits }: { live: Live; view: View; fits: (...texts: string[]) => boolean } = $props();

  const active = $derived(view.tables.filter((x) => x.phase !== "ended" && x.phase !== "released"));
  const all = $derived(
    active.flatMap((x) => x.seats.filter((s) => s.player !== "0").map((s) => ({ ...s, table: x.id, node: x.node }))).filter((s) => fits(s.name, s.player, s.table, place(s.table), s.node)),
  );
</script>

<Sheet {live} title={t("players")} file="tables" says={t("playersSay")} head={[t("player"), t("playerID"), t("table"), t("node")]} empty={active.length === 0 ? t("noTables") : all.length === 0 ? t("nothingFits") : ""}>
  {#each all.slice(0, 200) as s (s.player + s.table)}
    <tr>
      <td><a href={playerPage(s.player)}><bdi>{s.name || s.player}</bdi></a></td>
      <td>{s.player}</td>
      <td><a href={tablePage(s.table)}>{place(s.table)}</a></td>
      <td>{s.node}</td>
    </tr>
  {/each}
</Sheet>
