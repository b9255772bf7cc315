<!-- Leaderboards: what is compared, in which mode, and who stands where. -->
<script lang="ts">
  import type { Client, Player } from "../../net/client";
  import type { BoardReply } from "../../proto/wire";
  import { entry } from "../account/entry.svelte";
  import Choice from "../lobby/Choice.svelte";
  import { nameOf } from "../lobby/names.svelte";
  import { settings, speaks } from "../settings.svelte";
  import { t as profile } from "../profile/words";
  import { count, moment, t as common } from "../texts";
  import Ladder from "./Ladder.svelte";
  import { joined, type Line } from "./lines";
  import Lines from "./Lines.svelte";
  import { named } from "./seasons";
  import { t } from "./words";

  let { client, player }: { client: Client; player: Player } = $props();

  const page = 20;
  const boards = $derived([
    { value: "rating", label: common("rating") },
    { value: "points", label: t("pointsWon") },
    { value: "week", label: t("week") },
    { value: "month", label: t("month") },
    ...(entry.has("ladder") ? [{ value: "ladder", label: t("bots") }] : []),
  ]);
  let board = $state("rating");
  let chosen = $state(""); // "" = all modes
  // No profile shows the rating over all modes, so the board of ratings opens on one mode.
  let usual = $state("");
  const mode = $derived(chosen || (board === "rating" ? usual : ""));
  let before = $state(0); // weeks or months
  let friends = $state(false); // and nobody else
  let reply: BoardReply | undefined = $state.raw();
  let lines: Line[] = $state.raw([]);
  let seasons: string[] = $state.raw([]);
  let failed = $state(false);
  let asked = 0; // only the answer to the last question counts

  /** The mode that the player has joined last, or else the first in which anybody has a rating; "" = there is none. */
  async function usualMode(): Promise<string> {
    const { modes } = await client.board({ board: "rating", limit: 1 });
    const last = modes.filter((m) => m === settings.wish?.mode);
    for (const mode of new Set([...last, ...modes])) {
      if ((await client.board({ board: "rating", mode, limit: 1 })).players > 0n) return mode;
    }
    return "";
  }

  async function load(about: { from?: number; around?: number } = {}) {
    const number = ++asked;
    try {
      if (board === "rating" && mode === "") usual = await usualMode();
      const next = await client.board({ board, mode, before, limit: page, among: friends ? "friends" : "", ...about });
      if (number !== asked) return;
      lines = joined(about.from ? lines : [], next.lines);
      reply = next;
      seasons = next.firstDay ? named(board, next, before, speaks()) : [];
      failed = false;
    } catch {
      if (number === asked) failed = true;
    }
  }
  const choose = (b: string, m: string) => {
    if (b !== board) [before, seasons] = [0, []];
    board = b;
    chosen = m;
    if (b !== "ladder") void load();
  };
  void load();

  const last = $derived(Number(lines.at(-1)?.place ?? 0));
  const own = $derived(reply?.own);
  const modes = $derived([...(board === "rating" ? [] : [""]), ...(reply?.modes ?? [])].map((m) => ({ value: m, label: m ? nameOf(m) : t("allModes") })));
</script>

<div class="boards">
  <h1>{common("boards")}</h1>
  <Choice label={t("compared")} options={boards} bind:value={() => board, (b) => choose(b, chosen)} />
  {#if board === "ladder"}
    <section class="card"><Ladder {client} own={player.id} /></section>
  {:else}
    {#if entry.has("friends")}
      <Choice
        label={t("who")}
        options={[{ value: false, label: t("everybody") }, { value: true, label: t("meAndFriends") }]}
        bind:value={() => friends, (f) => ((friends = f), void load())}
      />
    {/if}
    {#if modes.length > (board === "rating" ? 0 : 2)}<Choice label={common("game")} options={modes} bind:value={() => mode, (m) => choose(board, m)} />{/if}
    {#if seasons.length > 1}
      <label>
        {t("season")}
        <select bind:value={() => before, (n) => ((before = n), void load())}>
          {#each seasons as season, n (n)}<option value={n}>{season}</option>{/each}
        </select>
      </label>
    {/if}

    <section class="card">
      {#if failed}
        <p class="quiet">{t("noBoards")}</p>
        <button class="button small" onclick={() => load()}>{common("again")}</button>
      {:else if reply}
        <p class="quiet">
          {t("onBoard", { n: Number(reply.players) })}
          {#if own}· {t("yourPlace", { n: count(own.place) })}{/if}
          {#if reply.untilUnixMs > Date.now()}· {t("closes", { time: moment(Number(reply.untilUnixMs)) })}{/if}
        </p>
        {#if board === "rating"}<p class="quiet">{profile("ratingSays")}</p>{/if}
        {#if reply.partial}<p class="quiet">{t("partial")}</p>{/if}
        {#if lines.length > 0}
          <Lines {lines} own={player.id} signed={board !== "rating"} />
        {/if}
        <div class="buttons">
          {#if !friends && last < Number(reply.players)}
            <button class="button small" onclick={() => load({ from: last + 1 })}>{common("more")}</button>
          {/if}
          {#if !friends && own && !lines.some((l) => l.player === player.id)}
            <button class="button small" onclick={() => load({ around: page / 2 })}>{t("aroundMe")}</button>
          {:else if !friends && lines.length > 0 && lines[0]!.place > 1n}
            <button class="button small" onclick={() => load()}>{t("theFirst")}</button>
          {/if}
        </div>
      {/if}
    </section>
  {/if}
</div>

<style>
  .boards {
    display: grid;
    gap: var(--s4);
    max-width: 680px;
    margin: 0 auto;
  }
  .card {
    display: grid;
    gap: var(--s3);
    justify-items: start;
  }
  label {
    display: grid;
    gap: var(--s1);
    justify-items: start;
    color: var(--text-2);
    font-size: var(--fs-s);
  }
  select {
    min-height: var(--hit);
    padding: 0 var(--s3);
    border: 0;
    border-radius: var(--r2);
    background: var(--surface-2);
    color: var(--text);
    font: inherit;
    font-size: 1rem;
    font-weight: 700;
  }
  .buttons {
    display: flex;
    gap: var(--s3);
  }
</style>
