<!-- #/challenge and #/challenge/PLAYER send a challenge, and /challenge/LINK answers one. -->
<script lang="ts">
  import { codeOf } from "../../engine/outcome";
  import type { Client } from "../../net/client";
  import { Code } from "../../proto/wire";
  import { address, replace } from "../route.svelte";
  import { explain, t as common } from "../texts";
  import Offer from "./Offer.svelte";
  import Send from "./Send.svelte";
  import { t } from "./words";

  let { client, of }: { client: Client; of: string } = $props();

  const link = $derived(/^\d{0,19}$/.test(of) ? "" : of); // a link is longer than any id
  let shown = $derived(link ? client.challenge("show", { link }) : undefined);
</script>

<div class="challenge">
  <h1>{link ? common("challenge") : t("new")}</h1>
  <p class="quiet">{t("intro")}</p>
  {#if shown}
    {#await shown}
      <p class="card quiet">{common("loading")}</p>
    {:then challenge}
      <ul class="card"><Offer {client} {challenge} {link} answered={() => replace("matches", "")} /></ul>
    {:catch err}
      <section class="card">
        <p role="alert">{explain(err)}</p>
        {#if codeOf(err) === Code.CHALLENGE_GONE}
          <a class="button" href={address("matches")}>{common("matches")}</a>
        {:else}
          <button class="button" onclick={() => (shown = client.challenge("show", { link }))}>{common("again")}</button>
        {/if}
      </section>
    {/await}
  {:else}
    <Send {client} to={of} />
  {/if}
</div>

<style>
  .challenge {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--s4);
    max-width: 680px;
    margin: 0 auto;
  }
  ul {
    margin: 0;
    list-style: none;
  }
  section {
    display: grid;
    justify-items: start;
    gap: var(--s3);
  }
</style>
