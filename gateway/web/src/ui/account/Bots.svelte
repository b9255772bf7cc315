<!-- The programs that play for an account, each as a player of its own. -->
<script lang="ts">
  import type { Mine } from "../../net/api";
  import type { Client } from "../../net/client";
  import { explain } from "../texts";
  import { toast } from "../toasts.svelte";
  import Field from "./Field.svelte";
  import Form from "./Form.svelte";
  import { t } from "./words";

  let { client }: { client: Client } = $props();

  let name = $state("");
  let bots: Mine["bots"]["bots"] = $state([]);
  let made: Mine["bots/make"] | undefined = $state.raw();
  const load = async () => ({ bots } = await client.mine("bots"));

  async function make(what: string) {
    made = await client.mine("bots/make", { name: what });
    if (name === what) name = "";
    await load();
  }
  const failed = (err: unknown) => toast(explain(err));
  const drop = (player: string) => client.mine("bots/drop", { player }).then(load).catch(failed);
</script>

<details ontoggle={() => void load().catch(failed)}>
  <summary>{t("bots")}</summary>
  <p class="quiet">{t("botsSays")}</p>
  <ul>
    {#each bots as bot (bot.player)}
      <li>
        <span>{bot.name}<small>{t("programs", { n: bot.programs })}</small></span>
        <span class="does">
          <button class="button small" onclick={() => void make(bot.name).catch(failed)}>{t("botKey")}</button>
          <button class="button small" onclick={() => void drop(bot.player)}>{t("botDrop")}</button>
        </span>
      </li>
    {/each}
  </ul>
  {#if made}
    <p role="status">{t("botMade", { name: made.name })} <code>{made.key}</code></p>
  {/if}
  <Form does={t("botMake")} send={() => make(name)}>
    <Field label={t("botName")} bind:value={name} maxlength={28} autocomplete="off" />
  </Form>
</details>

<style>
  details[open] {
    display: grid;
    gap: var(--s3);
  }
  code {
    overflow-wrap: anywhere;
    user-select: all;
  }
  .does {
    display: flex;
    flex-wrap: wrap;
    gap: var(--s2);
  }
</style>
