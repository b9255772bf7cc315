<!-- The player's finished matches, a page at a time. It also has those without a settled hand, which the history of hands lacks. -->
<script lang="ts">
  import type { Client } from "../../net/client";
  import type { Match } from "../../proto/matches";
  import { t as common } from "../texts";
  import Row from "./Row.svelte";
  import { t } from "./words";

  /** except are matches that the page shows elsewhere. */
  let { client, except = [] }: { client: Client; except?: readonly Match[] } = $props();

  const fullPage = 20;
  let matches: Match[] = $state.raw([]);
  let stage: "loading" | "more" | "all" | "failed" = $state("loading");
  const shown = $derived(matches.filter((m) => !except.some(({ id }) => id === m.id)));

  async function load(): Promise<void> {
    stage = "loading";
    try {
      const page = await client.finishedMatches(matches.at(-1)?.id);
      matches = [...matches, ...page];
      stage = page.length < fullPage ? "all" : "more";
    } catch {
      stage = "failed";
    }
  }
  void load();
  const continues = $derived(["more", "failed"].includes(stage));
</script>

{#if shown.length > 0 || continues}
  <section class="card" data-past>
    <h2>{t("past")}</h2>
    <ul>
      {#each shown as match (match.id)}<Row {client} {match} now={0} />{/each}
    </ul>
    {#if stage === "failed"}<p class="quiet">{t("resultsMissing")}</p>{/if}
    {#if continues}<button class="button small" onclick={load}>{common(stage === "more" ? "more" : "again")}</button>{/if}
  </section>
{/if}

<style>
  section,
  ul {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--s2);
  }
  ul {
    margin: 0;
    padding: 0;
    list-style: none;
  }
  button {
    justify-self: start;
  }
</style>
