import type { DecorationHost } from '@paxakos/core/contracts';
import { fakeTime } from '@paxakos/core/internal';

/**
 * A majority must confirm the clock at intervals. The clock stops if a confirmation is `toleranceMs` late. Slow round trips extend that tolerance
 * by at most `tripsMsMax`.
 */
const toleranceMs = 100;
const tripsMsMax = 2_000;

/** A clock that runs only while a majority of the members answers. It never runs faster than the node's own clock. */
export class MajorityClock {
  readonly #host: DecorationHost;
  readonly #intervalMs: number;
  /** The value of this clock when a majority last answered, and the time of that answer on the node's own clock. */
  #readingMs = 0;
  #confirmedAt = 0;
  /** The clock stops this long after the last confirmation. An outage or a pause counts for at most that time. */
  #runsForMs = 0;
  #lastTripMs = 0;
  #isAsking = false;

  /** To keep the clock running, call `confirm` every `intervalMs`. */
  constructor(host: DecorationHost, intervalMs: number) {
    this.#host = host;
    this.#intervalMs = intervalMs;
  }

  /** Returns the value of this clock, in milliseconds. It includes the jumps of a test's fake time, so that keys expire during such jumps. */
  now(): number {
    return this.#reading() + fakeTime.leapedMs();
  }

  #reading(): number {
    return this.#readingMs + Math.max(0, Math.min(this.#host.clock.now() - this.#confirmedAt, this.#runsForMs));
  }

  /** Asks for a majority with a linearizable read, which adds nothing to the log. */
  confirm(): void {
    if (this.#isAsking) return;
    this.#isAsking = true;
    const { clock, node } = this.#host;
    const askedAt = clock.now();
    const onConfirmed = (): void => {
      const tripMs = clock.now() - askedAt;
      this.#readingMs = this.#reading();
      this.#confirmedAt = clock.now();
      // Use the shorter of the last two round trips, because a single long one may have spanned an outage.
      this.#runsForMs = this.#intervalMs + toleranceMs + Math.min(2 * Math.min(tripMs, this.#lastTripMs), tripsMsMax);
      this.#lastTripMs = tripMs;
    };
    const onEnd = (): void => {
      this.#isAsking = false;
    };
    node.read(onConfirmed, { consistency: 'linearizable' }).then(onEnd, onEnd);
  }
}
