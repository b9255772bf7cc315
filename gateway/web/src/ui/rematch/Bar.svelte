<!-- Shows a rematch on the screens that have no panel of their own. -->
<script lang="ts">
  import { untrack } from "svelte";
  import type { Client } from "../../net/client";
  import { toast } from "../toasts.svelte";
  import { embedded, liveRematch } from "./page.svelte";
  import Panel from "./Panel.svelte";
  import { hasFailed } from "./rematch";
  import { statusOf } from "./words";

  let { client }: { client: Client } = $props();

  const rematch = $derived(liveRematch(client));
  const pending = $derived(["offered", "waiting", "starting"].includes($rematch.stage));
  const failure = $derived(hasFailed($rematch) ? statusOf($rematch) : "");

  $effect(() => {
    if (!failure) return;
    untrack(() => {
      const onResultSheet = embedded.panels > 0 && !!client.state.table;
      if (!onResultSheet) toast(failure, { about: "rematch", holds: () => failure !== "", ms: 10_000 });
    });
  });
</script>

{#if pending && embedded.panels === 0}<Panel {client} floats />{/if}
