import type { KeyPage } from './key-page.ts';

/** Beyond this many new keys on a page, reading all its records is as cheap as searching each. */
const listedMax = 16;

/** The shortest time to live that has begun on a page, and the earliest deadline that it has got; `'all'` if any of its keys may be new. */
export type PageNews = { ttlMs: number; deadline: number } | 'all';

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
  /** What has happened to each page since the expirer of this node last emptied this map. */
  readonly news: Map<KeyPage, PageNews> = new Map();
  /** Contains each key that has no deadline, by its page. */
  readonly #withoutDeadline = new Map<KeyPage, string[] | 'all'>();

  constructor(elapsedMs: number) {
    this.elapsedMs = elapsedMs;
  }

  /** Notes that a page is new, or has got the keys of another one. */
  touch(page: KeyPage): void {
    this.news.set(page, 'all');
    this.#withoutDeadline.set(page, 'all');
  }

  /** Notes that the time of a key has begun. */
  begin(page: KeyPage, key: string, ttlMs: number): void {
    const keys = this.#withoutDeadline.get(page);
    if (keys === undefined) this.#withoutDeadline.set(page, [key]);
    else if (keys !== 'all' && keys.push(key) > listedMax) this.#withoutDeadline.set(page, 'all');
    this.#lower(page, 'ttlMs', ttlMs);
  }

  forget(page: KeyPage): void {
    this.news.delete(page);
    this.#withoutDeadline.delete(page);
  }

  /** Adds time that a node has measured since the tick that led to `from`. After any other tick, that time has been counted already. */
  tick(from: number, to: number): void {
    if (from !== this.elapsedMs || !Number.isSafeInteger(to) || to <= from) return;
    this.elapsedMs = to;
    for (const [page, keys] of this.#withoutDeadline) this.#lower(page, 'deadline', page.setDeadlines(to, keys));
    this.#withoutDeadline.clear();
  }

  #lower(page: KeyPage, field: 'ttlMs' | 'deadline', ms: number): void {
    const news = this.news.get(page) ?? { ttlMs: Number.POSITIVE_INFINITY, deadline: Number.POSITIVE_INFINITY };
    if (news === 'all') return;
    news[field] = Math.min(news[field], ms);
    this.news.set(page, news);
  }
}
