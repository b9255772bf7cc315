<!-- Everything of a table on the screen: <Table {client} />. There must be one: $client.table. -->
<script lang="ts">
  import type { Snippet } from "svelte";
  import type { Client } from "../../net/client";
  import Generic from "../generic/Generic.svelte";
  import { atTable, peopleOf } from "../people/people.svelte";
  import Gathering from "../seats/Gathering.svelte";
  import { seatStatus } from "../seats/status";
  import Strip from "../seats/Strip.svelte";
  import { settings } from "../settings.svelte";
  import Ask from "./Ask.svelte";
  import Board from "./Board.svelte";
  import { onExit } from "./exit";
  import { isOptional, isPractice } from "./leave";
  import { isLone } from "./lone";
  import Mahjong from "./Mahjong.svelte";
  import { onAsk, sitters } from "./seat";
  import Who from "./Who.svelte";

  /** A correspondence match passes the last three. bar stands above the table. */
  let { client, resign, unread, bar }: { client: Client; resign?: () => void; unread?: number; bar?: Snippet } = $props();
  // A paused match takes no move, and its clocks stand still.
  const told = $derived($client.table?.paused ? { ...$client, table: { ...$client.table, question: undefined, turn: undefined } } : $client);

  let asked = $state.raw<number>(); // the seat that is looked at more closely
  onAsk((seat) => (asked = seat));

  const people = $derived(isLone(client) ? undefined : peopleOf(client));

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
    get allUnread() {
      return (unread ?? 0) + (people?.unread ?? 0);
    },
    get unread() {
      return unread;
    },
    get chatting() {
      return people?.at !== undefined;
    },
  });

  const talk = () => void people?.open(unread ? atTable : (people.firstUnread ?? atTable));

  let volume = 70;
  function mute() {
    if (settings.sound > 0) volume = settings.sound;
    settings.sound = settings.sound > 0 ? 0 : volume;
  }

  const table = $derived(told.table);
  const finished = $derived(!!table?.seats[table.seat]?.finished && !table.ended);
  const strip = $derived(!!table?.chairs || finished);
  let above = $state(0); // the height that strips take from the game
  const who = $derived(table && asked !== undefined ? sitters(table)[asked] : undefined);
  const lineup = $derived(table?.seats.map((s) => s.player).join()); // an open table renumbers its seats
</script>

{#snippet status()}<Ask title={table ? seatStatus(table, told.player?.id ?? 0n) : ""} now={0} calm />{/snippet}
{#snippet side()}{/snippet}

<div data-at-table>
  <div class="strips" bind:offsetHeight={above}>
    {#if table && strip}<Strip {client} {table} />{/if}
    {@render bar?.()}
  </div>
  {#key table?.match ?? table?.id}
    <div class="game" style:--strip="{above}px">
      {#if table?.chairs && table.seats.length === 0}
        <Gathering {client} {table} {mute} {talk} />
      {:else if table?.game === "mahjong"}
        {#key lineup}<Mahjong {client} state={told} {mute} {talk} spectator={table.seat < 0 ? { seat: 0, status, side } : undefined} />{/key}
      {:else if table?.game === "gomoku"}
        <Board {client} state={told} {mute} {talk} />
      {:else if table?.json}
        <Generic {client} state={told} {mute} {talk} />
      {/if}
    </div>
  {/key}
</div>
{#if table && who}<Who {client} {table} {who} close={() => (asked = undefined)} />{/if}

<style>
  .strips {
    --strip: 48px;
  }
  /* A game that does not fit beside the chat and the toasts scrolls, starting at its lower end. */
  .game {
    display: flex;
    flex-direction: column-reverse;
    max-height: calc(var(--screen) - var(--strip));
    overflow: auto;
  }
  .game > :global(div) {
    position: relative; /* in a low window the header floats */
    flex: none;
  }
  @media (max-height: 499px) {
    .game > :global(div) {
      min-width: min(660px, 100vw);
    }
  }
</style>
