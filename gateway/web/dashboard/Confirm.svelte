<!-- Asks before something is done, and says why it was refused. -->
<script lang="ts">
  import type { Question } from "./moderation";
  import { t } from "./words";

  let { title, says, field, act, reveal, outcome, close }: Question & { close: () => void } = $props();

  let value = $derived(field?.choices?.[0]?.[0] ?? "");
  let busy = $state(false);
  let refused = $state("");
  let secret = $state("");
  let done = $state("");
  async function go() {
    [busy, refused] = [true, ""];
    try {
      const result = await act(value);
      secret = reveal?.(result) ?? "";
      done = outcome?.(result) ?? "";
      if (!secret && !done) close();
    } catch (err) {
      refused = t("failed", { why: (err as Error).message });
    }
    busy = false;
  }
  function open(dialog: HTMLDialogElement) {
    const before = document.activeElement;
    dialog.showModal();
    return () => {
      if (before instanceof HTMLElement) before.focus();
    };
  }
</script>

<dialog {@attach open} aria-label={title} onclose={close} onkeydown={(e) => e.stopPropagation()}>
  <h2>{title}</h2>
  <p>{says}</p>
  {#if field?.choices}
    <label class="stack">{field.label} <select class="field" bind:value>{#each field.choices as [choice, label] (choice)}<option value={choice}>{label}</option>{/each}</select></label>
  {:else if field}
    <label class="stack">{field.label} <input class="field" bind:value maxlength={field.maxLength} /></label>
  {/if}
  {#if secret}<p role="status"><code>{secret}</code></p>{/if}
  {#if done}<p role="status">{done}</p>{/if}
  {#if refused}<p class="bad" role="alert">{refused}</p>{/if}
  <div>
    <button class="button" onclick={close}>{t(secret || done ? "close" : "cancel")}</button>
    {#if !secret && !done}<button class="button danger" disabled={busy || (field?.choices && !value)} onclick={go}>{t("doIt")}</button>{/if}
  </div>
</dialog>

<style>
  dialog {
    width: min(460px, calc(100vw - 32px));
    padding: var(--s5);
    border: 1px solid var(--line);
    border-radius: var(--r3);
    background: var(--bg-2);
    color: var(--text);
    box-shadow: var(--shadow);
    overflow-wrap: anywhere;
  }
  dialog::backdrop {
    background: rgb(8 7 5 / 0.6);
  }
  p {
    margin: var(--s3) 0;
  }
  code {
    font-size: var(--fs-l);
    user-select: all;
  }
  div {
    margin-top: var(--s3);
    display: flex;
    justify-content: end;
    gap: var(--s2);
  }
</style>
