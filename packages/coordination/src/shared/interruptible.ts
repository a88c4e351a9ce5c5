/**
 * Wraps a generator, so that `return` first calls `interrupt`. A generator handles `return` only after the pending `next` call, which may
 * be waiting for a change. `interrupt` must end that wait.
 */
export function interruptible<Item>(
  items: AsyncGenerator<Item, void, void>,
  interrupt: () => void,
): AsyncIterableIterator<Item> {
  return {
    next: () => items.next(),
    return: () => {
      interrupt();
      return items.return();
    },
    [Symbol.asyncIterator]() {
      return this;
    },
  };
}
