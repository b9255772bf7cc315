<!-- What the lobby tells of its own player. -->
<script lang="ts">
  import type { Client } from "../../net/client";
  import { entry } from "../account/entry.svelte";
  import Ways from "../account/Ways.svelte";
  import Lines from "../boards/Lines.svelte";
  import Friends from "../people/Friends.svelte";
  import Hands from "../profile/Hands.svelte";
  import Standing from "../profile/Standing.svelte";
  import { t as record } from "../profile/words";
  import { spoken } from "../room/code";
  import Enter from "../room/Enter.svelte";
  import { roomGames } from "../room/games";
  import { address } from "../route.svelte";
  import { explain, t as common } from "../texts";
  import { t } from "./words";

  let { client }: { client: Client } = $props();
  const room = $derived($client.room);
  const own = $derived(Promise.all([client.profile(), client.hands(5)]));
  const board = $derived(client.board({ limit: 5, around: 2 })); // it may fail alone
</script>

<section class="card">
  {#if room}
    <h2>{t("yourRoom", { code: spoken(room.code) })}</h2>
    <p>{common("here", { n: room.members.length })}</p>
    <div class="row">
      <a class="button accent" href={address("room")}>{common("toRoom")}</a>
      <button class="button" data-does="leaveRoom" onclick={() => void client.room("leave", {})}>{t("leaveRoom")}</button>
    </div>
  {:else}
    <h2>{t("privateRoom")}</h2>
    <Enter {client} />
  {/if}
</section>
{#if entry.has("daily")}
  <section class="card">
    <h2>{common("daily")}</h2>
    <p class="quiet">{t("dailySays")}</p>
    <a class="button accent" href={address("daily")}>{t("toDaily")}</a>
  </section>
{/if}
{#if roomGames($client.queues, (game) => entry.has(game)).includes("mahjong")}
  <section class="card">
    <h2>{common("learn")}</h2>
    <p class="quiet">{t("learnSays")}</p>
    <a class="button" href={address("learn")}>{t("toLearn")}</a>
  </section>
{/if}
{#if $client.player?.guest && (entry.options.password || entry.providers.length > 0)}
  <section class="card">
    <h2>{t("guestPlaying")}</h2>
    <Ways />
  </section>
{/if}
{#if entry.has("friends") || entry.has("chat")}<Friends {client} />{/if}
{#await own then [profile, hands]}
  <section class="card">
    <h2>{record("standing")}</h2>
    <Standing {client} {profile} />
  </section>
  {#await board then { lines, own }}
    {#if lines.length > 0}
      <section class="card">
        <h2>{common("boards")}</h2>
        <Lines {lines} own={own?.player ?? 0n} />
        <a class="button small" href={address("boards")}>{t("allPlaces")}</a>
      </section>
    {/if}
  {:catch}{/await}
  <section class="card">
    <h2>{record("lastHands")}</h2>
    {#if hands.length > 0}
      <Hands {hands} />
      <a class="button small" href={address("profile")}>{t("allHands")}</a>
    {:else}<p class="quiet">{record("noHands")}</p>{/if}
  </section>
{:catch err}
  <section class="card"><p class="quiet">{explain(err)}</p></section>
{/await}

<style>
  .card {
    display: grid;
    gap: var(--s3);
  }
  .row {
    display: flex;
    flex-wrap: wrap;
    gap: var(--s2);
  }
  .button {
    justify-self: start;
  }
</style>
