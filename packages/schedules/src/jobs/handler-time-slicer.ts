import type { Clock } from '@paxakos/core/contracts';
import { pause } from '@paxakos/core/plugin-kit';

/** After this many milliseconds of handlers, timers and sockets get their turn. */
const sliceMs = 50;
/** After a longer slice, they get this share of its time, up to `sliceMs`. The renewal of a lock takes several turns of the event loop. */
const restShare = 0.05;

interface Slice {
  readonly since: number;
  readonly ended: Promise<number>;
  count: number;
}

/** Calls the handlers of one process in slices, so that their blocks of the event loop do not add up. */
export class HandlerTimeSlicer {
  readonly #clock: Clock;
  readonly #stopping: AbortSignal;
  #slice: Slice | undefined;

  constructor(clock: Clock, stopping: AbortSignal) {
    this.#clock = clock;
    this.#stopping = stopping;
  }

  /** Calls `fn` at once, or as soon as the present slice has time left. */
  take<Result>(fn: () => Result | Promise<Result>): Result | Promise<Result> {
    const { since, ended } = this.#present();
    return this.#clock.now() < since + sliceMs ? fn() : ended.then(() => this.take(fn));
  }

  /** Counts a run that begins. Resolves after its slice, to the milliseconds for which each such run has blocked on average. */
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
