import type { Clock, DueTimer } from '../contracts/index.ts';
import type { LoopBackoff } from './loop-backoff.ts';

/** A timer whose due time can change at any moment. It ends when its signal is aborted. */
export class HostDueTimer implements DueTimer {
  readonly #clock: Clock;
  readonly #signal: AbortSignal;
  readonly #dueAt: () => number;
  readonly #onDue: () => void;
  readonly #backoff: LoopBackoff;
  #armedFor = Number.POSITIVE_INFINITY;
  #cancel = (): void => {};
  #isArmingSoon = false;
  #isPaused = false;

  constructor(
    { clock, signal }: { readonly clock: Clock; readonly signal: AbortSignal },
    dueAt: () => number,
    onDue: () => void,
    backoff: LoopBackoff,
  ) {
    this.#clock = clock;
    this.#signal = signal;
    this.#dueAt = dueAt;
    this.#onDue = onDue;
    this.#backoff = backoff;
    signal.addEventListener('abort', () => this.#cancel(), { once: true });
  }

  get armedFor(): number {
    return this.#armedFor;
  }

  arm(): void {
    this.#guard(() => this.#arm());
  }

  armSoon(): void {
    if (this.#isArmingSoon) return;
    this.#isArmingSoon = true;
    void Promise.resolve().then(() => {
      this.#isArmingSoon = false;
      this.arm();
    });
  }

  #arm(): void {
    if (this.#isPaused) return;
    const dueAt = this.#dueAt();
    if (dueAt >= this.#armedFor) return;
    this.#cancel();
    this.#armedFor = dueAt;
    this.#goOffAfter(Math.max(dueAt - this.#clock.now(), 0));
  }

  #goOffAfter(delayMs: number): void {
    this.#cancel = this.#clock.after(delayMs, () => this.#guard(() => this.#goOff()));
  }

  #goOff(): void {
    this.#isPaused = false;
    if (this.#dueAt() <= this.#clock.now()) this.#onDue();
    this.#armedFor = Number.POSITIVE_INFINITY;
    this.#arm();
    // An `arm` within `onDue` may have failed.
    if (!this.#isPaused) this.#backoff.succeeded();
  }

  /** Pauses the timer if a callback throws. Otherwise the timer would stay due and fire in an endless loop. */
  #guard(call: () => void): void {
    if (this.#signal.aborted) return;
    try {
      call();
    } catch (error) {
      this.#isPaused = true;
      this.#cancel();
      const delayMs = this.#backoff.failed(error);
      if (!this.#signal.aborted) this.#goOffAfter(delayMs);
    }
  }
}
