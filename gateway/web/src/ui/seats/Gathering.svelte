<!-- An open table before its first deal. -->
<script lang="ts">
  import type { TableState } from "../../model/state";
  import type { Client } from "../../net/client";
  import Header from "../table/Header.svelte";
  import { t as common } from "../table/words";
  import Roster from "./Roster.svelte";
  import { delayStatus } from "./status";
  import { t } from "./words";

  let { client, table, mute, talk }: { client: Client; table: TableState; mute: () => void; talk: () => void } = $props();
</script>

<div class="gathering">
  <Header {table} ping={$client.connection.ping} {mute} {talk} />
  <main>
    <section class="card">
      <h2>{table.ended ? common("roundOver") : t("playersTitle")}</h2>
      {#if table.reason}<p><bdi>{table.reason}</bdi></p>{/if}
      {#if table.delayed}<p role="status">{delayStatus(table)}</p>{/if}
      <Roster {client} {table} />
    </section>
  </main>
</div>

<style>
  .gathering {
    display: grid;
    grid-template: minmax(42px, auto) minmax(0, 1fr) / minmax(0, 1fr);
    height: calc(var(--screen) - var(--strip, 0px));
  }
  main {
    grid-row: 2;
    padding: var(--s4);
    overflow-y: auto;
    background: radial-gradient(ellipse at 50% 45%, var(--felt-1), var(--felt-2) 55%, var(--felt-3));
  }
  section {
    max-width: 420px;
    margin: 0 auto;
  }
  h2 {
    margin-bottom: var(--s3);
    font-size: var(--fs-l);
  }
</style>
