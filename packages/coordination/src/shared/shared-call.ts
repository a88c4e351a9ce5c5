import { AbortedError, type AppendEffect, InvalidError } from '@paxakos/core/contracts';
import { whenAborted } from '@paxakos/core/plugin-kit';

/** Returns `signal` if it is an `AbortSignal` or `undefined`. Otherwise, throws an `InvalidError`. */
export function checkedSignal(call: string, signal: unknown): AbortSignal | undefined {
  if (signal === undefined || typeof (signal as AbortSignal | null)?.aborted === 'boolean')
    return signal as AbortSignal;
  throw new InvalidError(`${call}.signal`, signal, 'pass an AbortSignal');
}

/** A call that shares one request with other calls. It ends with the first result, or with its own signal. */
export class SharedCall<Result> {
  readonly result: Promise<Result>;
  readonly signal: AbortSignal | undefined;
  /** The effect that the call has if it ends now, without a result. */
  effect: AppendEffect = 'none';
  isOver = false;
  readonly #resolve: (result: Result) => void;
  readonly #reject: (error: unknown) => void;
  #unwatch: (() => void) | undefined;

  /** With `watchesLater`, the signal is ignored until `watchSignal` is called. A call that ends at once then needs no abort listener. */
  constructor(signal: AbortSignal | undefined, watchesLater = false) {
    this.signal = signal;
    const { promise, resolve, reject } = Promise.withResolvers<Result>();
    this.result = promise;
    this.#resolve = resolve;
    this.#reject = reject;
    if (!watchesLater) this.watchSignal();
  }

  watchSignal(): void {
    const { signal } = this;
    if (signal === undefined) return;
    const aborted = (): AbortedError => new AbortedError(this.effect, signal.reason);
    this.isOver = signal.aborted;
    // Bypass the overridable `reject`, because this may run in the constructor, before a subclass has its fields.
    if (this.isOver) this.#reject(aborted());
    else this.#unwatch = whenAborted(signal, () => this.reject(aborted()));
  }

  resolve(result: Result): void {
    this.end();
    this.#resolve(result);
  }

  reject(error: unknown): void {
    this.end();
    this.#reject(error);
  }

  /**
   * Stops listening to the signal, because a request for this call alone now handles the abort. The error of that request is better, because it
   * also says what the call was waiting for.
   */
  leaveSignal(): void {
    this.#unwatch?.();
  }

  protected end(): void {
    this.isOver = true;
    this.#unwatch?.();
  }
}

/** Runs one request on behalf of several calls. The signal that `request` receives is aborted only once every call's own signal is aborted. */
export async function requestFor<Result>(
  calls: readonly { readonly signal: AbortSignal | undefined }[],
  request: (signal: AbortSignal | undefined) => Promise<Result>,
): Promise<Result> {
  if (calls.some(({ signal }) => signal === undefined)) return request(undefined);
  const signals = new Set(calls.map(({ signal }) => signal));
  if (signals.size === 1) return request(calls[0]?.signal);
  const all = new AbortController();
  const unwatchers = Array.from(signals, (signal) =>
    whenAborted(signal, () => {
      if (signals.delete(signal) && signals.size === 0) all.abort();
    }),
  );
  try {
    return await request(all.signal);
  } finally {
    for (const unwatch of unwatchers) unwatch();
  }
}
