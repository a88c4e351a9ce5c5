import type { Clock } from '@paxakos/core/contracts';
import { pause } from '@paxakos/core/plugin-kit';

/** After handlers have run for this many milliseconds, the slicer yields to timers and sockets. */
const sliceMs = 50;
/**
 * After a slice of `sliceMs` or more, the slicer pauses for this share of its length, up to `sliceMs`. A single yield is not enough, because the
 * renewal of a lock takes several turns of the event loop.
 */
const restShare = 0.05;

interface Slice {
  readonly since: number;
  readonly ended: Promise<number>;
  count: number;
}

/** Calls the handlers of one process in time slices, so that many CPU-heavy handlers do not add up to one long block of the event loop. */
export class HandlerTimeSlicer {
  readonly #clock: Clock;
  readonly #stopping: AbortSignal;
  #slice: Slice | undefined;

  constructor(clock: Clock, stopping: AbortSignal) {
    this.#clock = clock;
    this.#stopping = stopping;
  }

  /** Calls `fn` at once if the present time slice has time left. Otherwise, calls it in a later slice, after the event loop has had a turn. */
  take<Result>(fn: () => Result | Promise<Result>): Result | Promise<Result> {
    const { since, ended } = this.#present();
    return this.#clock.now() < since + sliceMs ? fn() : ended.then(() => this.take(fn));
  }

  /**
   * Counts a handler that starts in the present time slice. Resolves after that slice, to the average time for which its handlers have
   * blocked the event loop, in milliseconds.
   */
  begin(): Promise<number> {
    const slice = this.#present();
    slice.count += 1;
    return slice.ended;
  }

  #present(): Slice {
    this.#slice ??= { since: this.#clock.now(), count: 0, ended: this.#end() };
    return this.#slice;
  }

  async #end(): Promise<number> {
    await pause(this.#clock, 0, this.#stopping);
    const { since, count } = this.#slice as Slice;
    const blockedMs = this.#clock.now() - since;
    if (blockedMs >= sliceMs) await pause(this.#clock, Math.min(sliceMs, blockedMs * restShare), this.#stopping);
    this.#slice = undefined;
    return blockedMs / Math.max(1, count);
  }
}
