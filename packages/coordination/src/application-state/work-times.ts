/** If work was fast the last time, it counts for at most this many milliseconds now, because the rest may be a pause of the process. */
const firstMsMax = 200;
const kindsMax = 1_024;

/**
 * Distinguishes slow work from a pause of the process, for callers that back off in proportion to the time that work took. Both look alike on the
 * clock, but slow work is slow every time. So a long time counts in full only if the previous one was long too.
 */
export class WorkTimes {
  /** The last duration of each kind of work, if it exceeded `firstMsMax`. */
  readonly #slow = new Map<string, number>();

  /** Notes that work has taken `ms`. Returns the part of that time which counts as work. */
  counted(ms: number, kind = ''): number {
    const lastMs = this.#slow.get(kind) ?? firstMsMax;
    this.#slow.delete(kind);
    if (ms > firstMsMax) this.#slow.set(kind, ms);
    if (this.#slow.size > kindsMax) this.#slow.delete(this.#slow.keys().next().value as string);
    return Math.min(ms, lastMs);
  }
}
