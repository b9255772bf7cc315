<!-- A dialog that is open as long as it is there: {#if asking}<Dialog title=… close={() => (asking = false)}>…</Dialog>{/if} -->
<script lang="ts">
  import type { Snippet } from "svelte";
  import { closesOnBack } from "./history";
  import Icon from "./Icon.svelte";
  import { t } from "./texts";
  import Toasts from "./Toasts.svelte";

  let { title, close, children }: { title: string; close: () => void; children: Snippet } = $props();

  $effect(() => closesOnBack(() => close()));

  function open(dialog: HTMLDialogElement) {
    const before = document.activeElement;
    dialog.showModal();
    return () => {
      dialog.close();
      if (before instanceof HTMLElement) before.focus();
    };
  }
</script>

<!-- A click on the dialog itself is one beside its content. -->
<dialog
  {@attach open}
  aria-label={title}
  onclose={close}
  onclick={(e) => {
    if (e.target === e.currentTarget) close();
  }}
  onkeydown={(e) => e.stopPropagation()}
>
  <div class="inside">
    <header>
      <h2>{title}</h2>
      <button class="icon" aria-label={t("close")} onclick={close}><Icon name="close" /></button>
    </header>
    {@render children()}
  </div>
  <Toasts modal />
</dialog>

<style>
  dialog {
    padding: 0;
    border: 1px solid var(--line);
    border-radius: var(--r3);
    background: var(--bg-2);
    color: var(--text);
    box-shadow: var(--shadow);
    width: min(560px, calc(100vw - 2 * var(--s4)));
    max-height: max(40dvh, 100dvh - 2 * var(--toasts, var(--s4))); /* see Toasts */
    overscroll-behavior: contain;
  }
  dialog::backdrop {
    background: rgb(8 7 5 / 0.6);
  }
  .inside {
    padding: var(--s4) var(--s5) var(--s5);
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
