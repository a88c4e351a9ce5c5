import { TransportError } from '@paxakos/core/contracts';
import { realTimers, TimeLimit } from '@paxakos/core/plugin-kit';
import { type OpenErrorContext, openTimeoutError, permanentOpenError } from './open-errors.ts';
import { SentinelError } from './sentinel-failures.ts';

interface Step {
  readonly isDone: () => boolean;
  readonly context: OpenErrorContext;
  readonly resolve: () => void;
  readonly reject: (error: Error) => void;
}

/**
 * An attempt to open the transport. It fails at the deadline, when the transport is closed, or after an error that a retry cannot
 * resolve.
 */
export class OpenAttempt {
  /** Aborted at the deadline, or when the transport is closed. */
  readonly signal: AbortSignal;
  readonly #aborting = new AbortController();
  readonly #closing: AbortSignal;
  readonly #deadline: TimeLimit;
  readonly #onAbort = () => this.#abort();
  #lastError: unknown;
  #step: Step | undefined;

  constructor(timeMsMax: number, closing: AbortSignal) {
    this.signal = this.#aborting.signal;
    this.#closing = closing;
    this.#deadline = new TimeLimit(realTimers, timeMsMax, this.#onAbort);
    closing.addEventListener('abort', this.#onAbort, { once: true });
    if (closing.aborted) this.#abort();
  }

  /**
   * Waits for one step of the attempt. Resolves when `isDone` returns true. If the step fails, rejects with a `TransportError`
   * that contains the reason.
   */
  until(isDone: () => boolean, context: OpenErrorContext): Promise<void> {
    return new Promise((resolve, reject) => {
      this.#step = { isDone, context, resolve, reject };
      if (this.signal.aborted) this.#abort();
      else this.check();
    });
  }

  /** Ends the current step if it is done. */
  check(): void {
    if (this.#step?.isDone() === true) this.#step.resolve();
  }

  fail(error: unknown): void {
    this.#lastError = error;
    const permanentError = this.#step === undefined ? undefined : permanentOpenError(error, this.#step.context);
    if (permanentError !== undefined) this.#step?.reject(permanentError);
  }

  /** Called when a sentinel has named a server. A timeout must then no longer blame the sentinels. */
  noteAnnounced(): void {
    if (this.#lastError instanceof SentinelError) this.#lastError = undefined;
  }

  end(): void {
    this.#deadline.cancel();
    this.#closing.removeEventListener('abort', this.#onAbort);
    this.#step = undefined;
  }

  #abort(): void {
    this.#aborting.abort();
    if (this.#step === undefined) return;
    const { reject, context } = this.#step;
    if (this.#closing.aborted) reject(new TransportError('the transport was closed while it was opening'));
    else reject(openTimeoutError(this.#lastError, context));
  }
}
