<!-- The players of an open table by chair, and the link that invites more. -->
<script lang="ts">
  import type { TableState } from "../../model/state";
  import type { Client } from "../../net/client";
  import Avatar from "../Avatar.svelte";
  import InviteFriends from "../people/InviteFriends.svelte";
  import Name from "../people/Name.svelte";
  import { spoken } from "../room/code";
  import { count, playerName } from "../texts";
  import { toast } from "../toasts.svelte";
  import { members } from "./members";
  import { t } from "./words";

  let { client, table }: { client: Client; table: TableState } = $props();

  const all = $derived(members(table));
  const free = $derived((table.chairs ?? 0) - all.length);
  const code = $derived($client.room?.table === table.id ? $client.room.code : 0);

  async function invite(): Promise<void> {
    const link = `${location.origin}/room/${spoken(code)}`;
    try {
      await navigator.clipboard.writeText(link);
      toast(t("copied"));
    } catch {
      toast(link, { ms: 20_000 }); // the player copies it by hand
    }
  }
</script>

<ul data-roster>
  {#each all as member (member.player)}
    <li>
      <Avatar name={playerName(member.name)} id={member.player} size={32} />
      <p><b><Name {client} player={member.player} name={member.name} /></b> <small class="quiet">{t(member.part, {}, table.game)}</small></p>
      <b>{count(member.total, !table.scoring)}</b>
    </li>
  {/each}
</ul>
{#if free > 0}
  <p class="quiet">{t("free", { n: free })}</p>
  {#if code !== 0}
    <div>
      <button class="button" data-does="invite" onclick={invite}>{t("invite")}</button>
      <InviteFriends {client} />
    </div>
  {/if}
{/if}

<style>
  ul {
    display: grid;
    gap: var(--s2);
    margin: 0 0 var(--s3);
    padding: 0;
    list-style: none;
  }
  li {
    display: flex;
    align-items: center;
    gap: var(--s3);
  }
  li p {
    flex: 1;
    min-width: 0;
    overflow-wrap: anywhere;
  }
  small {
    display: block;
  }
  div {
    display: flex;
    flex-wrap: wrap;
    gap: var(--s2);
    margin-top: var(--s3);
  }
</style>
