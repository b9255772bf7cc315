<!-- A table of gomoku: the board, and the two who sit at it. -->
<script lang="ts">
  import { untrack } from "svelte";
  import type { Client, ClientState } from "../../net/client";
  import Offers from "../seats/Offers.svelte";
  import { creditStatus, delayStatus, drawStatus } from "../seats/status";
  import { t as seats } from "../seats/words";
  import { t as common } from "../texts";
  import Ask from "./Ask.svelte";
  import { confirms } from "./confirm";
  import { exitOf } from "./exit";
  import Grid from "./Grid.svelte";
  import { guardMs } from "./guard";
  import Header from "./Header.svelte";
  import LineDown from "./LineDown.svelte";
  import Plate from "./Plate.svelte";
  import { autoPlaySays, awaitsDeal, boardResult, lastGameResult, ratingAtStake } from "./result";
  import RoundEnd from "./RoundEnd.svelte";
  import { sitters } from "./seat";
  import SeatTime from "./SeatTime.svelte";
  import { isTight, shape } from "./shape.svelte";
  import { Sounds } from "./sound";
  import { deadlines, ticks } from "./ticks.svelte";
  import { pointName, t } from "./words";

  let { client, state: told, mute, talk }: { client: Client; state: ClientState; mute: () => void; talk: () => void } = $props();

  const table = $derived(told.table!);
  const view = $derived(table.gomoku);
  const size = $derived(view?.size || 15);
  const people = $derived(sitters(table));
  const own = $derived(table.seat);
  const question = $derived(told.sending ? undefined : table.question);
  const seatClock = $derived(!!table.turn?.clocks?.[own]?.running);
  const clock = ticks(() => table.question !== undefined || down || table.between, () => (down ? [] : deadlines(table)));
  const down = $derived(!["online", "ended"].includes(told.connection.stage));
  const offline = $derived(down && clock.now - told.connection.since > 400);

  /** By point, counted from the upper left: 1 black, 2 white. */
  const stones = $derived.by(() => {
    const at = new Map<number, number>();
    view?.stones.forEach(({ x, y }, i) => at.set(y * size + x, (i % 2) + 1));
    return at;
  });
  const last = $derived(view?.stones.at(-1));
  const line = $derived((view?.over?.line ?? []).map(({ x, y }) => y * size + x));

  const sounds = new Sounds();
  $effect(() => {
    if (view?.stones.length) untrack(() => sounds.play("own"));
  });
  $effect(() => () => sounds.close());

  // A finger covers several points: it shows the stone first, and a second tap places it.
  const coarse = matchMedia("(pointer: coarse)");
  let chosen: number | undefined = $state();
  let focus = $state(-1);
  const at = $derived(focus >= 0 ? focus : Math.floor((size * size) / 2));
  let board: HTMLElement;
  let panel: HTMLElement;
  let panelHeight = $state(0); // before the first tap; the board below it must not move until the second
  let guarded = $state(true); // the prompt is too new to be answered
  const prompt = $derived(table.question?.number); // other news of the table keeps the chosen point
  $effect(() => {
    chosen = undefined;
    guarded = true;
    if (prompt === undefined) return;
    const timer = setTimeout(() => (guarded = false), guardMs);
    return () => clearTimeout(timer);
  });
  // The second half of a double tap on Confirm or Cancel must not press the button that has replaced it.
  const doubleTapMs = 400;
  let justConfirming = $state(false);
  $effect(() => {
    if (chosen !== undefined) {
      justConfirming = true;
      return;
    }
    const timer = setTimeout(() => (justConfirming = false), doubleTapMs);
    return () => clearTimeout(timer);
  });
  const playable = (point: number) => !!question && !guarded && !stones.has(point);
  const coordinates = (point: number) => ({ x: point % size, y: Math.floor(point / size) });
  function place(point: number) {
    if (!playable(point)) return;
    if ((coarse.matches || confirms(table)) && chosen !== point) {
      resigning = undefined;
      panelHeight = panel.offsetHeight;
      chosen = point;
      return;
    }
    void client.place(coordinates(point));
  }
  function key(e: KeyboardEvent) {
    const [dx, dy] = { ArrowLeft: [-1, 0], ArrowRight: [1, 0], ArrowUp: [0, -1], ArrowDown: [0, 1] }[e.key] ?? [0, 0];
    if (!dx && !dy) return;
    e.preventDefault();
    const within = (n: number) => Math.max(0, Math.min(size - 1, n));
    focus = within(Math.floor(at / size) + dy!) * size + within((at % size) + dx!);
    (board.querySelector(`[data-point="${focus}"]`) as HTMLElement | null)?.focus();
  }

  let resigning: "hand" | "round" | undefined = $state();
  const exit = exitOf();
  const mayResign = $derived(own >= 0 && !table.released);
  let conceded: number | undefined = $state(); // the hand that the player resigns at the next prompt
  /**
   * Giving up a hand is a move, so off turn only the round can be given up. With one hand, they are the same. An open table has no
   * round to give up, so there the move waits for the player's turn.
   */
  const scope = $derived(question || table.chairs ? "hand" : "round");
  const resignLabel = (what: typeof scope): string => t(table.hands === 1 ? "resign" : what === "hand" ? "resignHand" : "resignMatch");
  function resign(): void {
    if (exit.resign && (table.hands === 1 || !question)) exit.resign();
    else resigning = scope;
  }
  function giveUp(): void {
    if (resigning === "round") void client.act("resign");
    else conceded = table.hand;
    resigning = undefined;
  }
  $effect(() => {
    if (!question || conceded !== table.hand) return;
    conceded = undefined;
    untrack(() => void client.place());
  });
  $effect(() => {
    const missedTurn = resigning === "hand" && !table.question && !table.chairs;
    if (table.between || missedTurn) resigning = undefined;
  });
  // After a reconnect, the next hand may arrive without a pause. The confirmation was not about that one.
  const hand = $derived(table.hand);
  $effect(() => {
    void hand;
    resigning = undefined;
  });
  const tight = $derived(isTight(exit.chatting));
  let final = $state(true);
  const colour = (seat: number) => (view && seat === view.black ? t("black") : t("white"));
  const result = $derived(boardResult(table));
  const turnText = $derived.by(() => {
    const turn = view?.turn ?? -1;
    if (question || turn === own) return t("yourStone");
    const away = table.seats[turn]?.here === false && !table.match;
    const reconnecting = table.turn?.reconnecting?.includes(turn);
    return t(away || reconnecting ? "theirStoneAway" : "theirStone", { name: people[turn]?.name ?? "" });
  });
