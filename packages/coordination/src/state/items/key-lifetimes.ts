import type { KeyPage } from './key-page.ts';

/** If more keys than this on a page need a deadline, scanning the whole page is as cheap as searching for each key. */
const listedMax = 16;

/**
 * What has changed on a page since the expirer last looked: the shortest new time to live, and the earliest new deadline. `'all'` means that the
 * whole page must be scanned.
 */
export type PageUpdate = { ttlMs: number; deadline: number } | 'all';

/**
 * The clock that the log keeps for keys with a time to live. `map/tick` entries advance it, so it survives restarts and snapshots.
 *
 * A key gets its deadline at the first tick after it was set. The interval that this tick records does not count towards the key's age, because the
 * key existed for only a part of it.
 */
export class KeyLifetimes {
  /** The sum of all ticks, in milliseconds. It never grows by more than the time for which a majority has been running. */
  elapsedMs: number;
  /** The number of keys with a time to live. */
  size = 0;
  /** The changes to each page since this node's expirer last read and cleared this map. */
  readonly updates: Map<KeyPage, PageUpdate> = new Map();
  /** Contains each key that has no deadline, by its page. */
  readonly #withoutDeadline = new Map<KeyPage, string[] | 'all'>();

  constructor(elapsedMs: number) {
    this.elapsedMs = elapsedMs;
  }

  /** Notes that a page is new, or has received keys from another page. */
  touch(page: KeyPage): void {
    this.updates.set(page, 'all');
    this.#withoutDeadline.set(page, 'all');
  }

  /** Notes that the time to live of a key has started. */
  begin(page: KeyPage, key: string, ttlMs: number): void {
    const keys = this.#withoutDeadline.get(page);
    if (keys === undefined) this.#withoutDeadline.set(page, [key]);
    else if (keys !== 'all' && keys.push(key) > listedMax) this.#withoutDeadline.set(page, 'all');
    this.#lower(page, 'ttlMs', ttlMs);
  }

  forget(page: KeyPage): void {
    this.updates.delete(page);
    this.#withoutDeadline.delete(page);
  }

  /**
   * Advances the clock from `from` to `to`. Ignores the tick if the clock is no longer at `from`, because another tick has then counted that time.
   */
  tick(from: number, to: number): void {
    if (from !== this.elapsedMs || !Number.isSafeInteger(to) || to <= from) return;
    this.elapsedMs = to;
    for (const [page, keys] of this.#withoutDeadline) this.#lower(page, 'deadline', page.setDeadlines(to, keys));
    this.#withoutDeadline.clear();
  }

  #lower(page: KeyPage, field: 'ttlMs' | 'deadline', ms: number): void {
    const update = this.updates.get(page) ?? { ttlMs: Number.POSITIVE_INFINITY, deadline: Number.POSITIVE_INFINITY };
    if (update === 'all') return;
    update[field] = Math.min(update[field], ms);
    this.updates.set(page, update);
  }
}
