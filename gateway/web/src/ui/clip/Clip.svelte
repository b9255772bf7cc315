<!-- A film, #/clip/ID: alone, or in step with the room while that watches it. -->
<script lang="ts">
  import { untrack } from "svelte";
  import type { Client } from "../../net/client";
  import type { Screen } from "../../proto/wire";
  import { inRoom, peopleOf } from "../people/people.svelte";
  import { ask } from "../room/screen";
  import { address } from "../route.svelte";
  import { explain, t as common } from "../texts";
  import { toast } from "../toasts.svelte";
  import { playhead, Step, type Playhead } from "./step";
  import { source } from "./store";
  import { t } from "./words";

  let { client, of }: { client: Client; of: string } = $props();

  let film: HTMLVideoElement;
  let muted = $state(false);
  let failed = $state(false);
  let step: Step | undefined = $state.raw();
  const room = $derived($client.room?.code);
  const online = $derived($client.connection.stage === "online");

  async function steer(to: Playhead) {
    try {
      const screen = await ask(client, { clip: of, step: to.step, speed: to.speed });
      peopleOf(client).screen = address("clip", of); // he need not be told
      return screen;
    } catch (err) {
      toast(explain(err));
      throw err;
    }
  }
  function leave() {
    step?.close();
    step = undefined;
  }
  function follow(screen?: Screen) {
    if (!screen || !film?.isConnected) return; // a new coordinator knows of none, and the room goes on
    if (screen.clip !== of) return leave();
    step ??= new Step(film, steer, () => !document.hidden);
    step.follow(screen, screen.sinceMs);
  }
  const read = () => void ask(client).then(follow, () => {});

  $effect(() => {
    if (room && online) untrack(read);
  });
  $effect(() => {
    if (!room) return;
    const deaf = client.listen((told) => {
      if (told.case === "screen") follow(told.value);
      else if (told.case === "missed") read();
    });
    return () => {
      deaf();
      leave();
    };
  });
</script>

<div class="clip">
  <header>
    <h1>{t("clip")}</h1>
    {#if room}
      {#if !step}<button class="button accent" data-does="show" disabled={failed} onclick={() => steer(playhead(film)).then(follow, () => {})}>{t("show")}</button>{/if}
      <button class="button" onclick={() => void peopleOf(client).open(inRoom)}>{t("talk")}</button>
      <a class="button" href={address("room")}>{t("toRoom")}</a>
    {/if}
    <a class="button" href={address("clip")}>{t("clips")}</a>
  </header>
  <!-- svelte-ignore a11y_media_has_caption (it is played as it was uploaded) -->
  <video bind:this={film} bind:muted src={source(of)} controls playsinline preload="auto" onloadstart={() => (failed = false)} onerror={() => (failed = true)}></video>
  <footer>
    {#if failed}
      <p role="alert">{t("unplayed")}</p>
      <button class="button small" onclick={() => film.load()}>{common("again")}</button>
    {:else}
      <p class="quiet" role="status" data-together={!!step}>{t(step ? "together" : "alone")}</p>
      {#if muted}<button class="button small" onclick={() => (muted = false)}>{t("unmute")}</button>{/if}
    {/if}
  </footer>
</div>

<style>
  .clip {
    display: grid;
    gap: var(--s4);
    max-width: 980px;
    margin: 0 auto;
  }
  header,
  footer {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--s2);
  }
  h1 {
    margin-right: auto;
  }
  video {
    width: 100%;
    max-height: 70dvh;
    border-radius: var(--r3);
    background: black;
  }
  [role="alert"] {
    color: var(--bad);
  }
</style>
