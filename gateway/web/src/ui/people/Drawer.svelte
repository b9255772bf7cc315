<!-- The chat beside the page: the lobby, and talks with single players. It is open while people.at says with whom. -->
<script lang="ts">
  import { tick } from "svelte";
  import type { Client, Player } from "../../net/client";
  import type { ChatLine, ChatLine_Emote } from "../../proto/people";
  import Dialog from "../Dialog.svelte";
  import Icon from "../Icon.svelte";
  import { inDialog } from "../keyboard";
  import { address } from "../route.svelte";
  import { moment, playerName } from "../texts";
  import Emotes from "./Emotes.svelte";
  import { checkLength } from "./length";
  import { tagOf } from "./namesakes";
  import Outgoing from "./Outgoing.svelte";
  import { atTable, inRoom, peopleOf } from "./people.svelte";
  import { inWords, t } from "./words";

  let { client, player }: { client: Client; player: Player } = $props();
  const people = $derived(peopleOf(client));

  const draft = $derived(people.draft());
  let emoting = $state(false);
  let reporting: ChatLine | undefined = $state.raw();
  let why = $state("");
  let shown: readonly ChatLine[] = $state.raw([]); // of blocked players, because this one wanted to see them

  let now = $state(Date.now());
  $effect(() => {
    if (people.mutedUntil <= now) return;
    const timer = setTimeout(() => (now = Date.now()), 1000);
    return () => clearTimeout(timer);
  });
  const mute = $derived(people.muteText(now));

  /** Keys in here are none of the table's below it. */
  function own(drawer: HTMLElement) {
    drawer.addEventListener("keydown", (e) => e.stopPropagation());
  }

  const isBlocked = (id: bigint | undefined) => people.blocked.some((b) => b.player === id);
  const nearby = $derived(people.at === atTable ? $client.table?.seats : people.at === inRoom ? $client.room?.members : undefined);
  const withBlocked = $derived(isBlocked(people.at) || nearby?.some((p) => isBlocked(p.player)));
  const partner = $derived(people.talks.find((k) => k.with === people.at));
  const prompt = $derived(partner ? t("writeTo", { name: playerName(partner.name) }) : t("write"));

  const covers = () => innerWidth < 960; // the page; see space.css
  const hidden = (line: ChatLine) => isBlocked(line.player) && !shown.includes(line);

  async function emote(emote: ChatLine_Emote): Promise<void> {
    const from = document.activeElement; // it is disabled meanwhile
    emoting = true;
    await people.say({ emote });
    emoting = false;
    await tick();
    if (from instanceof HTMLElement && [from, document.body].includes(document.activeElement as HTMLElement)) from.focus();
  }
  const deliver = (text: string) => people.say({ text });
  function send(e: SubmitEvent): void {
    e.preventDefault();
    field?.focus();
    void draft.send(deliver);
  }
  async function report(e: SubmitEvent): Promise<void> {
    e.preventDefault();
    const line = reporting;
    if (line && (await people.report(line, why)) && reporting === line) reporting = undefined;
  }
  let field: HTMLInputElement | undefined = $state();

  // The newest line stays in view unless somebody reads further up.
  let log: HTMLElement | undefined = $state();
  let below = true;
  $effect(() => {
    void [people.lines, draft.sending, draft.unsent];
    if (below && log) log.scrollTop = log.scrollHeight;
  });
  // Whoever closes it goes on where he was.
  const before = document.activeElement;
  $effect(() => {
    const keyboardCovers = document.querySelector("[data-at-table]") && matchMedia("(pointer: coarse)").matches;
    (keyboardCovers ? log : field)?.focus();
    return () => {
      if (before instanceof HTMLElement && [null, document.body].includes(document.activeElement as HTMLElement)) before.focus();
    };
  });
</script>

<svelte:window
  onkeydowncapture={(e) => {
    if (e.key !== "Escape" || e.isComposing || inDialog(e)) return;
    e.preventDefault(); // the table would take it as a pass
    people.close();
  }}
/>

<svelte:document onvisibilitychange={() => document.hidden || people.markRead()} />

