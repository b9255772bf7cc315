<!-- Tells a guest that the matches depend on this browser, and offers an account. -->
<script lang="ts">
  import { entry } from "../account/entry.svelte";
  import Ways from "../account/Ways.svelte";
  import { t as common } from "../texts";
  import { t } from "./words";

  const registers = $derived(entry.options.password || entry.providers.length > 0);
</script>

<section class="card" data-guest>
  <p>{t("guest")} {registers ? t("guestRegisters") : ""}</p>
  {#if entry.options.password}<button class="button" data-does="register" onclick={() => (entry.form = "register")}>{common("register")}</button>{/if}
  {#if entry.providers.length > 0}<Ways passwords={false} />{/if}
</section>

<style>
  .card {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--s2) var(--s3);
    padding-block: var(--s3);
  }
  p {
    flex: 1 1 18em;
    font-size: var(--fs-s);
  }
</style>
