// What a screen reader says of the table.
import type { TableState } from "../../model/state";
import { longTime, roughly } from "../texts/times";
import type { Play } from "./play.svelte";
import { askedTile, asks } from "./question";
import type { Sitter } from "./seat";
import { suitName, t, tileName, tileNames } from "./words";

/** question says what is asked, what may be answered, and how long there is for it. */
export function question(play: Play, people: readonly Sitter[]): string {
  const { question, prompt } = play;
  if (!question || !prompt) return "";
  const what = prompt.from === undefined ? "" : (people[prompt.from]?.name ?? "");
  const drawn = play.hand.drawn;
  const asked = drawn ? t("youDrew", { tile: tileName(drawn.kind) }) : askedTile(prompt);
  const head = play.swapping ? t("swapThree") : play.choosing ? t("chooseVoid") : asks(prompt, what);
  const options = play.choices.map((choice) => [choice.label, play.discarding && tileNames(choice.tiles.slice(0, 1)), choice.detail].filter(Boolean).join(" "));
  const left = question.deadline - Date.now();
  const time = left >= longTime ? roughly(left) : question.deadline > 0 ? t("timeLeft", { n: Math.round(left / 1000) }) : "";
  return [head, asked, options.join(t("listed")), time].filter(Boolean).reduce((said, next) => said + (/[?？]$/.test(said) ? " " : t("stop")) + next);
}

/** table says how it stands: turn, tiles left, void suits, own hand, last discard. */
export function table(state: TableState, play: Play, people: readonly Sitter[], turn: readonly number[]): string {
  const view = state.mahjong;
  if (!view) return t("shuffling");
  const name = (seat: number) => people[seat]?.name ?? "";
  const voids = people.flatMap((sitter) => (sitter.void === undefined ? [] : `${sitter.name} ${suitName(sitter.void)}`));
  const last = state.lastDiscard;
  return [
    turn.length > 0 ? t("readTurn", { name: turn.map(name).join(t("and")) }) : "",
    t("readLeft", { n: view.wall }),
    voids.length > 0 ? t("readVoids", { voids: voids.join(t("listed")) }) : "",
    t("readHand", { tiles: tileNames(play.shown.map((held) => held.kind)) }),
    last ? t("readLast", { tile: tileName(last.tile), name: name(last.seat) }) : "",
  ]
    .filter(Boolean)
    .join(" ");
}
