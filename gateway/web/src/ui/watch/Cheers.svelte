<!-- What those who watch say to each other. Who plays does not see it. -->
<script lang="ts">
  import type { TableState } from "../../model/state";
  import type { Client } from "../../net/client";
  import { TalkReplySchema, TalkRequestSchema, type ChatLine } from "../../proto/people";
  import { checkLength } from "../people/length";
  import Outgoing from "../people/Outgoing.svelte";
  import { peopleOf } from "../people/people.svelte";
  import { playerName } from "../texts";
  import { toast } from "../toasts.svelte";
  import { t } from "./words";

  let { client, table, lines }: { client: Client; table: TableState; lines: readonly ChatLine[] } = $props();

  const people = $derived(peopleOf(client));
  $effect(() => void people.loadBlocked()); // a table tells everybody everything
  const seen = $derived(lines.filter((l) => !people.blocked.some((b) => b.player === l.player)));

  // The server withholds the chat from the table's players. A player who has left an open table is a spectator.
  const plays = $derived(table.seats.some((s) => s.player === $client.player?.id && !(s.left && s.chair)));

  const draft = $derived(people.draft(`spectators ${table.id}`));
  async function say(text: string): Promise<boolean> {
    const key = crypto.getRandomValues(new BigUint64Array(1))[0]!;
    try {
      await client.ask("table.cheer", TalkRequestSchema, { text, key }, TalkReplySchema, table.id);
      return true;
    } catch (err) {
      toast(people.refusal(err));
      return false;
    }
  }
  let field: HTMLElement;
  let log: HTMLElement;
  $effect(() => {
    if (seen.length + draft.sending.length + draft.unsent.length > 0) log.scrollTop = log.scrollHeight;
  });
</script>

<section aria-label={t("watchers")}>
  <div role="log" tabindex="-1" bind:this={log}>
    {#each seen as l (l.number)}
      <p><b><bdi>{playerName(l.name)}</bdi></b> {l.text}</p>
    {:else}
      <p class="quiet">{t(plays ? "ownTable" : "quiet")}</p>
    {/each}
    <Outgoing {draft} deliver={say} done={() => field.focus()} />
  </div>
  <form onsubmit={(e) => (e.preventDefault(), void draft.send(say))}>
    <input class="field" bind:this={field} disabled={plays} autocomplete="off" aria-label={t("saySomething")} placeholder={t("saySomething")} bind:value={draft.text} {@attach (input) => checkLength(input, draft.text)} />
    <button class="button" disabled={draft.text.trim() === ""}>{t("send")}</button>
  </form>
</section>

<style>
  section {
    display: grid;
    grid-template: minmax(0, 1fr) auto / minmax(0, 1fr);
    gap: var(--s2);
    width: 100%;
    height: 132px;
    max-width: 720px;
    margin: 0 auto;
    padding: 0 var(--s3) max(var(--s3), env(safe-area-inset-bottom));
  }
  div {
    overflow-y: auto;
    overflow-wrap: anywhere;
  }
  p {
    margin: 0;
  }
  form {
    display: flex;
    gap: var(--s2);
  }
  .field {
    flex: 1;
    min-width: 0;
  }
</style>
