/** Passes a value to each listener. An exception reaches the runtime in a task of its own, and so disturbs neither the caller nor other listeners. */
export function notify<T>(listeners: Iterable<(value: T) => void>, value: T): void {
  for (const listener of [...listeners]) {
    try {
      listener(value);
    } catch (err) {
      queueMicrotask(() => {
        throw err;
      });
    }
  }
}
