const takeKey = Symbol('takeSignal');

const signalProperty: PropertyDescriptor = {
  configurable: true,
  enumerable: true,
  get(this: { readonly [takeKey]: () => AbortSignal }) {
    return this[takeKey]();
  },
};

/**
 * Gives `run` a getter `signal`, which calls `take`. All runs share one getter function. V8 keeps the getter of an object literal in the old
 * generation, so such a getter would keep its whole run in memory until the next full garbage collection.
 */
export function withSignal<Run extends object>(
  run: Run,
  take: () => AbortSignal,
): Run & { readonly signal: AbortSignal } {
  Object.defineProperty(run, takeKey, { value: take });
  return Object.defineProperty(run, 'signal', signalProperty) as Run & { readonly signal: AbortSignal };
}

/**
 * The signal of one run. It notes whether the function has taken the signal, because only such a function can cut its work short after an abort.
 * The `AbortSignal` is created only then, because it costs more than an empty job.
 */
export class RunSignal {
  #controller: AbortController | undefined;
  #abort: { readonly reason: unknown } | undefined;
  #isClosed = false;

  get isAborted(): boolean {
    return this.#abort !== undefined;
  }

  get reason(): unknown {
    return this.#abort?.reason;
  }

  get isTaken(): boolean {
    return this.#controller !== undefined;
  }

  take(): AbortSignal {
    this.#controller ??= new AbortController();
    if (this.isAborted) this.#controller.abort(this.reason);
    return this.#controller.signal;
  }

  abort(reason: unknown): void {
    if (this.#isClosed || this.isAborted) return;
    this.#abort = { reason };
    this.#controller?.abort(reason);
  }

  /** Ignores each later abort, because a listener that discards unfinished work must not discard the work of a function that has ended. */
  close(): void {
    this.#isClosed = true;
  }
}
