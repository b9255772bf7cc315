import type { Answer, Question, TableState } from "../../model/state";
import type { Client, ClientState } from "../../net/client";
import { Prompt_Kind, View_Phase } from "../../proto/mahjong";
import { Code } from "../../proto/wire";
import { settings } from "../settings.svelte";
import { guardMs } from "./guard";
import { apart, keep, sorted, type Held } from "./held";
import { choices, suggested, type Choice } from "./question";

/**
 * Play is the own seat at a table of mahjong: the hand as it stands on the screen, what is picked, and what a tap
 * means now. It sends nothing that the open question does not offer.
 */
export class Play {
  #client: Client;
  state: ClientState = $state.raw()!;
  table: TableState = $state.raw()!;

  held: Held[] = $state.raw([]);
  picked: number[] = $state([]); // keys
  sure: number | null = $state(null); // key: thrown while a win was offered, and asked about
  #thrown: number | undefined; // key
  /** The own discard that the table has not told yet. */
  thrown: { kind: number; hand: number; river: number } | undefined = $state.raw();
  #answered: bigint | undefined = $state.raw(); // question: its answer is on its way, or taken
  #asked: bigint | undefined;
  #since = -Infinity;
  #game = "";

  constructor(client: Client) {
    this.#client = client;
    this.told(client.state);
  }

  /** told takes in the client's newest state. */
  told(state: ClientState): void {
    if (!state.table) return;
    this.state = state;
    this.table = state.table;
    const game = `${state.table.id}/${state.table.hand}`;
    if (game !== this.#game) {
      this.#game = game;
      this.held = [];
      this.picked = [];
    }
    const kinds = [...(state.table.mahjong?.hand ?? [])];
    // The own discard moves at once. A refusal brings it back.
    if (this.thrown && (this.thrown.hand !== state.table.hand || this.thrown.river !== this.#river)) this.thrown = undefined;
    if (this.thrown) kinds.splice(kinds.indexOf(this.thrown.kind), 1);
    this.held = keep(this.held, kinds, this.#thrown);
    this.picked = this.picked.filter((key) => this.held.some((h) => h.key === key));
    const question = state.table.question;
    if (question?.number !== this.#asked) {
      this.#asked = question?.number;
      this.#since = performance.now();
      this.sure = null;
      if (question?.mahjong?.kind !== Prompt_Kind.TURN) this.picked = [];
    }
  }

  readonly view = $derived(this.table.mahjong);
  /** The question that may be answered now. */
  readonly question: Question | undefined = $derived(
    this.state.sending || this.table.question?.number === this.#answered ? undefined : this.table.question,
  );
  readonly prompt = $derived(this.question?.mahjong);
  readonly kind = $derived(this.prompt?.kind);
  readonly choices: Choice[] = $derived(this.prompt ? choices(this.prompt, this.table.stake) : []);
  readonly swapping = $derived(this.kind === Prompt_Kind.SWAP);
  readonly choosing = $derived(this.kind === Prompt_Kind.VOID);
  readonly discarding = $derived(this.kind === Prompt_Kind.TURN);
  readonly anySuit = $derived(this.table.rules.swap_suits === "any");
  readonly autoPlay = $derived(this.table.seats[this.table.seat]?.autoPlay ?? false);

  /** The hand in the order in which it is shown. */
  readonly hand = $derived.by(() => {
    const view = this.view;
    const drawn = view?.phase === View_Phase.TURN && view.turn === this.table.seat ? view.drawn : undefined;
    const split = apart(this.held, this.thrown ? undefined : drawn);
    const voidSuit = settings.voids === "right" ? view?.void : undefined;
    return { row: settings.sort ? sorted(split.row, voidSuit) : split.row, drawn: split.drawn };
  });
  readonly shown = $derived(this.hand.drawn ? [...this.hand.row, this.hand.drawn] : this.hand.row);
  readonly pickedKinds = $derived(this.picked.flatMap((key) => this.held.find((h) => h.key === key)?.kind ?? []));

  /** dim tells whether a tile cannot be chosen now. */
  dim(kind: number): boolean {
    if (this.swapping) {
      const first = this.pickedKinds[0];
      return !this.anySuit && first !== undefined && Math.floor(first / 9) !== Math.floor(kind / 9);
    }
    if (this.discarding) return !this.prompt!.discard.includes(kind);
    const mine = this.view?.seats[this.table.seat];
    return mine !== undefined && (mine.out || mine.locked); // it plays no more, or by itself
  }

  get #early(): boolean {
    return performance.now() - this.#since < guardMs;
  }

  /** tap is a click on a tile; twice: the first one picks. It tells whether the tile cannot be chosen. */
  tap(held: Held, twice: boolean): "void" | undefined {
    if (this.swapping) return this.#toggle(held);
    if (!this.discarding) return undefined;
    if (this.dim(held.kind)) return "void";
    if (twice && !this.picked.includes(held.key)) {
      this.picked = [held.key];
      return undefined;
    }
    return this.fling(held);
  }

  #toggle(held: Held): undefined {
    if (this.picked.includes(held.key)) {
      this.picked = this.picked.filter((key) => key !== held.key);
    } else if (this.dim(held.kind)) {
      this.picked = [held.key]; // another suit: begin anew
    } else if (this.picked.length < 3) {
      this.picked = [...this.picked, held.key];
    }
  }

  /** fling discards a tile, unless it would throw a win away: that takes a second time. */
  fling(held: Held): "void" | undefined {
    if (!this.discarding || this.#early) return undefined;
    if (this.dim(held.kind)) return "void";
    if (this.prompt!.hu && this.sure !== held.key) {
      this.sure = held.key;
      this.picked = [held.key];
      return undefined;
    }
    this.#thrown = held.key;
    void this.#answer({ case: "discard", value: held.kind });
    return undefined;
  }

  unpick(): void {
    this.picked = [];
    this.sure = null;
  }

  suggest(): void {
    const wanted = suggested(
      this.held.map((h) => h.kind),
      this.anySuit,
    );
    const keys: number[] = [];
    for (const kind of wanted) keys.push(this.held.find((h) => h.kind === kind && !keys.includes(h.key))!.key);
    this.picked = keys;
  }
  swap(): void {
    if (this.swapping && this.picked.length === 3) this.#guarded({ case: "swap", value: { tiles: this.pickedKinds } });
  }
  giveUp(suit: number): void {
    if (this.kind === Prompt_Kind.VOID) this.#guarded({ case: "void", value: suit });
  }
  call(choice: Choice | undefined): void {
    if (choice && this.choices.some(({ id }) => id === choice.id)) this.#guarded(choice.answer);
  }
  #guarded(answer: Answer): void {
    if (!this.#early) void this.#answer(answer);
  }
  async #answer(answer: Answer): Promise<void> {
    const number = this.question!.number;
    this.picked = [];
    this.sure = null;
    this.#answered = number;
    if (answer.case === "discard") this.thrown = { kind: answer.value!, hand: this.table.hand, river: this.#river };
    const taken = this.#client.answer(answer);
    this.told(this.#client.state);
    const code = await taken;
    if (code === Code.OK || this.#answered !== number) return;
    this.#answered = undefined;
    this.thrown = undefined;
    this.told(this.#client.state);
  }

  get #river(): number {
    return this.table.mahjong?.seats[this.table.seat]?.river.length ?? 0;
  }

  toggleAutoPlay(): void {
    if (!this.state.sending && !this.table.match) void this.#client.autoPlay(!this.autoPlay);
  }
}
