/** The runs' recovery times after the faults, in simulated milliseconds. They are stored as a histogram: one count per distinct time. */
export class HealingTimes {
  readonly #counts = new Map<number, number>();
  /** The number of runs. */
  count = 0;

  add(ms: number): void {
    this.#counts.set(ms, (this.#counts.get(ms) ?? 0) + 1);
    this.count += 1;
  }

  /**
   * Returns the time within which this fraction of the runs recovered (0.5: the median, 1: the maximum). Returns `undefined` if there are
   * no runs.
   */
  within(share: number): number | undefined {
    let left = Math.max(1, Math.ceil(this.count * share));
    for (const [ms, count] of [...this.#counts].sort(([one], [other]) => one - other)) {
      left -= count;
      if (left <= 0) return ms;
    }
    return undefined;
  }
}
