<!-- Places of a leaderboard; the own one is marked. -->
<script lang="ts">
  import { address } from "../route.svelte";
  import { count, playerName, t } from "../texts";
  import type { Line } from "./lines";

  let { lines, own, signed = false }: { lines: readonly Line[]; own: bigint; signed?: boolean } = $props();
</script>

<table>
  <thead class="hidden">
    <tr><th>{t("place")}</th><th>{t("name")}</th><th>{t("result")}</th></tr>
  </thead>
  <tbody>
    {#each lines as line (line.player)}
      <tr aria-current={line.player === own ? "true" : undefined}>
        <td>{count(line.place)}</td>
        <td><a href={address("person", String(line.player))}><bdi>{playerName(line.name)}</bdi></a></td>
        <td>{count(line.value, signed)}</td>
      </tr>
    {/each}
  </tbody>
</table>

<style>
  table {
    width: 100%;
    border-collapse: collapse;
    font-variant-numeric: tabular-nums;
  }
  td {
    padding: var(--s2);
    border-top: 1px solid var(--line);
  }
  td:first-child {
    width: 4ch;
    color: var(--text-2);
    text-align: right;
  }
  td:nth-child(2) {
    max-width: 0;
    overflow-wrap: anywhere;
  }
  a {
    text-decoration: none;
  }
  td:last-child {
    width: 8ch;
    font-weight: 700;
    text-align: right;
  }
  tr[aria-current] {
    background: var(--surface-2);
    box-shadow: inset 3px 0 var(--accent);
  }
</style>
