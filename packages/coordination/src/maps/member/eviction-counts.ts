/**
 * The maximum number of maps with their own counter. Clients choose the names, and each becomes a metric series, so further maps count as `other`.
 */
const mapsMax = 256;

/** Counts the evictions that a member, its replicas and its clients have reported since the member has started. */
export class EvictionCounts {
  readonly #counts = new Map([['other', 0]]);

  add(map: string, count: number): void {
    // Count a name with a lone surrogate as `other`, because two such names could become the same metric series in UTF-8.
    const fits = this.#counts.size <= mapsMax && map.length <= 255 && !/\p{Cs}/u.test(map);
    const name = fits || this.#counts.has(map) ? map : 'other';
    this.#counts.set(name, (this.#counts.get(name) ?? 0) + count);
  }

  /**
   * Returns the count of each map. The `expected` maps are listed even with 0, because Prometheus sees no increase in the first sample of a series.
   */
  all(expected: readonly string[]): ReadonlyMap<string, number> {
    for (const map of expected) this.add(map, 0);
    return this.#counts;
  }
}
