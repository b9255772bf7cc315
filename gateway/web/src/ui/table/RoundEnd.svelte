<!-- The end of a round: who stands where, and whether the deals were what the table had committed to. -->
<script lang="ts">
  import { onMount } from "svelte";
  import { placeOf } from "../../model/standings";
  import type { TableState } from "../../model/state";
  import type { Client } from "../../net/client";
  import type { HandLine } from "../../proto/wire";
  import { entry } from "../account/entry.svelte";
  import Avatar from "../Avatar.svelte";
  import { askRematch as challengeAgain, rematchOf } from "../challenges/rematch";
  import { t as challenges } from "../challenges/words";
  import Value from "../generic/Value.svelte";
  import Unread from "../matches/Unread.svelte";
  import Name from "../people/Name.svelte";
  import { atTable, peopleOf } from "../people/people.svelte";
  import { isReachable, mayRematch } from "../people/reach";
  import { liveRematch } from "../rematch/page.svelte";
  import Panel from "../rematch/Panel.svelte";
  import { t as rematchText } from "../rematch/words";
  import { address } from "../route.svelte";
  import { isDraw, voidReason } from "../seats/outcome";
  import SeatNotes from "../seats/SeatNotes.svelte";
  import { t as seats } from "../seats/words";
  import { settings } from "../settings.svelte";
  import { count } from "../texts";
  import { rememberJoin } from "./again";
  import { exitOf } from "./exit";
  import Rating from "./Rating.svelte";
  import { conductOf, lastGameResult, mostReplays, replayedHands, roundResult } from "./result";
  import type { Sitter } from "./seat";
  import Sheet from "./Sheet.svelte";
  import { t } from "./words";

  let { client, table, people, close }: { client: Client; table: TableState; people: readonly Sitter[]; close: () => void } =
    $props();

  const team = ({ seat }: Sitter) => table.seats[seat]?.team ?? 0;
  const ranking = $derived([...people].sort((a, b) => placeOf(table, a.seat) - placeOf(table, b.seat) || team(a) - team(b) || a.seat - b.seat));
  const tied = $derived(isDraw(people.map(({ seat }) => placeOf(table, seat))));
  function rank({ seat }: Sitter): string {
    if (table.voided) return "–";
    return tied ? "=" : t("rank", { n: placeOf(table, seat) });
  }
  const result = $derived(table.voided ? voidReason(table) : roundResult(table).join(" · "));
  const rematch = $derived(liveRematch(client));
  const room = $derived($client.room?.code === $rematch.room ? undefined : $client.room); // the player leaves a rematch's room with the table
  const strangers = $derived(table.seats.some((s) => s.seat !== table.seat && isReachable(s)));
  const verdicts = $derived(table.revealed.length > 0 ? client.verify() : undefined);
  let history = $state.raw<HandLine[]>([]);
  onMount(() => {
    if (table.chairs) client.hands(mostReplays).then((lines) => (history = lines), () => undefined); // the profile lists them too
  });
  const hands = $derived(replayedHands(table, $client.player?.id, history));
  let busy = $state(false);

  async function leave(again: boolean) {
    busy = true;
    try {
      const wish = settings.wish;
      if (!table.match) rematch.decline();
      const declined = rematch.declined();
      await client.leave();
      if (!again || !wish) return;
      await declined;
      await client.join(wish);
    } finally {
      busy = false;
    }
  }
  /** The room may be a rematch's, which only the browser that has asked for it knows. */
  async function leaveRoom(): Promise<void> {
    busy = true;
    await client.room("leave", {});
    await leave(false);
  }
  const repeatable = $derived(!table.match && !table.chairs && (table.aborted || !table.voided));

  const exit = exitOf();
  onMount(() => {
    if (!table.match && !exit.local && !room) rememberJoin(client, table).catch(() => undefined); // the lobby still offers the game
  });
  const challenge = $derived(table.match && rematchOf(client, table.match));
  onMount(() => void (table.match && peopleOf(client).loadBlocked()));
  async function playMatchAgain(match: bigint): Promise<void> {
    busy = true;
    const asked = await challengeAgain(client, match);
    busy = false;
    if (asked && !exit.unread) await leave(false);
    else close(); // the sheet would cover the reason, or the unread mark
  }
  function talk(): void {
    void peopleOf(client).open(atTable);
    close();
  }
</script>

