/** A value that is read again and again while the page is visible. A failed read replaces it with the error. */
export class Polled<T> {
  value: T | undefined = $state.raw();
  error = $state("");

  /** follow reads until the returned function is called. Return that from an $effect. */
  follow(read: () => Promise<T>, everyMs = 3000): () => void {
    let timer: ReturnType<typeof setTimeout> | undefined;
    let stopped = false;
    const step = async (): Promise<void> => {
      const [value, error] = await read().then(
        (value) => [value, ""] as const,
        (err: Error) => [undefined, err.message] as const,
      );
      if (stopped) return;
      [this.value, this.error] = [value, error];
      wait();
    };
    const wait = (): void => {
      timer = setTimeout(() => (document.hidden ? wait() : void step()), everyMs);
    };
    void step();
    return () => {
      stopped = true;
      clearTimeout(timer);
    };
  }
}
