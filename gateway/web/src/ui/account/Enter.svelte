<!-- Logging in, registering and resetting a password; after registering, the recovery codes. -->
<script lang="ts">
  import type { Client } from "../../net/client";
  import { Code } from "../../proto/wire";
  import Dialog from "../Dialog.svelte";
  import { settings } from "../settings.svelte";
  import { banText } from "../texts";
  import { entry } from "./entry.svelte";
  import Field from "./Field.svelte";
  import Form from "./Form.svelte";
  import { register } from "./register";
  import { t } from "./words";

  let { client }: { client: Client } = $props();

  let name = $state(settings.name);
  let password = $state("");
  let code = $state("");
  let copied = $state(false);
  const how = $derived(entry.form ?? "login");
  const abandons = $derived(how !== "register" && $client.bound !== 0n && !$client.table?.ended);

  const saved = () => (entry.codes = []);
  async function send() {
    const result = await (how === "register" ? register(client, name, password) : client.enter(how, how === "recover" ? { name, code, password } : { name, password }));
    if (result === Code.OK) entry.form = undefined;
    return result;
  }
  async function copy() {
    await navigator.clipboard.writeText(entry.codes.join("\n"));
    copied = true;
  }
</script>

{#snippet other(to: typeof how, says: string)}
  <button class="other" onclick={() => ((entry.form = to), (password = ""))}>{says}</button>
{/snippet}

{#if entry.codes.length > 0}
<Dialog title={t("welcome")} close={saved}>
  <p>{t("offerSays")}</p>
  <ul class="codes">{#each entry.codes as one (one)}<li><code>{one}</code></li>{/each}</ul>
  {#if isSecureContext}<button class="button" onclick={copy}>{t(copied ? "copied" : "copy")}</button>{/if}
  <button class="button accent" data-does="saved" onclick={saved}>{t("codesSaved")}</button>
</Dialog>
{:else}
<Dialog title={t(`${how}Title`)} close={() => (entry.form = undefined)}>
  <Form does={t(abandons ? "abandonSeat" : how)} danger={abandons} banned={banText($client.connection)} {send} wrong={how === "recover" ? t("codeWrong") : undefined}>
    {#if abandons}<p class="bad" role="alert">{t("seatLost")}</p>{/if}
    {#if $client.player?.guest && how !== "register"}<p class="quiet">{t("guestLost")}</p>{/if}
    <Field label={t("name")} bind:value={name} autocomplete="username" />
    {#if how === "recover"}
      <Field label={t("code")} bind:value={code} autocomplete="one-time-code" />
      <p class="quiet">{t("codeSays")}</p>
    {/if}
    {#if how === "login"}
      <Field label={t("password")} bind:value={password} type="password" autocomplete="current-password" />
    {:else}
      <Field
        label={t(how === "recover" ? "newPassword" : "password")}
        bind:value={password}
        type="password"
        minlength={8}
        maxlength={128}
        autocomplete="new-password"
      />
    {/if}
  </Form>
  {#if how === "login"}
    {@render other("register", t("newcomer"))}
    {@render other("recover", t("forgotten"))}
  {:else}
    {@render other("login", t("remembered"))}
  {/if}
</Dialog>
{/if}

<style>
  .codes {
    columns: 2;
    margin: var(--s4) 0;
    padding: 0;
    list-style: none;
    line-height: 1.8;
    user-select: all;
  }
  .other {
    display: block;
    min-height: var(--hit);
    padding: 0;
    border: 0;
    background: none;
    color: var(--text-2);
    text-decoration: underline;
  }
</style>
