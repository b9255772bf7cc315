<!-- The middle of the felt: what each seat has discarded, around the compass. -->
<script lang="ts">
  import Compass from "./Compass.svelte";
  import type { Play } from "./play.svelte";
  import River from "./River.svelte";
  import { wayOf } from "./river";
  import type { Sitter } from "./seat";
  import { rivers, shape } from "./shape.svelte";
  import { t, tileName } from "./words";

  interface Props {
    play: Play;
    own: number; // the seat at the bottom
    people: readonly Sitter[];
    turn: readonly number[]; // seats
    now: number;
    direction: number; // in which tiles are being swapped; 0 = they are not
    tight?: boolean; // each river lies above its player's plate, in the grid of the felt
    origin: (seat: number) => DOMRect | undefined; // from where a discard of that seat comes
  }
  let { play, own, people, turn, now, direction, tight = false, origin }: Props = $props();

  const table = $derived(play.table);
  const view = $derived(play.view);

  const share = $derived.by(() => {
    const open = play.question ?? table.turn;
    if (!open || open.deadline === 0) return -1;
    const start = "since" in open ? open.since : open.askedAt;
    return Math.max(0, Math.min(1, (open.reserveUntil - now) / (open.reserveUntil - start || 1)));
  });

  function river(seat: number) {
    const shown = view?.seats[seat];
    const tiles = [...(shown?.river ?? [])];
    const claimed = (shown?.claimedBy ?? []).map((by) => by > 0);
    if (seat === own && play.thrown) tiles.push(play.thrown.kind);
    const last = table.lastDiscard;
    return { tiles, claimed, ask: last?.seat === seat && last.open && last.index === tiles.length - 1 };
  }
</script>

<div class={["wheel", { tight }]}>
  {#each ["across", "left", "right", "own"] as const as way (way)}
    {const seat = $derived(table.seats.find((s) => wayOf(s.seat, own) === way)!.seat)}
    {const { tiles, claimed, ask } = $derived(river(seat))}
    {const flat = $derived(way === "own" || (way === "across" && !tight))}
    {const [columns, rows] = $derived(rivers[tight ? "tight" : shape()][flat ? "flat" : "side"])}
    <div class="to-{way}">
      <River
        way={tight && !flat ? "across" : way}
        {tiles}
        {claimed}
        {ask}
        pending={seat === own && play.thrown !== undefined}
        origin={() => origin(seat)}
        {columns}
        {rows}
        label={t("riverOf", { name: people[seat]!.name })}
        name={tileName}
      />
    </div>
  {/each}
  <div class="middle">
    <Compass
      left={view ? view.wall : null}
      turn={turn.map((seat) => wayOf(seat, own))}
      {share}
      swap={direction > 0 ? wayOf((own + direction) % 4, own) : null}
      note={shape() === "landscape" && table.hand > 0 ? `${table.hand}${table.openEnded ? "" : `/${table.hands}`}` : ""}
    />
  </div>
</div>

<style>
  .wheel {
    display: grid;
    grid-template: auto auto auto / auto auto auto;
    justify-content: center;
    align-content: center;
    column-gap: var(--between);
  }
  .to-across {
    grid-area: 1 / 2;
  }
  .to-left {
    grid-area: 2 / 1;
  }
  .middle {
    grid-area: 2 / 2;
    place-self: center;
  }
  .to-right {
    grid-area: 2 / 3;
  }
  .to-own {
    grid-area: 3 / 2;
  }
  .tight {
    display: contents;

    > div {
      grid-row: 1;
      align-self: end;
      margin-bottom: 3px;
    }
    > .to-own {
      grid-area: 3 / 1 / 4 / 4;
      margin: 1px 0 0;
    }
    > .middle {
      display: none;
    }
  }
</style>
