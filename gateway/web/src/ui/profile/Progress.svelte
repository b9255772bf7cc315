<!-- How accurate the player was, day by day, as the strong bot sees it. -->
<script lang="ts">
  import { fromBinary } from "@bufbuild/protobuf";
  import { untrack } from "svelte";
  import { codeOf } from "../../engine/outcome";
  import { Api } from "../../net/api";
  import type { Client, Player } from "../../net/client";
  import { AnalyseReplySchema } from "../../proto/replay";
  import { Code, type HandLine } from "../../proto/wire";
  import { moment, t as common } from "../texts";
  import { byDay, days, idOf, remember, remembered, type Judged } from "./progress";
  import { t } from "./words";

  let { client, player }: { client: Client; player: Player } = $props();

  let judged: Judged[] = $state.raw(untrack(() => remembered(player.id)));
  let left: HandLine[] = $state.raw([]); // that nobody has judged yet, the newest first
  let working = $state(false);
  const now = Date.now();
  const since = now - days * 86_400_000;
  const bars = $derived(byDay(judged, now));
  const known = $derived(bars.filter((b) => b !== undefined));
  const percent = (part: number) => common("percent", { n: Math.round(part * 100) });

  let there = true;
  $effect(() => () => (there = false));

  /** Only mahjong has an expert bot. Some stores do not report a hand's game. */
  const mayJudge = ({ game, queue }: HandLine): boolean => ["mahjong", ""].includes(game) && queue !== "uploaded";

  const page = 50;
  async function look() {
    const done = new Set(judged.map((j) => j.id));
    let lines: HandLine[] = [];
    for (let more = true; more && lines.length < 500; ) {
      const next = await client.hands(page, lines.at(-1)?.id);
      lines = [...lines, ...next];
      more = next.length === page && Number(next.at(-1)!.finishedUnixMs) > since;
    }
    left = lines.filter((l) => mayJudge(l) && Number(l.finishedUnixMs) > since && !done.has(idOf(l)));
  }
  void look().catch(() => {}); // what is known is shown all the same

  /** One hand after another, since the cluster's processors are for those who play. */
  async function work() {
    working = true;
    const api = new Api(location.origin);
    for (const line of left) {
      if (!there) return;
      const hand = { id: idOf(line), at: Number(line.finishedUnixMs), accuracy: 0, choices: 0 };
      try {
        const { accuracy, choices } = fromBinary(AnalyseReplySchema, await api.read(`archive/analyse?table=${line.table}&hand=${line.hand}`));
        Object.assign(hand, { accuracy, choices });
      } catch (err) {
        const code = codeOf(err);
        if (code === Code.NOT_OVER) continue;
        if (code !== Code.NOT_FOUND) break; // busy, or away: he may go on later
      }
      judged = [...judged, hand].toSorted((a, b) => a.at - b.at);
      remember(player.id, judged);
      left = left.filter((l) => l !== line);
    }
    working = false;
  }
</script>

{#if known.length > 0 || left.length > 0}
  <section class="card">
    <h2>{t("progress")}</h2>
    {#if known.length > 0}
      <ol aria-label={t("progress")}>
        {#each bars as bar, i (i)}
          <li style:--part={bar ?? 0} title={bar === undefined ? undefined : `${moment(now - (days - 1 - i) * 86_400_000)}: ${percent(bar)}`}>
            {#if bar !== undefined}<span class="hidden">{percent(bar)}</span>{/if}
          </li>
        {/each}
      </ol>
      <p data-lately>{t("latest", { percent: percent(known.at(-1)!) })}</p>
    {:else}<p class="quiet">{t("progressSays")}</p>{/if}
    {#if left.length > 0}
      <button class="button small" data-does="judge" disabled={working} onclick={work}>{t("judge", { n: left.length })}</button>
    {/if}
  </section>
{/if}

<style>
  .card {
    display: grid;
    gap: var(--s3);
  }
  .button {
    justify-self: start;
  }
  p {
    margin: 0;
  }
  ol {
    display: grid;
    grid-template-columns: repeat(30, 1fr);
    align-items: end;
    gap: 2px;
    height: 96px;
    margin: 0;
    padding: 0;
    border-bottom: 1px solid var(--line);
    list-style: none;
  }
  li {
    height: calc(var(--part) * 100%);
    border-radius: 3px 3px 0 0;
    background: var(--accent);
  }
</style>
