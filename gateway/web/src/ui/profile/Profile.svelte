<script lang="ts">
  import type { Client, Player } from "../../net/client";
  import type { HandLine } from "../../proto/wire";
  import { entry } from "../account/entry.svelte";
  import Account from "../account/Account.svelte";
  import Avatar from "../Avatar.svelte";
  import Dialog from "../Dialog.svelte";
  import Later from "../Later.svelte";
  import { address } from "../route.svelte";
  import { explain, playerName, t as common } from "../texts";
  import Hands from "./Hands.svelte";
  import Standing from "./Standing.svelte";
  import { t } from "./words";

  let { client, player }: { client: Client; player: Player } = $props();

  const page = 20;
  const profile = $derived(client.profile());
  let hands: HandLine[] = $state.raw([]);
  let stage: "loading" | "more" | "all" | "failed" = $state("loading");
  let leaving = $state(false);

  async function load() {
    stage = "loading";
    try {
      const next = await client.hands(page, hands.at(-1)?.id);
      hands = [...hands, ...next];
      stage = next.length < page ? "all" : "more";
    } catch {
      stage = "failed";
    }
  }
  void load();
  function uploaded() {
    hands = [];
    void load();
  }
</script>

<div class="profile">
  <header>
    <Avatar name={playerName(player.name)} id={player.id} size={64} />
    <div>
      <h1>{playerName(player.name)}</h1>
      {#if player.guest}<p class="quiet">{t("guestSays")}</p>{/if}
    </div>
  </header>

  <section class="card">
    <h2>{t("standing")}</h2>
    {#await profile then profile}<Standing {client} {profile} />{:catch err}<p class="quiet">{explain(err)}</p>{/await}
  </section>

  {#if entry.has("mahjong")}<Later part={() => import("./Progress.svelte")} props={{ client, player }} />{/if}

  <section class="card">
    <h2>{t("lastHands")}</h2>
    {#if hands.length > 0}<Hands {hands} />{:else if stage === "all"}<p class="quiet">{t("noHands")}</p>{/if}
    {#if stage === "failed"}<p class="quiet">{common("UNAVAILABLE")}</p>{/if}
    {#if stage === "more" || stage === "failed"}
      <button class="button small" onclick={load}>{common(stage === "more" ? "more" : "again")}</button>
    {/if}
    <Later part={() => import("../replay/Upload.svelte")} props={{ uploaded }} />
  </section>

  <Later quiet part={() => import("../matches/Finished.svelte")} props={{ client }} />

  {#if !player.guest && entry.has("clips")}<a class="button clips" href={address("clip")}>{common("clip")}</a>{/if}

  <Account {client} {player} />
  <Later part={() => import("../people/Blocked.svelte")} props={{ client }} />

  {#if player.guest}<button class="button leave" onclick={() => (leaving = true)}>{common("logout")}</button>{/if}
</div>

{#if leaving}
  <Dialog title={common("logout")} close={() => (leaving = false)}>
    <p>{t("logoutSays")}</p>
    <div class="buttons">
      <button class="button" onclick={() => (leaving = false)}>{t("stay")}</button>
      <button class="button danger" onclick={() => void client.logout()}>{common("logout")}</button>
    </div>
  </Dialog>
{/if}

<style>
  .profile {
    display: grid;
    gap: var(--s4);
    max-width: 680px;
    margin: 0 auto;
  }
  header {
    display: flex;
    align-items: center;
    gap: var(--s4);
  }
  .card {
    display: grid;
    gap: var(--s3);
  }
  .card .button,
  .clips,
  .leave {
    justify-self: start;
  }
  .buttons {
    display: flex;
    flex-wrap: wrap;
    justify-content: flex-end;
    gap: var(--s3);
    margin-top: var(--s5);
  }
  .danger {
    border-color: var(--bad);
    color: var(--bad);
  }
</style>
