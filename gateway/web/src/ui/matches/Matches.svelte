<!-- "My games": the player's correspondence matches, results, challenges and tickets, and the queues for new ones. -->
<script lang="ts">
  import { create } from "@bufbuild/protobuf";
  import { onMount } from "svelte";
  import { codeOf } from "../../engine/outcome";
  import type { Client, MatchWish } from "../../net/client";
  import { MatchListReplySchema, type Challenge } from "../../proto/matches";
  import { Code } from "../../proto/wire";
  import { awaits } from "../challenges/describe";
  import Offer from "../challenges/Offer.svelte";
  import Outcome from "../challenges/Outcome.svelte";
  import { nameOf } from "../lobby/names.svelte";
  import { peopleOf } from "../people/people.svelte";
  import QueueBar from "../queue/QueueBar.svelte";
  import { address } from "../route.svelte";
  import { explain, moment, t as common } from "../texts";
  import { roughly } from "../texts/times";
  import { toast } from "../toasts.svelte";
  import { isFinished, isPaused, isYourTurn } from "./describe";
  import Finished from "./Finished.svelte";
  import Guest from "./Guest.svelte";
  import { listOf } from "./list.svelte";
  import Row from "./Row.svelte";
  import Start from "./Start.svelte";
  import { t } from "./words";

  let { client, games }: { client: Client; games: readonly string[] } = $props();

  const list = $derived(listOf(client));
  const { matches, tickets, challenges, endedChallenges, resultsUnavailable, restoredUnixMs } = $derived(list.reply ?? create(MatchListReplySchema));
  const results = $derived(matches.filter(isFinished));
  const groups = $derived([
    { name: "yourTurn", members: matches.filter(isYourTurn) },
    { name: "finished", members: results },
    { name: "theirTurn", members: matches.filter((m) => !isYourTurn(m) && !isFinished(m) && !isPaused(m)) },
    { name: "pausedGames", members: matches.filter(isPaused) },
  ] as const);
  const received = $derived(challenges.filter((c) => awaits(c, $client.player?.id)));
  const sent = $derived(challenges.filter((c) => !received.includes(c)));
  const atStake = $derived(matches.some((m) => !isFinished(m)) || tickets.length + sent.length > 0);
  const offers = $derived(($client.correspondence ?? []).flatMap((queue) => queue.modes.filter((m) => m.json || games.includes(m.game)).map((mode) => ({ queue, mode }))));

  // No notice reports a pause, a postponed deadline or a move between two other players.
  const every = 30_000;
  let now = $state(Date.now());
  function refresh(): void {
    now = Date.now();
    if (!document.hidden) void list.refresh();
  }
  onMount(() => {
    refresh();
    void peopleOf(client).loadBlocked(); // a row offers no rematch with a blocked player
    const timer = setInterval(refresh, every);
    return () => clearInterval(timer);
  });
  $effect(() => void (list.reply && (now = Date.now())));

  let busy = false;
  async function does(work: () => Promise<unknown>): Promise<void> {
    if (busy) return;
    busy = true;
    try {
      await work();
    } catch (err) {
      if (![Code.ALREADY_QUEUED, Code.NO_TICKET].includes(codeOf(err))) toast(explain(err)); // the list shows these two
    }
    await list.refresh();
    busy = false;
  }

  let joining: AbortController | undefined = $state.raw();
  async function join(wish: MatchWish): Promise<void> {
    joining = new AbortController();
    await client.joinMatch(wish, joining.signal).finally(() => (joining = undefined));
  }

  function dismiss(id: bigint): void {
    client.dismissMatch(id).catch((err) => toast(explain(err)));
    void list.refresh();
  }
</script>

<svelte:document onvisibilitychange={refresh} />

