import { DueQueue } from '@paxakos/core/plugin-kit';
import type { MapCondition } from '../../state/entries/map-entry.ts';
import type { PageNews } from '../../state/items/key-lifetimes.ts';
import type { KeyPage } from '../../state/items/key-page.ts';
import type { Lifetime } from '../../state/items/key-record.ts';
import type { MapTable } from '../../state/table/map-table.ts';
import { VersionTimes } from './version-times.ts';

/** One `take` reads at most this many pages, so that it stays short if many of them turn out to have no expired key. */
const takenPagesMax = 1_024;

/** No key of the page has earlier deadlines than these: on this node's majority clock, and on the clock of the log. */
interface PageDue {
  readonly page: KeyPage;
  readonly here: number;
  readonly inLog: number;
}

/** Finds the keys of a table whose time to live has elapsed. It queues pages and not keys, so that a key costs no memory here. */
export class DueKeys {
  /** No key has a shorter time to live, nor this node a shorter life, than the time since this moment suggests. */
  calmSince = 0;
  /** True if the last `take` has ended at one of its limits. */
  hasMore = false;
  #table: MapTable | undefined;
  /** The times outlast a table, because an installed snapshot has the same versions. */
  readonly #seen = new VersionTimes();
  readonly #dues = new WeakMap<KeyPage, PageDue>();
  readonly #isCurrent = (due: PageDue): boolean => due.page.count > 0 && this.#dues.get(due.page) === due;
  readonly #dueHere = new DueQueue(this.#isCurrent);
  readonly #dueInLog = new DueQueue(this.#isCurrent);

  /** Notes the changes since the last call. Returns true if the table is another one. */
  observe(table: MapTable, now: number): boolean {
    const isOther = table !== this.#table;
    this.#table = table;
    if (isOther) for (const queue of [this.#dueHere, this.#dueInLog]) queue.clear();
    const seenBefore = this.#seen.last;
    const { news, size } = table.lifetimes;
    if (size > 0) this.#seen.note(table.version, now);
    for (const [page, each] of news) this.#note(page, each, seenBefore, now);
    news.clear();
    return isOther;
  }

  /**
   * Returns up to `countMax` keys that had expired by one of the two times. Each has the version with which its time has begun. Call it
   * directly after `observe`. Keys that stay in the table are due again after the next `observe`.
   */
  take(here: number, inLog: number, countMax: number): readonly MapCondition[] {
    const keys: MapCondition[] = [];
    for (let pages = 0; pages < takenPagesMax && keys.length < countMax; pages += 1) {
      const page = (this.#dueHere.take(here) ?? this.#dueInLog.take(inLog))?.page;
      this.hasMore = page !== undefined;
      if (page === undefined) break;
      this.#dues.delete(page);
      this.#table?.lifetimes.news.set(page, 'all');
      for (let place = 0; place < page.count && keys.length < countMax; place += 1) {
        const { lifetime } = page.recordAt(place);
        if (lifetime !== undefined && this.leftMs(lifetime, here, inLog) <= 0)
          keys.push({ map: page.map, key: page.keyAt(place), version: lifetime.since });
      }
    }
    return keys.sort((one, other) => one.version - other.version);
  }

  /** Returns the time that a key has left by the earlier of its two deadlines. A key that is too new for both has all its time. */
  leftMs({ since, ttlMs, deadline = Number.POSITIVE_INFINITY }: Lifetime, here: number, inLog: number): number {
    return Math.min(ttlMs, deadline - inLog, this.#seen.timeOf(since) + ttlMs - here);
  }

  /** A key that is deleted or renewed leaves its page due too early. That costs one reading of the page, but none for each change. */
  #note(page: KeyPage, news: PageNews, seenBefore: number, now: number): void {
    if (news === 'all') return this.#read(page, seenBefore, now);
    const { here = Number.POSITIVE_INFINITY, inLog = Number.POSITIVE_INFINITY } = this.#dues.get(page) ?? {};
    this.calmSince = Math.max(this.calmSince, now - news.ttlMs);
    this.#queue(page, Math.min(here, now + news.ttlMs), Math.min(inLog, news.deadline));
  }

  #read(page: KeyPage, seenBefore: number, now: number): void {
    let here = Number.POSITIVE_INFINITY;
    let inLog = Number.POSITIVE_INFINITY;
    let earliest = { since: Number.POSITIVE_INFINITY, ttlMs: Number.POSITIVE_INFINITY };
    for (let place = 0; place < page.count; place += 1) {
      const { lifetime } = page.recordAt(place);
      if (lifetime === undefined) continue;
      const { since, ttlMs, deadline = inLog } = lifetime;
      inLog = Math.min(inLog, deadline);
      if (since > seenBefore) this.calmSince = Math.max(this.calmSince, now - ttlMs);
      // A time that begins later and is no shorter cannot end earlier. This saves most searches.
      if (since >= earliest.since && ttlMs >= earliest.ttlMs) continue;
      const dueAt = this.#seen.timeOf(since) + ttlMs;
      if (dueAt < here) [here, earliest] = [dueAt, lifetime];
    }
    this.#queue(page, here, inLog);
  }

  #queue(page: KeyPage, here: number, inLog: number): void {
    const former = this.#dues.get(page);
    if (former?.here === here && former.inLog === inLog) return;
    const due = { page, here, inLog };
    this.#dues.set(page, due);
    if (Number.isFinite(here)) this.#dueHere.add(here, due);
    if (Number.isFinite(inLog)) this.#dueInLog.add(inLog, due);
  }
}
