const mostUnsent = 20; // the oldest goes first

function load(key: string): string {
  try {
    return sessionStorage.getItem(key) ?? "";
  } catch {
    return ""; // storage is blocked
  }
}

function save(key: string, text: string): void {
  try {
    if (text === "") sessionStorage.removeItem(key);
    else sessionStorage.setItem(key, text);
  } catch {
    // the text lasts as long as the page
  }
}

/** Sends a message, and reports whether the server has accepted it. */
export type Deliver = (text: string) => Promise<boolean>;

/**
 * What the player has written in one conversation and the server does not have yet. The tab keeps it under `key` across a reload.
 * A rejected message does not return to the field by itself, because the player may be typing the next one there.
 */
export class Draft {
  #text = $state("");
  #unsent: readonly string[] = $state.raw([]);
  sending: readonly string[] = $state.raw([]); // the messages that await the server's answer
  readonly #key: string;

  constructor(key: string) {
    this.#key = key;
    this.#text = load(key);
    this.#unsent = load(`${key} unsent`).split("\n").filter(Boolean); // a text field holds no line breaks
  }

  get text(): string {
    return this.#text;
  }

  set text(text: string) {
    this.#text = text;
    save(this.#key, text);
  }

  /** The messages that were rejected, oldest first. */
  get unsent(): readonly string[] {
    return this.#unsent;
  }

  /** Removes a rejected message from the list, and returns it. */
  take(index: number): string {
    const text = this.#unsent[index] ?? "";
    this.#keepUnsent(this.#unsent.toSpliced(index, 1));
    return text;
  }

  /** Sends the text, and empties the field at once for the next message. */
  async send(deliver: Deliver): Promise<void> {
    const { text } = this;
    if (text.trim() === "") return;
    this.text = "";
    await this.#deliver(text, deliver);
  }

  /** Sends a rejected message again. */
  retry(index: number, deliver: Deliver): Promise<void> {
    return this.#deliver(this.take(index), deliver);
  }

  async #deliver(text: string, deliver: Deliver): Promise<void> {
    this.sending = [...this.sending, text];
    const sent = await deliver(text);
    this.sending = this.sending.toSpliced(this.sending.indexOf(text), 1);
    if (!sent) this.#keepUnsent([...this.#unsent, text].slice(-mostUnsent));
  }

  #keepUnsent(texts: readonly string[]): void {
    this.#unsent = texts;
    save(`${this.#key} unsent`, texts.join("\n"));
  }
}
