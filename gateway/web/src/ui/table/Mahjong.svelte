<!-- A table of Sichuan mahjong, from the own seat. -->
<script lang="ts">
  import { untrack, type Snippet } from "svelte";
  import { MediaQuery } from "svelte/reactivity";
  import type { Client, ClientState } from "../../net/client";
  import { hints, waits } from "../../model/waits";
  import { View_Phase } from "../../proto/mahjong";
  import Dialog from "../Dialog.svelte";
  import Icon from "../Icon.svelte";
  import Later from "../Later.svelte";
  import { address } from "../route.svelte";
  import { inDialog } from "../keyboard";
  import { settings } from "../settings.svelte";
  import { toast } from "../toasts.svelte";
  import Tile from "../tiles/Tile.svelte";
  import Ask from "./Ask.svelte";
  import Banner from "./Banner.svelte";
  import Coins from "./Coins.svelte";
  import { exitOf } from "./exit";
  import Hand from "./Hand.svelte";
  import { press } from "./keys";
  import { confirms } from "./confirm";
  import Header from "./Header.svelte";
  import LineDown from "./LineDown.svelte";
  import Log from "./Log.svelte";
  import type { Held } from "./held";
  import Melds from "./Melds.svelte";
  import Opponent from "./Opponent.svelte";
  import Plate from "./Plate.svelte";
  import { Play } from "./play.svelte";
  import Question from "./Question.svelte";
  import { wayOf } from "./river";
  import { heldBack, laid, sitters, winTiles } from "./seat";
  import RoundEnd from "./RoundEnd.svelte";
  import Settlement from "./Settlement.svelte";
  import { brief, isTight, mid, shape } from "./shape.svelte";
  import { Show } from "./show.svelte";
  import { Sounds } from "./sound";
  import * as speak from "./speak";
  import { deadlines, ticks } from "./ticks.svelte";
  import { told as say } from "./told";
  import Waits from "./Waits.svelte";
  import Wheel from "./Wheel.svelte";
  import Wins from "./Wins.svelte";
  import { t, tileNames } from "./words";

  interface Props {
    client: Client;
    state: ClientState;
    mute: () => void;
    talk: () => void;
    spectator?: { seat: number; status: Snippet<[showResult: (() => void) | undefined]>; side: Snippet }; // the viewer has no seat, and looks from this one
  }
  let { client, state: told, mute, talk, spectator }: Props = $props();

  // svelte-ignore state_referenced_locally
  const play = new Play(client);
  $effect.pre(() => {
    const state = told;
    untrack(() => play.told(state));
  });

  const sounds = new Sounds();
  const show = new Show(play.table, sounds);
  $effect(() => {
    const state = play.table;
    untrack(() => show.told(state));
  });
  $effect(() => () => {
    show.close();
    sounds.close();
  });

  const table = $derived(play.table);
  const view = $derived(play.view);
  const own = $derived(spectator?.seat ?? table.seat);
  let peeking = $state(false); // a spectator has opened the result of the hand
  const people = $derived(sitters(table));
  const mine = $derived(view?.seats[own]);
  const turn = $derived(table.turn?.seats ?? (view?.phase === View_Phase.TURN && view.turn !== undefined ? [view.turn] : []));
  const clock = ticks(() => play.question !== undefined || table.turn !== undefined || down || table.between, () => (down ? [] : deadlines(table)));
  const small = $derived(shape() !== "wide");
  const large = new MediaQuery("(min-width: 1280px) and (min-height: 500px)", false);
  const exit = exitOf();
  const logBeside = $derived(large.current && !exit.chatting);
  const tight = $derived(isTight(exit.chatting));
  let logOpen = $state(false);

  // A short break is not worth a word.
  const down = $derived(!["online", "ended"].includes(play.state.connection.stage));
  const offline = $derived(down && clock.now - play.state.connection.since > 400);

  const coarse = matchMedia("(pointer: coarse)");
  const twice = $derived(confirms(table) || settings.discard === "twice" || (settings.discard === "auto" && coarse.matches));

  let hand: Hand | undefined = $state();
  let focus = $state(0);
  let looked: number[] = $state([]); // tiles of the call under the pointer

  /** Keys of own tiles of these kinds. */
  function pickOut(kinds: readonly number[]): number[] {
    const wanted = [...kinds];
    return play.shown
      .filter((held) => {
        const at = wanted.indexOf(held.kind);
        if (at >= 0) wanted.splice(at, 1);
        return at >= 0;
      })
      .map((held) => held.key);
  }
  /** Own tiles that were just swapped in. */
  const received = $derived(pickOut(show.received));

  function refused(why: "void" | undefined) {
    if (why === "void") toast(t("cannotDiscard"), { holds: () => play.discarding });
  }
  // A discard flies from where it was; a tile that the table throws, from the middle of the hand.
  let thrownFrom: DOMRect | undefined;
  function tap(held: Held) {
    thrownFrom = hand?.where(held.key);
    refused(play.tap(held, twice));
  }
  function fling(held: Held) {
    thrownFrom = hand?.where(held.key);
    refused(play.fling(held));
  }
  function origin(seat: number): DOMRect | undefined {
    const from = seat === own ? thrownFrom : undefined;
    thrownFrom = undefined;
    return from ?? document.querySelector(`[data-hand="${seat}"]`)?.getBoundingClientRect();
  }
  function pass(e: MouseEvent) {
    const choice = play.choices.find(({ id }) => id === "pass");
    if (!choice || (e as PointerEvent).pointerType === "touch") return;
    e.preventDefault();
    play.call(choice);
  }

  // Hints follow from the own view alone: what the hand waits for, or would after the tile under the pointer.
  let over: number | undefined = $state();
  const known = $derived(settings.hints && view && !spectator ? hints(view) : undefined);
  const leaving = $derived(play.thrown?.kind ?? (play.discarding ? (over ?? play.pickedKinds[0]) : undefined));
  const awaited = $derived((leaving === undefined ? known?.waits : known?.discards.get(leaving)) ?? []);
  const readies = $derived(play.discarding ? [...(known?.discards.keys() ?? [])] : []);
  function waitsOf(seat: number): string {
    const shown = view?.seats[seat];
    return shown ? t("readySays", { tiles: tileNames(waits(shown.hand, shown.melds, shown.void)) }) : "";
  }

  // Who practises may ask what the strong bot would do.
  const practice = $derived(!told.contest && play.question?.deadline === 0 && table.seats.every(({ player }, seat) => seat === own || player === 0n));
  let advised = $state(0n); // question for which he has asked
  const advise = () => (advised = advised === play.question!.number ? 0n : play.question!.number);

  $effect(() => {
    if (play.question?.mahjong) untrack(() => sounds.play("turn"));
  });
  const last = $derived(play.question ? Math.ceil((play.question.reserveUntil - clock.now) / 1000) : 0);
  $effect(() => {
    if (last > 0 && last <= 5) sounds.play("tick");
  });
  let wasOffline = false;
  $effect(() => {
    if (offline !== wasOffline) sounds.play(offline ? "lost" : "back");
    wasOffline = offline;
  });

  // Results cover the table once the last win has been seen: first the hand's, then the round's. Who closes them sees the table as it ended.
  const ended = $derived(table.between && view?.end !== undefined);
  let closed = $state(0); // hand whose result is closed
  let final = $state(true); // the result of the round is open
  const missed = $derived(!!table.match && table.ended && table.results.length === 0); // the payments of the last hand are only in its replay
  const sheet = $derived(spectator || !show.quiet ? "" : ended && !missed && closed !== table.hand ? "hand" : table.ended && final ? "round" : "");
  const nextIn = $derived(
    table.committed && table.committed.hand > table.hand
      ? Math.max(0, Math.ceil((table.committed.dealBy - clock.now) / 1000))
      : 0,
  );
  function next() {
    closed = table.hand;
    if (!table.ended && !table.seats[own]?.ready) void client.ready();
  }

  // What is spoken: the question when it opens, and the table when R asks for it.
  let spoken = $state("");
  $effect(() => {
    if (play.question) spoken = untrack(() => speak.question(play, people));
  });
  const lastLine = $derived(table.log.length > 0 ? say(table.log.at(-1)!, people, table.stake).text : "");

  function key(e: KeyboardEvent) {
    sounds.wake();
    const read = () => (spoken = speak.table(table, play, people, turn));
    if (!e.defaultPrevented && !inDialog(e) && press(e, play, { hand, read, mute, talk, refused })) e.preventDefault();
  }
