<!-- The number of unread chat messages; nothing if there are none. -->
<script lang="ts">
  import { t } from "./words";

  let { n }: { n: number } = $props();
</script>

{#if n > 0}<b data-unread role="img" aria-label={t("unread", { n })}>{n}</b>{/if}

<style>
  b {
    min-width: 18px;
    padding: 0 5px;
    border-radius: 9px;
    background: var(--cinnabar-deep);
    color: #fff;
    font-size: var(--fs-xs);
    line-height: 18px;
    text-align: center;
  }
</style>
