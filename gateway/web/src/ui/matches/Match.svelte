<!-- A correspondence match at its game's table. It is open for as long as this page is shown. -->
<script lang="ts">
  import { onMount, tick, untrack } from "svelte";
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
  import { isYourTurn, outOf } from "./describe";
  import { listOf } from "./list.svelte";
  import Previous from "./Previous.svelte";
  import { t } from "./words";

  let { client, of }: { client: Client; of: string } = $props();

  const id = $derived(/^\d{1,19}$/.test(of) ? BigInt(of) : 0n);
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

  onMount(() => {
    const own = id;
    void client.openMatch(own).then((code) => {
      opened = code === Code.OK;
      if (opened || code === Code.NOT_SENT || code === Code.SUPERSEDED) return;
      if (code === Code.TABLE_GONE) toast(t("lostInRestore"));
      else if (code !== Code.AT_TABLE) toast(code === Code.NOT_FOUND || own === 0n ? t("gone") : explain(code));
      void toList();
    });
    return () => {
      const { match, table } = client.state;
      if (match !== own) return;
      if (table?.match === own && (table.ended || table.released)) void client.leave();
      else client.closeMatch();
    };
  });
  $effect(() => void (opened && $client.match !== id && toList()));
</script>

{#snippet bar()}
  <section class="bar" aria-label={t("next")}>
    <p role="status">{others.length > 0 ? t("moreTurns", { n: others.length }) : t("handEnded", { hand: previous?.hand ?? 0 })}</p>
    {#if previous}<button class="button small" data-does="previous" onclick={() => (recalls = true)}>{common("hand", { n: previous.hand })}</button>{/if}
    {#if others[0]}<a class="button small accent" data-does="nextMatch" href={address("matches", String(others[0].id))}>{t("next")}</a>{/if}
  </section>
{/snippet}

{#if table}
  <Table {client} bar={previous || others.length > 0 ? bar : undefined} unread={listed?.unread} resign={over || table.json ? undefined : () => (resigning = true)} />
  <aside class:lower={previous || others.length > 0} aria-label={common("matches")}>
    <div role="status">
      {#if table.paused && !over}<p data-paused>{t("paused")}</p>{/if}
      {#if table.released && !table.ended && explains}<p data-out>{listed?.out ? `${outOf(listed.out)} · ${t("othersContinue")}` : t("resigned")}</p>{/if}
      {#if table.restoredAt && table.restoredAt !== noted && !over}
        <p data-restored>
          {t("restored", { time: moment(table.restoredAt) })}
          <button class="icon" aria-label={common("close")} onclick={() => (noted = table.restoredAt!)}><Icon name="close" /></button>
        </p>
      {/if}
    </div>
  </aside>
  {#if previous && recalls}<Previous {table} {previous} close={() => (recalls = false)} />{/if}
  {#if resigning && !over}
    <Dialog title={atTable("resignSure")} close={() => (resigning = false)}>
      <p>{t("resignSays")}</p>
      <div class="buttons">
        <button class="button" onclick={() => (resigning = false)}>{atTable("keepPlaying")}</button>
        <button class="button accent" data-call="resign" onclick={() => void client.resign()}>{atTable("resign")}</button>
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
    height: var(--strip);
    padding: 0 max(8px, env(safe-area-inset-right)) 0 max(12px, env(safe-area-inset-left));
    border-bottom: 1px solid var(--line);
    background: var(--bg-2);
  }
  .bar p {
    flex: 1;
    font-size: var(--fs-s);
    line-height: 1.15;
  }
  aside {
    position: fixed;
    z-index: 10;
    top: 52px;
    left: 50%;
    translate: -50%;
    width: max-content;
    max-width: min(560px, 100vw - 2 * var(--s3));
  }
  .lower {
    top: 100px;
  }
  aside p {
    display: flex;
    align-items: center;
    gap: var(--s2);
    margin-bottom: var(--s2);
    padding: var(--s2) var(--s4);
    border: 1px solid var(--accent);
    border-radius: var(--r2);
    background: var(--surface-2);
    box-shadow: var(--shadow);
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
