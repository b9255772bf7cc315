/** A list that is read one page at a time. A reply to an earlier load is dropped. */
export class Paged<T> {
  items: T[] | undefined = $state.raw();
  next = $state(""); // cursor of the next page; "" = there is none
  error = $state("");

  #read: (cursor: string) => Promise<{ items: T[]; next: string }> = () => Promise.resolve({ items: [], next: "" });
  #latest = 0;

  /** load starts again from the first page. */
  load(read: (cursor: string) => Promise<{ items: T[]; next: string }>): void {
    this.#read = read;
    void this.#page("", []);
  }

  more(): void {
    void this.#page(this.next, this.items ?? []);
  }

  async #page(cursor: string, before: T[]): Promise<void> {
    const turn = ++this.#latest;
    try {
      const { items, next } = await this.#read(cursor);
      if (turn === this.#latest) [this.items, this.next, this.error] = [[...before, ...items], next === "0" ? "" : next, ""];
    } catch (err) {
      if (turn === this.#latest) this.error = (err as Error).message;
    }
  }
}
