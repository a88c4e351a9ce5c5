import type { MapItem } from './map-entry.ts';

/**
 * The keys with a time to live, and the time that the log has recorded for them. That time survives restarts and snapshots.
 *
 * A key gets its deadline at the first tick after its change, because it has not lived through all the time that this tick adds.
 */
export class KeyLifetimes {
  /** The sum of all ticks, in milliseconds. Between any two ticks, a majority has been running for at least their difference. */
  elapsedMs: number;
  readonly #items = new Map<number, MapItem>();
  /** The deadlines by version, on the scale of `elapsedMs`. */
  readonly #deadlines = new Map<number, number>();
  readonly #withoutDeadline = new Set<MapItem>();

  constructor(elapsedMs: number) {
    this.elapsedMs = elapsedMs;
  }

  get size(): number {
    return this.#items.size;
  }

  items(): IterableIterator<MapItem> {
    return this.#items.values();
  }

  deadlineOf(version: number): number | undefined {
    return this.#deadlines.get(version);
  }

  add(item: MapItem, deadline?: number): void {
    if (item.ttlMs === undefined) return;
    this.#items.set(item.version, item);
    if (deadline === undefined) this.#withoutDeadline.add(item);
    else this.#deadlines.set(item.version, deadline);
  }

  delete(item: MapItem): void {
    if (item.ttlMs === undefined) return;
    this.#items.delete(item.version);
    this.#deadlines.delete(item.version);
    this.#withoutDeadline.delete(item);
  }

  /** Adds time that a node has measured since the tick that led to `from`. After any other tick, that time has been counted already. */
  tick(from: number, to: number): void {
    if (from !== this.elapsedMs || !Number.isSafeInteger(to) || to <= from) return;
    this.elapsedMs = to;
    for (const { version, ttlMs = 0 } of this.#withoutDeadline) this.#deadlines.set(version, to + ttlMs);
    this.#withoutDeadline.clear();
  }
}