{#snippet tab(at: bigint, label: string, unread = 0, tag = "")}
  <button aria-current={people.at === at} onclick={() => people.open(at)} {@attach (button) => void ((people.at === at || unread > 0) && button.scrollIntoView({ block: "nearest", inline: "nearest" }))}>
    <bdi data-may-cut>{label}</bdi>
    {#if tag}<small>{tag}</small>{/if}
    {#if unread > 0}<b><span aria-hidden="true">{unread}</span><span class="hidden"> {t("unread", { n: unread })}</span></b>{/if}
  </button>
{/snippet}

<aside data-chat aria-label={t("chat")} {@attach own}>
  <header>
    <h2>{t("chat")}</h2>
    <button class="icon" aria-label={t("close")} onclick={() => people.close()}><Icon name="close" /></button>
  </header>
  <nav aria-label={t("talks")}>
    {#if people.table !== 0n}{@render tab(atTable, t("table"), people.unreadAtTable)}{/if}
    {#if people.room !== 0}{@render tab(inRoom, t("room"), people.unreadInRoom)}{/if}
    {@render tab(0n, t("lobby"))}
    {#each people.talks as talk (talk.with)}{@render tab(talk.with, playerName(talk.name), talk.unread, tagOf(talk, people.talks))}{/each}
  </nav>
  {#if people.at === 0n && people.forgetful && !mute}<p class="quiet note">{t("forgetful")}</p>{/if}
  {#if mute}<p class="bad note" role="status">{mute}</p>
  {:else if withBlocked}<p class="quiet note">{t("blockedHere")}</p>{/if}
  <!-- svelte-ignore a11y_no_noninteractive_tabindex (it scrolls, so keys must reach it) -->
  <div
    class="log"
    role="log"
    aria-label={t("chat")}
    tabindex="0"
    bind:this={log}
    onscroll={() => (below = !log || log.scrollHeight - log.scrollTop - log.clientHeight < 40)}
  >
    {#each people.lines.lines as line (`${line.player} ${line.key} ${line.number}`)}
      <div class={["line", { own: line.player === player.id }]}>
        {#if hidden(line)}
          <button class="plain quiet" onclick={() => (shown = [...shown, line])}>{t("earlier")}</button>
        {:else}
          <p class="who">
            <a href={address("person", String(line.player))} onclick={() => covers() && people.close()}><bdi>{playerName(line.name)}</bdi></a>
            <time>{moment(Number(line.timeMs))}</time>
            {#if line.player !== player.id && line.number > 0n}
              <button class="plain" onclick={() => ([reporting, why] = [line, ""])}>{t("report")}</button>
            {/if}
          </p>
          {#if line.emote}<span class="seal">{inWords(line.emote) || "?"}</span>
          {:else}<p class="text" dir="auto">{line.text}</p>{/if}
          {#if line.unheard}<p class="quiet who" data-unheard>{t("unheard")}</p>{/if}
        {/if}
      </div>
    {:else}
      {#if draft.sending.length + draft.unsent.length === 0}<p class="quiet">{t("quiet")}</p>{/if}
    {/each}
    <Outgoing {draft} {deliver} done={() => field?.focus()} />
  </div>
  <form onsubmit={send}>
    <Emotes disabled={emoting} say={emote} />
    <input class="field" bind:this={field} bind:value={draft.text} {@attach (input) => checkLength(input, draft.text)} autocomplete="off" aria-label={prompt} placeholder={prompt} />
    <button class="button" disabled={!draft.text.trim()}>{t("send")}</button>
  </form>
</aside>

{#if reporting}
  <Dialog title={t("reportLine", { name: playerName(reporting.name) })} close={() => (reporting = undefined)}>
    <blockquote dir="auto">{reporting.text || inWords(reporting.emote)}</blockquote>
    <p class="quiet">{t("reportSays")}</p>
    <form class="report" onsubmit={report}>
      <input class="field" bind:value={why} maxlength="500" aria-label={t("why")} placeholder={t("why")} />
      <button class="button">{t("report")}</button>
    </form>
  </Dialog>
{/if}

<style>
  /* space.css says how much of the window it gets. */
  aside {
    position: fixed;
    z-index: 32;
    inset: var(--toasts-top) 0 0;
    display: grid;
    grid-template: auto auto auto minmax(0, 1fr) auto / minmax(0, 1fr);
    gap: var(--s3);
    padding: var(--s3) var(--s4) calc(var(--s4) + env(safe-area-inset-bottom));
    padding-top: calc(var(--s3) + env(safe-area-inset-top));
    background: var(--bg-2);
  }
  @media (min-width: 960px) {
    aside {
      inset: 0 0 0 auto;
      width: var(--chat-width);
      border-left: 1px solid var(--line);
    }
  }
  @media (max-width: 959px) {
    :global(body:has([data-at-table])) aside {
      inset: auto 0 0;
      gap: 0;
      height: var(--chat-height);
      padding: 0 var(--s2) calc(var(--s2) + env(safe-area-inset-bottom));
      border-top: 1px solid var(--line);

      @media (max-height: 499px) {
        inset: 0 0 0 auto;
        width: var(--chat-width);
        height: auto;
      }
      h2 {
        display: none;
      }
      header {
        grid-area: 2 / 1;
        justify-self: end;
      }
      nav {
        grid-column: 1;
        align-items: center;
        margin-right: var(--hit);
      }
      form {
        gap: var(--s1);
        padding-top: var(--s1);
      }
      form > :global(div) {
        display: flex;
        flex-wrap: wrap;
      }
      form > :global(div .button) {
        flex: auto;
        font-size: 11px;
        font-weight: 400;
      }
    }
  }
  header {
    grid-row: 1;
    display: flex;
    align-items: center;
    justify-content: space-between;
  }
  h2 {
    font-size: var(--fs-xl);
  }
  nav {
    grid-row: 2;
    display: flex;
    gap: var(--s2);
    padding: 2px;
    overflow-x: auto;
  }
  nav button {
    position: relative;
    display: flex;
    flex: none;
    align-items: center;
    min-height: 36px;
    padding: 0 var(--s3);
    border: 1px solid var(--line);
    border-radius: 18px;
    background: none;
    font-weight: 600;
    white-space: nowrap;
  }
  nav bdi {
    max-width: 6.5em;
    overflow: hidden;
    text-overflow: ellipsis;
  }
  /* The open conversation stays in view when the row scrolls to an unread one. */
  nav button[aria-current="true"] {
    position: sticky;
    z-index: 1;
    inset-inline: 0;
    background: var(--bg-2);
    border-color: var(--accent);
    color: var(--accent);
  }
  nav small {
    margin-left: var(--s1);
    font-weight: 400;
  }
  nav b {
    margin-left: var(--s2);
    padding: 0 6px;
    border-radius: 9px;
    background: var(--accent);
    color: var(--on-accent);
    font-size: var(--fs-xs);
  }
  .note {
    grid-row: 3;
    font-size: var(--fs-s);
  }
  .log {
    grid-row: 4;
    display: grid;
    gap: var(--s3);
    align-content: start;
    overflow: auto;
    overscroll-behavior: contain;
  }
  .who {
    display: flex;
    align-items: baseline;
    gap: var(--s2);
    font-size: var(--fs-s);
  }
  .who a {
    font-weight: 700;
    text-decoration: none;
    overflow-wrap: anywhere;
  }
  .own .who a {
    color: var(--accent);
  }
  .who time {
    flex: none;
    color: var(--text-2);
  }
  .plain {
    min-height: 24px;
    padding: 0 var(--s1);
    border: 0;
    background: none;
    color: var(--text-2);
    font-size: var(--fs-s);
    text-align: start;
    text-decoration: underline;
  }
  .who .plain {
    flex: none;
    margin-left: auto;
  }
  .text {
    overflow-wrap: anywhere;
  }
  .seal {
    display: inline-block;
    padding: 2px var(--s3);
    border-radius: var(--r1);
    background: var(--cinnabar-deep);
    color: #fff;
    font-weight: 700;
  }
  form {
    grid-row: 5;
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    gap: var(--s2);
  }
  aside form > :global(div) {
    grid-column: 1 / -1;
  }
  input {
    text-overflow: ellipsis;
  }
  blockquote {
    margin: 0 0 var(--s3);
    padding-left: var(--s3);
    border-left: 3px solid var(--line-2);
    overflow-wrap: anywhere;
  }
  .report {
    margin-top: var(--s4);
  }
</style>
