<!-- One match in the list. -->
<script lang="ts">
  import { Match_State, type Match } from "../../proto/matches";
  import Avatar from "../Avatar.svelte";
  import { address } from "../route.svelte";
  import { moment } from "../texts";
  import { longTime, roughly } from "../texts/times";
  import { isFinished, names, resultOf, titleOf } from "./describe";
  import { t } from "./words";

  let { match, now, dismiss }: { match: Match; now: number; dismiss: () => void } = $props();

  const opponent = $derived(match.seats.find((_, seat) => seat !== match.seat));
  const deadline = $derived(match.state === Match_State.OPEN ? Number(match.deadlineUnixMs) : 0);
  const status = $derived.by(() => {
    if (isFinished(match)) return [resultOf(match), match.reason, moment(Number(match.endedUnixMs))];
    if (match.state === Match_State.PAUSED) return [t("paused")];
    if (match.state !== Match_State.OPEN) return [t("unreachable")];
    const awaited = match.yourTurn ? "" : names(match, match.turn);
    return [awaited && t("waitsFor", { names: awaited }), match.hands > 1 && match.hand > 0 && t("handOf", { hand: match.hand, hands: match.hands })];
  });
</script>

<li data-match={match.id}>
  <a href={address("matches", String(match.id))}>
    <Avatar name={opponent?.name ?? "?"} id={opponent?.player ?? 0n} size={40} />
    <span class="what">
      <b><bdi>{titleOf(match)}</bdi></b>
      {#if status.some(Boolean)}<span class="quiet">{status.filter(Boolean).join(" · ")}</span>{/if}
      {#if deadline > 0}
        <span class="quiet" data-deadline>
          <b class:bad={match.yourTurn && deadline - now < longTime}>{t("left", { time: roughly(deadline - now) })}</b> ·
          <time datetime={new Date(deadline).toISOString()}>{t("until", { time: moment(deadline) })}</time>
        </span>
      {/if}
      {#if match.restoredUnixMs > 0n && !isFinished(match)}<span class="bad">{t("restored", { time: moment(Number(match.restoredUnixMs)) })}</span>{/if}
    </span>
  </a>
  {#if isFinished(match)}<button class="button small" aria-label={t("dismissOf", { match: titleOf(match) })} onclick={dismiss}>{t("dismiss")}</button>{/if}
</li>

<style>
  a {
    display: flex;
    flex: 1;
    align-items: center;
    gap: var(--s3);
    min-width: 0;
    padding: var(--s2);
    border-radius: var(--r2);
    text-decoration: none;
  }
  a:hover {
    background: var(--surface-2);
  }
  .what {
    display: grid;
    min-width: 0;
    overflow-wrap: anywhere;
  }
  .what > span {
    font-size: var(--fs-s);
  }
  li {
    display: flex;
    align-items: center;
    gap: var(--s2);
  }
  button {
    flex: none;
  }
</style>
