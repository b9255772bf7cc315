<!-- The page: which screen is shown follows from the client's state and from the address. -->
<script lang="ts">
  import { tick, untrack } from "svelte";
  import type { Client, ClientState } from "../net/client";
  import { Code } from "../proto/wire";
  import { entry } from "./account/entry.svelte";
  import { Attention } from "./attention.svelte";
  import Door from "./door/Door.svelte";
  import { nameRefusal } from "./door/refusal";
  import Ended from "./Ended.svelte";
  import Frame from "./Frame.svelte";
  import { inDialog, isField } from "./keyboard";
  import Later from "./Later.svelte";
  import { offered } from "./lobby/names.svelte";
import { offers } from "./lobby/offers";
  import Notice from "./Notice.svelte";
  import Offline from "./Offline.svelte";
  import { read } from "./room/code";
  import { address, Route, type Page } from "./route.svelte";
  import { keep, settings, type Wish } from "./settings.svelte";
  import { needsSession } from "./standby/needs";
  import { isOptional, isOut, isPractice, vacate } from "./table/leave";
  import { count, explain, gameSettings, t } from "./texts";
  import { follow } from "./theme.svelte";
  import { toast } from "./toasts.svelte";
  import Toasts from "./Toasts.svelte";

  let { client }: { client: Client } = $props();

  const games = ["mahjong", "gomoku"]; // that Table can show
  keep();
  follow();
  const route = new Route((at) => at.page === "table" && !seated && online);
  const attention = new Attention();

  const connection = $derived($client.connection);
  const standby = $derived($client.standby);
  const ended = $derived(connection.stage === "ended" && !standby);
  const player = $derived($client.player);
  const playerID = $derived(player?.id);
  const bound = $derived($client.bound);
  const seat = $derived($client.table?.match ? undefined : $client.table); // at the live table
  const seated = $derived(bound !== 0n || seat !== undefined); // a released player may still be reading the result
  const queueing = $derived(!!$client.ticket || !!$client.joining);
  const notices = $derived($client.notices);
  const unqueued = $derived($client.unqueued);
  // The page of a feature that is off leads to the lobby.
  const features: Partial<Record<Page, "daily" | "clips" | "mahjong">> = { daily: "daily", clip: "clips", learn: "mahjong" };
  const needs = $derived(features[route.at.page]);
  const hidden = $derived(needs !== undefined && !entry.has(needs));
  const page = $derived(hidden ? "lobby" : route.at.page);
  const inMatch = $derived(page === "matches" && route.at.of !== "");

  // An invitation is an address with a code: #/room/123456. Invitations follows it once, after the login.
  // Without one, a host that returns to this page enters the room that was kept for it.
  const leftRoom = $derived($client.leftRoom);
  let link = $state(0);
  let followed: bigint | undefined; // the removal that this page has acted on
  $effect(() => {
    const kept = leftRoom?.host && leftRoom.revision !== followed ? leftRoom.code : 0;
    const leadsToRoom = page === "room" && (route.at.of !== "" || kept !== 0);
    if (!leadsToRoom || connection.stage !== "online") return;
    const code = route.at.of ? read(route.at.of) : kept;
    followed = leftRoom?.revision;
    untrack(() => {
      route.go("room");
      link = code;
    });
  });
  // Whoever gets a table goes there, also from a page that has just been loaded; who has none leaves its page.
  let before = 0n;
  let resumes = false; // the session is coming back from standby by itself, and leaves a screen that does not need it alone
  $effect(() => {
    const now = bound;
    const stays = resumes;
    if (standby || online) resumes = !!standby;
    untrack(() => {
      if (now !== 0n && now !== before) {
        if (before === 0n && $client.connection.stage === "online") attention.call(t("found"), t("foundTitle"), settings);
        if (!stays || needsSession(route.at)) route.open("table");
      }
      before = now;
    });
  });
  function takeOver(): void {
    resumes = false;
    client.takeOver();
  }
  $effect(() => {
    if (page === "table" && !seated && !standby && (online || met)) untrack(() => route.go($client.room ? "room" : "lobby"));
  });
  // The login page counts players only once the queues are known, so a new visitor spends none of its address's request limit on them.
  const showsQueues = $derived(player ? page !== "table" && !inMatch : $client.queues.length > 0);
  $effect(() => (showsQueues || page === "rules" ? client.watchQueues() : undefined));
  $effect.pre(() => void (offered.queues = [...$client.queues, ...($client.correspondence ?? [])]));

  /** A refusal holds until the player has what was refused: another room, a ticket or table, or a login. */
  function untilResolved(about: string): () => boolean {
    const current = (): unknown => ({ room: $client.room?.code, queue: $client.ticket?.id ?? bound, login: playerID })[about];
    const before = current();
    return () => !current() || current() === before;
  }
  $effect(() => {
    for (const notice of notices) {
      const { id, code, floor, points, game } = notice;
      const fromAuthor = game !== undefined && !games.includes(game);
      const lacksPoints = code === Code.POINTS_LOW && floor !== undefined;
      const aboutName = code === Code.BAD_REQUEST && notice.about === "login" && !untrack(() => player);
      const reason = aboutName ? nameRefusal(untrack(() => connection)) : explain(notice, fromAuthor ? gameSettings : undefined);
      const text = lacksPoints ? t("notEnough", { n: floor, floor: count(floor), points: count(points ?? 0) }) : reason;
      untrack(() => toast(text, { about: notice.about, ms: fromAuthor ? 15_000 : undefined, holds: untilResolved(notice.about) }));
      client.dismiss(id);
    }
  });
  $effect(() => {
    if (!unqueued) return;
    const { code } = unqueued;
    untrack(() => {
      const wish = settings.wish;
      const text = code === Code.OK ? t("roundOver") : explain(code);
      const again = wish && !$client.room && { does: t("queueAgain"), act: () => void play(wish) }; // a room's host queues it
      toast(text, { ...again, holds: () => !$client.ticket });
    });
  });

  let asking = $state(false); // something that the lobby waits for
  async function during(work: () => Promise<unknown>) {
    asking = true;
    try {
      await work();
    } finally {
      asking = false;
    }
  }
  const sit = (name: string) => during(() => client.guest(name));
  const play = (wish: Wish) =>
    during(async () => {
      attention.allow(); // the tap lets the page make a sound later
      await vacate(client); // a room that is known to be a rematch's is left with the table
      const code = await client.join(wish);
      if (code === Code.OK) settings.wish = wish;
      if (code === Code.SUPERSEDED) toast(t("SUPERSEDED"), { holds: () => !!standby });
      if (code !== Code.IN_ROOM) return;
      await tick(); // this toast replaces that of the notice
      toast(t("IN_ROOM"), { does: t("leaveAndPlay"), act: () => void client.room("leave", {}).then(() => play(wish)) });
    });
  async function cancel(): Promise<void> {
    if ((await client.cancel()) === Code.AT_TABLE) toast(t("foundJustThen"));
  }

  // The lobby follows the first load at once, beside the protocol, without which no player is logged in.
  const lobby = () => import("./lobby/Lobby.svelte");
  lobby().catch(() => {}); // Later reports the failure

  // The table is there before anybody sits down: by then its gateway may be gone.
  const table = () => import("./table/Table.svelte");
  const bar = () => import("./queue/QueueBar.svelte");
  $effect(() => {
    if (player) (window.requestIdleCallback ?? setTimeout)(() => void Promise.all([table(), bar()]).catch(() => {}));
  });

  let due = $state(0); // correspondence matches and challenges that wait for the player
  let turns = $state(0); // matches in which it is the player's turn

  let lastTable: ClientState["table"] = $state.raw(); // a match closes when the player opens the rules
  $effect(() => {
    lastTable = $client.table ?? untrack(() => lastTable);
  });

  let keys = $state(false);
  function press(e: KeyboardEvent) {
    if (e.key === "?" && !isField(e.target) && !e.defaultPrevented && !inDialog(e)) keys = true;
  }

  // A short break is not worth a word, and the first connection is none.
  let met = false;
  let offline = $state(false);
  const online = $derived(connection.stage === "online");
  const out = $derived(connection.stage === "out");
  const since = $derived(connection.since);
  $effect(() => {
    if (out || standby) met = offline = false;
    else if (online) {
      if (untrack(() => offline)) toast(t("back"), { holds: () => online, ms: 2000 });
      met = true;
      offline = false;
    }
    if (online || out || standby) return;
    const timer = setTimeout(() => (offline = met || connection.tries > 0), Math.max(0, since + 400 - Date.now()));
    return () => clearTimeout(timer);
  });
