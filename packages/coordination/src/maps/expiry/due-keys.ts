import { DueQueue } from '@paxakos/requests/internal';
import { entryChangesMax } from '../../state/entries/change-history.ts';
import type { PageUpdate } from '../../state/items/key-lifetimes.ts';
import type { KeyPage } from '../../state/items/key-page.ts';
import type { MapTable } from '../../state/table/map-table.ts';
import type { OverdueKeys } from './overdue-keys.ts';
import { VersionTimes } from './version-times.ts';

/** One `take` reads at most this many pages, so that the call stays short even if many pages turn out to have no expired key. */
const takenPagesMax = 1_024;

/**
 * The earliest deadline of the keys on a page, by two clocks. `here` is by this node's monotonic clock, and `inLog` by the log's clock.
 */
interface PageDue {
  readonly page: KeyPage;
  readonly here: number;
  readonly inLog: number;
}

/**
 * Finds the keys of a table whose time to live has elapsed. It queues whole pages of keys by their earliest deadline, so that a single key costs no
 * memory here.
 */
export class DueKeys {
  /**
   * The greatest value of (the time at which a key was first seen, minus its `ttlMs`), and at least 0. So `now - calmSince` is small just after a
   * short-lived key has arrived, and grows otherwise. `KeyExpirer` derives the interval between `map/tick` entries from that difference.
   */
  calmSince = 0;
  /** True if the last `take` has stopped at its limit of keys or pages, so that more keys may have expired. */
  hasMore = false;
  /** When this node first saw each version. It is kept if a snapshot replaces the table, because the versions stay the same. */
  readonly seen: VersionTimes = new VersionTimes();
  #table: MapTable | undefined;
  #observedVersion = 0;
  readonly #dues = new WeakMap<KeyPage, PageDue>();
  readonly #isCurrent = (due: PageDue): boolean => due.page.count > 0 && this.#dues.get(due.page) === due;
  readonly #dueHere = new DueQueue(this.#isCurrent);
  readonly #dueInLog = new DueQueue(this.#isCurrent);

  /** Records the changes since the last call. Returns true if the table was replaced, for example by a snapshot. */
  observe(table: MapTable, now: number): boolean {
    const isOther = table !== this.#table;
    this.#table = table;
    if (isOther) for (const queue of [this.#dueHere, this.#dueInLog]) queue.clear();
    const seenBefore = this.#observedVersion;
    const { updates, size } = table.lifetimes;
    if (size > 0) this.seen.note(table.version, now);
    this.#observedVersion = this.seen.last;
    for (const [page, each] of updates) this.#note(page, each, seenBefore, now);
    updates.clear();
    return isOther;
  }

  /** Shows the earliest pages to `overdue`. Call it directly after `observe`. A key that is not deleted is due again after the next `observe`. */
  take(overdue: OverdueKeys): void {
    const { keys, moment, lateMs } = overdue;
    for (let pages = 0; pages < takenPagesMax && keys.length < entryChangesMax; pages += 1) {
      const page = (this.#dueHere.take(moment.here - lateMs) ?? this.#dueInLog.take(moment.inLog - lateMs))?.page;
      this.hasMore = page !== undefined;
      if (page === undefined) return;
      this.#dues.delete(page);
      this.#table?.lifetimes.updates.set(page, 'all');
      for (let position = 0; position < page.count && keys.length < entryChangesMax; position += 1)
        overdue.hides(page, position);
    }
  }

  /**
   * Lowers the queued deadlines of a page if `update` has an earlier one. Deleting or renewing a key never postpones them, so a page may become due
   * too early. That costs one needless scan of the page, which is cheaper than a scan after each change.
   */
  #note(page: KeyPage, update: PageUpdate, seenBefore: number, now: number): void {
    if (update === 'all') return this.#read(page, seenBefore, now);
    const { here = Number.POSITIVE_INFINITY, inLog = Number.POSITIVE_INFINITY } = this.#dues.get(page) ?? {};
    this.calmSince = Math.max(this.calmSince, now - update.ttlMs);
    this.#queue(page, Math.min(here, now + update.ttlMs), Math.min(inLog, update.deadline));
  }

  #read(page: KeyPage, seenBefore: number, now: number): void {
    let here = Number.POSITIVE_INFINITY;
    let inLog = Number.POSITIVE_INFINITY;
    let earliest = { since: Number.POSITIVE_INFINITY, ttlMs: Number.POSITIVE_INFINITY };
    for (let position = 0; position < page.count; position += 1) {
      const { lifetime } = page.recordAt(position);
      if (lifetime === undefined) continue;
      const { since, ttlMs, deadline = inLog } = lifetime;
      inLog = Math.min(inLog, deadline);
      if (since > seenBefore) this.calmSince = Math.max(this.calmSince, now - ttlMs);
      // A key that was set later, with no shorter time to live, cannot expire earlier. Skipping it saves most look-ups.
      if (since >= earliest.since && ttlMs >= earliest.ttlMs) continue;
      const dueAt = this.seen.timeOf(since) + ttlMs;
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
