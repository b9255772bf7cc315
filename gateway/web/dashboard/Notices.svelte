<!-- Announcements. -->
<script lang="ts">
  import type { Live } from "./live.svelte";
  import type { Desk } from "./moderation";
  import { Polled } from "./polled.svelte";
  import Rows from "./Rows.svelte";
  import { lengths, moment, t } from "./words";

  let { live, desk }: { live: Live; desk: Desk } = $props();

  let [en, zh, atLogin, lasts, sent] = $state(["", "", false, "86400000", false]);
  function announce(e: SubmitEvent) {
    e.preventDefault();
    sent = false;
    desk.confirm({
      title: t("announce"),
      says: t("announceSays", { text: [en, zh].filter((text) => text.trim()).join(" / ") }),
      act: async () => {
        await live.post("announce", { en, zh, at_login: atLogin, until_unix_ms: lasts === "0" ? 0 : Date.now() + Number(lasts) });
        [en, zh, sent] = ["", "", true];
      },
    });
  }

  interface Announcement { id: string; en: string; zh: string; until_unix_ms: string }
  const current = new Polled<Announcement[]>();
  $effect(() => {
    void desk.done;
    return current.follow(async () => (await live.post<{ announcements: Announcement[] }>("rpc/announcements", {})).announcements);
  });
  const textOf = (a: Announcement) => [a.en, a.zh].filter(Boolean).join(" / ");
  const remove = (a: Announcement) => desk.confirm({ title: t("removeAnnouncement"), says: t("removeSays", { name: textOf(a) }), act: () => live.post("rpc/remove-announcement", { id: a.id }) });
</script>

<section class="card" aria-label={t("announcement")}>
  <header><h2>{t("announcement")}</h2></header>
  <form class="stack" onsubmit={announce}>
    <label class="stack">{t("inEnglish")} <input class="field" lang="en" bind:value={en} maxlength="200" /></label>
    <label class="stack">{t("inChinese")} <input class="field" lang="zh-CN" bind:value={zh} maxlength="200" /></label>
    <div class="row">
      <label class="row">{t("length")} <select class="field" bind:value={lasts}>{#each lengths() as [value, label] (value)}<option {value}>{label}</option>{/each}</select></label>
      <label class="row"><input type="checkbox" bind:checked={atLogin} /> {t("atLogin")}</label>
    </div>
    <div class="row">
      <button class="button small accent" disabled={!desk.acts || !(en + zh).trim()}>{t("announce")}</button>
      <span role="status">{sent ? t("announced") : ""}</span>
    </div>
  </form>
</section>

<section class="card" aria-label={t("announcements")}>
  <header><h2>{t("announcements")}</h2></header>
  {#if current.value?.length}
    <Rows label={t("announcements")} head={[t("announcement"), t("expires"), t("what")]}>
      {#each current.value as a (a.id)}
        <tr>
          <td><bdi>{textOf(a)}</bdi></td>
          <td>{a.until_unix_ms === "0" ? "–" : moment(a.until_unix_ms)}</td>
          <td>{#if desk.acts}<button class="button small danger" onclick={() => remove(a)}>{t("remove")}</button>{/if}</td>
        </tr>
      {/each}
    </Rows>
  {:else if current.error}
    <p class="bad" role="alert">{current.error}</p>
  {:else}
    <p class="quiet">{t(current.value ? "noAnnouncements" : "loading")}</p>
  {/if}
</section>
