<!-- Friends at the lobby's side: who is there, who wants to be one, and the way to the chat. -->
<script lang="ts">
  import type { Client } from "../../net/client";
  import { Friend_Presence, Friend_State } from "../../proto/people";
  import { entry } from "../account/entry.svelte";
  import Avatar from "../Avatar.svelte";
  import Icon from "../Icon.svelte";
  import { address } from "../route.svelte";
  import { playerName, t as common } from "../texts";
  import { toast } from "../toasts.svelte";
  import { peopleOf } from "./people.svelte";
  import { t } from "./words";

  let { client }: { client: Client } = $props();
  const people = $derived(peopleOf(client));
  const room = $derived($client.room);

  const friends = $derived(
    people.friends
      .filter((f) => f.state === Friend_State.ASKS || f.state === Friend_State.FRIENDS)
      .toSorted((a, b) => a.state - b.state || b.presence - a.presence || a.name.localeCompare(b.name)),
  );
  const here = $derived(friends.filter((f) => f.presence !== Friend_Presence.AWAY).length);

  let name = $state("");
  let busy = $state(false);
  async function find() {
    busy = true;
    const sent = name;
    if (await people.befriend({ name: sent.trim() })) {
      if (name === sent) name = "";
      toast(t("asked"));
    }
    busy = false;
  }
</script>

<section class="card" aria-labelledby="friends">
  <header>
    <h2 id="friends">{t(entry.has("friends") ? "friends" : "chat")}</h2>
    {#if here > 0}<span class="quiet">{t("online", { n: here })}</span>{/if}
    {#if entry.has("chat")}
      <button class="button small" onclick={() => people.open(people.firstUnread ?? 0n)}
        >{t("chat")}{#if people.unread > 0}<b class="unread"><span aria-hidden="true">{people.unread}</span><span class="hidden"> {t("unread", { n: people.unread })}</span></b
          >{/if}</button
      >
    {/if}
  </header>
  {#if people.failed}
    <p class="quiet">{t("tryAgain")}</p>
    <button class="button small" onclick={() => people.load()}>{t("again")}</button>
  {:else if entry.has("friends")}
    {#if friends.length > 0}
      <ul>
        {#each friends as f (f.player)}
          <li>
            <Avatar name={playerName(f.name)} id={f.player} size={36} />
            <a href={address("person", String(f.player))}>
              <b><bdi>{playerName(f.name)}</bdi></b>
              <small>{f.state === Friend_State.ASKS ? t("asks") : t(`presence${f.presence}`)}</small>
            </a>
            {#if f.state === Friend_State.ASKS}
              <button class="button small accent" onclick={() => people.befriend({ player: f.player })}>{t("accept")}</button>
              <button class="button small" onclick={() => people.drop(f.player)}>{t("refuse")}</button>
            {:else if room && f.presence !== Friend_Presence.AWAY && !room.members.some((m) => m.player === f.player)}
              <button class="button small" onclick={() => people.invite(f, room.code)}>{t("invite")}</button>
            {:else if f.table !== 0n}
              <a class="button small" href={address("watch", String(f.table))}>{t("watch")}</a>
            {:else if entry.has("chat")}
              <button class="button small" onclick={() => people.open(f.player, f.name)}>{t("message")}</button>
            {/if}
            {#if f.state === Friend_State.FRIENDS}
              <a class="button small" data-does="challenge" href={address("challenge", String(f.player))} aria-label={common("challenge")} title={common("challenge")}>
                <Icon name="matches" size={16} />
              </a>
            {/if}
          </li>
        {/each}
      </ul>
    {:else}
      <p class="quiet">{t("noFriends")}</p>
    {/if}
    <form
      onsubmit={(e) => {
        e.preventDefault();
        if (name.trim()) void find();
      }}
    >
      <input class="field" bind:value={name} maxlength="32" autocomplete="off" aria-label={t("findFriend")} aria-describedby="find-says" placeholder={t("findFriend")} />
      <button class="button" disabled={busy || !name.trim()}>{t("ask")}</button>
    </form>
    <small id="find-says" class="quiet">{t("findSays")}</small>
  {/if}
</section>

<style>
  .card {
    display: grid;
    gap: var(--s3);
  }
  header {
    display: flex;
    align-items: center;
    gap: var(--s3);
  }
  h2 {
    margin-right: auto;
    font-size: var(--fs-l);
  }
  header .quiet {
    font-size: var(--fs-s);
  }
  .unread {
    min-width: 20px;
    padding: 0 6px;
    border-radius: 10px;
    background: var(--accent);
    color: var(--on-accent);
    font-size: var(--fs-xs);
    line-height: 20px;
  }
  ul {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--s2);
    max-height: 320px;
    margin: 0;
    padding: 0;
    overflow: auto;
    list-style: none;
  }
  li {
    display: flex;
    align-items: center;
    gap: var(--s2);
  }
  li a:not(.button) {
    flex: 1;
    min-width: 0;
    line-height: 1.3;
    text-decoration: none;
  }
  li b,
  li small {
    display: block;
    overflow-wrap: anywhere;
  }
  li small {
    color: var(--text-2);
    font-size: var(--fs-s);
  }
  form {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    gap: var(--s2);
  }
</style>
