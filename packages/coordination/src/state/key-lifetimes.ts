import type { KeyPage } from './key-page.ts';

/**
 * The time that the log has recorded for the keys with a time to live. That time survives restarts and snapshots.
 *
 * A key gets its deadline at the first tick after its change, because it has not lived through all the time that this tick adds.
 */
export class KeyLifetimes {
  /** The sum of all ticks, in milliseconds. Between any two ticks, a majority has been running for at least their difference. */
  elapsedMs: number;
  /** The number of keys with a time to live. */
  size = 0;
  /** The pages whose lifetimes may have changed since the expirer of this node last emptied this set. */
  readonly changed: Set<KeyPage> = new Set();
  /** Contains each page that has a key without a deadline. */
  readonly #withoutDeadline = new Set<KeyPage>();

  constructor(elapsedMs: number) {
    this.elapsedMs = elapsedMs;
  }

  /** Notes that a page is new or has changed, and may have keys with a time to live. */
  touch(page: KeyPage): void {
    this.changed.add(page);
    this.#withoutDeadline.add(page);
  }

  forget(page: KeyPage): void {
    this.changed.delete(page);
    this.#withoutDeadline.delete(page);
  }

  /** Adds time that a node has measured since the tick that led to `from`. After any other tick, that time has been counted already. */
  tick(from: number, to: number): void {
    if (from !== this.elapsedMs || !Number.isSafeInteger(to) || to <= from) return;
    this.elapsedMs = to;
    for (const page of this.#withoutDeadline) if (page.setDeadlines(to)) this.changed.add(page);
    this.#withoutDeadline.clear();
  }
}
