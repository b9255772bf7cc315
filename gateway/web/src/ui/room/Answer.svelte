<!-- What accepting an invitation would cost the player, and the two answers. -->
<script lang="ts">
  import type { Client } from "../../net/client";
  import { spoken } from "./code";
  import { accept, engagement } from "./invitations.svelte";
  import { t } from "./words";

  let { client, code, refusal, refuse, done }: { client: Client; code: number; refusal: string; refuse: () => void; done?: () => void } = $props();

  const costs = { round: "inRound", practice: "inPractice", room: "inRoom", queue: "inQueue" } as const;
  const engaged = $derived(engagement($client));
  let busy = $state(false);
  async function join(): Promise<void> {
    const finish = done; // the answer may remove this component
    busy = true;
    await accept(client, code);
    busy = false;
    finish?.();
  }
</script>

{#if engaged}<p class="quiet">{t(costs[engaged], { code: spoken($client.room?.code ?? 0) })}</p>{/if}
<div>
  <button class="button accent" data-does="accept" disabled={busy || engaged === "round"} onclick={join}>{t(engaged === "practice" ? "leavePractice" : "enterRoom")}</button>
  <button class="button" data-does="decline" disabled={busy} onclick={refuse}>{refusal}</button>
</div>

<style>
  div {
    display: flex;
    flex-wrap: wrap;
    gap: var(--s2);
    margin-top: var(--s3);
  }
</style>
