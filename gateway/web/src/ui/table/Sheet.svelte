<!-- A large dialog over the felt, open as long as it is there. -->
<script lang="ts">
  import type { Snippet } from "svelte";
  import { closesOnBack } from "../history";
  import { openUnasked } from "../modal";
  import Toasts from "../Toasts.svelte";

  interface Props {
    title: string;
    says?: string;
    narrow?: boolean;
    close: () => void;
    children: Snippet;
    beside?: Snippet;
    foot: Snippet;
  }
  let { title, says = "", narrow = false, close, children, beside, foot }: Props = $props();

  $effect(() => closesOnBack(() => close()));

  let modal = $state(false);
</script>

<!-- The title gets the focus. No button may, because a key that was meant for the table would press it. -->
{#if !modal}<span class="backdrop"></span>{/if}
<dialog
  {@attach (dialog) => openUnasked(dialog, () => (modal = true))}
  class={{ narrow }}
  aria-label={title}
  oncancel={(e) => {
    e.preventDefault();
    close();
  }}
  onkeydown={(e) => {
    e.stopPropagation();
    if (!modal && e.key === "Escape") close();
  }}
>
  <header role="none">
    <div>
      <h2 tabindex="-1">{title}</h2>
      {#if says}<p>{says}</p>{/if}
    </div>
    {@render beside?.()}
  </header>
  <!-- svelte-ignore a11y_no_noninteractive_tabindex (so that keys can scroll it) -->
  <div class="body" role="group" aria-label={title} tabindex="0">{@render children()}</div>
  <footer>{@render foot()}</footer>
  {#if modal}<Toasts modal />{/if}
</dialog>

<style>
  dialog[open] {
    display: flex;
    flex-direction: column;
    --width: 1240px;
    width: min(var(--width), 100vw - 24px);
    max-width: none;
    max-height: min(max(60dvh, 100dvh - 2 * var(--toasts, 8px)), 900px); /* see Toasts */
    padding: 22px 28px 18px;
    border: 1px solid var(--line);
    border-radius: var(--r4);
    background: var(--bg-2);
    box-shadow: var(--shadow);
    color: var(--text);
  }
  dialog.narrow {
    --width: 720px;
  }
  dialog::backdrop {
    background: rgb(6 14 11 / 0.62);
  }
  header {
    display: flex;
    align-items: baseline;
    justify-content: space-between;
    gap: 16px;
    margin-bottom: 14px;
  }
  h2 {
    font-size: 27px;
    outline: none;
  }
  p {
    margin-top: 4px;
    color: var(--text-2);
  }
  .body {
    min-height: 0;
    overflow-y: auto;
    overscroll-behavior: contain;
  }
  footer {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 10px 14px;
    padding-top: 10px;
  }
  @media (max-width: 700px), (max-height: 499px) {
    dialog[open] {
      padding: 12px 12px 10px;
      border-radius: var(--r3);
    }
    header {
      display: block;
      margin-bottom: 8px;
    }
    h2 {
      font-size: 19px;
    }
    p {
      font-size: var(--fs-s);
    }
  }
</style>
