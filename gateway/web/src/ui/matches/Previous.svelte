<!-- How the hand before the current one has ended, as far as every seat may know it. -->
<script lang="ts">
  import type { PreviousHand, TableState } from "../../model/state";
  import Dialog from "../Dialog.svelte";
  import Value from "../generic/Value.svelte";
  import Goban from "../replay/Goban.svelte";
  import { address } from "../route.svelte";
  import { t as seats } from "../seats/words";
  import { sitters } from "../table/seat";
  import { sums } from "../table/settle";
  import { count, t as common } from "../texts";
  import { t } from "./words";

  let { table, previous, close }: { table: TableState; previous: PreviousHand; close: () => void } = $props();

  const people = $derived(sitters(table));
</script>

<Dialog title={t("handEnded", { hand: previous.hand }, table.game)} unasked {close}>
  <div class="previous" data-previous>
    {#if previous.drawn}<p>{seats("drawn")}</p>{/if}
    <table>
      <thead><tr><th>{common("person")}</th><th>{common("hand", { n: previous.hand }, table.game)}</th><th>{common("score")}</th></tr></thead>
      <tbody>
        {#each people as { seat, name } (seat)}
          {const score = $derived(previous.scores[seat] ?? 0)}
          <tr>
            <td>
              <b><bdi>{name}</bdi></b>
              {#each sums(previous.mahjong?.items ?? [], seat, people, table.stake) as { text, points }, i (i)}<small class="quiet">{text} {count(points, true)}</small>{/each}
            </td>
            <td class={{ good: score > 0, bad: score < 0 }}>{count(score, true)}</td>
            <td>{count(previous.totals[seat] ?? 0, !table.scoring)}</td>
          </tr>
        {/each}
      </tbody>
    </table>
    {#if previous.gomoku}<div class="goban"><Goban view={previous.gomoku} people={[]} /></div>{/if}
    {#if previous.view !== undefined}<div><Value value={previous.view} /></div>{/if}
    <div class="buttons">
      <a class="button" data-does="replay" href={address("replay", `${table.match}.${previous.hand}`)}>{common("replay")}</a>
      <button class="button accent" data-does="continue" onclick={close}>{t("continue")}</button>
    </div>
  </div>
</Dialog>

<style>
  .previous {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--s3);
  }
  table {
    border-collapse: collapse;
  }
  th {
    color: var(--text-2);
    font-size: var(--fs-s);
    font-weight: 400;
    white-space: nowrap;
  }
  th,
  td {
    padding: var(--s1) 0 var(--s1) var(--s2);
    text-align: right;
    vertical-align: top;
  }
  td {
    border-top: 1px solid var(--line);
  }
  tr > :first-child {
    padding-left: 0;
    text-align: left;
    overflow-wrap: anywhere;
  }
  small {
    display: block;
  }
  .goban {
    height: min(380px, 80vw);
    container-type: size;
  }
  .goban > :global(.game) {
    gap: 0;
  }
  .buttons {
    display: flex;
    justify-content: end;
    gap: var(--s3);
  }
</style>