<Sheet narrow title={table.aborted ? seats("aborted") : t(table.voided ? "voided" : "roundOver", {}, table.game)} {close}>
  {#if result}<p class="reason" data-ending={table.drawn ? "draw" : table.ending}><bdi>{result}</bdi></p>{/if}
  {#if lastGameResult(table)}<p class="reason quiet" data-last-game><bdi>{lastGameResult(table)}</bdi></p>{/if}
  <ol class={{ void: table.voided }}>
    {#each ranking as sitter (sitter.seat)}
      {const seat = $derived(table.seats[sitter.seat]!)}
      <li class={{ own: sitter.seat === table.seat }}>
        <b class="place">{rank(sitter)}</b>
        <Avatar name={sitter.name} id={sitter.player} size={44} />
        <div class="who">
          <b class="name">{#if sitter.own}{sitter.name}{:else}<Name {client} player={seat.player} name={seat.name} />{/if}</b>
          <SeatNotes team={team(sitter)} {...conductOf(table, sitter.seat)} />
        </div>
        {#if !table.aborted}<span class={["score", { good: sitter.score > 0, bad: sitter.score < 0 }]}>{count(sitter.score, !table.scoring)}</span>{/if}
      </li>
    {/each}
  </ol>
  <Rating {client} {table} />
  {#if !table.match}<p><button class="button small" data-does="board" onclick={close}>{t("toBoard")}</button></p>{/if}
  {#if table.finalView !== undefined}
    <section data-final>
      <h3>{t("finalView")}</h3>
      <Value value={table.finalView} />
    </section>
  {/if}
  {#if verdicts}
    {#await verdicts}
      <p>{t("checking")}</p>
    {:then all}
      {const wrong = $derived(all.find((v) => v.wrong))}
      {const checked = $derived(all.filter((v) => v.committed && v.tiles).length)}
      {#if wrong}
        <p class="bad" role="alert">{t("notVerified")} {t(`wrong_${wrong.wrong!}`, { n: wrong.hand })}</p>
      {:else if checked > 0}
        <p class="good">✓ {t("verified", { n: checked })}</p>
        {#if checked < all.length || all.some((v) => !v.whole)}<p>{t("partlyVerified")}</p>{/if}
      {/if}
    {/await}
  {/if}
  {#if hands.length > 0}
    <p class="replays">
      {t("replays")}
      {#each hands as hand (hand)}
        <a class="button small" href={address("replay", `${table.match ?? table.id}.${hand}`)}>{t("replayOf", { n: hand }, table.game)}</a>
      {/each}
    </p>
  {/if}
  {#snippet foot()}
    {#if repeatable}<Panel {client} />{/if}
    {#if table.match}
      <button class="button" data-does="board" onclick={close}>{t("toBoard")}</button>
      {#if strangers && entry.has("chat")}<button class="button" data-does="talk" onclick={talk}>{t("talk")}<Unread n={exit.unread ?? 0} /></button>{/if}
      {#if mayRematch(table.seats, table.seat, peopleOf(client).blocked) && challenge !== "accepted"}
        <button class="button" data-does="rematch" disabled={busy || !table.released} onclick={() => playMatchAgain(table.match!)}>{challenges(challenge ? "acceptRematch" : "rematch")}</button>
      {/if}
      <button class="button accent last" disabled={busy} onclick={() => leave(false)}>{t("toMatches")}</button>
    {:else}
      {#if room}<button class="button" data-does="leaveRoom" disabled={busy || !table.released} onclick={leaveRoom}>{t("leaveRoom")}</button>{/if}
      <button class="button {room ? 'accent last' : ''}" disabled={busy} onclick={() => leave(false)}>{t(room ? "toRoom" : "toLobby")}</button>
      {#if settings.wish && !room}
        <button class="button accent last" disabled={busy || !table.released} onclick={() => leave(true)}>
          {table.released && strangers ? rematchText("newGame") : t(table.released ? "playAgain" : "releasing")}
        </button>
      {/if}
    {/if}
  {/snippet}
</Sheet>

<style>
  .reason {
    margin: 0 0 14px;
    overflow-wrap: anywhere;
  }
  ol {
    margin: 0 0 14px;
    padding: 0;
    list-style: none;
  }
  li {
    display: flex;
    align-items: center;
    gap: 14px;
    min-height: 66px;
    padding: 8px 16px;
    border-bottom: 1px solid var(--line);
  }
  .own {
    position: sticky; /* in view even if its place is below the fold */
    bottom: 0;
    border-radius: 12px;
    background: var(--surface);
  }
  .place {
    flex: none;
    width: 1.6em;
    font: 700 22px/1 var(--serif);
  }
  .who {
    flex: 1;
    min-width: 0;
    overflow-wrap: anywhere;
  }
  h3 {
    margin: 14px 0 8px;
  }
  .score {
    font: 800 26px/1 var(--num);
  }
  .void .score {
    text-decoration: line-through;
  }
  .replays {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 8px;
    margin-top: 12px;
  }
  .last {
    margin-left: auto;
  }
  @media (max-width: 480px) {
    li {
      gap: 8px;
      padding: 8px;
    }
    li > :global(.avatar) {
      display: none;
    }
    .place,
    .score {
      font-size: 19px;
    }
  }
</style>
