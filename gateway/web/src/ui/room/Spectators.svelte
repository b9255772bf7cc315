<!-- Whether strangers may watch the table of a room or a challenge. -->
<script lang="ts">
  import Choice from "../lobby/Choice.svelte";
  import { t } from "./words";

  /** watchS is the spectators' delay in seconds; 0 = nobody watches. */
  let { watchS = $bindable() }: { watchS: number } = $props();
</script>

<Choice
  label={t("watch")}
  options={[
    { value: 0, label: t("watchNobody") },
    { value: 180, label: t("watchUsual") },
    { value: 10, label: t("watchSoon") },
  ]}
  bind:value={watchS}
/>
{#if watchS > 0}<small>{t("watchSays")}</small>{/if}

<style>
  small {
    color: var(--text-2);
    font-size: var(--fs-s);
  }
</style>