</script>

<svelte:window onpointerdown={() => sounds.wake()} onkeydown={() => sounds.wake()} />

<div class={["table", shape(), { tight }]} data-toasts="below left">
  <Header {table} ping={told.connection.ping} {mute} {talk} />
  <main>
    <div class={["side", { timed: !table.untimed }]}>
      {#each people as sitter (sitter.seat)}
        {const time = $derived(table.turn?.clocks?.[sitter.seat])}
        <div class="who">
          <Plate {sitter} turn={view?.turn === sitter.seat && !table.between} small={shape() !== "wide"} />
          {#if view}<i class={{ black: sitter.seat === view.black }}></i><span class="hidden">{colour(sitter.seat)}</span>{/if}
          {#if time}<span class="time"><SeatTime clock={time} unknown={offline} /></span>{/if}
        </div>
      {/each}
      <div class={["question", { brief: tight }]} bind:this={panel} style:min-height={chosen === undefined ? undefined : `${panelHeight}px`}>
        {#if offline}
          <LineDown {table} connection={told.connection} now={clock.now} go={() => client.now()} />
        {:else if table.ended}
          <Ask title={table.aborted ? seats("aborted") : result || t("roundOver")} says={lastGameResult(table)} now={clock.now} calm>
            <button class="button accent" onclick={() => (final = true)}>{t("toResult")}</button>
          </Ask>
        {:else if table.delayed}
          <Ask title={result || delayStatus(table)} says={result && delayStatus(table)} now={clock.now} calm />
        {:else if table.seats[own]?.resigned}
          <Ask title={t("hasResigned")} now={clock.now} calm />
        {:else if table.seats[own]?.autoPlay}
          <Ask title={t("autoOn")} says={result || autoPlaySays(table)} now={clock.now}>
            <button class="button accent" data-call="back" onclick={() => void client.autoPlay(false)}>{t("back")}</button>
          </Ask>
        {:else if table.between && view}
          <Ask title={result || t(awaitsDeal(table), {}, table.game)} now={clock.now} calm>
            <button class="button accent" data-call="next" disabled={own < 0 || table.tooFew || table.seats[own]?.ready} onclick={() => void client.ready()}>
              {t("nextHand", {}, table.game)}
            </button>
          </Ask>
        {:else if table.paused || table.waiting || table.moving}
          <Ask title={t(table.paused ? "paused" : "noLeader")} now={clock.now} calm />
        {:else if !view}
          <Ask title={t(awaitsDeal(table), {}, table.game)} now={clock.now} calm />
        {:else if conceded === table.hand}
          <Ask title={t("resignsNext")} says={t("resignsNextSays")} now={clock.now}>
            <button class="button" data-does="keepPlaying" onclick={() => (conceded = undefined)}>{t("keepPlaying")}</button>
          </Ask>
        {:else if resigning}
          {const says = $derived(table.hands === 1 ? "" : t(resigning === "hand" ? "resignHandSays" : "resignAllSays"))}
          <Ask title={t(table.hands === 1 ? "resignSure" : resigning === "hand" ? "resignHandSure" : "resignMatchSure")} says={`${says} ${ratingAtStake(table, told.room)}`.trim()} {question} {seatClock} now={clock.now}>
            <button class="button" onclick={() => (resigning = undefined)}>{t("keepPlaying")}</button>
            <button class="button accent" data-call="resign" onclick={giveUp}>{t("resign")}</button>
          </Ask>
        {:else if question && chosen !== undefined}
          <Ask title={t("confirmStone", { point: pointName(coordinates(chosen)) })} says={t("confirmStoneSays")} {question} {seatClock} now={clock.now}>
            <div class="confirm">
              <button class="button accent" data-call="confirm" onclick={() => place(chosen!)}>{t("confirmMove")}</button>
              <button class="button" data-does="cancel" onclick={() => (chosen = undefined)}>{common("cancel")}</button>
            </div>
          </Ask>
        {:else}
          <Ask title={turnText} says={drawStatus(table) || (question ? colour(own) : creditStatus(table))} {question} {seatClock} now={clock.now} calm={!question && !table.drawOffer}>
            <div class="offers" inert={justConfirming}>
              {#if mayResign}<button class="button" data-call="quit" onclick={resign}>{resignLabel(scope)}</button>{/if}
              <Offers {client} {table} />
            </div>
          </Ask>
        {/if}
      </div>
    </div>
    <div class={["board", { "as-white": !!view && view.black !== own }]} bind:this={board} role="group" aria-label={t("board")} style:--size={size}>
      <svg viewBox="-1.3 -1.3 {size + 1} {size + 1}" aria-hidden="true"><Grid {size} /></svg>
      {#each { length: size * size } as _, point (point)}
        {const stone = $derived(stones.get(point) ?? 0)}
        <button
          class={{ black: stone === 1, white: stone === 2, chosen: chosen === point, last: last && last.y * size + last.x === point, won: line.includes(point) }}
          data-point={point}
          tabindex={point === at ? 0 : -1}
          aria-label={[pointName(coordinates(point)), stone ? t(stone === 1 ? "black" : "white") : ""].filter(Boolean).join(t("listed"))}
          aria-disabled={!playable(point)}
          onfocus={() => (focus = point)}
          onkeydown={key}
          onclick={() => place(point)}
        >
          <i></i>
        </button>
      {/each}
    </div>
  </main>
</div>
{#if table.ended && final}<RoundEnd {client} {table} {people} close={() => (final = false)} />{/if}

<style>
  .table {
    display: grid;
    grid-template-rows: auto minmax(0, 1fr);
    height: calc(var(--screen) - var(--strip, 0px));
    min-height: min(var(--least, 420px), 100dvh - var(--strip, 0px));
    overflow: hidden;
    touch-action: manipulation;
  }
  main {
    display: grid;
    grid-template-columns: auto minmax(0, 1fr);
    align-items: center;
    justify-items: center;
    gap: 20px;
    padding: 14px;
    background: radial-gradient(ellipse at 50% 45%, var(--felt-1), var(--felt-2) 55%, var(--felt-3));
    container-type: size;
  }
  .side {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 14px;
    width: 260px;
    --seat-time: 30px;
  }
  .who {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    align-items: center;
    gap: 0 10px;
  }
  /* The row keeps its height without a clock, so that the board stays in place. */
  .timed .who {
    grid-template-rows: auto calc(var(--seat-time) * 1.3 + 12px);
  }
  .time {
    display: flex;
    grid-area: 2 / 1 / auto / 3;
    align-self: end;
    justify-self: end;
  }
  .offers {
    display: contents;
  }
  /* Three buttons fit in one row on a phone. */
  .offers :global(.button) {
    padding-inline: 10px;
  }
  /* Cancel is at the far end from Resign. */
  .confirm {
    display: flex;
    flex: 1;
    flex-wrap: wrap;
    justify-content: end;
    gap: inherit;
  }
  .who > :global(.plate) {
    width: auto;
    min-width: 0;
  }
  .who > i {
    width: 22px;
    height: 22px;
    border-radius: 50%;
    background: radial-gradient(circle at 35% 30%, #fff, #cfc8b8);
  }
  .who > .black {
    background: radial-gradient(circle at 35% 30%, #56606a, #0d1114);
  }
  .board {
    position: relative;
    --preview: rgb(29 42 51 / 0.45);
    --cell: calc(min(100cqh - 28px, 100cqw - 310px) / (var(--size) + 1));
    display: grid;
    grid-template-columns: repeat(var(--size), var(--cell));
    padding: calc(var(--cell) * 0.8) calc(var(--cell) * 0.2) calc(var(--cell) * 0.2) calc(var(--cell) * 0.8);
    border-radius: 8px;
    background: linear-gradient(150deg, #dcb679, #c99a58);
    box-shadow: 0 12px 36px rgb(0 0 0 / 0.4);
  }
  .as-white {
    --preview: rgb(255 255 255 / 0.7);
  }
  svg {
    position: absolute;
    inset: 0;
    width: 100%;
    height: 100%;
  }
  .board button {
    position: relative;
    width: var(--cell);
    height: var(--cell);
    padding: 0;
    border: 0;
    background: none;
  }
  .board i {
    position: absolute;
    inset: 6%;
    border-radius: 50%;
  }
  .board .black i {
    background: radial-gradient(circle at 35% 30%, #56606a, #0d1114 70%);
    box-shadow: 0 2px 3px rgb(0 0 0 / 0.4);
  }
  .board .white i {
    background: radial-gradient(circle at 35% 30%, #fff, #d8d1c0 80%);
    box-shadow: 0 2px 3px rgb(0 0 0 / 0.4);
  }
  .board .last i {
    outline: 2px solid var(--cinnabar);
    outline-offset: -5px;
  }
  .board .won i {
    outline: 3px solid var(--amber);
    outline-offset: 0;
  }
  .board .chosen i {
    background: var(--preview);
  }
  /* After a tap, a touch screen keeps hovering, which would look like a move. */
  @media (hover: hover) {
    .board button[aria-disabled="false"]:hover i {
      background: var(--preview);
    }
  }
  @media (min-width: 960px) and (min-height: 600px) {
    .side {
      margin-bottom: 120px; /* for toasts */
    }
  }
  .portrait {
    --least: 510px;
  }
  .portrait main {
    grid-template: auto minmax(0, 1fr) / minmax(0, 1fr);
    align-items: start;
    gap: 12px;
    padding: 8px;
  }
  .portrait .side {
    grid-template-columns: repeat(2, minmax(0, 1fr));
    gap: 8px 14px;
    width: 100%;
    --seat-time: 22px;
  }
  .portrait .question {
    grid-column: 1 / 3;
    min-height: 104px;
  }
  /* As high off turn as on turn, so that the board stays in place. */
  .portrait .question > :global(.ask) {
    padding-bottom: 15px;
  }
  .portrait .board {
    --cell: calc(min(100cqh - 216px, 100cqw - 16px) / (var(--size) + 1));
  }
  /* The chat leaves only the table's lower end in view, so the clocks and the question go there. */
  .tight {
    --least: 439px;
  }
  .tight main {
    grid-template-rows: minmax(0, 1fr) auto;
    gap: 6px;
  }
  .tight .board {
    --cell: calc(min(100cqh - 148px, 100cqw - 16px) / (var(--size) + 1));
    grid-row: 1;
    align-self: end;
  }
  .tight .side {
    gap: 4px 8px;
    --seat-time: 16px;
  }
  .tight .timed .who {
    display: flex;
    gap: 4px;
  }
  .tight .timed :global(.plate .who) {
    display: none;
  }
  .tight .time {
    align-self: center;
  }
  .tight .question {
    min-height: 96px;
  }
  .tight .question :global(.answers) {
    flex-wrap: wrap;
  }
  .landscape main {
    padding: 44px 8px 8px;
  }
  .landscape {
    --least: 310px;
    grid-template-rows: minmax(0, 1fr);
  }
  .landscape .side {
    gap: 4px;
    --seat-time: 18px;
  }
  .landscape .board {
    --cell: calc(min(100cqh - 52px, 100cqw - 310px) / (var(--size) + 1));
  }
</style>
