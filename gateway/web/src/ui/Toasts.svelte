<!-- Shows the toasts. A modal dialog makes the rest of the page inert, so each has a <Toasts modal />, and only the topmost one shows them. -->
<script lang="ts" module>
  const modals: symbol[] = $state([]);
</script>

<script lang="ts">
  import { onMount, type Snippet } from "svelte";
  import Icon from "./Icon.svelte";
  import { t } from "./texts";
  import { drop, dropStale, toasts } from "./toasts.svelte";

  /** children is a lasting notice, which stands above the toasts. */
  let { modal = false, children }: { modal?: boolean; children?: Snippet } = $props();

  const self = Symbol();
  const topmost = $derived(modal ? modals.at(-1) === self : modals.length === 0);
  onMount(() => {
    if (!modal) return;
    modals.push(self);
    return () => void modals.splice(modals.indexOf(self), 1);
  });
  $effect(dropStale);

  let stack: HTMLElement | undefined = $state();
  let height = $state(0);
  // The page keeps --toast-height free (see space.css). Dialogs keep --toasts free above and below them.
  $effect(() => {
    if (modal && !topmost) return;
    const { style } = document.documentElement;
    const property = modal ? "--toasts" : "--toast-height";
    if (height > 0) style.setProperty(property, `${height}px`);
    return () => style.removeProperty(property);
  });
  $effect(() => void (toasts.at(-1) && stack?.querySelector(".toast:last-of-type")?.scrollIntoView({ block: "nearest" })));
</script>

<div class="toasts" data-toast-stack={modal ? "dialog" : "page"} aria-live="polite" bind:this={stack} bind:offsetHeight={height}>
  {@render children?.()}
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
    display: grid;
    gap: var(--s1);
    justify-items: center;
    overflow-y: auto;
    container-type: inline-size;
  }
  .toasts:has(> :global(*)) {
    padding: max(var(--s1), env(safe-area-inset-top)) var(--s2) var(--s1);
  }
  [data-toast-stack="page"] {
    background: var(--bg-2);
  }
  .toast {
    display: flex;
    align-items: center;
    gap: var(--s2);
    padding-left: var(--s3);
    max-width: 720px;
    min-height: var(--hit);
    border: 1px solid var(--line-2);
    border-radius: var(--r2);
    background: var(--surface-2);
    color: var(--text);
    font-weight: 600;
    animation: come var(--t-base) var(--ease);
  }
  span {
    padding-block: var(--s1);
    font-size: var(--fs-s);
    overflow-wrap: anywhere;
  }
  button {
    flex: none;
  }
  /* In a side column, the buttons go below the text. */
  @container (max-width: 280px) {
    .toast {
      flex-wrap: wrap;
      justify-content: space-between;
      gap: 0;
      width: 100%;
      border-color: var(--accent);
    }
    span {
      flex: 1 1 0;
    }
    span:has(+ .button) {
      flex-basis: 100%;
      padding-right: var(--s3);
    }
  }
  @keyframes come {
    from {
      opacity: 0;
    }
  }
</style>
