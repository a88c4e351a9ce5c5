/**
 * Returns a function whose calls share the calls of `read`, one at a time. A reading that is in progress may be older than the caller's
 * cause, so the caller gets the next one. It shares only a failure, because it would otherwise wait twice as long for an outage.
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
