<script lang="ts">
  import { entry } from "../account/entry.svelte";
  import Choice from "../lobby/Choice.svelte";
  import { install } from "../install.svelte";
  import { numerals, settings } from "../settings.svelte";
  import { t as common } from "../texts";
  import Switch from "./Switch.svelte";
  import { t } from "./words";

  let { keys }: { keys: () => void } = $props();

  type Key = Parameters<typeof t>[0];
  const list = <T extends string>(options: Record<T, Key>) =>
    (Object.entries(options) as [T, Key][]).map(([value, key]) => ({ value, label: t(key) }));

  const notifications = "Notification" in globalThis;
  let denied = $state(notifications && Notification.permission === "denied");
  async function notify(on: boolean) {
    const allowed = on && (await Notification.requestPermission()) === "granted";
    denied = on && !allowed;
    settings.notify = allowed;
  }
</script>

<div class="settings">
  <h1>{common("settings")}</h1>
  <section class="card">
    <h2>{t("look")}</h2>
    <Choice label={common("theme")} options={list({ auto: "auto", night: "night", day: "day" })} bind:value={settings.theme} />
    <Choice label={t("language")} options={list({ auto: "auto", en: "english", zh: "chinese" })} bind:value={settings.language} />
    <Choice
      label={t("motion")}
      options={list({ normal: "motionNormal", fast: "motionFast", off: "motionOff" })}
      bind:value={settings.motion}
    />
    <label class="range">
      <span>{t("sound")}</span>
      <input type="range" min="0" max="100" step="5" bind:value={settings.sound} />
    </label>
    <Switch label={t("effects")} bind:on={settings.effects} />
    {#if entry.has("mahjong") && "speechSynthesis" in globalThis}<Switch label={t("voice")} says={t("voiceSays")} bind:on={settings.voice} />{/if}
  </section>

  {#if entry.has("mahjong")}
    <section class="card">
      <h2>{t("atTheTable")}</h2>
      <Choice label={t("discard")} options={list({ auto: "discardAuto", once: "once", twice: "twice" })} bind:value={settings.discard} />
      <Choice label={t("rivers")} options={list({ upright: "upright", turned: "turned" })} bind:value={settings.tiles} />
      <Choice label={t("voids")} options={list({ right: "voidsRight", sorted: "voidsSorted" })} bind:value={settings.voids} />
      <Switch label={t("sort")} bind:on={settings.sort} />
      <Switch label={t("hints")} says={t("hintsSays")} bind:on={settings.hints} />
      <Switch label={t("marks")} says={t("marksSays")} bind:on={numerals, (on) => (settings.numerals = on)} />
    </section>
  {/if}

  <section class="card">
    <h2>{t("device")}</h2>
    <Choice label={t("confirm")} options={list({ off: "confirmOff", matches: "confirmMatches", always: "confirmAlways" })} bind:value={settings.confirm} />
    {#if entry.has("chat")}<Switch label={t("chat")} says={t("chatSays")} bind:on={settings.chat} />{/if}
    {#if notifications}
      <Switch label={t("notify")} says={t(denied ? "notifyDenied" : "notifySays")} bind:on={() => settings.notify && !denied, notify} />
    {/if}
    <div class="buttons">
      <button class="button" onclick={keys}>{t("help")}</button>
      {#if install.ready}<button class="button" onclick={() => install.ask()}>{t("install")}</button>{/if}
    </div>
  </section>
</div>

<style>
  .settings {
    display: grid;
    gap: var(--s4);
    max-width: 680px;
    margin: 0 auto;
  }
  .card {
    display: grid;
    gap: var(--s4);
  }
  .range span {
    display: block;
    color: var(--text-2);
    font-size: var(--fs-s);
  }
  .range input {
    width: min(100%, 320px);
    height: var(--hit);
    accent-color: var(--accent);
  }
  .buttons {
    display: flex;
    flex-wrap: wrap;
    gap: var(--s3);
  }
</style>
