/** The callbacks waiting for a signal, and the single listener that they share. */
interface SharedListener {
  readonly calls: Set<() => void>;
  readonly onAbort: () => void;
}

const listeners = new WeakMap<AbortSignal, SharedListener>();

/**
 * Calls `call` when `signal` is aborted, and returns a function that prevents the call. Does nothing if there is no signal, or if
 * it is already aborted.
 *
 * All calls that wait for one signal share a listener, because Node.js warns if a signal has more than ten listeners.
 */
export function whenAborted(signal: AbortSignal | undefined, call: () => void): () => void {
  if (signal === undefined || signal.aborted) return () => {};
  const shared = listeners.get(signal) ?? listenTo(signal);
  // Wraps the callback, so that if it is passed twice, each registration can be removed separately.
  const own = (): void => call();
  shared.calls.add(own);
  return () => {
    if (!shared.calls.delete(own) || shared.calls.size > 0) return;
    signal.removeEventListener('abort', shared.onAbort);
    listeners.delete(signal);
  };
}

/** Settles as `work` does. If `signal` is aborted first, rejects with the result of `errorOf`, which gets the signal's reason. */
export function unlessAborted<Value>(
  work: Promise<Value>,
  signal: AbortSignal | undefined,
  errorOf: (reason: unknown) => Error,
): Promise<Value> {
  if (signal === undefined) return work;
  return new Promise((resolve, reject) => {
    const abort = (): void => reject(errorOf(signal.reason));
    void work.then(resolve, reject).finally(whenAborted(signal, abort));
    if (signal.aborted) abort();
  });
}

function listenTo(signal: AbortSignal): SharedListener {
  const calls = new Set<() => void>();
  const onAbort = (): void => {
    const errors: unknown[] = [];
    for (const call of calls) {
      calls.delete(call);
      try {
        call();
      } catch (error) {
        errors.push(error);
      }
    }
    // Rethrows the first error only after all callbacks have run. The platform then reports it, like the error of any event listener.
    if (errors.length > 0) throw errors[0];
  };
  const shared = { calls, onAbort };
  listeners.set(signal, shared);
  signal.addEventListener('abort', onAbort, { once: true });
  return shared;
}
