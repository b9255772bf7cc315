<!-- The end of a chat log: the player's messages that were rejected, and those that are on their way. -->
<script lang="ts">
  import { t as common } from "../texts";
  import type { Deliver, Draft } from "./draft.svelte";
  import { t } from "./words";

  /** done returns the focus to the chat's field, because each button here disappears when it is pressed. */
  let { draft, deliver, done }: { draft: Draft; deliver: Deliver; done: () => void } = $props();
</script>

{#snippet action(name: "again" | "editUnsent" | "deleteUnsent", act: () => unknown, disabled = false)}
  <button
    {disabled}
    onclick={() => {
      act();
      done();
    }}>{t(name)}</button
  >
{/snippet}

{#each draft.unsent as text, i (i)}
  <div data-unsent>
    <p class="status">
      <b class="bad">{t("unsent")}</b>
      {@render action("again", () => draft.retry(i, deliver))}
      {@render action("editUnsent", () => (draft.text = draft.take(i)), draft.text !== "")}
      {@render action("deleteUnsent", () => draft.take(i))}
    </p>
    <p class="quiet" dir="auto">{text}</p>
  </div>
{/each}
{#each draft.sending as text, i (i)}
  <div class="pending quiet"><p class="status">{common("sending")}</p><p dir="auto">{text}</p></div>
{/each}

<style>
  div {
    overflow-wrap: anywhere;
  }
  .status {
    display: flex;
    align-items: baseline;
    gap: var(--s2);
    font-size: var(--fs-s);
  }
  button {
    min-height: 24px;
    padding: 0 var(--s1);
    border: 0;
    background: none;
    color: var(--text-2);
    font-size: inherit;
    text-decoration: underline;
  }
  button:disabled {
    opacity: 0.5;
  }
</style>