</script>

{#snippet open()}
  {#if mine && mine.melds.length + mine.wins.length > 0}
    <div class="laid">
      <Melds melds={laid(mine.melds)} compact={shape() === "portrait"} label={t("meldsOf", { name: people[own]!.name })} />
      <Wins wins={winTiles(mine.wins)} label={t("winsOf", { name: people[own]!.name })} />
    </div>
  {/if}
{/snippet}

{#snippet help()}
  {#if practice && settings.hints}
    <button class="help" data-call="hint" aria-expanded={advised === play.question?.number} onclick={advise}>
      <Icon name="tea" size={20} />{t("hint")}
    </button>
  {/if}
{/snippet}

<svelte:window onkeydown={key} onpointerdown={() => sounds.wake()} />

<div class={["table", shape(), { tight, auto: play.autoPlay, gone: offline }]}>
  <Header
    {table}
    ping={play.state.connection.ping}
    autoPlay={play.autoPlay}
    toggleAutoPlay={told.contest || spectator || table.match ? undefined : () => play.toggleAutoPlay()}
    {mute}
    {talk}
    log={!logBeside}
    open={() => (logOpen = true)}
  />
  <main class="felt" oncontextmenu={pass}>
    <div class="rivers">
      <Wheel {play} {own} {people} {turn} now={clock.now} direction={show.direction} {tight} {origin} />
    </div>

    {#each people as sitter (sitter.seat)}
      {#if sitter.seat !== own}
        {const way = $derived(wayOf(sitter.seat, own))}
        <div class="seat-{way}">
          <Opponent {way} {sitter} seat={view?.seats[sitter.seat]} turn={turn.includes(sitter.seat)} {small} />
        </div>
      {/if}
    {/each}

    <div class="me">
      <Plate sitter={people[own]!} turn={turn.includes(own)} {small} />
      {#if shape() === "portrait"}{@render open()}{/if}
      {#if awaited.length > 0}<Waits waits={awaited} after={leaving !== undefined} />{/if}
    </div>

    <div class={["question", { brief: brief(), mid: mid() }]}>
      {#if spectator}
        {@render spectator.status(ended ? () => (peeking = true) : undefined)}
      {:else if offline}
        <LineDown {table} connection={play.state.connection} now={clock.now} go={() => client.now()} />
      {:else if table.ended && show.quiet && sheet === ""}
        <Ask title={t("roundOver")} now={clock.now} calm>
          <button class="button accent" onclick={() => (final = true)}>{t("toResult")}</button>
        </Ask>
      {:else}
        {#if practice && play.question?.number === advised}
          <Later part={() => import("../learn/Hint.svelte")} props={{ client, look: (tiles: number[]) => (looked = tiles) }} />
        {/if}
        <Question {play} now={clock.now} {people} look={(tiles) => (looked = tiles)} {help} />
      {/if}
    </div>

    <div class="mine" data-hand={own}>
      {#if spectator}
        <div class="backs" role="img" aria-label={mine?.hand.length ? tileNames(mine.hand) : t("concealed", { n: mine ? heldBack(mine) : 0 })}>
          {#each mine?.hand.length ? mine.hand : Array.from<undefined>({ length: mine ? heldBack(mine) : 0 }) as kind, i (i)}<Tile {kind} />{/each}
        </div>
      {:else}
      <Hand
        bind:this={hand}
        bind:focus
        row={play.hand.row}
        drawn={play.hand.drawn}
        picked={play.picked}
        matching={pickOut(looked)}
        dim={(kind) => play.dim(kind)}
        many={play.swapping}
        live={play.swapping || play.discarding}
        {received}
        {readies}
        hover={(kind) => (over = kind)}
        {tap}
        {fling}
      />
      {/if}
      {#if shape() !== "portrait"}{@render open()}{/if}
    </div>
    {#if show.win}{#key show.win}<Banner win={show.win} {people} />{/key}{/if}
    <Coins paid={show.paid} />
  </main>
  {#if logBeside}
    <aside class="side" data-toasts="right">
      <h2>{t("log")}</h2>
      <Log {table} {people} />
      {@render spectator?.side()}
    </aside>
  {:else}
    <div class="hidden" role="log">{lastLine}</div>
  {/if}
  <div class="hidden" role="alert">{spoken}</div>
</div>
{#if logOpen && !logBeside}
  <Dialog title={t("log")} close={() => (logOpen = false)}><div class="drawer"><Log {table} {people} /></div></Dialog>
{/if}

{#if sheet === "hand"}
  <Settlement {table} {people} waits={waitsOf} close={next}>
    {#snippet buttons()}
      {#if table.ended && !table.voided}
        <a class="button" href={address("replay", `${table.match ?? table.id}.${table.hand}`)}>{t("replays")}</a>
      {/if}
      <button class="button accent" data-call="next" onclick={next}>
        {t(table.ended || table.hand === table.hands ? "toResult" : nextIn > 0 ? "nextHandIn" : "nextHand", { n: nextIn })}
      </button>
    {/snippet}
  </Settlement>
{:else if peeking && ended}
  <Settlement {table} {people} waits={waitsOf} close={() => (peeking = false)}>
    {#snippet buttons()}<button class="button accent" onclick={() => (peeking = false)}>{t("close")}</button>{/snippet}
  </Settlement>
{:else if sheet === "round"}
  <RoundEnd {client} {table} {people} close={() => (final = false)} />
{/if}

<style>
  .table {
    display: grid;
    grid-template: auto minmax(0, 1fr) / minmax(0, 1fr) auto;
    --height: max(var(--screen), min(var(--least, 500px), 100dvh));
    height: calc(var(--height) - var(--strip, 0px));
    overflow: hidden;
    background: linear-gradient(var(--rail), var(--rail-2));
    touch-action: manipulation;
  }
  .table > :global(header) {
    grid-column: 1 / 3;
  }
  .felt {
    position: relative;
    display: grid;
    min-width: 0;
    container-type: size;
    background: radial-gradient(ellipse at 50% 45%, var(--felt-1), var(--felt-2) 55%, var(--felt-3));
    box-shadow: inset 0 2px 14px rgb(0 0 0 / 0.35);
    color: var(--felt-text);
  }
  .auto .felt {
    outline: 3px solid var(--amber);
    outline-offset: -3px;
  }
  .gone .felt > :not(.question) {
    filter: grayscale(0.75) brightness(0.75);
  }
  .side {
    display: flex;
    flex-direction: column;
    width: 264px;
    min-height: 0;
    padding-bottom: var(--toast-height, 0px);
    border-left: 1px solid var(--line);
    background: var(--bg-2);
  }
  .side h2 {
    padding: 14px;
    border-bottom: 1px solid var(--line);
    color: var(--accent);
    font: 700 var(--fs-s) / 1.2 var(--ui);
  }
  .drawer {
    display: flex;
    height: 60dvh;
  }

  .help {
    display: flex;
    flex: none;
    align-items: center;
    gap: 4px;
    height: 44px;
    margin-left: auto;
    padding: 0 8px;
    border: 0;
    border-radius: var(--r2);
    background: rgb(255 255 255 / 0.08);
    color: #ffd27a;
    font-size: var(--fs-s);
    font-weight: 700;
  }
  .brief .help {
    height: 27px;
  }

  .rivers {
    display: grid;
  }
  .me {
    display: flex;
  }
  .mine {
    display: flex;
    align-items: flex-end;
    justify-content: center;
  }
  .backs {
    display: flex;
    gap: 2px;
    min-height: calc(var(--tile) * 1.5);
    --tile: min(var(--hand), (100cqw - 14px) / 14 - 2px);
  }
  .laid {
    display: flex;
    gap: 10px;
  }

  .wide .felt {
    --river: clamp(18px, min((100vw - var(--chat-width)) * 0.026, (var(--height) - 155px) / 19.2), 48px);
    --gap: 3px;
    --below: calc(var(--river) * 0.21);
    --between: 10px;
    --compass: calc(var(--river) * 4.2);
    --hand: min(6.7dvh, (100cqw - 44px) / 14.2 - 3px, 76px);
    --hand-gap: 3px;
    grid-template: auto minmax(0, 1fr) auto / minmax(0, 1fr) auto minmax(0, 1fr);
    margin: 9px;
    padding: 8px 16px 16px;
    border-radius: 12px;
  }
  .wide .rivers {
    grid-area: 2 / 2;
  }
  .wide .seat-across {
    grid-area: 1 / 1 / 2 / 4;
    justify-self: center;
  }
  .wide .seat-left {
    grid-area: 2 / 1;
  }
  .wide .seat-right {
    grid-area: 2 / 3;
  }
  .wide .me {
    grid-area: 2 / 1;
    flex-direction: column;
    gap: 14px;
    align-self: end;
  }
  .wide .question {
    position: absolute;
    right: 16px;
    bottom: calc(var(--hand) * 4 / 3 + 32px);
    width: min(384px, 50cqw - 4 * (var(--river) + var(--gap)) - 30px);
  }
  .wide .mine {
    grid-area: 3 / 1 / 4 / 4;
    gap: 26px;
    padding-top: 14px;
  }
  .wide .laid {
    --tile: calc(var(--hand) * 0.73);
  }

  .portrait {
    --least: 568px;
  }
  :global(body:has([data-chat])) .portrait {
    --least: 620px;
  }
  .portrait .felt {
    --hand: min((100cqw - 14px) / 7 - 3px, 6.1dvh, 60px);
    --hand-gap: 3px;
    --ask: 134px;
    --others: 212px; /* header, plates and gaps */
    --river: clamp(16px, min((100cqw - 24px) / 14 - 2px, (var(--height) - var(--others) - var(--ask) - var(--hand) * 2.67) / 13.9), 32px);
    --gap: 2px;
    --below: calc(var(--river) * 0.2);
    --between: 5px;
    --compass: calc(var(--river) * 4.4);
    --small: min(21px, (100cqw - 32px) / 12 - 8px);
    grid-template: auto minmax(0, 1fr) auto minmax(var(--ask), auto) auto / repeat(3, minmax(0, 1fr));
    gap: 0 6px;
    padding: 6px 7px calc(8px + env(safe-area-inset-bottom));
  }
  .portrait .seat-left {
    grid-area: 1 / 1;
  }
  .portrait .seat-across {
    grid-area: 1 / 2;
  }
  .portrait .seat-right {
    grid-area: 1 / 3;
  }
  .portrait .rivers {
    grid-area: 2 / 1 / 3 / 4;
  }
  .portrait .me {
    grid-area: 3 / 1 / 4 / 4;
    align-items: center;
    justify-content: space-between;
    gap: 8px;
    padding: 4px 0 6px;
  }
  .portrait .me > :global(.plate) {
    flex: 0 0 126px;
  }
  .portrait .question {
    grid-area: 4 / 1 / 5 / 4;
    z-index: 2;
    align-self: end;
  }
  .portrait .mine {
    grid-area: 5 / 1 / 6 / 4;
    padding-top: 13px;
  }
  .portrait .laid {
    margin-right: auto;
    --tile: 26px;
  }

  .landscape {
    --least: 310px;
    grid-template: minmax(0, 1fr) / minmax(0, 1fr);
  }
  .landscape .felt {
    --hand: min(46px, 12dvh, (100cqw - 30px) / 15 - 2px);
    --hand-gap: 3px;
    --river: clamp(17px, min((100cqw - 240px) / 20 - 2px, (var(--height) - 30px - var(--hand) * 4 / 3) / 12.3), 32px);
    --gap: 2px;
    --below: calc(var(--river) * 0.2);
    --between: 6px;
    --compass: calc(var(--river) * 4.1);
    --small: 20px;
    grid-template: minmax(0, 1fr) auto / minmax(0, 1fr) auto minmax(0, 1fr);
    padding: 3px max(8px, env(safe-area-inset-right)) 9px max(8px, env(safe-area-inset-left));
  }
  .landscape .rivers {
    grid-area: 1 / 2;
  }
  .landscape .seat-across {
    position: absolute;
    top: 4px;
    left: 48px;
    width: 138px;
  }
  .landscape .seat-left {
    grid-area: 1 / 1;
    padding-top: 98px;
  }
  .landscape .seat-left,
  .landscape .seat-right {
    width: min(100%, 150px);
  }
  .landscape .seat-right {
    grid-area: 1 / 3;
    justify-self: end;
    padding-top: 44px;
  }
  .landscape .me {
    grid-area: 1 / 1;
    align-self: end;
    align-items: center;
    gap: 10px;
  }
  .landscape .question {
    position: absolute;
    right: 8px;
    bottom: calc(var(--hand) * 4 / 3 + 14px);
    width: min(296px, 50cqw - 5 * (var(--river) + var(--gap)) - 16px);
  }
  .landscape .mine {
    grid-area: 2 / 1 / 3 / 4;
    gap: 18px;
    padding-top: 12px;
  }
  .landscape .laid {
    --tile: calc(var(--hand) * 0.65);
  }

  /* On short phones all else gives way to the rivers, which must stay readable. */
  @media (max-height: 739px) {
    .portrait .felt {
      --ask: 85px;
      --hand: clamp(33px, 5.8dvh, (100cqw - 14px) / 7 - 3px);
      --others: 190px;
      --small: min(20px, (100cqw - 32px) / 12 - 9px);
      --wait: calc(var(--small) + 1px);
      padding-top: 3px;
      padding-bottom: calc(5px + env(safe-area-inset-bottom));
    }
    /* The chat leaves only the table's lower end in view, so the rivers are packed into rows there. */
    .table.tight {
      --height: max(var(--screen), 480px);
    }
    .tight .felt {
      --river: min(16px, (100cqw - 26px) / 18 - 2px);
      --hand: 33px;
      --below: 2px;
      grid-template-rows: minmax(0, 1fr) repeat(5, auto);

      > .rivers {
        display: contents;
      }
      > :is(.seat-left, .seat-across, .seat-right) {
        grid-row: 2;
      }
      > .me {
        grid-row: 4;
      }
      > .question {
        grid-row: 5;
      }
      > .mine {
        grid-row: 6;
      }
    }
    .portrait .me {
      gap: 6px;
      padding: 1px 0 6px;
    }
    .portrait .me > :global(.plate) {
      flex-basis: 92px;
    }
    /* The question below says the same. */
    .portrait .me :global(.state) {
      clip-path: inset(50%);
    }
    .portrait .mine {
      padding-top: 10px;
    }
    .portrait .laid {
      gap: 4px;
      --tile: calc(var(--small) + 2px);
    }
  }
</style>
