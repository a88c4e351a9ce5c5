import { AbortedError, type Clock } from '@paxakos/core/contracts';
import { whenAborted } from '@paxakos/core/plugin-kit';

/** Lets one loop sleep until something happens. */
export class Alarm {
  readonly #clock: Clock;
  #hasRung = false;
  #wake: (() => void) | undefined;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** True if `ring` was called since the last sleep, so that the next sleep would end at once. */
  get hasRung(): boolean {
    return this.#hasRung;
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

/** Limits the number of concurrent tasks. Further tasks wait in FIFO order. */
export class Semaphore {
  #free: number;
  readonly #waiting = new Set<() => void>();

  constructor(tasksMax: number) {
    this.#free = tasksMax;
  }

  /** True if a task could start without waiting. */
  get hasFreePermit(): boolean {
    return this.#free > 0;
  }

  /** Waits for a permit, runs `task`, and returns the permit. Rejects with an `AbortedError` if `signal` is aborted during the wait. */
  async withPermit<Result>(task: () => Promise<Result>, signal?: AbortSignal): Promise<Result> {
    if (this.#free > 0) this.#free -= 1;
    else await this.#waitForPermit(signal);
    try {
      return await task();
    } finally {
      const [next] = this.#waiting;
      if (next === undefined) this.#free += 1;
      else next();
    }
  }

  #waitForPermit(signal: AbortSignal | undefined): Promise<void> {
    return new Promise((resolve, reject) => {
      const end = (): void => {
        this.#waiting.delete(end);
        unwatch();
        resolve();
      };
      const unwatch = whenAborted(signal, () => {
        this.#waiting.delete(end);
        reject(new AbortedError('none', signal?.reason));
      });
      this.#waiting.add(end);
    });
  }
}
