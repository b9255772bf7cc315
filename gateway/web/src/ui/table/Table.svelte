<!-- Everything of a table on the screen: <Table {client} />. There must be one: $client.table. -->
<script lang="ts">
  import type { Client } from "../../net/client";
  import Generic from "../generic/Generic.svelte";
  import { atTable, peopleOf } from "../people/people.svelte";
  import { settings } from "../settings.svelte";
  import Board from "./Board.svelte";
  import { onExit } from "./exit";
  import { isOptional, isPractice } from "./leave";
  import { isLone } from "./lone";
  import Mahjong from "./Mahjong.svelte";
  import { onAsk, sitters } from "./seat";
  import Who from "./Who.svelte";

  let { client, resign }: { client: Client; resign?: () => void } = $props();
  // A paused match takes no move, and its clocks stand still.
  const told = $derived($client.table?.paused ? { ...$client, table: { ...$client.table, question: undefined, turn: undefined } } : $client);

  let asked = $state.raw<number>(); // the seat that is looked at more closely
  onAsk((seat) => (asked = seat));

  onExit({
    get local() {
      return isLone(client);
    },
    get quits() {
      return !isLone(client) && isPractice(told.table) && !told.table?.ended;
    },
    leave: () => void (isOptional(told.table) && client.resign()),
    get resign() {
      return resign;
    },
  });

  const talk = () => void peopleOf(client).open(atTable);

  let volume = 70;
  function mute() {
    if (settings.sound > 0) volume = settings.sound;
    settings.sound = settings.sound > 0 ? 0 : volume;
  }
</script>

{#if told.table?.game === "mahjong"}
  <Mahjong {client} state={told} {mute} {talk} />
{:else if told.table?.game === "gomoku"}
  <Board {client} state={told} {mute} {talk} />
{:else if told.table?.json}
  <Generic {client} state={told} {mute} {talk} />
{/if}
{#if told.table && asked !== undefined}
  <Who {client} table={told.table} who={sitters(told.table)[asked]!} close={() => (asked = undefined)} />
{/if}
