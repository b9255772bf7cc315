<!-- The chat beside the page: the lobby, and talks with single players. It is open while people.at says with whom. -->
<script lang="ts">
  import { tick } from "svelte";
  import type { Client, Player } from "../../net/client";
  import type { ChatLine } from "../../proto/people";
  import Dialog from "../Dialog.svelte";
  import Icon from "../Icon.svelte";
  import { inDialog } from "../keyboard";
  import { address } from "../route.svelte";
  import { moment, playerName } from "../texts";
  import Emotes from "./Emotes.svelte";
  import { checkLength } from "./length";
  import { atTable, inRoom, peopleOf } from "./people.svelte";
  import { inWords, t } from "./words";

  let { client, player }: { client: Client; player: Player } = $props();
  const people = $derived(peopleOf(client));

  let text = $state("");
  let busy = $state(false);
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

  const covers = () => innerWidth < 600; // the page, on a phone
  const hidden = (line: ChatLine) => people.blocked.some((b) => b.player === line.player) && !shown.includes(line);

  async function say(what: Parameters<typeof people.say>[0]) {
    const from = document.activeElement; // it is disabled meanwhile
    busy = true;
    if ((await people.say(what)) && what.text) text = "";
    busy = false;
    await tick();
    if (what.text) field?.focus();
    else if (from instanceof HTMLElement) from.focus(); // a phone's keyboard would cover the table
  }
  let field: HTMLInputElement | undefined = $state();

  // The newest line stays in view unless somebody reads further up.
  let log: HTMLElement | undefined = $state();
  let below = true;
  $effect(() => {
    void people.lines;
    if (below && log) log.scrollTop = log.scrollHeight;
  });
  // Whoever closes it goes on where he was.
  const before = document.activeElement;
  $effect(() => {
    field?.focus();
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

<aside class:seated={people.table !== 0n} aria-label={t("chat")} {@attach own}>
  <header>
    <h2>{t("chat")}</h2>
    <button class="icon" aria-label={t("close")} onclick={() => people.close()}><Icon name="close" /></button>
  </header>
  <nav aria-label={t("talks")}>
    {#if people.table !== 0n}<button aria-current={people.at === atTable} onclick={() => people.open(atTable)}>{t("table")}</button>{/if}
    {#if people.room !== 0}<button aria-current={people.at === inRoom} onclick={() => people.open(inRoom)}>{t("room")}</button>{/if}
    <button aria-current={people.at === 0n} onclick={() => people.open(0n)}>{t("lobby")}</button>
    {#each people.talks as talk (talk.with)}
      <button aria-current={people.at === talk.with} onclick={() => people.open(talk.with)}
        ><bdi>{playerName(talk.name)}</bdi>{#if talk.unread > 0}<b><span aria-hidden="true">{talk.unread}</span><span class="hidden"> {t("unread", { n: talk.unread })}</span></b
          >{/if}</button
      >
    {/each}
  </nav>
  {#if people.at === 0n && people.forgetful && !mute}<p class="quiet note">{t("forgetful")}</p>{/if}
  {#if mute}<p class="bad note" role="status">{mute}</p>{/if}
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
      <div class="line" class:own={line.player === player.id}>
        {#if hidden(line)}
          <button class="plain quiet" onclick={() => (shown = [...shown, line])}>{t("earlier")}</button>
        {:else}
          <p class="who">
            <a href={address("person", String(line.player))} onclick={() => covers() && people.close()}><bdi>{playerName(line.name)}</bdi></a>
            <time>{moment(Number(line.timeMs))}</time>
            {#if line.player !== player.id && line.number > 0n}
              <button class="plain" onclick={() => (reporting = line)}>{t("report")}</button>
            {/if}
          </p>
          {#if line.emote}<span class="seal">{inWords(line.emote) || "?"}</span>
          {:else}<p class="text" dir="auto">{line.text}</p>{/if}
        {/if}
      </div>
    {:else}
      <p class="quiet">{t("quiet")}</p>
    {/each}
  </div>
  <form
    onsubmit={(e) => {
      e.preventDefault();
      if (text.trim()) void say({ text });
    }}
  >
    <Emotes disabled={busy} say={(emote) => say({ emote })} />
    <input class="field" bind:this={field} bind:value={text} {@attach (input) => checkLength(input, text)} autocomplete="off" aria-label={t("write")} placeholder={t("write")} />
    <button class="button" disabled={busy || !text.trim()}>{t("send")}</button>
  </form>
</aside>

{#if reporting}
  <Dialog title={t("reportLine", { name: playerName(reporting.name) })} close={() => (reporting = undefined)}>
    <blockquote dir="auto">{reporting.text || inWords(reporting.emote)}</blockquote>
    <p class="quiet">{t("reportSays")}</p>
    <form
      class="report"
      onsubmit={async (e) => {
        e.preventDefault();
        if (reporting && (await people.report(reporting, why))) {
          reporting = undefined;
          why = "";
        }
      }}
    >
      <input class="field" bind:value={why} maxlength="500" aria-label={t("why")} placeholder={t("why")} />
      <button class="button">{t("report")}</button>
    </form>
  </Dialog>
{/if}

<style>
  aside {
    position: fixed;
    z-index: 30;
    inset: 0 0 0 auto;
    display: grid;
    grid-template: auto auto auto minmax(0, 1fr) auto / minmax(0, 1fr);
    gap: var(--s3);
    width: min(380px, 100vw);
    padding: var(--s3) var(--s4) calc(var(--s4) + env(safe-area-inset-bottom));
    padding-top: calc(var(--s3) + env(safe-area-inset-top));
    border-left: 1px solid var(--line);
    background: var(--bg-2);
    box-shadow: var(--shadow);
  }
  /* Whoever talks at a table sees what he is asked there: at the bottom, or on the right of a phone that lies. */
  .seated {
    bottom: 300px;
  }
  .seated h2 {
    display: none;
  }
  .seated header {
    grid-area: 2 / 1;
    justify-self: end;
  }
  .seated nav {
    grid-column: 1;
    margin-right: var(--hit);
  }
  @media (max-height: 560px) {
    .seated {
      inset: 0 auto 0 0;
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
    flex: none;
    max-width: 16ch;
    min-height: 36px;
    padding: 0 var(--s3);
    border: 1px solid var(--line);
    border-radius: 18px;
    background: none;
    overflow: hidden;
    font-weight: 600;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  nav button[aria-current="true"] {
    border-color: var(--accent);
    color: var(--accent);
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
    overflow: hidden;
    font-weight: 700;
    text-decoration: none;
    text-overflow: ellipsis;
    white-space: nowrap;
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
  blockquote {
    margin: 0 0 var(--s3);
    padding-left: var(--s3);
    border-left: 3px solid var(--line-2);
    overflow-wrap: anywhere;
  }
  .report {
    margin-top: var(--s4);
  }
  @media (max-width: 599px) {
    aside {
      width: 100vw;
      border: 0;
    }
  }
</style>
