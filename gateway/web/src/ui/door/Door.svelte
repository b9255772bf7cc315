<!-- The front door: one tap and one sits in the lobby. -->
<script lang="ts">
  import { isNobody } from "../../engine/outcome";
  import type { Connection } from "../../net/client";
  import { Code, type QueueInfo } from "../../proto/wire";
  import { entry } from "../account/entry.svelte";
  import Ways from "../account/Ways.svelte";
  import Icon from "../Icon.svelte";
  import Fan from "../lobby/Fan.svelte";
  import { address } from "../route.svelte";
  import { settings, speaks } from "../settings.svelte";
  import { banText, explain, t } from "../texts";
  import Glyph from "../tiles/Glyph.svelte";
  import { invitation } from "./invitation";
  import { nameRefusal } from "./refusal";

  interface Props {
    sit: (name: string) => void;
    busy: boolean;
    queues: readonly QueueInfo[];
    connection: Connection;
    challenged?: boolean; // the visitor has come by a challenge's link
    room?: number; // or by the link of the room with this code
  }
  let { sit, busy, queues, connection, challenged, room }: Props = $props();
  const code = $derived(connection.code);

  let banned: Connection | undefined = $state.raw(); // outlasts a failed login, because a new guest would replace the banned one
  $effect(() => {
    if (banText(connection)) banned = connection;
  });

  const invited = $derived(room ? invitation(room) : undefined);
  const refusal = $derived(isNobody(code) ? explain(code) : code === Code.BAD_REQUEST ? nameRefusal(connection) : "");

  const people = $derived(queues.flatMap((q) => (q.name === "bench" ? [] : q.modes)).reduce((n, m) => n + m.playing + m.waiting, 0));
  const names = $derived(t("guestNames").split("|"));
  const drawn = Math.random();
  const digits = 1000 + Math.floor(Math.random() * 9000); // so that guests who keep the suggestion can be told apart
  const suggested = $derived(`${names[Math.floor(drawn * names.length)]} ${digits}`);
  const { guest, password } = $derived(entry.options);
  let typed: string | null = $state(settings.name || null); // null = nothing yet, so the suggestion stands
  const name = $derived(typed ?? suggested);

  function enter(e: SubmitEvent) {
    e.preventDefault();
    settings.name = name.trim(); // for when the login has expired
    sit(settings.name);
  }

  function turn() {
    const day = document.documentElement.dataset.theme === "day";
    settings.theme = day ? "night" : "day";
  }
</script>

