<!-- What the strong bot thinks of the answer that is being looked at, and of all answers of the seat. -->
<script lang="ts">
  import { count } from "../texts";
  import { sentence, what } from "../learn/hint";
  import type { Sitter } from "../table/seat";
  import { tileName } from "../table/words";
  import Tile from "../tiles/Tile.svelte";
  import { loss, type Judged } from "./judged";
  import type { Playback } from "./playback.svelte";
  import { t } from "./words";

  interface Props {
    judged: (seat: number) => Promise<Judged>;
    people: readonly Sitter[];
    from: number; // the seat that is looked from
    play: Playback;
    stake: number;
  }
  let { judged, people, from, play, stake }: Props = $props();

  // Each seat is asked about once, when it is looked at.
  const known: (Judged | "failed" | undefined)[] = $state([]);
  const asked = new Set<number>();
  async function ask(seat: number) {
    if (asked.has(seat)) return;
    asked.add(seat);
    try {
      known[seat] = await judged(seat);
    } catch {
      known[seat] = "failed";
      setTimeout(() => asked.delete(seat), 3000);
    }
  }
  // Whoever has just acted, or else who is looked from.
  const acts = $derived(play.now.by ?? from);
  $effect(() => void ask(from));
  $effect(() => void ask(acts));

  const at = (seat: number) => {
    const j = known[seat];
    return typeof j === "object" ? j.answers.find((a) => a.at === play.at) : undefined;
  };
  const seat = $derived(at(from) ? from : acts);
  const review = $derived(at(seat)?.review);
  const same = (a: object | undefined, b: object | undefined) => JSON.stringify(a) === JSON.stringify(b);
  const options = $derived.by(() => {
    const all = (review?.options ?? []).map((o, i) => ({ ...o, first: i === 0, played: same(o.move?.answer, review?.played?.answer) }));
    return all.filter((o, i) => i < 4 || o.played);
  });
  const danger = $derived.by(() => {
    const all = (review?.options ?? []).flatMap(({ move, danger }) =>
      move?.answer.case === "discard" ? [{ kind: move.answer.value, points: Number(danger) / 100 }] : [],
    );
    return all.sort((a, b) => b.points - a.points);
  });
  const most = $derived(Math.max(0.5, danger[0]?.points ?? 0));
  const own = $derived(known[from]);
  const worst = $derived(typeof own === "object" ? own.answers.filter((a) => a.worst > 0).sort((a, b) => a.worst - b.worst) : []);
</script>

{#if review?.hint}
  <section>
    <h2>{t("botWould", { name: people[seat]!.whom })}</h2>
    <p>{sentence(review.hint, stake)}</p>
    {#if options.length > 1}
      <ul class="options">
        {#each options as { move, share, first, played } (what({ move }))}
          <li>
            {#if move?.answer.case === "discard"}<Tile kind={move.answer.value} />{/if}
            <span class="about">
              <span class={["bar", { first }]} style:--share={share / 1000}></span>
              {what({ move })}{played || first ? ` · ${t(played && first ? "bestPlayed" : played ? "played" : "best")}` : ""}
            </span>
            <b>{t("percent", { n: Math.round(share / 10) })}</b>
          </li>
        {/each}
      </ul>
    {/if}
  </section>
  {#if danger.length > 1 && danger[0]!.points > 0}
    <section>
      <h2>{t("danger", { name: people[seat]!.whom })}</h2>
      <ul class="danger">
        {#each danger as { kind, points } (kind)}
          <li title={count(Math.round(points * stake * 10) / 10)}>
            <span class="hidden">{tileName(kind)}: {count(Math.round(points * stake * 10) / 10)}</span>
            <Tile {kind} /><i style:--high={points / most}></i>
          </li>
        {/each}
      </ul>
    </section>
  {/if}
{/if}
<section>
  <h2>{t("accuracy", { name: people[from]!.name })}</h2>
  {#if own === "failed"}
    <p>{t("noAnalysis")}</p>
  {:else if !own}
    <p>{t("thinks")}</p>
  {:else if own.choices === 0}
    <p class="accuracy">{t("noChoices")}</p>
  {:else}
    <p class="accuracy"><b>{t("percent", { n: Math.round(own.accuracy * 100) })}</b> {t("accuracySays", { n: own.choices })}</p>
    <h2>{t("worst")}</h2>
    {#each worst as { at, review } (at)}
      {const lost = $derived(Math.round(loss(review) * stake * 10) / 10)}
      <button onclick={() => play.go(at)}>
        {t("worstMove", {
          n: lost,
          played: what({ move: review.played }),
          points: count(lost),
          hint: sentence(review.hint!, stake),
        })}
      </button>
    {:else}
      <p>{t("noneWorst")}</p>
    {/each}
  {/if}
</section>

<style>
  h2 {
    margin-bottom: var(--s2);
    color: var(--text-2);
    font: 700 var(--fs-s) / 1.3 var(--ui);
  }
  p {
    font-size: var(--fs-s);
  }
  ul {
    margin: 0;
    padding: 0;
    list-style: none;
  }
  .options {
    --tile: 26px;
    display: grid;
    gap: 10px;
    margin-top: 10px;
  }
  .options li {
    display: grid;
    grid-template-columns: minmax(26px, auto) 1fr auto;
    align-items: center;
    gap: 10px;
  }
  .about {
    grid-column: 2;
    color: var(--text-2);
    font-size: var(--fs-s);
  }
  .bar {
    display: block;
    height: 8px;
    margin-bottom: 4px;
    overflow: hidden;
    border-radius: 4px;
    background: var(--surface-2);
  }
  .bar::before {
    display: block;
    width: max(6px, calc(var(--share) * 100%));
    height: 100%;
    border-radius: inherit;
    background: #cf5a44;
    content: "";
  }
  .first::before {
    background: #4f9f80;
  }
  .danger {
    --tile: 24px;
    display: flex;
    flex-wrap: wrap;
    gap: 10px 6px;
  }
  .danger i {
    display: block;
    height: 5px;
    margin-top: 7px;
    border-radius: 3px;
    background: color-mix(in oklab, #d2452f calc(var(--high) * 100%), #3f9277);
  }
  .accuracy {
    margin-bottom: var(--s4);
    color: var(--text-2);
  }
  .accuracy b {
    margin-right: 4px;
    color: var(--text);
    font: 800 24px/1 var(--num);
  }
  button {
    display: block;
    width: 100%;
    min-height: var(--hit);
    margin-bottom: 6px;
    padding: 8px 12px;
    border: 0;
    border-radius: var(--r2);
    background: var(--surface);
    font-size: var(--fs-s);
    text-align: left;
  }
</style>
