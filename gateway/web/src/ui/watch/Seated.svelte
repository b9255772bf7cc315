<!-- A mahjong table for a spectator, laid out as its players see it. -->
<script lang="ts">
  import type { TableState } from "../../model/state";
  import type { Client } from "../../net/client";
  import { entry } from "../account/entry.svelte";
  import Dialog from "../Dialog.svelte";
  import { address } from "../route.svelte";
  import { creditStatus } from "../seats/status";
  import { settings } from "../settings.svelte";
  import Ask from "../table/Ask.svelte";
  import { onExit } from "../table/exit";
  import { Lone } from "../table/lone";
  import Mahjong from "../table/Mahjong.svelte";
  import { asker, onAsk } from "../table/seat";
  import { t as atTable } from "../table/words";
  import Cheers from "./Cheers.svelte";
  import type { Watching } from "./watching.svelte";
  import { t } from "./words";

  let { client, watching, table, delay }: { client: Client; watching: Watching; table: TableState; delay: string } = $props();

  const told = $derived({ ...$client, table, sending: undefined });
  const lone = new Lone({ told: () => told }); // keys and taps must not reach the spectator's own table
  onExit({ local: false, quits: false, leave() {} });

  // Tapping a plate moves the spectator behind that player, and tapping it there opens the profile.
  const showProfile = asker();
  let chosen: number | undefined = $state();
  onAsk((tapped) => (tapped === seat ? showProfile(tapped) : (chosen = tapped)));
  const seat = $derived(chosen ?? table.seats.find((s) => s.player !== 0n)?.seat ?? 0);

  let chatting = $state(false);
  const over = $derived(watching.seen?.over);
  const mute = () => (settings.sound = settings.sound > 0 ? 0 : 70);
</script>

{#snippet status(showResult: (() => void) | undefined)}
  <Ask title={over ? t("over") : delay} says={table.mahjong ? creditStatus(table) : t("soon")} now={0} calm={!showResult && !over}>
    {#if showResult}<button class="button" onclick={showResult}>{atTable("toResult")}</button>{/if}
    {#if over}<a class="button accent" href={address("lobby")}>{t("lobby")}</a>{/if}
  </Ask>
{/snippet}
{#snippet side()}
  {#if settings.chat && entry.has("chat") && !over && !chatting}<Cheers {client} {table} lines={watching.said} />{/if}
{/snippet}

<Mahjong client={lone.client} state={told} {mute} talk={() => (chatting = entry.has("chat"))} spectator={{ seat, status, side }} />
{#if chatting}
  <Dialog title={t("watchers")} close={() => (chatting = false)}><Cheers {client} {table} lines={watching.said} /></Dialog>
{/if}
