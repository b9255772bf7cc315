<!-- The drawer while it is open; what is pushed is heard in any case. -->
<script lang="ts">
  import type { Client, Player } from "../../net/client";
  import { closesOnBack } from "../history";
  import Drawer from "./Drawer.svelte";
  import { peopleOf } from "./people.svelte";

  let { client, player }: { client: Client; player: Player } = $props();
  const people = $derived(peopleOf(client));
  const open = $derived(people.at !== undefined);
  $effect(() => (open ? closesOnBack(() => people.close()) : undefined));
</script>

{#if people.at !== undefined}<Drawer {client} {player} />{/if}
