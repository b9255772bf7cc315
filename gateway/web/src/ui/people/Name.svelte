<!-- A player's name, which opens the profile over the current screen. The names of bots, of deleted players and the player's own are plain text. -->
<script lang="ts">
  import type { Client } from "../../net/client";
  import { playerName } from "../texts";
  import ProfileDialog from "./ProfileDialog.svelte";
  import { isReachable } from "./reach";

  let { client, player, name }: { client: Client; player: bigint; name: string } = $props();

  let open = $state(false);
  const shown = $derived(playerName(name));
</script>

{#if !isReachable({ player, name }) || player === $client.player?.id}<bdi>{shown}</bdi>{:else}<button aria-haspopup="dialog" data-person={player} onclick={() => (open = true)}
    ><bdi>{shown}</bdi></button
  >{/if}{#if open}<ProfileDialog {client} {player} {name} close={() => (open = false)} />{/if}

<style>
  button {
    min-width: 24px;
    max-width: 100%;
    min-height: 24px;
    padding: 0;
    overflow: hidden;
    border: 0;
    background: none;
    text-align: start;
    text-decoration: underline dotted;
    text-overflow: ellipsis;
    text-underline-offset: 3px;
  }
</style>
