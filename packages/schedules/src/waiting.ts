import { AbortedError, type Clock } from '@paxakos/core/contracts';
import { unlessAborted, whenAborted } from '@paxakos/core/plugin-kit';

/** Resolves after `ms` milliseconds, or when `signal` is aborted. */
export function pause(clock: Clock, ms: number, signal: AbortSignal): Promise<void> {
  if (signal.aborted) return Promise.resolve();
  return new Promise((resolve) => {
    const end = (): void => {
      cancel();
      unwatch();
      resolve();
    };
    const cancel = clock.after(ms, end);
    const unwatch = whenAborted(signal, end);
  });
}

/** Settles as `work` does, or rejects with an `AbortedError` when `signal` is aborted. */
export function abortable<Result>(work: Promise<Result>, signal: AbortSignal | undefined): Promise<Result> {
  return unlessAborted(work, signal, (reason) => new AbortedError('none', reason));
}

/** Lets one loop sleep until something happens. */
export class Alarm {
  readonly #clock: Clock;
  #hasRung = false;
  #wake: (() => void) | undefined;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  readonly ring = (): void => {
    this.#hasRung = true;
    this.#wake?.();
  };

  /** Resolves after `ms` milliseconds, or as soon as the alarm has rung since the previous sleep. */
  async sleep(ms: number): Promise<void> {
    if (!this.#hasRung) {
      const cancel = Number.isFinite(ms) ? this.#clock.after(ms, this.ring) : undefined;
      await new Promise<void>((resolve) => {
        this.#wake = resolve;
      });
      cancel?.();
    }
    this.#hasRung = false;
  }
}
