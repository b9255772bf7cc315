<!-- Who sits at a seat, the table's number for whoever asks for it, and a complaint. -->
<script lang="ts">
  import { rank } from "../../model/rank";
  import type { TableState } from "../../model/state";
  import type { Client } from "../../net/client";
  import { Code } from "../../proto/wire";
  import Dialog from "../Dialog.svelte";
  import Person from "../people/Person.svelte";
  import { address } from "../route.svelte";
  import { count, explain, t as common } from "../texts";
  import { isPractice } from "./leave";
  import { isLone } from "./lone";
  import type { Sitter } from "./seat";
  import { suitName, t } from "./words";

  let { client, table, who, close }: { client: Client; table: TableState; who: Sitter; close: () => void } = $props();

  const { player, strength, rating, team } = $derived(table.seats[who.seat]!);
  const opponent = $derived(who.seat !== table.seat && player !== 0n && !isLone(client));
  const most = 500; // characters
  let text = $state("");
  let sending = $state(false);
  let answer: Code | undefined = $state();
  let copied = $state("");

  async function report(e: SubmitEvent) {
    e.preventDefault();
    sending = true;
    answer = await client.report(who.seat, text);
    sending = false;
  }
  async function copy(text: string) {
    await navigator.clipboard.writeText(text);
    copied = text;
  }
  const watchable = $derived(!isLone(client) && !isPractice(table) && !table.ended && !table.unwatched && !$client.room?.play?.unwatched);
  const watch = $derived(`${location.origin}/${address("watch", String(table.id))}`);
</script>

<Dialog title={who.name} {close}>
  <dl>
    <div><dt>{t("isA")}</dt><dd>{strength > 0 ? t(`bot${strength as 1}`) : t("person")}</dd></div>
    {#if team}<div><dt>{t("team")}</dt><dd>{team}</dd></div>{/if}
    {#if rating > 0}
      <div><dt>{common("rating")}</dt><dd>{count(rating)}</dd></div>
      <div><dt>{t("tier")}</dt><dd>{t(`tier${rank(rating) as 1}`)}</dd></div>
    {/if}
    {#if who.void !== undefined}<div><dt>{t("voidSuitTitle")}</dt><dd>{suitName(who.void)}</dd></div>{/if}
    <div><dt>{t("points")}</dt><dd class="score">{count(who.score, true)}</dd></div>
    <div hidden={isLone(client) || (table.seat >= 0 && !who.own)}>
      <dt>{t("tableNumber")}</dt>
      <dd>
        <code>{table.id}</code>
        {#if isSecureContext}<button class="button small" onclick={() => copy(String(table.id))}>{t(copied === String(table.id) ? "copied" : "copy")}</button>{/if}
      </dd>
    </div>
    <div hidden={!watchable}>
      <dt>{t("watchers")}</dt>
      <dd>
        {#if isSecureContext}
          <button class="button small" onclick={() => copy(watch)}>{t(copied === watch ? "copied" : "copyLink")}</button>
        {:else}
          <a href={watch} target="_blank">{t("watchLink")}</a>
        {/if}
      </dd>
    </div>
  </dl>
  {#if opponent && $client.player}<div class="profile"><Person {client} player={$client.player} of={String(player)} brief /></div>{/if}
  {#if answer === Code.OK}
    <p role="status">{t("reported")}</p>
  {:else if opponent}
    <form onsubmit={report}>
      <label for="report">{t("reportSays")}</label>
      <textarea id="report" rows="3" maxlength={most} bind:value={text}></textarea>
      {#if answer !== undefined}<p role="alert">{explain(answer)}</p>{/if}
      <button class="button" disabled={sending || text.trim() === ""}>{t("report")}</button>
    </form>
  {/if}
</Dialog>

<style>
  dl,
  .profile {
    margin: 0 0 var(--s4);
  }
  dl div:not([hidden]) {
    display: flex;
    align-items: center;
    justify-content: space-between;
    gap: var(--s3);
    min-height: 44px;
    border-top: 1px solid var(--line);
  }
  dt {
    color: var(--text-2);
  }
  dd {
    display: flex;
    align-items: center;
    gap: var(--s3);
    margin: 0;
  }
  form {
    display: grid;
    gap: var(--s2);
    justify-items: start;
  }
  textarea {
    width: 100%;
    padding: var(--s2) var(--s3);
    border: 1px solid var(--line-2);
    border-radius: var(--r2);
    background: var(--surface);
    color: inherit;
    font: inherit;
    resize: vertical;
  }
</style>
