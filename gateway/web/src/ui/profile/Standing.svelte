<script lang="ts">
  import type { Client } from "../../net/client";
  import type { ModeRecord } from "../../proto/people";
  import type { ProfileReply } from "../../proto/wire";
  import { nameOf } from "../lobby/names.svelte";
  import { count, t as common } from "../texts";
  import { ratings } from "./ratings";
  import { t } from "./words";

  let { client, profile }: { client: Client; profile: ProfileReply } = $props();

  let rated: ModeRecord[] = $state.raw([]);
  $effect(() => void ratings(client).then((all) => (rated = all), () => {})); // else the overall rating stands
</script>

<dl>
  <div>
    <dt>{t("pointsLeft")}</dt>
    <dd>{count(profile.points)}</dd>
  </div>
  {#each rated as { mode, rating } (mode)}
    <div data-rating={mode}>
      <dt>{t("ratingIn", { game: nameOf(mode) })}</dt>
      <dd>{count(rating)}</dd>
    </div>
  {:else}
    <div>
      <dt>{common("rating")}</dt>
      <dd>{count(profile.rating)}</dd>
    </div>
  {/each}
  <div>
    <dt>{common("handsPlayed")}</dt>
    <dd>{count(profile.hands)}</dd>
  </div>
  <div>
    <dt>{common("score")}</dt>
    <dd class={profile.score < 0n ? "bad" : profile.score > 0n ? "good" : ""}>{count(profile.score, true)}</dd>
  </div>
</dl>
<p class="quiet" data-legend>{t("pointsSays")} {t("ratingSays")} {t("scoreSays")} {t("counted")}</p>

<style>
  dl {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(120px, 1fr));
    gap: var(--s3);
    margin: 0;
  }
  dt {
    color: var(--text-2);
    font-size: var(--fs-s);
  }
  dd {
    margin: 0;
    font-size: var(--fs-xl);
    font-weight: 700;
    line-height: 1.2;
  }
</style>
