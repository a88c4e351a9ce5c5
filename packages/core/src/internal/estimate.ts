/** A measurement expires after this many milliseconds. */
const keptMs = 60_000;

/**
 * Estimates a duration from its last three measurements. All times are in milliseconds. On a member, a decoration can read such estimates from
 * `host.pace`. A process that is not a member, such as a client, creates its own instances.
 */
export class Estimate {
  #last = 0;
  #second = 0;
  #third = 0;
  #until = Number.NEGATIVE_INFINITY;

  /** Adds a measurement. The first one is stored twice, so that it becomes the median. */
  note(ms: number, now: number): void {
    const isKnown = this.isKnown(now);
    this.#third = isKnown ? this.#second : 0;
    this.#second = isKnown ? this.#last : ms;
    this.#last = ms;
    this.#until = now + keptMs;
  }

  /** Adds a measurement that becomes the median at once. Call this if a timeout has proven too short. */
  backOff(ms: number, now: number): void {
    this.note(ms, now);
    this.note(ms, now);
  }

  isKnown(now: number): boolean {
    return now < this.#until;
  }

  /** Returns the median, which a single pause or lost message does not change; 0 without a recent measurement. */
  typicalMs(now: number): number {
    if (!this.isKnown(now)) return 0;
    return Math.max(Math.min(this.#last, this.#second), Math.min(Math.max(this.#last, this.#second), this.#third));
  }

  /** Returns the longest of the three measurements; 0 without a recent measurement. */
  longestMs(now: number): number {
    return this.isKnown(now) ? Math.max(this.#last, this.#second, this.#third) : 0;
  }
}
