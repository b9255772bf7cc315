<!-- Shows the toasts. A modal dialog makes the rest of the page inert, so each has a <Toasts modal />, and only the topmost one shows them. -->
<script lang="ts" module>
  const modals: symbol[] = $state([]);
</script>

<script lang="ts">
  import { onMount } from "svelte";
  import Icon from "./Icon.svelte";
  import { t } from "./texts";
  import { drop, dropStale, toasts } from "./toasts.svelte";

  let { modal = false }: { modal?: boolean } = $props();

  const self = Symbol();
  const topmost = $derived(modal ? modals.at(-1) === self : modals.length === 0);
  onMount(() => {
    if (!modal) return;
    modals.push(self);
    return () => void modals.splice(modals.indexOf(self), 1);
  });
  $effect(dropStale);

  /** Dialogs read --toasts, and keep that much of the window free above and below them. Only one that is too high for the rest changes. */
  function reserve(box: HTMLElement) {
    if (!modal || !topmost || !toasts.at(-1)) return;
    const { style } = document.documentElement;
    const frame = requestAnimationFrame(() => style.setProperty("--toasts", `${box.getBoundingClientRect().bottom}px`));
    return () => {
      cancelAnimationFrame(frame);
      style.removeProperty("--toasts");
    };
  }
</script>

<div class="toasts" aria-live="polite" {@attach reserve}>
  {#each topmost ? toasts : [] as toast (toast.id)}
    <div class="toast">
      <span>{toast.text}</span>
      {#if toast.act}
        <button
          class="button small"
          onclick={() => {
            const { id, act } = toast;
            drop(id);
            act?.();
          }}>{toast.does}</button
        >
      {/if}
      <button class="icon" aria-label={t("dismiss")} onclick={() => drop(toast.id)}><Icon name="close" size={16} /></button>
    </div>
  {/each}
</div>

<style>
  .toasts {
    position: fixed;
    z-index: 60;
    top: calc(var(--header, 56px) + env(safe-area-inset-top));
    left: 50%;
    translate: -50%;
    display: grid;
    gap: var(--s2);
    justify-items: center;
    width: max-content;
    max-width: calc(100vw - 2 * var(--s4));
    pointer-events: none;
  }
  /* Toasts start below what heads the screen: a table's header, a page's title, a table's header with its strip. */
  :global(body:has(.frame)) .toasts {
    --header: 76px;
  }
  :global(body:has(.strip)) .toasts {
    --header: 104px;
  }
  :global(body dialog[open]) .toasts {
    --header: 4px;
  }
  .toast {
    display: flex;
    align-items: center;
    gap: var(--s2);
    padding: var(--s1) 0 var(--s1) var(--s4);
    min-height: var(--hit);
    border: 1px solid var(--line-2);
    border-radius: var(--r2);
    background: var(--surface-2);
    color: var(--text);
    box-shadow: var(--shadow);
    font-weight: 600;
    pointer-events: auto;
    animation: come var(--t-base) var(--ease);
  }
  span {
    overflow-wrap: anywhere;
  }
  button {
    flex: none;
  }
  @keyframes come {
    from {
      opacity: 0;
      transform: translateY(-8px);
    }
  }
</style>
