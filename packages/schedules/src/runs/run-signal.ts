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
