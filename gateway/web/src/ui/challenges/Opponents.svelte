<!-- Chooses an opponent for each seat of a challenge. -->
<script lang="ts">
  import { untrack } from "svelte";
  import Icon from "../Icon.svelte";
  import { playerName } from "../texts";
  import { byLink, type Opponent } from "./opponents";
  import { t } from "./words";

  interface Props {
    opponents: Opponent[];
    known: readonly { player: bigint; name: string }[];
    least: number; // opponents that the game needs
    most: number;
    bots: boolean; // can take the seats that are still needed
  }
  let { opponents = $bindable(), known, least, most, bots }: Props = $props();

  // Another game may have other seats.
  $effect.pre(() => {
    const [min, max] = [least, most];
    untrack(() => (opponents = Array.from({ length: Math.min(max, Math.max(min, opponents.length)) }, (_, i) => opponents[i] ?? byLink())));
  });
  const taken = (player: bigint, by: Opponent): boolean => opponents.some((other) => other !== by && other.who === String(player));
</script>

<fieldset>
  <legend>{t("opponents", { n: opponents.length })}</legend>
  {#each opponents as opponent, i (i)}
    <div>
      <select class="field" name="opponent" aria-label={t("opponent", { n: i + 1 })} bind:value={opponent.who}>
        <option value="link">{t("anyone")}</option>
        <option value="name">{t("byName")}</option>
        {#each known as { player, name } (player)}<option value={String(player)} disabled={taken(player, opponent)}>{playerName(name)}</option>{/each}
      </select>
      {#if opponent.who === "name"}
        <input class="field" name="account" required maxlength="32" autocomplete="off" aria-label={t("account")} placeholder={t("account")} bind:value={opponent.name} />
      {/if}
      {#if opponents.length > (bots ? 1 : least)}
        <button class="icon" type="button" aria-label={t("remove", { n: i + 1 })} onclick={() => (opponents = opponents.toSpliced(i, 1))}><Icon name="close" /></button>
      {/if}
    </div>
  {/each}
  {#if opponents.length < least}<p class="quiet">{t("bots", { n: least - opponents.length })}</p>{/if}
  {#if opponents.length < most}<button class="button small" type="button" onclick={() => (opponents = [...opponents, byLink()])}>{t("add")}</button>{/if}
</fieldset>

<style>
  fieldset {
    display: grid;
    gap: var(--s2);
    min-width: 0;
    margin: 0;
    padding: 0;
    border: 0;
  }
  legend {
    margin-bottom: var(--s1);
    padding: 0;
    color: var(--text-2);
    font-size: var(--fs-s);
  }
  div {
    display: flex;
    gap: var(--s2);
    min-width: 0;
  }
  .field {
    flex: 1;
    width: 0;
  }
  .button {
    justify-self: start;
  }
</style>
