<!-- A part of the page that is loaded when it is shown: <Later part={() => import("./Part.svelte")} props={{ … }} />. If loading fails, this
     finds out why. Browsers remember a failed import, so once the server is reachable again the page is reloaded. -->
<script lang="ts" generics="P extends Record<string, unknown>">
  import { onMount, type Component } from "svelte";
  import { address } from "./route.svelte";
  import { t } from "./texts";

  let { part, props, quiet = false }: { part: () => Promise<{ default: Component<P> }>; props: P; quiet?: boolean } = $props();

  let Part: Component<P> | undefined = $state.raw();
  let failed: "notLoaded" | "newVersion" | undefined = $state();

  /** The server's current page, or undefined if it cannot be reached. */
  const served = () => fetch("/", { cache: "no-store" }).then((r) => (r.ok ? r.text() : undefined)).catch(() => undefined);

  onMount(() => {
    let timer: ReturnType<typeof setTimeout>;
    let mounted = true;
    async function diagnose() {
      const page = await served();
      if (!mounted) return;
      const script = document.querySelector("script[type=module][src]")?.getAttribute("src") ?? "";
      failed = page === undefined || page.includes(script) ? "notLoaded" : "newVersion";
      // A page that has just been reloaded waits, so that a part which never loads causes no tight loop.
      const [visit] = performance.getEntriesByType("navigation") as PerformanceNavigationTiming[];
      if (page !== undefined && failed === "notLoaded" && (visit?.type !== "reload" || performance.now() > 10_000)) location.reload();
      else timer = setTimeout(diagnose, 2000);
    }
    part().then((loaded) => (Part = loaded.default), diagnose);
    return () => {
      mounted = false;
      clearTimeout(timer);
    };
  });
</script>

{#if Part}
  <Part {...props} />
{:else if failed && !quiet}
  <section class="card" role="alert" data-failed={failed}>
    <h2>{t(failed)}</h2>
    <p class="quiet">{t(`${failed}Says`)}</p>
    {#if failed === "newVersion"}<button class="button accent" onclick={() => location.reload()}>{t("reload")}</button>{/if}
    {#if location.hash.length > 2 || location.pathname !== "/"}<a class="button" href={address("lobby")}>{t("toLobby")}</a>{/if}
  </section>
{/if}

<style>
  section {
    display: grid;
    justify-items: center;
    gap: var(--s3);
    max-width: 420px;
    margin: var(--s4) auto;
    text-align: center;
  }
</style>
