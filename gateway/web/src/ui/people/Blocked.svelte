<!-- Whom the player has blocked, to undo it; nothing if that is nobody. -->
<script lang="ts">
  import type { Client } from "../../net/client";
  import { playerName } from "../texts";
  import { peopleOf } from "./people.svelte";
  import { t } from "./words";

  let { client }: { client: Client } = $props();
  const people = $derived(peopleOf(client));
  $effect(() => void people.loadBlocked());
</script>

{#if people.blocked.length > 0}
  <section class="card" aria-labelledby="blocked">
    <h2 id="blocked">{t("blocked")}</h2>
    <ul>
      {#each people.blocked as b (b.player)}
        <li>
          <bdi>{playerName(b.name)}</bdi>
          <button class="button small" onclick={() => people.block(b.player, true)}>{t("unblock")}</button>
        </li>
      {/each}
    </ul>
  </section>
{/if}

<style>
  ul {
    display: grid;
    gap: var(--s2);
    margin: var(--s3) 0 0;
    padding: 0;
    list-style: none;
  }
  li {
    display: flex;
    align-items: center;
    justify-content: space-between;
    gap: var(--s3);
    overflow-wrap: anywhere;
  }
</style>
