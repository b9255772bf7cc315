<!-- The player's own clips, and the way to more. -->
<script lang="ts">
  import type { Player } from "../../net/client";
  import Dialog from "../Dialog.svelte";
  import { address } from "../route.svelte";
  import { moment, t as common } from "../texts";
  import { list, remove, upload, why, type Clip, type Shelf } from "./store";
  import { t } from "./words";

  let { player }: { player: Player } = $props();

  let shelf: Shelf | undefined = $state.raw();
  let error: unknown = $state.raw();
  let sending: AbortController | undefined = $state.raw();
  let sent = $state(0);
  let deleting: Clip | undefined = $state.raw();
  const mb = (bytes: number) => Math.ceil(bytes / 1e5) / 10;

  /** load reads the list, once something is done to it. */
  async function load(first?: Promise<unknown>) {
    error = undefined;
    try {
      await first;
      shelf = await list();
    } catch (err) {
      if (!sending?.signal.aborted) error = err;
    }
  }
  $effect(() => {
    if (!player.guest) void load();
  });

  async function send(input: HTMLInputElement) {
    const file = input.files?.[0];
    if (!file) return;
    [sending, sent] = [new AbortController(), 0];
    await load(upload(file, shelf!, (part) => (sent = part), sending.signal));
    sending = undefined;
  }
  function drop() {
    void load(remove(deleting!.id));
    deleting = undefined;
  }
</script>

<section class="card">
  <h1>{t("clips")}</h1>
  <p>{t("about")}</p>
  {#if player.guest}
    <p class="quiet">{t("guest")}</p>
    <a class="button" href={address("profile")}>{t("register")}</a>
  {:else if shelf}
    <ul>
      {#each shelf.clips as clip (clip.id)}
        <li>
          <a href={address("clip", clip.id)}>
            <b><bdi>{clip.title}</bdi></b>
            <small>{t("size", { size: mb(clip.size) })}{clip.ends ? ` · ${t("until", { time: moment(Date.parse(clip.ends)) })}` : ""}</small>
          </a>
          <button class="button small" aria-label={t("deleteIt", { title: clip.title })} onclick={() => (deleting = clip)}>{t("delete")}</button>
        </li>
      {/each}
    </ul>
    {#if sending}
      <div class="row">
        <progress value={sent} aria-label={t("uploading")}></progress>
        <button class="button" onclick={() => sending?.abort()}>{t("cancel")}</button>
      </div>
    {:else}
      <label class="button accent">
        {t("upload")}
        <input class="hidden" type="file" accept="video/mp4,video/webm" onchange={(e) => void send(e.currentTarget)} />
      </label>
    {/if}
    <p class="quiet">{t("bounds", { size: mb(shelf.mostSize), n: shelf.mostClips, total: mb(shelf.mostTotal) })}</p>
  {/if}
  {#if error}
    <p role="alert">{why(error)}</p>
    {#if !shelf}<button class="button" onclick={() => load()}>{common("again")}</button>{/if}
  {/if}
</section>

{#if deleting}
  <Dialog title={t("deleteIt", { title: deleting.title })} close={() => (deleting = undefined)}>
    <div class="row">
      <p>{t("deleteSays")}</p>
      <button class="button main" onclick={drop}>{t("delete")}</button>
    </div>
  </Dialog>
{/if}

<style>
  section {
    display: grid;
    gap: var(--s3);
    max-width: 680px;
    margin: 0 auto;
  }
  section > .button {
    position: relative;
    justify-self: start;
  }
  label:focus-within {
    outline: 2px solid var(--accent);
    outline-offset: 2px;
  }
  ul {
    margin: 0;
    padding: 0;
  }
  li,
  .row {
    display: flex;
    align-items: center;
    justify-content: space-between;
    gap: var(--s3);
  }
  li {
    padding-block: var(--s2);
    border-top: 1px solid var(--line);
  }
  li a,
  progress {
    flex: 1;
    accent-color: var(--accent);
    overflow-wrap: anywhere;
    text-decoration: none;
  }
  small {
    display: block;
    color: var(--text-2);
    font-size: var(--fs-s);
  }
  [role="alert"] {
    color: var(--bad);
  }
</style>
