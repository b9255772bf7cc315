<!-- What everybody may know of a player, and what one can do about him. -->
<script lang="ts">
  import type { Client, Player } from "../../net/client";
  import { Friend_State, type PersonReply } from "../../proto/people";
  import { entry } from "../account/entry.svelte";
  import Avatar from "../Avatar.svelte";
  import Dialog from "../Dialog.svelte";
  import { nameOf } from "../lobby/names.svelte";
  import Hands from "../profile/Hands.svelte";
  import { t as profile } from "../profile/words";
  import { address } from "../route.svelte";
  import { count, explain, playerName, t as common } from "../texts";
  import { peopleOf } from "./people.svelte";
  import { isReachable } from "./reach";
  import { t } from "./words";

  /** brief is for a dialog over a game: it has no heading, and no link that leaves a live table. */
  let { client, player, of, brief = false }: { client: Client; player: Player; of: string; brief?: boolean } = $props();
  const people = $derived(peopleOf(client));
  const id = $derived(/^[0-9]{1,20}$/.test(of) ? BigInt(of) : 0n);

  let person: PersonReply | undefined = $state.raw();
  let failed = $state(""); // why
  let blocking = $state(false);
  async function load(about: bigint) {
    try {
      const next = await people.person(about);
      if (about === id) [person, failed] = [next, ""];
    } catch (err) {
      if (about === id) [person, failed] = [undefined, explain(err)];
    }
  }
  $effect(() => {
    void id;
    person = undefined; // what its buttons do would be done to the next one
  });
  // One call cancels a request and ends a friendship, so the buttons must follow the other player's answer.
  const listed = $derived(people.friends.find((f) => f.player === id)?.state);
  $effect(() => {
    void listed;
    void load(id);
  });
  const does = async (work: Promise<boolean>) => {
    if (await work) await load(id);
  };

  const stands = $derived(person?.friend?.state ?? Friend_State.NONE);
  const signed = (n: bigint) => (n < 0n ? "bad" : n > 0n ? "good" : "");
</script>

{#if failed}
  <p class="quiet">{failed}</p>
{:else if person}
  <div class="person">
    {#if !brief}
      <header>
        <Avatar name={playerName(person.name)} id={person.player} size={64} />
        <div>
          <h1><bdi>{playerName(person.name)}</bdi></h1>
          {#if stands === Friend_State.FRIENDS}<p class="quiet">{t(`presence${person.friend!.presence}`)}</p>{/if}
        </div>
      </header>
    {/if}

    {#if person.player !== player.id && (isReachable(person) || person.blocked)}
      <div class="buttons">
        {#if person.blocked}
          <button class="button" onclick={() => does(people.block(id, true))}>{t("unblock")}</button>
        {:else}
          {#if entry.has("chat") && !brief}<button class="button accent" onclick={() => people.open(id, person!.name)}>{t("message")}</button>{/if}
          {#if !brief}<a class="button" data-does="challenge" href={address("challenge", String(id))}>{common("challenge")}</a>{/if}
          {#if entry.has("friends") && (stands === Friend_State.NONE || stands === Friend_State.ASKS)}
            <button class="button" onclick={() => does(people.befriend({ player: id }))}>{t(stands === Friend_State.ASKS ? "acceptFriend" : "befriend")}</button>
          {:else if entry.has("friends")}
            <button class="button" onclick={() => does(people.drop(id))}>{t(stands === Friend_State.ASKED ? "takeBack" : "unfriend")}</button>
          {/if}
          <button class="button" data-does="block" onclick={() => (blocking = true)}>{t("block")}</button>
        {/if}
        {#if brief && $client.bound === 0n}<a class="button" href={address("person", String(id))}>{t("fullProfile")}</a>{/if}
      </div>
    {/if}

    <section class="card">
      <h2>{t("record")}</h2>
      <dl>
        {#if person.modes.length === 0}<div><dt>{common("rating")}</dt><dd>{count(person.rating)}</dd></div>{/if}
        <div><dt>{common("handsPlayed")}</dt><dd>{count(person.hands)}</dd></div>
        <div><dt>{common("score")}</dt><dd class={signed(person.score)}>{count(person.score, true)}</dd></div>
      </dl>
      <p class="quiet">{profile("ratingSays")} {profile("scoreSays")} {profile("counted")}</p>
      {#if person.modes.length > 0}
        <table>
          <thead><tr><th>{t("byGame")}</th><th>{common("rating")}</th><th>{common("score")}</th></tr></thead>
          <tbody>
            {#each person.modes as m (m.mode)}
              <tr><td>{nameOf(m.mode)}</td><td>{count(m.rating)}</td><td class={signed(m.score)}>{count(m.score, true)}</td></tr>
            {/each}
          </tbody>
        </table>
      {/if}
    </section>

    {#if !brief}
      <section class="card">
        <h2>{t("recent")}</h2>
        {#if person.recent.length > 0}
          <Hands hands={person.recent.map((h, i) => ({ ...h, id: BigInt(i), hand: 0 }))} />
        {:else}<p class="quiet">{t("noRecent")}</p>{/if}
      </section>
    {/if}
  </div>
{/if}

{#if blocking && person}
  <Dialog title={t("block")} close={() => (blocking = false)}>
    <p>{t("blockSays", { name: playerName(person.name) })}</p>
    <div class="buttons">
      <button class="button" onclick={() => (blocking = false)}>{common("cancel")}</button>
      <button
        class="button danger"
        data-does="blockNow"
        onclick={() => {
          blocking = false;
          void does(people.block(id));
        }}>{t("block")}</button
      >
    </div>
  </Dialog>
{/if}

<style>
  .person {
    display: grid;
    gap: var(--s4);
    max-width: 680px;
    margin: 0 auto;
  }
  header {
    display: flex;
    align-items: center;
    gap: var(--s4);
    overflow-wrap: anywhere;
  }
  .buttons {
    display: flex;
    flex-wrap: wrap;
    gap: var(--s3);
  }
  .card {
    display: grid;
    gap: var(--s3);
  }
  p + .buttons {
    margin-top: var(--s4);
  }
  dl {
    display: flex;
    flex-wrap: wrap;
    gap: var(--s3) var(--s4);
    margin: 0;
  }
  dl div {
    flex: 1 0 auto;
  }
  dt,
  th {
    font-weight: 400;
    color: var(--text-2);
    font-size: var(--fs-s);
  }
  dd {
    margin: 0;
    font-size: var(--fs-xl);
    font-weight: 700;
  }
  table {
    width: 100%;
    border-collapse: collapse;
  }
  td {
    padding: var(--s2) 0;
    border-top: 1px solid var(--line);
  }
  td + td {
    font-weight: 700;
  }
  th:first-child {
    text-align: left;
  }
  th + th,
  td + td {
    padding-left: var(--s2);
    text-align: right;
  }
</style>
