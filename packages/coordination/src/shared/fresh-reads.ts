/**
 * Coalesces concurrent calls of `read`, which runs one at a time. A read in progress may have begun too early for a new caller, so that caller
 * shares the next read. But if the read in progress fails, the caller gets that error, and does not wait for an outage twice.
 */
export function freshReads<Value>(read: () => Promise<Value>): () => Promise<Value> {
  let current: Promise<Value> | undefined;
  let next: Promise<Value> | undefined;
  const begin = (): Promise<Value> => {
    next = undefined;
    current = read().finally(() => {
      current = undefined;
    });
    return current;
  };
  const fail = (error: unknown): never => {
    next = undefined;
    throw error;
  };
  return () => {
    next ??= current?.then(begin, fail);
    return next ?? begin();
  };
}