<main class="door">
  <header>
    {#if guest && password}<button class="link" data-does="login" onclick={() => (entry.form = "login")}>{t("login")}</button>{/if}
    <button class="link" onclick={() => (settings.language = speaks() === "zh" ? "en" : "zh")}>
      <span lang={speaks() === "zh" ? "en" : "zh"}>{t("otherLanguage")}</span>
    </button>
    <button class="icon" aria-label={t("theme")} onclick={turn}><Icon name="theme" /></button>
  </header>

  <div class="middle">
    {#if entry.has("mahjong")}<Fan kinds={[4, 14, 18, 10, 0]} />{/if}
    <h1><span><Glyph name="茶" /><Glyph name="馆" /></span><small>{t("subtitle")}</small></h1>
    {#if banned}
      <p role="alert">{explain(banned)}</p>
      <button class="button" data-does="retry" onclick={() => location.reload()}>{t("again")}</button>
    {:else}
      {#if refusal}<p role="alert">{refusal}</p>{/if}
      {#if invited}
        <p data-invitation>{#await invited}{t("invited")}{:then words}{words()}{/await}</p>
      {:else if challenged}
        <p>{t("challenged")}</p>
      {:else if !refusal}
        <p>{t(entry.has("mahjong") ? "doorSays" : "doorSaysAny")}</p>
      {/if}
    {/if}
    {#if guest && !banned}
    <form onsubmit={enter}>
      <button class="button main" disabled={busy}>{t(busy ? "sittingDown" : "sitDown")}</button>
      <label>
        {t("name")}
        <input
          class="field"
          maxlength="32"
          autocomplete="nickname"
          spellcheck="false"
          value={name}
          oninput={(e) => (typed = e.currentTarget.value)}
          onfocus={(e) => e.currentTarget.select()}
        />
      </label>
    </form>
    {/if}
    {#if !guest || entry.providers.length > 0}<Ways passwords={!guest} />{/if}
    {#if !guest && !password && entry.providers.length === 0}<p>{t("noLogin")}</p>{/if}
  </div>

  <footer>
    {#if queues.length > 0}<span class="people">{people > 0 ? t("playing", { n: people }) : t("nobody")}</span>{/if}
    {#if entry.has("mahjong")}<a class="link" href={address("learn")}>{t("learn")}</a>{/if}
    <a class="link" href={address("rules")}>{t("rules")}</a>
  </footer>
</main>

<style>
  .door {
    display: grid;
    grid-template-rows: auto 1fr auto;
    justify-items: center;
    min-height: var(--screen);
    padding: max(var(--s3), env(safe-area-inset-top)) var(--s4) max(var(--s4), env(safe-area-inset-bottom));
    background: radial-gradient(ellipse at 50% 38%, var(--felt-1), var(--felt-2) 55%, var(--felt-3));
    color: var(--felt-text);
  }
  header {
    display: flex;
    align-items: center;
    justify-self: end;
  }
  header .icon,
  header .icon:hover {
    background: none;
    color: var(--felt-text);
  }
  .middle {
    --tile: clamp(56px, 19vw, 88px);
    display: grid;
    align-content: center;
    justify-items: center;
    gap: var(--s4);
    width: min(100%, 360px);
    text-align: center;
  }
  h1 {
    display: grid;
    margin-top: var(--s3);
    font-size: 60px;
    letter-spacing: 0.12em;
    text-indent: 0.12em;
    line-height: 1.15;
  }
  h1 small {
    color: var(--felt-text-2);
    font-size: var(--fs-l);
    font-weight: 400;
    letter-spacing: 0.32em;
    text-indent: 0.32em;
  }
  p {
    text-wrap: balance;
    overflow-wrap: anywhere;
  }
  form {
    display: grid;
    gap: var(--s4);
    width: 100%;
    margin-top: var(--s2);
  }
  label {
    display: flex;
    align-items: center;
    justify-content: center;
    gap: var(--s3);
    color: var(--felt-text-2);
  }
  .field {
    width: 200px;
    border-color: var(--felt-text-2);
    background: color-mix(in srgb, var(--felt-3) 60%, transparent);
    color: var(--felt-text);
  }
  footer {
    display: flex;
    align-items: center;
    gap: var(--s4);
    color: var(--felt-text);
    font-size: var(--fs-s);
  }
  .people::before {
    content: "";
    display: inline-block;
    width: 8px;
    height: 8px;
    margin-right: var(--s2);
    border-radius: 50%;
    background: var(--felt-text-2);
  }
  .link {
    display: inline-flex;
    align-items: center;
    min-height: var(--hit);
    padding: 0 var(--s2);
    border: 0;
    background: none;
    color: var(--felt-text);
    font-weight: 600;
  }
  footer .link {
    text-decoration: underline;
    text-underline-offset: 3px;
  }

  /* Low screens: tiles and name beside the form. */
  @media (max-height: 560px) and (min-width: 600px) {
    .middle {
      --tile: clamp(50px, 17vh, 80px);
      grid-template-columns: 1fr 1fr;
      column-gap: var(--s7);
      width: min(100%, 720px);
    }
    p,
    form {
      grid-column: 2;
    }
    h1 {
      grid-area: 2 / 1 / 4 / 2;
      margin: 0;
      align-content: start;
      font-size: 44px;
    }
    .middle > :global(.fan) {
      grid-area: 1 / 1 / 2 / 2;
    }
    p {
      grid-row: 1;
      align-self: end;
    }
    form {
      grid-row: 2;
    }
  }
</style>
