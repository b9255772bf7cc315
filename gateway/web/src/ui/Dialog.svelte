<!-- A dialog that is open as long as it is there: {#if asking}<Dialog title=… close={() => (asking = false)}>…</Dialog>{/if} -->
<script lang="ts">
  import type { Snippet } from "svelte";
  import { closesOnBack } from "./history";
  import Icon from "./Icon.svelte";
  import { openUnasked } from "./modal";
  import { t } from "./texts";
  import Toasts from "./Toasts.svelte";

  /** unasked means that the game may open the dialog while the player is writing. */
  let { title, unasked = false, close, children }: { title: string; unasked?: boolean; close: () => void; children: Snippet } = $props();

  $effect(() => closesOnBack(() => close()));

  let modal = $state(false);
  function open(dialog: HTMLDialogElement) {
    if (unasked) return openUnasked(dialog, () => (modal = true));
    const before = document.activeElement;
    dialog.showModal();
    modal = true;
    return () => {
      dialog.close();
      if (before instanceof HTMLElement) before.focus();
    };
  }
</script>

{#if unasked && !modal}<span class="backdrop"></span>{/if}
<!-- A click on the dialog itself is one beside its content. The content gets the focus, so that a stray key presses no button. -->
<dialog
  {@attach open}
  aria-label={title}
  onclose={close}
  onclick={(e) => {
    if (e.target === e.currentTarget) close();
  }}
  onkeydown={(e) => {
    e.stopPropagation();
    if (!modal && e.key === "Escape") close();
  }}
>
  <div class="inside" tabindex="-1">
    <header role="none">
      <h2>{title}</h2>
      <button class="icon" aria-label={t("close")} onclick={close}><Icon name="close" /></button>
    </header>
    {@render children()}
  </div>
  {#if modal}<Toasts modal />{/if}
</dialog>

<style>
  dialog {
    padding: 0;
    border: 1px solid var(--line);
    border-radius: var(--r3);
    background: var(--bg-2);
    color: var(--text);
    box-shadow: var(--shadow);
    --width: 560px;
    width: min(var(--width), calc(100vw - 2 * var(--s4)));
    max-height: max(40dvh, 100dvh - 2 * var(--toasts, var(--s4))); /* see Toasts */
    overscroll-behavior: contain;
  }
  dialog::backdrop {
    background: rgb(8 7 5 / 0.6);
  }
  .inside {
    padding: var(--s4) var(--s5) var(--s5);
    outline: none;
  }
  header {
    display: flex;
    align-items: center;
    justify-content: space-between;
    margin-bottom: var(--s3);
  }
  h2 {
    font-size: var(--fs-xl);
  }
</style>
