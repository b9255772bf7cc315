<!-- The rules text and options of the game at this table. -->
<script lang="ts">
  import type { TableState } from "../../model/state";
  import type { Client } from "../../net/client";
  import Dialog from "../Dialog.svelte";
  import { offered } from "../lobby/names.svelte";
  import { helpOf } from "../lobby/offers";
  import Help from "../rules/Help.svelte";
  import { t as common } from "../texts";
  import Value from "./Value.svelte";
  import { t } from "./words";

  let { client, table, close }: { client: Client; table: TableState; close: () => void } = $props();

  $effect(() => client.watchQueues()); // a page that was loaded at the table has no queues yet
  const help = $derived(helpOf(offered.queues.flatMap((q) => q.modes), table.game));
</script>

<Dialog title={common("rules")} {close}>
  {#if help}<Help text={help} />{:else}<p class="quiet">{offered.queues.length > 0 ? t("noHelp") : common("loading")}</p>{/if}
  {#if Object.keys(table.rules).length > 0}<Value value={table.rules} />{/if}
</Dialog>
