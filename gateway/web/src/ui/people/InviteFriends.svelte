<!-- A button that lists the friends who are not in the player's room, to invite them. -->
<script lang="ts">
  import type { Client } from "../../net/client";
  import { Friend_Presence, Friend_State } from "../../proto/people";
  import { entry } from "../account/entry.svelte";
  import Avatar from "../Avatar.svelte";
  import Dialog from "../Dialog.svelte";
  import { playerName } from "../texts";
  import { peopleOf } from "./people.svelte";
  import { t } from "./words";

  let { client }: { client: Client } = $props();

  const people = $derived(peopleOf(client));
  const room = $derived($client.room);
  const friends = $derived(people.friends.filter((f) => f.state === Friend_State.FRIENDS));
  const outside = $derived(
    friends
      .filter((f) => !room?.members.some((m) => m.player === f.player))
      .toSorted((a, b) => Number(isAway(a)) - Number(isAway(b)) || a.name.localeCompare(b.name)),
  );
  let open = $state(false);

  function isAway({ presence }: { presence: Friend_Presence }): boolean {
    return presence === Friend_Presence.AWAY;
  }
</script>

{#if room && entry.has("friends")}
  <button class="button" data-does="inviteFriend" onclick={() => (open = true)}>{t("inviteFriend")}</button>
  {#if open}
    <Dialog title={t("inviteFriend")} close={() => (open = false)}>
      {#if people.failed}
        <p class="quiet">{t("tryAgain")}</p>
        <button class="button small" onclick={() => people.load()}>{t("again")}</button>
      {:else if outside.length === 0}
        <p class="quiet">{t(friends.length > 0 ? "allInRoom" : "noneToInvite")}</p>
      {:else}
        <ul>
          {#each outside as friend (friend.player)}
            <li>
              <Avatar name={playerName(friend.name)} id={friend.player} size={36} />
              <p><b><bdi>{playerName(friend.name)}</bdi></b> <small class="quiet">{t(`presence${friend.presence}`)}</small></p>
              {#if !isAway(friend)}<button class="button small" onclick={() => people.invite(friend, room.code)}>{t("invite")}</button>{/if}
            </li>
          {/each}
        </ul>
      {/if}
    </Dialog>
  {/if}
{/if}

<style>
  ul {
    display: grid;
    gap: var(--s3);
    margin: 0;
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
</style>
