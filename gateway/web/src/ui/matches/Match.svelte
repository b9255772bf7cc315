<!-- A correspondence match at its game's table. It is open for as long as this page is shown. -->
<script lang="ts">
  import { onMount, tick, untrack } from "svelte";
  import { tableID } from "../../model/id";
  import type { Client } from "../../net/client";
  import { Code, Out } from "../../proto/wire";
  import Dialog from "../Dialog.svelte";
  import Icon from "../Icon.svelte";
  import Notice from "../Notice.svelte";
  import { address, place, replace } from "../route.svelte";
  import Table from "../table/Table.svelte";
  import { t as atTable } from "../table/words";
  import { explain, moment, t as common } from "../texts";
  import { toast } from "../toasts.svelte";
  import { isFinished, isYourTurn, outOf } from "./describe";
  import { listOf } from "./list.svelte";
  import Previous from "./Previous.svelte";
  import { t } from "./words";

  let { client, of }: { client: Client; of: string } = $props();

  const id = $derived(tableID(of));
  const table = $derived($client.table?.match === id ? $client.table : undefined);
  const over = $derived(!!table && (table.ended || table.released));
  let opened = $state(false);
  let resigning = $state(false);
  let noted = $state(0); // the restore that the player has acknowledged

  const list = $derived(listOf(client));
  const listed = $derived(list.find(id));
  const moves = $derived(!!table?.question && !table.question.optional);
  const released = $derived(!!table?.released);
  const explains = $derived(!table?.json || listed?.out === Out.TIMEOUT); // the table of a JSON game reports a resignation itself
  const others = $derived(moves ? [] : (list.reply?.matches.filter((m) => m.id !== id && isYourTurn(m)) ?? []));
  // No notice reports the player's own move, and the list has the result only after the release.
  $effect(() => {
    void [moves, released];
    if (opened) untrack(() => void list.refresh());
  });

  const previous = $derived(table?.previous);
  const missed = $derived(previous && !table?.results.some((r) => r.hand === previous.hand) ? previous.hand : 0);
  let recalls = $derived(missed > 0);

  /** Returns to the list, unless another page has taken over, such as that of a live table. */
  async function toList(): Promise<void> {
    await tick();
    const at = place(location.hash);
    if (at.page === "matches" && at.of === of) replace("matches", "");
  }

  async function open(): Promise<void> {
    const code = await client.openMatch(id);
    opened = code === Code.OK;
    if (opened || code === Code.NOT_SENT || code === Code.SUPERSEDED) return;
    if (code === Code.TABLE_GONE) toast(t("lostInRestore"));
    else if (code !== Code.AT_TABLE) toast(code === Code.NOT_FOUND || id === 0n ? t("gone") : explain(code));
    void toList();
  }

  /** Resigning closes the match. The page then shows its result, or the list if the match continues. */
  async function resign(): Promise<void> {
    resigning = false;
    opened = false;
    await client.resign();
    await list.refresh();
    if (!mounted) return;
    if (listed && isFinished(listed)) await open();
    else opened = true;
  }

  let mounted = true;
  onMount(() => {
    const own = id;
    void open();
    return () => {
      mounted = false;
      const { match, table } = client.state;
      if (match !== own) return;
      if (table?.match === own && (table.ended || table.released)) void client.leave();
      else client.closeMatch();
    };
  });
  $effect(() => void (opened && $client.match !== id && toList()));
</script>

{#snippet bar()}
  {#if table}
    <aside aria-label={common("matches")}>
      <div role="status">
        {#if table.paused && !over}<p class="bar" data-paused>{t("paused")}</p>{/if}
        {#if table.released && !table.ended && explains}<p class="bar" data-out>{listed?.out ? `${outOf(listed.out)} · ${t("othersContinue")}` : t("resigned")}</p>{/if}
        {#if table.restoredAt && table.restoredAt !== noted && !over}
          <p class="bar" data-restored>
            <span>{t("restored", { time: moment(table.restoredAt) })}</span>
            <button class="icon" aria-label={common("close")} onclick={() => (noted = table.restoredAt!)}><Icon name="close" /></button>
          </p>
        {/if}
      </div>
    </aside>
  {/if}
  {#if previous || others.length > 0}
    <section class="bar" aria-label={t("next")}>
      <span role="status">{others.length > 0 ? t("moreTurns", { n: others.length }) : t("handEnded", { hand: previous?.hand ?? 0 }, table?.game)}</span>
      {#if previous}<button class="button small" data-does="previous" onclick={() => (recalls = true)}>{common("hand", { n: previous.hand }, table?.game)}</button>{/if}
      {#if others[0]}<a class="button small accent" data-does="nextMatch" href={address("matches", String(others[0].id))}>{t("next")}</a>{/if}
    </section>
  {/if}
{/snippet}

{#if table}
  <Table {client} {bar} unread={listed?.unread} resign={over ? undefined : () => (resigning = true)} />
  {#if previous && recalls}<Previous {table} {previous} close={() => (recalls = false)} />{/if}
  {#if resigning && !over}
    <Dialog title={atTable(table.hands > 1 ? "resignMatchSure" : "resignSure")} close={() => (resigning = false)}>
      <p>{#if listed?.rated}{atTable("resignRated")}{/if} {t("resignSays")}</p>
      <div class="buttons">
        <button class="button" onclick={() => (resigning = false)}>{atTable("keepPlaying")}</button>
        <button class="button accent" data-call="resign" onclick={resign}>{atTable("resign")}</button>
      </div>
    </Dialog>
  {/if}
{:else}
  <Notice lobby={false} title={common("matches")} says={common("loading")} does={atTable("toMatches")} act={() => (location.hash = address("matches"))} />
{/if}

<style>
  .bar {
    display: flex;
    align-items: center;
    gap: var(--s2);
    min-height: var(--strip);
    padding: 2px max(8px, env(safe-area-inset-right)) 2px max(12px, env(safe-area-inset-left));
    border-bottom: 1px solid var(--line);
    background: var(--bg-2);
    font-size: var(--fs-s);
    line-height: 1.15;
  }
  .bar span {
    flex: 1;
  }
  p.bar {
    border-color: var(--accent);
    background: var(--surface-2);
  }
  .icon {
    flex: none;
  }
  .buttons {
    display: flex;
    justify-content: end;
    gap: var(--s3);
    margin-top: var(--s4);
  }
</style>
