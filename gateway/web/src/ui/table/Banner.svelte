<!-- Who has just won, and with what. -->
<script lang="ts">
  import { Win_How, type Win } from "../../proto/mahjong";
  import Sign from "../tiles/Sign.svelte";
  import Tile from "../tiles/Tile.svelte";
  import { pace } from "./motion";
  import type { Sitter } from "./seat";
  import { t, titleName } from "./words";

  let { win, people }: { win: Win; people: readonly Sitter[] } = $props();

  const how = $derived(
    win.how === Win_How.ZIMO
      ? t("selfDrawn")
      : t(win.how === Win_How.QIANGGANG ? "robbedFrom" : "fromWhom", { name: people[win.from]?.whom ?? "" }),
  );
  function come(_: Element) {
    return {
      duration: pace(240),
      css: (k: number, u: number) => `opacity: ${k}; transform: translate(-50%, -50%) scale(${1 + u * 0.12})`,
    };
  }
</script>

<div class="banner" in:come>
  <Sign zh="胡" en="Win" />
  <div>
    <b>{people[win.seat]?.name}</b>
    <strong>{titleName(win.title)}</strong>
    <span>{t("fan", { n: win.fan })} · {how}</span>
  </div>
  {#if win.tile !== undefined}<Tile kind={win.tile} ask />{/if}
</div>

<style>
  .banner {
    position: absolute;
    z-index: 6;
    top: 44%;
    left: 50%;
    display: flex;
    align-items: center;
    gap: 18px;
    max-width: 94%;
    padding: 12px 24px 14px 20px;
    border: 1px solid rgb(255 255 255 / 0.2);
    border-radius: 18px;
    background: linear-gradient(#b63a2b, #8d2419);
    box-shadow: 0 16px 50px rgb(0 0 0 / 0.5);
    color: #fff;
    font-size: clamp(40px, 9cqmin, 64px);
    transform: translate(-50%, -50%);
    --tile: clamp(30px, 6cqmin, 46px);
  }
  div div {
    line-height: 1.25;
    white-space: nowrap;
  }
  b,
  strong,
  span {
    display: block;
  }
  b,
  span {
    font-size: 15px;
  }
  strong {
    font: 700 clamp(18px, 4cqmin, 27px) / 1.3 var(--serif);
  }
</style>
