<script lang="ts">
  import { onMount } from "svelte";
  import { tableID } from "../src/model/id";
  import Icon from "../src/ui/Icon.svelte";
  import { keep, settings, speaks } from "../src/ui/settings.svelte";
  import { follow } from "../src/ui/theme.svelte";
  import Chat from "./Chat.svelte";
  import Clips from "./Clips.svelte";
  import Cluster from "./Cluster.svelte";
  import { isPlayerID, meant, read, verbs, type Verb } from "./command";
  import Confirm from "./Confirm.svelte";
  import Figures from "./Figures.svelte";
  import Games from "./Games.svelte";
  import Health from "./Health.svelte";
  import Listed from "./Listed.svelte";
  import { Live } from "./live.svelte";
  import Maintenance from "./Maintenance.svelte";
  import { playerPage, type Desk, type Found, type Match, type Question, type Sanction } from "./moderation";
  import MatchClocks from "./MatchClocks.svelte";
  import Nodes from "./Nodes.svelte";
  import Notices from "./Notices.svelte";
  import Player from "./Player.svelte";
  import Players from "./Players.svelte";
  import Queues from "./Queues.svelte";
  import Reports from "./Reports.svelte";
  import Search from "./Search.svelte";
  import Story from "./Story.svelte";
  import Tables from "./Tables.svelte";
  import { lengths, t } from "./words";

  keep();
  follow();
  const live = new Live();
  onMount(() => live.follow());
  const view = $derived(live.view);

  const all = ["overview", "tables", "players", "queues", "nodes", "audit", "config", "reports", "clips", "notices", "chat"] as const;
  const tabs: readonly (typeof all)[number][] = $derived(live.moderator ? ["reports", "players", "tables", "chat", "clips", "notices"] : all);
  let hash = $state(location.hash);
  const tab = $derived(tabs.find((x) => hash.split("/")[0] === `#${x}`) ?? tabs[0]!);
  const id = $derived(/^#\w+\/(\d+|\d+-\d+)$/.exec(hash)?.[1] ?? ""); // a player's or a table's ID
  const evidence = $derived(/^#evidence\/(\d+|\d+-\d+)\.(\d+)$/.exec(hash));
  let beforeEvidence = "#reports";

  let chosen: boolean | undefined = $state();
  const readOnly = $derived(chosen ?? !view?.demo); // a cluster to play with is there to be played with
  let long = $state(false);
  let keys = $state(false);
  let filter = $state("");
  let search: HTMLInputElement | undefined = $state();
  const commands = $derived(filter.startsWith(":")); // and no filter
  let mistaken: { says: string; candidates: Match[] } | undefined = $state.raw();
  const fits = (...texts: string[]) => commands || texts.some((text) => text.toLowerCase().includes(filter.trim().toLowerCase()));

  let asking: Question | undefined = $state.raw();
  let done = $state(0);
  function confirm(question: Question) {
    asking = { ...question, act: (value) => question.act(value).finally(() => done++) };
  }
  function resignedMatches(result: unknown): string {
    const { matches_resigned: n = 0, matches_kept: kept = 0 } = result as { matches_resigned?: number; matches_kept?: number };
    return n + kept > 0 ? t("banResigns", { resigned: n, n: n + kept }) : "";
  }
  function ask(what: "drain" | "undrain" | Sanction, of: string, name = of) {
    const node = what === "drain" || what === "undrain";
    const path = what === "drain" && view?.demo ? "demo/drain" : what.startsWith("remove-") ? `rpc/${what}` : what;
    const timed = what === "mute" || what === "ban";
    const body = path === "demo/drain" ? { name: of } : node ? { node: of } : { player: of };
    confirm({
      title: t("titled", { what: t(what), name: name || of }),
      says: t(`${what}Says`, { name: name || of }),
      ...(timed && { field: { label: t("length"), choices: lengths() } }),
      ...(what === "reset" && { reveal: (result) => (result as { code: string }).code }),
      ...(what === "ban" && { outcome: resignedMatches }),
      act: (lasts) => live.post(path, timed ? { ...body, lasts_ms: Number(lasts) } : body),
    });
  }
  const desk: Desk = {
    get acts() {
      return !readOnly;
    },
    get done() {
      return done;
    },
    confirm,
    sanction: ask,
  };

  /** command does what was typed behind a colon, as the buttons do. */
  async function command(): Promise<void> {
    const asked = read(filter, tabs, view);
    if (!asked) return refuse(t("noCommand"));
    if ("page" in asked) {
      location.hash = asked.page;
      return closeCommand();
    }
    const { verb, of } = asked;
    if (readOnly) return refuse(t("actsOff"));
    switch (verb) {
      case "add":
        closeCommand();
        return show(verb, "");
      case "drain":
      case "undrain":
      case "kill":
      case "start": {
        const names = view?.nodes.map((n) => n.name) ?? [];
        if (!names.includes(of)) return refuse(t("whichNode", { all: names.join(", ") }));
        closeCommand();
        return verb === "kill" || verb === "start" ? show(verb, of) : ask(verb, of);
      }
      default:
        return of ? sanction(verb, of) : refuse(t("whichPlayer"));
    }
  }
  /** sanction looks a player up, so that the question shows both the name and the ID. */
  async function sanction(what: Sanction, text: string): Promise<void> {
    const typed = filter;
    const found = await live.post<Found>("rpc/search", { query: text }).catch((err: Error) => err);
    if (filter !== typed) return;
    if (found instanceof Error) return refuse(t("failed", { why: found.message }));
    const p = meant(text, found.players);
    if (Array.isArray(p)) return refuse(t(p.length > 0 ? "choosePlayer" : "noPlayer", { name: text }), p);
    closeCommand();
    ask(what, p.player, `${p.name} (${p.player})`);
  }
  function refuse(says: string, candidates: Match[] = []): void {
    mistaken = { says, candidates };
  }
  function closeCommand(): void {
    [filter, mistaken] = ["", undefined];
    search?.blur();
  }
  function entered(e: KeyboardEvent) {
    if (!commands || e.key !== "Enter") return;
    e.preventDefault(); // else the same key presses a button of the question that opens now
    void command();
  }
  function show(verb: Extract<Verb, "kill" | "start" | "add">, name: string) {
    const title = { kill: `${t("kill")}: ${name}`, start: t("start", { name }), add: t("addNode") }[verb];
    asking = { title, says: t(`${verb}Says`, { name }), act: () => live.post(`demo/${verb}`, { name }) };
  }

  function key(e: KeyboardEvent) {
    if (e.ctrlKey || e.metaKey || e.altKey || asking || evidence) return;
    if (e.key === "Escape") {
      keys = false;
      closeCommand();
      return;
    }
    if (e.target instanceof HTMLInputElement || e.target instanceof HTMLSelectElement) return;
    const go = e.key === "0" ? tabs[9] : tabs[Number(e.key) - 1];
    if (go) location.hash = go;
    else if (e.key === "/") search?.focus();
    else if (e.key === ":") {
      filter = ":";
      search?.focus();
    }
    else if (e.key === "r") chosen = !readOnly;
    else if (e.key === "h") long = !long;
    else if (e.key === "?") keys = !keys;
    else return;
    e.preventDefault();
  }
  let token = $state("");
</script>

<svelte:window onkeydown={key} onhashchange={() => {
    live.addressed();
    if (!evidence) beforeEvidence = hash;
    hash = location.hash;
  }} />
<svelte:head><title>{t("title")} · {t(tab)}</title></svelte:head>

{#if evidence && live.state !== "token"}
  {#await import("./Evidence.svelte") then { default: Evidence }}
    {#key hash}<Evidence {live} table={String(tableID(evidence[1]!))} number={Number(evidence[2])} leave={() => (location.hash = beforeEvidence)} />{/key}
  {:catch}
    <p class="note" role="alert">{t("unreachable")}</p>
  {/await}
{:else}
<header class="top">
  <h1><Icon name="tea" size={26} />{t("title")}</h1>
  {#if view?.demo}<span class="tag demo">{t("demo")}</span>{/if}
  {#if live.moderator}<span class="tag">{t("moderator")}</span>{/if}
  <nav aria-label={t("title")}>
    {#each tabs as x (x)}<a href={`#${x}`} aria-current={x === tab ? "page" : undefined}>{t(x)}</a>{/each}
  </nav>
  <div class="tools">
    <span class={["state", { lost: live.state !== "live" || live.age > 5 }]} role="status">
      {#if live.state === "live" && live.age <= 5}{t("live")}{:else if live.state === "token"}{t("loggedOut")}{:else if live.heard}{t("old", { n: live.age })}{:else}{t("connecting")}{/if}
    </span>
    <input type="search" bind:this={search} bind:value={filter} placeholder={t("filterHint")} aria-label={t("filter")} oninput={() => (mistaken = undefined)} onkeydown={entered} />
    {#if view?.play}<a class="button small accent" href={view.play} target="_blank" rel="noopener">{t("play")}</a>{/if}
    <button class="button small" aria-pressed={readOnly} onclick={() => (chosen = !readOnly)}>{readOnly ? t("readOnly") : t("acting")}</button>
    <button class="button small" aria-pressed={long} aria-label={`${t("range")}: ${long ? t("quarter") : t("minute")}`} onclick={() => (long = !long)}>{long ? t("quarter") : t("minute")}</button>
    <button class="button small" aria-label={t("theme")} onclick={() => (settings.theme = document.documentElement.dataset.theme === "day" ? "night" : "day")}><Icon name="theme" size={16} /></button>
    <button class="button small" lang={speaks() === "zh" ? "en" : "zh-CN"} onclick={() => (settings.language = speaks() === "zh" ? "en" : "zh")}>{t("otherLanguage")}</button>
    <button class="button small keys" aria-label={t("keys")} aria-expanded={keys} onclick={() => (keys = !keys)}><Icon name="keyboard" size={16} /></button>
  </div>
</header>
{#if keys}<p class="note">{t("keysSay")}</p>{/if}
{#if commands}
  <div class="note stack" role="status">
    {#if mistaken}
      <p class="row">
        <b class="bad">{mistaken.says}</b>
        {#each mistaken.candidates as p (p.player)}<a class="button small" href={playerPage(p.player)} onclick={closeCommand}><bdi>{p.name}</bdi> ({p.player})</a>{/each}
      </p>
    {/if}
    <p>{t("commands", { all: verbs(view).join(" · ") })}</p>
  </div>
{/if}
{#if readOnly && view && ["tables", "players", "reports", "clips", "notices", "chat"].includes(tab)}<p class="note">{t("readOnlySays")}</p>{/if}
{#if live.state === "lost" && view?.demo}<p class="note" role="alert">{t("demoLost")}</p>{/if}
{#if live.state === "full"}<p class="note" role="alert">{t("full")}</p>{/if}

{#if live.state === "token"}
  <main class="one"><form
    class="card token"
    onsubmit={(e) => {
      e.preventDefault();
      live.prove(token);
      token = "";
    }}
  >
    <h2>{t("tokenTitle")}</h2>
    <p>{t("tokenSays")}</p>
    <label>{t("token")} <input type="password" bind:value={token} autocomplete="off" required /></label>
    {#if live.rejected}<p class="bad" role="alert">{t("tokenRejected")}</p>{/if}
    <button class="button accent">{t("enter")}</button>
  </form></main>
{:else if view}
  <main class={{ one: tab !== "overview", stale: live.state !== "live" }}>
    {#if tab === "overview"}
      <Health {live} />
      <Maintenance {live} {desk} notice />
      <Figures {view} samples={live.samples} {long} />
      <Cluster {live} {view} acts={!readOnly} {ask} all={() => (location.hash = "nodes")} />
      <Story events={view.events} />
      <Tables {live} {view} {fits} most={8} />
      <Queues {live} {view} {fits} few />
    {:else if tab === "tables"}
      <Search {live} {desk} label={t("tableID")} initial={id} />
      {#if !live.moderator}<Games {live} {desk} /><MatchClocks {live} {desk} />{/if}
      <Tables {live} {desk} {view} {fits} most={500} />
      {#if view.matches.length > 0}<Tables {live} {desk} {view} {fits} most={500} kind="matches" />{/if}
    {:else if tab === "players" && isPlayerID(id)}
      {#key id}
        <Player {live} {desk} player={id} />
        <Reports {live} {desk} about={id} />
        <Clips {live} {desk} player={id} />
      {/key}
    {:else if tab === "players"}
      <Search {live} {desk} label={t("nameOrID")} initial={id} />
      <Players {live} {view} {fits} />
    {:else if tab === "reports"}<Reports {live} {desk} />
    {:else if tab === "chat"}<Chat {live} {desk} />
    {:else if tab === "clips"}<Clips {live} {desk} />
    {:else if tab === "notices"}<Notices {live} {desk} />{#if !live.moderator}<Maintenance {live} {desk} />{/if}
    {:else if tab === "queues"}<Queues {live} {view} {fits} few={false} />
    {:else if tab === "nodes"}<Nodes {live} {view} {fits} />
    {:else if tab === "audit"}<Listed {live} what="audit" {fits} {done} />
    {:else}<Listed {live} what="settings" {fits} {done} />{/if}
  </main>
{:else}
  <main class="one"><p>{t("connecting")}</p></main>
{/if}
{/if}
{#if asking}<Confirm {...asking} close={() => (asking = undefined)} />{/if}

<style>
  .top {
    position: sticky;
    top: 0;
    z-index: 2;
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--s1) var(--s2);
    padding: 0 var(--s4) var(--s1);
    border-bottom: 1px solid var(--line);
    background: var(--bg-2);
  }
  h1 {
    display: flex;
    align-items: center;
    gap: var(--s2);
    font-size: var(--fs-l);
  }
  h1 :global(svg) {
    color: var(--accent);
  }
  .demo {
    background: var(--accent);
    color: var(--on-accent);
  }
  nav {
    display: flex;
    flex-wrap: wrap;
    margin: 0 auto 0 var(--s3);
  }
  nav a {
    padding: var(--s3) 10px;
    border-bottom: 2px solid transparent;
    color: var(--text-2);
    font-weight: 700;
    font-size: var(--fs-s);
    text-decoration: none;
  }
  nav a[aria-current] {
    border-color: var(--accent);
    color: var(--accent);
  }
  .tools {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--s1) var(--s2);
  }
  .state {
    font-size: var(--fs-s);
    white-space: nowrap;
  }
  .state::before {
    content: "";
    display: inline-block;
    width: 9px;
    height: 9px;
    margin-right: var(--s2);
    border-radius: 50%;
    background: var(--good);
  }
  .state.lost {
    color: var(--accent);
    font-weight: 700;
  }
  .state.lost::before {
    border-radius: 1px;
    background: var(--accent);
  }
  input {
    width: 120px;
    min-height: 32px;
    padding: 0 var(--s3);
    border: 1px solid var(--line);
    border-radius: var(--r2);
    background: var(--surface);
    font-size: var(--fs-s);
  }
  input::placeholder {
    color: var(--text-2);
    opacity: 1;
  }
  .note {
    padding: var(--s3) var(--s4);
    color: var(--text-2);
    overflow-wrap: anywhere;
  }
  @media (max-width: 700px) {
    .top {
      position: static;
      gap: var(--s1);
      padding: var(--s1) var(--s2) 0;
    }
    h1 {
      gap: var(--s1);
      font-size: var(--fs-s);
    }
    nav {
      order: 1;
      width: 100%;
      margin-left: 0;
    }
    nav a {
      padding: 6px 5px;
      font-size: var(--fs-xs);
    }
    .tools {
      display: contents;
    }
    .tools input {
      flex: 1 1 64px;
      width: 0;
      padding: 0 var(--s2);
    }
    .tools .button {
      flex: auto;
      padding-inline: 6px;
    }
    .keys {
      display: none;
    }
    /* The nodes come before the charts, which fill a phone's screen. */
    main > :global(:is([aria-labelledby="health"], [aria-labelledby="maintenance"], [aria-labelledby="cluster"])) {
      order: -1;
    }
  }
  .stale {
    filter: grayscale(0.6);
  }
  .token {
    display: grid;
    gap: var(--s3);
    max-width: 460px;
    margin: 10vh auto;
    padding: var(--s5);
  }
  .token input {
    width: 100%;
    min-height: var(--hit);
    background: var(--bg);
  }
</style>
