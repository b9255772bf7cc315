<script lang="ts">
  import type { ChatLine_Emote } from "../../proto/people";
  import { inWords, t } from "./words";

  let { say, disabled }: { say: (emote: ChatLine_Emote) => void; disabled: boolean } = $props();
  const emotes = [1, 2, 3, 4, 5, 6] as ChatLine_Emote[];
</script>

<div role="group" aria-label={t("emotes")}>
  {#each emotes as e (e)}
    <button type="button" class="button small" {disabled} onclick={() => say(e)}>{inWords(e)}</button>
  {/each}
</div>

<style>
  div {
    display: grid;
    grid-template-columns: repeat(3, 1fr);
    gap: var(--s1);
  }
  button.small {
    padding: 0 var(--s1);
    white-space: nowrap;
  }
</style>
