<!-- How a hand has ended, seat by seat: what each held, what it was worth, and every point with its reason. -->
<script lang="ts">
  import type { Snippet } from "svelte";
  import type { TableState } from "../../model/state";
  import Avatar from "../Avatar.svelte";
  import { delayStatus } from "../seats/status";
  import { count } from "../texts";
  import Sign from "../tiles/Sign.svelte";
  import Tile from "../tiles/Tile.svelte";
  import type { Sitter } from "./seat";
  import { heading, isSaved, settled } from "./settle";
  import Sheet from "./Sheet.svelte";
  import { t } from "./words";

  interface Props {
    table: TableState;
    people: readonly Sitter[];
    waits: (seat: number) => string;
    close: () => void;
    buttons: Snippet;
  }
  let { table, people, waits, close, buttons }: Props = $props();

  const rows = $derived(settled(table, people, waits));
  const head = $derived(heading(table));
  const saved = $derived(isSaved(table));
  const signs = { won: "胡", ready: "听", pig: "猪", unready: "", out: "", unchecked: "" };
</script>

<Sheet title={head.title} says={head.says} {close}>
  {#snippet beside()}
    {#if table.deals.some((deal) => deal.hand === table.hand && deal.commitment)}<span class="fair">
        ✓ {t("committedAfter")}
      </span>{/if}
  {/snippet}
  <ol>
    {#each rows as row (row.seat)}
      <li class={[row.rank, { own: row.seat === table.seat }]} data-row={row.seat}>
        <Avatar name={people[row.seat]!.name} id={people[row.seat]!.player} size={46} />
        <div class="who">
          <b>{people[row.seat]!.name}</b>
          <span class="badge">
            {#if signs[row.rank]}<Sign zh={signs[row.rank]} />{/if}{row.badge}
          </span>
        </div>
        <div class="held">
          <div class="tiles">
            {#each row.melds as meld, i (i)}
              <span class="set">
                {#each meld as kind, j (j)}<Tile {kind} />{/each}
              </span>
            {/each}
            <span class="set">
              {#each row.hand as { kind, bad }, i (i)}<Tile {kind} ask={bad} />{/each}
            </span>
            {#each row.wins as { kind, times } (kind)}
              <span class="set win">
                <Tile {kind} ask />{#if times > 1}<small>×{times}</small>{/if}
              </span>
            {/each}
          </div>
          <p><strong>{row.title}</strong> {row.says}</p>
        </div>
        <ul class="items">
          {#each row.items ?? [] as item, i (i)}
            <li>
              <span>{item.text}</span><b class={{ good: item.points > 0, bad: item.points < 0 }}>{count(item.points, true)}</b>
            </li>
          {:else}
            <li><span>{t(row.items ? "noItems" : "itemsUnknown")}</span></li>
          {/each}
        </ul>
        <div class="score">
          <b class={{ good: row.score > 0, bad: row.score < 0 }}>{count(row.score, true)}</b>
          <small>{t("total", { n: count(row.total, true) })}</small>
        </div>
      </li>
    {/each}
  </ol>
  {#snippet foot()}
    <span class="saved" role="status" style:visibility={table.seat < 0 || saved === undefined ? "hidden" : undefined}><i class={{ yes: saved }}></i>{table.endDelayed ? delayStatus(table) : t(saved ? "saved" : "saving")}</span>
    {@render buttons()}
  {/snippet}
</Sheet>

<style>
  ol,
  ul {
    margin: 0;
    padding: 0;
    list-style: none;
  }
  ol > li {
    display: grid;
    grid-template-columns: auto 108px minmax(0, 1fr) 268px 104px;
    align-items: center;
    gap: 13px;
    min-height: 92px;
    margin-bottom: 10px;
    padding: 10px 18px 10px 13px;
    border: 1px solid var(--line);
    border-left: 4px solid var(--line-2);
    border-radius: 14px;
    background: var(--surface);
    --tile: 28px;
  }
  ol > .won {
    border-left-color: var(--cinnabar);
  }
  ol > .ready {
    border-left-color: var(--jade);
  }
  ol > .pig {
    border-left-color: var(--amber-deep);
  }
  .who {
    min-width: 0;
  }
  .who > b {
    display: block;
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  .badge {
    display: inline-flex;
    align-items: center;
    gap: 4px;
    padding: 0 8px;
    border-radius: 9px;
    background: #454b52;
    color: #fff;
    font: 700 11px/18px var(--ui);
  }
  .won .badge {
    background: #a32a1d;
  }
  .ready .badge {
    background: #1e4a3c;
  }
  .pig .badge {
    background: #744b0c;
  }
  .tiles {
    display: flex;
    flex-wrap: wrap;
    gap: 6px 10px;
    padding-bottom: 4px;
  }
  .set {
    position: relative;
    display: flex;
    flex-wrap: wrap;
    gap: 5px 1px;
  }
  .win small {
    position: absolute;
    z-index: 3;
    right: -7px;
    bottom: -6px;
    padding: 0 4px;
    border-radius: 8px;
    background: #a32a1d;
    color: #fff;
    font: 700 11px/1.3 var(--num);
  }
  p {
    margin-top: 6px;
    color: var(--text-2);
    font-size: var(--fs-s);
  }
  strong {
    margin-right: 6px;
    color: var(--text);
    font: 700 15px/1 var(--serif);
  }
  .items li {
    display: flex;
    justify-content: space-between;
    gap: 12px;
    color: var(--text-2);
    font-size: var(--fs-s);
    line-height: 1.5;
  }
  .score {
    text-align: right;
  }
  .score b {
    display: block;
    font: 800 30px/1.1 var(--num);
  }
  .score small {
    color: var(--text-2);
    font-size: var(--fs-s);
  }
  .fair {
    color: var(--good);
    font-size: var(--fs-s);
  }
  .saved {
    display: inline-flex;
    align-items: center;
    gap: 8px;
    margin-left: auto;
    color: var(--text-2);
    font-size: var(--fs-s);
  }
  .saved i {
    width: 8px;
    height: 8px;
    border-radius: 50%;
    background: var(--line-2);
  }
  .saved .yes {
    background: var(--good);
  }

  /* Where the rows may not all fit, the player's own comes first. */
  @media (max-width: 1100px), (max-height: 699px) {
    ol {
      display: flex;
      flex-direction: column;
    }
    .own {
      order: -1;
    }
  }
  @media (max-width: 1100px) {
    ol > li {
      grid-template-columns: auto minmax(0, 1fr) auto;
      gap: 8px 10px;
      --tile: min(22px, (100vw - 100px) / 13 - 1px); /* a hand fits in one row */
    }
    .held,
    .items {
      grid-column: 1 / 4;
    }
    .score {
      grid-area: 1 / 3;
    }
    .score b {
      font-size: 24px;
    }
  }
</style>