{#snippet group(name: "received" | "sent", members: readonly Challenge[])}
  {#if members.length > 0}
    <section class="card" data-group={name}>
      <h2>{t(name)}</h2>
      <ul>
        {#each members as challenge (challenge.id)}<Offer {client} {challenge} answered={() => void list.refresh()} />{/each}
      </ul>
    </section>
  {/if}
{/snippet}

<div class="matches">
  <h1>{common("matches")}</h1>
  <p class="quiet">{t("intro")}</p>
  {#if list.error}
    <section class="card">
      <p role="alert">{explain(list.error)}</p>
      <button class="button small" onclick={refresh}>{common("again")}</button>
    </section>
  {:else if !list.reply}
    <p class="card quiet">{common("loading")}</p>
  {:else if matches.length + tickets.length + challenges.length + endedChallenges.length === 0 && !resultsUnavailable}
    <p class="card" data-none>{t("none")}</p>
  {/if}
  {#if restoredUnixMs}<p class="card" role="status" data-went-back>{t("wentBack", { time: moment(Number(restoredUnixMs)) })}</p>{/if}
  {#if resultsUnavailable}<p class="card" role="status">{t("resultsMissing")}</p>{/if}
  {#if $client.player?.guest && atStake}<Guest />{/if}
  {@render group("received", received)}
  {@render group("sent", sent)}
  {#if endedChallenges.length > 0}
    <section class="card" data-group="ended">
      <h2>{t("ended")}</h2>
      <ul>
        {#each endedChallenges as challenge (challenge.id)}
          <li class="ticket">
            <Outcome {client} {challenge} />
            <button class="button small" onclick={() => does(() => client.dismissChallenge(challenge.id))}>{t("dismiss")}</button>
          </li>
        {/each}
      </ul>
    </section>
  {/if}
  {#each groups as { name, members } (name)}
    {#if members.length > 0}
      <section class="card" data-group={name}>
        <h2>{t(name)}</h2>
        <ul>
          {#each members as match (match.id)}<Row {client} {match} {now} dismiss={() => dismiss(match.id)} />{/each}
        </ul>
      </section>
    {/if}
  {/each}
  {#if tickets.length > 0}
    <section class="card" data-group="searching">
      <h2>{t("searching")}</h2>
      <p class="quiet" role="status">{t("searchingSays")}</p>
      <ul>
        {#each tickets as { ticket, mode, game, hands, waitedMs } (ticket)}
          <li class="ticket">
            <p>
              <b><bdi>{nameOf(mode)}</bdi></b>
              <small class="quiet">{[t("hands", { n: hands }, game), waitedMs >= 60_000 && t("waited", { time: roughly(waitedMs) })].filter(Boolean).join(" · ")}</small>
            </p>
            <button class="button small" aria-label={t("cancelOf", { game: nameOf(mode) })} onclick={() => does(() => client.cancelMatch(ticket))}>{common("cancel")}</button>
          </li>
        {/each}
      </ul>
    </section>
  {/if}
  <section class="card">
    <h2>{t("newGame")}</h2>
    {#if offers.length > 0}
      <ul>
        {#each offers as { queue, mode } (`${queue.name} ${mode.name}`)}<Start {queue} {mode} {tickets} join={(wish) => does(() => join(wish))} />{/each}
      </ul>
    {/if}
    <p class="quiet">{t("withFriends")}</p>
    <div class="ways">
      <a class="button accent" data-does="challenge" href={address("challenge")}>{t("challenge")}</a>
      <a class="button" href={address("room")}>{common("private")}</a>
    </div>
  </section>
  {#if list.reply && !resultsUnavailable}
    {#key results.length}<Finished {client} except={results} />{/key}
  {/if}
</div>
{#if joining}<QueueBar ticket={undefined} cancel={async () => joining?.abort()} />{/if}

<style>
  .matches {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--s4);
    max-width: 680px;
    margin: 0 auto;
  }
  .card {
    display: grid;
    gap: var(--s3);
    justify-items: start;
    padding-bottom: var(--s4);
  }
  .ways {
    display: flex;
    flex-wrap: wrap;
    gap: var(--s2);
  }
  [data-group="received"],
  [data-group="yourTurn"] {
    border-color: var(--accent);
  }
  ul {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--s2);
    width: 100%;
    margin: 0;
    padding: 0;
    list-style: none;
  }
  .ticket {
    display: flex;
    align-items: center;
    gap: var(--s3);
  }
  .ticket p {
    display: grid;
    flex: 1;
    overflow-wrap: anywhere;
  }
</style>
