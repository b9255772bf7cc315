<!-- A hand's replay, read with the operator's token. While its round runs, only the table's public record is shown. -->
<script lang="ts">
  import { base64Decode } from "@bufbuild/protobuf/wire";
  import { Refused as Coded } from "../src/engine/outcome";
  import { moments } from "../src/model/replay";
  import { Code } from "../src/proto/code";
  import { keep, readable } from "../src/ui/replay/files";
  import { loadEvents } from "../src/ui/replay/load";
  import Player from "../src/ui/replay/Player.svelte";
  import type { Live, Refused } from "./live.svelte";
  import { evidencePage } from "./moderation";
  import Search from "./Search.svelte";
  import { place, t } from "./words";

  let { live, table, number, leave }: { live: Live; table: string; number: number; leave: () => void } = $props();

  async function read(query: string): Promise<Uint8Array> {
    const from = Number(new URLSearchParams(query).get("from"));
    const reply = await live.post<{ events: string }>("rpc/evidence", { table, hand: number, from }).catch((err: Refused) => {
      throw err.code === "BUSY" ? new Coded(Code.BUSY, err.message) : err; // loadEvents retries while the node replays a long hand
    });
    return base64Decode(reply.events);
  }
  const load = () => loadEvents({ read }, "").then(({ hand, events }) => ({ hand, events, moments: moments(hand, events) }));
  let loading = $state.raw(load());
  const why = (err: Refused) => (err.code === "NOT_OVER" ? t("notOver") : err.code === "NOT_FOUND" ? t("noRecord") : err.message);
</script>

{#await loading}
  <main class="one"><p>{t("loading")}</p></main>
{:then { hand, moments, events }}
  <Player
    {hand}
    {moments}
    {leave}
    step={1}
    seat={1}
    moved={() => undefined}
    another={(by) => location.replace(evidencePage(table, Math.min(number + by, hand.opened!.hands)))}
    keep={[["JSON", async () => keep(`teahouse-${place(table)}-${number}.json`, "application/json", JSON.stringify(readable(hand, events), null, 1))]]}
  />
{:catch err}
  <main class="one">
    <section class="card stack">
      <h1>{t("replay")} · {t("handNumber", { n: number })}</h1>
      <p role="alert">{why(err as Refused)}</p>
      <p class="row">
        <button class="button small" onclick={leave}>{t("back")}</button>
        <button class="button small" onclick={() => (loading = load())}>{t("refresh")}</button>
      </p>
    </section>
    <Search {live} label={t("tableID")} initial={table} />
  </main>
{/await}
