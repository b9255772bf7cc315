<!-- A link to a hand of one's own, for anybody; it is made when this opens. -->
<script lang="ts">
  import { untrack } from "svelte";
  import { Api } from "../../net/api";
  import type { HandInfo } from "../../proto/replay";
  import Dialog from "../Dialog.svelte";
  import { explain } from "../texts";
  import { t } from "./words";

  let { hand, at, close }: { hand: HandInfo; at: string; close: () => void } = $props();

  const api = new Api(location.origin);
  let link = $state("");
  let hidden = $state(false);
  let limit = $state<"" | "linksFull" | "oldestEnded">("");
  let stage: "asking" | "there" | "ended" = $state("asking");
  let failed = $state("");
  let copied = $state(false);
  const url = $derived(`${location.origin}/r/${link}${at}`);

  async function during(work: () => Promise<void>) {
    failed = "";
    try {
      await work();
    } catch (err) {
      failed = explain(err);
    }
  }
  void during(async () => {
    const request = untrack(() => ({ table: String(hand.table), hand: hand.hand }));
    const made = (await api.change("archive/share", request)) as { link: string; hidden: boolean; full: boolean; ended: boolean };
    ({ link, hidden } = made);
    limit = made.ended ? "oldestEnded" : made.full ? "linksFull" : "";
    stage = "there";
  });
  const end = () =>
    during(async () => {
      await api.change("archive/unshare", { link });
      stage = "ended";
    });
  const hide = () => during(async () => void (await api.change("archive/hide", { hidden })));
  async function copy() {
    await navigator.clipboard.writeText(url);
    copied = true;
  }
</script>

<Dialog title={t("share")} {close}>
  {#if stage === "there"}
    <p>{t("shareSays")}</p>
    <p data-shows>{t(hand.partial ? "sharesOwn" : "sharesAll")}</p>
    <div class="link">
      <input class="field" readonly value={url} aria-label={t("link")} onfocus={(e) => e.currentTarget.select()} />
      {#if isSecureContext}<button class="button accent" onclick={copy}>{t(copied ? "copied" : "copy")}</button>{/if}
    </div>
    {#if limit}<p role="status">{t(limit)}</p>{/if}
    <label><input type="checkbox" bind:checked={hidden} onchange={hide} />{t("hideName")}</label>
    <button class="button small" onclick={end}>{t("endLink")}</button>
  {:else if stage === "ended"}
    <p role="status">{t("ended")}</p>
  {/if}
  {#if failed}<p class="bad" role="alert">{failed}</p>{/if}
</Dialog>

<style>
  p {
    color: var(--text-2);
  }
  .link {
    display: flex;
    gap: var(--s2);
    margin: var(--s3) 0;
  }
  .field {
    flex: 1;
    min-width: 0;
  }
  label {
    display: flex;
    align-items: center;
    gap: var(--s3);
    min-height: var(--hit);
    margin-bottom: var(--s3);
  }
</style>