</script>

<svelte:window onkeydown={press} ononline={() => client.now()} onoffline={() => client.now()} />
<svelte:head
  ><title>{attention.title ?? `${player && turns > 0 ? `(${turns}) ` : ""}${t("teahouse")}${page === "lobby" || page === "table" || page === "replay" || page === "watch" ? "" : ` · ${t(page)}`}`}</title></svelte:head
>

{#snippet common()}
  {#if page === "rules"}
    <Later
      part={() => import("./rules/Rules.svelte")}
      props={{ client, lastTable, offers: offers($client.queues, games), of: route.at.of, choose: (of: string) => route.go("rules", of) }}
    />
  {:else}
    <Later part={() => import("./settings/Settings.svelte")} props={{ keys: () => (keys = true) }} />
  {/if}
{/snippet}

{#snippet side()}<Later part={() => import("./lobby/Side.svelte")} props={{ client }} />{/snippet}

{#snippet below()}
  {#if entry.loaded && entry.has("room-list")}<Later quiet part={() => import("./room/OpenRooms.svelte")} props={{ client }} />{/if}
  <Later quiet part={() => import("./people/News.svelte")} props={{ client }} />
{/snippet}

{#snippet elsewhere(alone: boolean)}
  {#if standby}<Later part={() => import("./standby/Standby.svelte")} props={{ standby, alone, takeOver }} />{/if}
{/snippet}

<svelte:boundary>
  {#if ended}
    <Ended {connection} />
  {:else if hidden && !entry.loaded}
    <Notice lobby={false} title={t("teahouse")} says={t("loading")} />
  {:else if page === "learn"}
    <Later part={() => import("./learn/Tutorial.svelte")} props={{}} />
  {:else if page === "replay"}
    {#key route.at.of}<Later part={() => import("./replay/Replay.svelte")} props={{ of: route.at.of, client }} />{/key}
  {:else if !player}
    {#if connection.stage !== "starting"}
      {#if page === "rules" || page === "settings"}
        <Frame {page}>{@render common()}</Frame>
      {:else}
        <Door {sit} busy={asking} queues={$client.queues} {connection} challenged={page === "challenge"} room={page === "room" ? read(route.at.of) : 0} />
      {/if}
    {/if}
  {:else if standby && page !== "lobby" && needsSession(route.at)}
    <Frame {page} {player} {due}>{@render elsewhere(true)}</Frame>
  {:else if page === "watch"}
    {#key route.at.of}<Later part={() => import("./watch/Watch.svelte")} props={{ client, of: route.at.of }} />{/key}
  {:else if page === "daily"}
    {#key route.at.of}<Later part={() => import("./daily/Daily.svelte")} props={{ client, player, of: route.at.of }} />{/key}
  {:else if inMatch}
    {#key route.at.of}<Later part={() => import("./matches/Match.svelte")} props={{ client, of: route.at.of }} />{/key}
  {:else if page === "table" && bound !== 0n && !seat}
    <Notice loading title={t("found")} says={t("loading")} does={t("reload")} act={() => location.reload()} />
  {:else if page === "table" && seat}
    <Later part={table} props={{ client }} />
  {:else}
    {#key playerID}
    <Frame {page} {player} {due}>
      {@render elsewhere(false)}
      {#if seated}
        <section class="card seated">
          {#if seat?.endDelayed}
            <p><b>{t("resultWaits")}</b></p>
          {:else if seat && !seat.ended && isOut(seat)}
            <p><b>{t("youAreOut")}</b></p>
          {:else}
            <p><b>{t(seat?.ended ? "roundOver" : "yourTable")}</b> {!seat || seat.untimed || isOptional(seat) ? "" : t(seat.waits ? "clockRuns" : "yourTableSays")}</p>
          {/if}
          {#if isPractice(seat) && !seat?.ended}<button class="button" data-does="quit" onclick={() => void client.resign()}>{t("quitPractice")}</button>{/if}
          <a class="button accent" href={address("table")}>{t("toTable")}</a>
        </section>
      {/if}
      <Later quiet part={() => import("./room/Invited.svelte")} props={{ client, player }} />
      {#if leftRoom || $client.missedResult}
        <Later quiet part={() => import("./room/Absence.svelte")} props={{ client, player, inRoom: page === "room" }} />
      {/if}
      {#if $client.maintenance !== undefined}
        <Later quiet part={() => import("./queue/Maintenance.svelte")} props={{ starts: $client.maintenance }} />
      {/if}
      {#if page === "profile"}
        <Later part={() => import("./profile/Profile.svelte")} props={{ client, player }} />
      {:else if page === "matches"}
        <Later part={() => import("./matches/Matches.svelte")} props={{ client, games }} />
      {:else if page === "challenge"}
        {#key route.at.of}<Later part={() => import("./challenges/Challenge.svelte")} props={{ client, of: route.at.of }} />{/key}
      {:else if page === "room"}
        <Later part={() => import("./room/Room.svelte")} props={{ client, player }} />
      {:else if page === "clip" && route.at.of}
        {#key route.at.of}<Later part={() => import("./clip/Clip.svelte")} props={{ client, of: route.at.of }} />{/key}
      {:else if page === "clip"}
        <Later part={() => import("./clip/Clips.svelte")} props={{ player }} />
      {:else if page === "person"}
        <Later part={() => import("./people/Person.svelte")} props={{ client, player, of: route.at.of }} />
      {:else if page === "boards"}
        <Later part={() => import("./boards/Boards.svelte")} props={{ client, player }} />
      {:else if page === "rules" || page === "settings"}
        {@render common()}
      {:else}
        <Later part={lobby} props={{ queues: $client.queues, games, busy: asking || queueing || (bound !== 0n && !isOptional(seat)), play, side, below }} />
      {/if}
    </Frame>
    {/key}
    {#if queueing}<Later quiet part={bar} props={{ ticket: $client.ticket, queues: $client.queues, cancel }} />{/if}
  {/if}

  {#snippet failed()}
    <Notice lobby={false} title={t("broke")} says={t("brokeSays")} does={t("reload")} act={() => location.reload()} />
  {/snippet}
</svelte:boundary>
{#if entry.form || entry.codes.length > 0}<Later part={() => import("./account/Enter.svelte")} props={{ client }} />{/if}
{#if player && !ended && page !== "learn"}
  {#if !standby}<Later quiet part={() => import("./people/Chat.svelte")} props={{ client, player }} />{/if}
  {#if !standby}<Later quiet part={() => import("./room/Invitations.svelte")} props={{ client, player, link, taken: () => (link = 0) }} />{/if}
  {#if !standby}<Later quiet part={() => import("./seats/Notices.svelte")} props={{ client }} />{/if}
  <Later quiet part={() => import("./matches/Alerts.svelte")} props={{ client, route, attention, count: (all: number, own: number) => ([due, turns] = [all, own]) }} />
{/if}
{#if keys}<Later part={() => import("./Keys.svelte")} props={{ close: () => (keys = false) }} />{/if}
<Toasts>
  {#if offline && connection.stage !== "ended" && !((page === "table" || inMatch) && $client.table) && page !== "learn"}
    <Offline {connection} now={() => client.now()} />
  {/if}
</Toasts>

<style>
  .seated {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--s3) var(--s4);
    max-width: 1240px;
    margin: 0 auto var(--s4);
    padding-block: var(--s3);
  }
  .seated p {
    flex: 1 1 14em;
  }
  .seated .button {
    flex: none;
  }
</style>
