<!-- The line is down: what is shown stays, and this says what happens. -->
<script lang="ts">
  import type { Connection } from "../net/client";
  import { Code } from "../proto/wire";
  import Icon from "./Icon.svelte";
  import { t } from "./texts";
  import { span } from "./texts/span";

  let { connection, now: go }: { connection: Connection; now: () => void } = $props();

  let time = $state(Date.now());
  $effect(() => {
    const timer = setInterval(() => (time = Date.now()), 250);
    return () => clearInterval(timer);
  });
  const waits = $derived(connection.nextTry > time);
  const title = $derived(connection.code === Code.SHUTTING_DOWN ? "restarts" : connection.code === Code.SERVER_FULL ? "full" : "offline");
</script>

<div class="offline" role="status">
  <Icon name="tea" size={26} />
  <div>
    <b>{t(title)}</b>
    {#if title !== "restarts"}
      <small aria-live="off">
        {waits
          ? t("tryNext", { n: connection.tries + 1, time: span(connection.nextTry - time) })
          : t("trying", { n: connection.tries + 1 })}
      </small>
    {/if}
  </div>
  {#if waits && title === "offline"}<button class="button accent small" onclick={go}>{t("now")}</button>{/if}
</div>

<style>
  .offline {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--s2) var(--s3);
    padding: var(--s2) var(--s3);
    border: 1px solid var(--accent);
    border-radius: var(--r3);
    background: var(--surface-2);
  }
  .offline > div {
    flex: 1 1 7em;
  }
  .offline > :global(svg) {
    color: var(--accent);
  }
  b,
  small {
    display: block;
  }
  small {
    color: var(--text-2);
    font-size: var(--fs-s);
  }
</style>
