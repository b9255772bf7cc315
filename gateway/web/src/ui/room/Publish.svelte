<!-- The host's switch for the list of open rooms; nothing if the cluster has no list. -->
<script lang="ts">
  import { onMount } from "svelte";
  import type { Client } from "../../net/client";
  import { Code } from "../../proto/wire";
  import { entry } from "../account/entry.svelte";
  import Switch from "../settings/Switch.svelte";
  import { toast } from "../toasts.svelte";
  import { spoken } from "./code";
  import { readPage } from "./list";
  import { t } from "./words";

  let { client, listed }: { client: Client; listed: boolean } = $props();

  let offered = $state(false);
  onMount(async () => {
    offered = entry.has("room-list") && (await readPage(client, { game: "", offset: 0 })) !== "off";
  });

  let asked: boolean | undefined = $state(); // until the cluster has answered
  async function publish(on: boolean): Promise<void> {
    asked = on;
    const outcome = await client.room("publish", { listed: on });
    asked = undefined;
    const { room } = client.state;
    if (outcome === Code.OK && !on && room) toast(t("renewed", { code: spoken(room.code) }), { about: "room" });
  }
</script>

{#if offered || listed}
  <div data-publish>
    <Switch label={t("publish")} says={t(listed ? "unpublishSays" : "publishSays")} bind:on={() => asked ?? listed, (on) => void publish(on)} />
  </div>
{/if}

<style>
  div {
    padding-bottom: var(--s3);
    border-bottom: 1px solid var(--line);
  }
</style>
