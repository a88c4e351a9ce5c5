/** Waits until all pending microtasks have run, including those that they start. */
export function flushMicrotasks(): Promise<void> {
  return new Promise((resolve) => setImmediate(resolve));
}
