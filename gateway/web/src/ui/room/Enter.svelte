<!-- The way into a room: by its code, or a new one. It is in the lobby too, so it brings no catalogue. -->
<script lang="ts">
  import type { Client } from "../../net/client";
  import { Code } from "../../proto/wire";
  import { entry } from "../account/entry.svelte";
  import { offered } from "../lobby/names.svelte";
  import { modeOf } from "../lobby/offers";
  import { address } from "../route.svelte";
  import { vacate } from "../table/leave";
  import { read } from "./code";
  import { enterRoom } from "./enter";
  import { roomGames, roomHands } from "./games";
  import { t } from "./words";

  let { client }: { client: Client } = $props();

  const play = $derived.by(() => {
    const [game] = roomGames(offered.queues, (name) => entry.has(name));
    if (!game || !entry.loaded) return undefined;
    const mode = modeOf(offered.queues, game);
    return { game, hands: roomHands(mode), bots: !mode?.noBots };
  });

  let typed = $state("");
  let busy = $state(false);
  async function does(work: () => Promise<Code>) {
    busy = true;
    try {
      if ((await work()) === Code.OK) location.hash = address("room");
    } finally {
      busy = false;
    }
  }
  async function create(): Promise<Code> {
    const outcome = await client.room("create", { play });
    if (outcome === Code.OK) await vacate(client);
    return outcome;
  }
</script>

<form
  onsubmit={(e) => {
    e.preventDefault();
    const code = read(typed);
    if (code > 0) void does(() => enterRoom(client, code));
  }}
>
  <input
    class="field"
    bind:value={typed}
    inputmode="numeric"
    autocomplete="off"
    maxlength="80"
    aria-label={t("roomCode")}
    placeholder={t("roomCode")}
  />
  <button class="button" disabled={busy || read(typed) === 0}>{t("enterRoom")}</button>
</form>
<button
  class="button"
  disabled={busy || !play}
  onclick={() => does(create)}>{t("openRoom")}</button
>

<style>
  form {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    gap: var(--s2);
  }
</style>
