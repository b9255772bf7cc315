<!-- A player's profile over the current screen. -->
<script lang="ts">
  import type { Client } from "../../net/client";
  import Dialog from "../Dialog.svelte";
  import { playerName } from "../texts";
  import Person from "./Person.svelte";

  let { client, player, name, close }: { client: Client; player: bigint; name: string; close: () => void } = $props();
</script>

<div>
  <Dialog title={playerName(name)} {close}>
    {#if $client.player}<Person {client} player={$client.player} of={String(player)} brief />{/if}
  </Dialog>
</div>

<style>
  /* The dialog may be part of a bold or single line. */
  div {
    display: contents;
    font: 400 var(--fs-m) / 1.45 var(--ui);
    white-space: normal;
  }
</style>
