<!-- A table on which others play: #/watch/TABLE. Nobody's hidden tiles are here, and what is shown is some minutes old. -->
<script lang="ts">
  import { untrack } from "svelte";
  import { tableID } from "../../model/id";
  import type { Moment } from "../../model/replay";
  import type { LogLine, Seat } from "../../model/state";
  import type { Client } from "../../net/client";
  import { Code } from "../../proto/wire";
  import { entry } from "../account/entry.svelte";
  import Scene from "../generic/Scene.svelte";
  import { handName, playedAt } from "../table/title";
  import Notice from "../Notice.svelte";
  import ProfileDialog from "../people/ProfileDialog.svelte";
  import { isReachable } from "../people/reach";
  import Felt from "../replay/Felt.svelte";
  import Goban from "../replay/Goban.svelte";
  import { told } from "../replay/told";
  import { address } from "../route.svelte";
  import { creditStatus } from "../seats/status";
  import { explain } from "../texts";
  import Tile from "../tiles/Tile.svelte";
  import { onAsk, sitters } from "../table/seat";
  import { settings } from "../settings.svelte";
  import Cheers from "./Cheers.svelte";
  import Seated from "./Seated.svelte";
  import { Watching } from "./watching.svelte";
  import { t } from "./words";

  let { client, of }: { client: Client; of: string } = $props();

  const watching = new Watching(
    untrack(() => client),
    untrack(() => tableID(of)),
  );
  const table = $derived(watching.seen?.table);
  const people = $derived(table ? sitters(table) : []);
  let asked: Seat | undefined = $state.raw();
  onAsk((seat) => (asked = table?.seats[seat]));

  const begun: LogLine = { id: 0, at: 0, hand: 0, late: false, what: { kind: "unknown" }, items: [] };
  function at(line: LogLine): Moment {
    const { what } = line;
    const by = "seat" in what ? what.seat : what.kind === "won" ? what.win.seat : undefined;
    return { at: line.at, step: 0, seats: people.map(() => table!), line, by };
  }
  const moment = $derived(table && at(table.log.at(-1) ?? begun));
  // Of a draw there is nothing to say: then what was before it stays.
  const news = $derived(
    table?.log
      .slice(-4)
      .reverse()
      .map((line) => told(at(line), people, table.stake))
      .find(({ text }) => text !== ""),
  );
  // Of a match, a spectator gets the times of the last move, which may be days old.
  const clocks = $derived(table?.untimed || table?.match ? undefined : (table?.turn?.clocks ?? []));
  const minutes = $derived(Math.round(watching.delay / 60_000));
  const delay = $derived(minutes > 0 ? t("behind", { n: minutes }) : t("justBehind", { n: Math.round(watching.delay / 1000) }));
</script>

{#if watching.code !== Code.OK}
  <Notice
    title={watching.code === Code.TABLE_GONE || watching.code === Code.BAD_REQUEST ? t("gone") : t("cannot")}
    says={watching.code === Code.TABLE_GONE || watching.code === Code.BAD_REQUEST ? t("goneSays") : watching.code === Code.NOT_SEATED ? t("closed") : explain(watching.code)}
  />
{:else if !table || !moment}
  <Notice title={t("coming")} says={t("comingSays")} />
{:else if table.game === "mahjong" && table.seats.length > 0}
  <Seated {client} {watching} {table} {delay} />
{:else}
  <div class="watch">
    <header>
      <a class="icon" href={address("lobby")} aria-label={t("lobby")}>
        <svg viewBox="0 0 24 24" aria-hidden="true"><path d="M15 5.5 8.5 12l6.5 6.5" /></svg>
      </a>
      <h1>{[playedAt(table), table.hand > 0 ? (table.openEnded ? handName(table.hand, table) : t("handOf", { hand: table.hand, hands: table.hands }, table.game)) : ""].filter(Boolean).join(" · ")}</h1>
      {#if watching.delay > 0}<p>{delay}</p>{/if}
    </header>
    <Felt seats="">
      {#if table.gomoku}
        <Goban view={table.gomoku} {people} {clocks} />
      {:else if table.json}
        <Scene {table} {people} />
      {:else}
        <div class="soon">
          <p>{t("soon")}</p>
          <ul>
            {#each people as p (p.seat)}<li><b>{p.name}</b> {p.score}</li>{/each}
          </ul>
        </div>
      {/if}
    </Felt>
    <div class="news" role="status">
      {#if watching.seen?.over}
        {t("over")} <a class="button small" href={address("lobby")}>{t("lobby")}</a>
      {:else if creditStatus(table)}
        <span>{creditStatus(table)}</span>
      {:else if news}
        <span>{news.text}</span>
        {#if news.tile !== undefined}<span class="tile-of"><Tile kind={news.tile} /></span>{/if}
      {/if}
    </div>
    {#if settings.chat && entry.has("chat") && !watching.seen?.over}<Cheers {client} {table} lines={watching.said} />{/if}
  </div>
{/if}
{#if asked && isReachable(asked)}<ProfileDialog {client} player={asked.player} name={asked.name} close={() => (asked = undefined)} />{/if}

<style>
  .watch {
    display: grid;
    grid-template: auto minmax(0, 1fr) auto auto / minmax(0, 1fr);
    height: var(--screen);
    overflow: hidden;
    background: var(--bg);
  }
  header {
    display: flex;
    align-items: center;
    gap: var(--s3);
    min-height: 52px;
    padding: 0 max(var(--s4), env(safe-area-inset-right)) 0 max(var(--s3), env(safe-area-inset-left));
  }
  header svg {
    width: 22px;
    fill: none;
    stroke: currentColor;
    stroke-width: 1.8;
    stroke-linecap: round;
    stroke-linejoin: round;
  }
  h1 {
    overflow: hidden;
    font-size: 20px;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  header p {
    margin-left: auto;
    color: var(--text-2);
    font-size: var(--fs-s);
    white-space: nowrap;
  }
  .soon {
    display: grid;
    gap: var(--s4);
    place-content: center;
    height: 100%;
    padding: var(--s4);
    color: var(--felt-text);
    text-align: center;
  }
  .soon ul {
    display: flex;
    flex-wrap: wrap;
    justify-content: center;
    gap: var(--s2) var(--s4);
    margin: 0;
    padding: 0;
    list-style: none;
  }
  .news {
    display: flex;
    align-items: center;
    justify-content: center;
    gap: var(--s3);
    min-height: 56px;
    padding: 0 var(--s4) env(safe-area-inset-bottom);
    font: 700 var(--fs-l) / 1.3 var(--serif);
  }
  .tile-of {
    --tile: 26px;
  }
  @media (max-width: 599px), (max-height: 499px) {
    header {
      gap: 4px;
      min-height: 44px;
    }
    header p {
      flex: 1 1 0;
      min-width: 8em;
      line-height: 1.15;
      text-align: right;
      white-space: normal;
    }
    h1 {
      font-size: 16px;
      line-height: 1.2;
      white-space: normal;
    }
    .news {
      min-height: 44px;
      font-size: 16px;
    }
  }
</style>
