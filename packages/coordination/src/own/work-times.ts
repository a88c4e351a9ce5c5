/** Work that has not been slow before counts for at most this many milliseconds. */
const firstMsMax = 200;
const kindsMax = 1_024;

/**
 * Tells slow work from a pause of the process, for those who rest after work in proportion to its time. The clock shows both alike, but
 * slow work is slow again, and a pause hits it once.
 */
export class WorkTimes {
  /** The last time of each kind of work for which that was long. */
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
