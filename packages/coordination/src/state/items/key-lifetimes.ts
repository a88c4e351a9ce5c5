import type { DateTick, ElapsedTick } from '../entries/map-entry.ts';
import type { KeyPage } from './key-page.ts';
import type { Lifetime } from './key-record.ts';

/** If more keys than this on a page need a deadline, scanning the whole page is as cheap as searching for each key. */
const listedMax = 16;

/**
 * What has changed on a page since the expirer last looked: the shortest new time to live, and the earliest new deadline. `'all'` means that the
 * whole page must be scanned.
 */
export type PageUpdate = { ttlMs: number; deadline: number } | 'all';

/** Hides the overdue keys from one read. */
export interface KeyScreen {
  /** True if the read may end early, because its result will be discarded. */
  readonly isFull: boolean;
  /** The shortest remaining time of the keys that the read has touched, in milliseconds. */
  readonly leftMs: number;
  hides(page: KeyPage, position: number): boolean;
}

/**
 * The deadlines of the keys with a time to live. They are values of the *log's clock*, and so survive restarts and snapshots.
 *
 * From format 10 on, that clock is the cluster's time minus `epochMs`, and a key gets its deadline from the time in its batch. Before, the clock is
 * the sum of the ticks, and stands still while the cluster is down. Choosing `epochMs` at the switch lets each stored key keep its remaining time.
 *
 * A key whose change had no time gets its deadline at the next tick, and ages from then on.
 */
export class KeyLifetimes {
  /** The sum of the ticks until the maps got dates, in milliseconds. */
  elapsedMs: number;
  /** The cluster's time at which the log's clock shows 0. It exists once the maps have dates, and never changes. */
  epochMs: number | undefined;
  /** The number of keys with a time to live, and the number of those among them that have no deadline. */
  size = 0;
  undated = 0;
  /** The changes to each page since this node's expirer last read and cleared this map. */
  readonly updates: Map<KeyPage, PageUpdate> = new Map();
  /** Set only for the duration of a synchronous read, and never while an entry is applied. */
  screen: KeyScreen | undefined;
  /** Contains each key that has no deadline, by its page. */
  readonly #withoutDeadline = new Map<KeyPage, string[] | 'all'>();

  /** The log's clock at the batch that is being applied, if that batch has a time. */
  #batchAt: number | undefined;

  constructor(elapsedMs: number, epochMs: number | undefined) {
    this.elapsedMs = elapsedMs;
    this.epochMs = epochMs;
  }

  /** Applies a batch whose keys age from the cluster's time `time`; 0 stands for none. */
  atTime<Result>(time: number, apply: () => Result): Result {
    // While keys have deadlines, only a tick may choose the epoch. A batch can be older than the last tick, and would shorten their time.
    if (time > 0 && this.size === this.undated) this.epochMs ??= time - this.elapsedMs;
    this.#batchAt = time > 0 && this.epochMs !== undefined ? time - this.epochMs : undefined;
    const result = apply();
    this.#batchAt = undefined;
    return result;
  }

  /** Returns the lifetime of a key that the change with this version sets. */
  startedAt(since: number, ttlMs: number): Lifetime {
    return { ttlMs, since, deadline: this.#batchAt === undefined ? undefined : deadlineAfter(this.#batchAt, ttlMs) };
  }

  count({ deadline }: Lifetime, sign: 1 | -1): void {
    this.size += sign;
    if (deadline === undefined) this.undated += sign;
  }

  /** Notes that a page is new, or has received keys from another page. */
  touch(page: KeyPage): void {
    this.updates.set(page, 'all');
    if (this.undated > 0) this.#withoutDeadline.set(page, 'all');
  }

  /** Notes that the time to live of a key has started. */
  begin(page: KeyPage, key: string, { ttlMs, deadline }: Lifetime): void {
    this.#lower(page, 'ttlMs', ttlMs);
    if (deadline !== undefined) return this.#lower(page, 'deadline', deadline);
    const keys = this.#withoutDeadline.get(page);
    if (keys === undefined) this.#withoutDeadline.set(page, [key]);
    else if (keys !== 'all' && keys.push(key) > listedMax) this.#withoutDeadline.set(page, 'all');
  }

  forget(page: KeyPage): void {
    this.updates.delete(page);
    this.#withoutDeadline.delete(page);
  }

  /**
   * Advances the clock from `from` to `to`. Ignores the tick if the clock is no longer at `from`, because another tick has then counted that time.
   */
  tick({ from, to }: ElapsedTick): void {
    if (this.epochMs !== undefined || from !== this.elapsedMs || !Number.isSafeInteger(to) || to <= from) return;
    this.elapsedMs = to;
    this.#setDeadlines(to, Number.POSITIVE_INFINITY);
  }

  date({ from, time, upTo }: DateTick): void {
    if (from !== this.elapsedMs || !Number.isSafeInteger(time) || !Number.isSafeInteger(upTo)) return;
    this.epochMs ??= time - from;
    this.#setDeadlines(time - this.epochMs, upTo);
  }

  #setDeadlines(at: number, upTo: number): void {
    for (const [page, keys] of this.#withoutDeadline) {
      let isDone = true;
      page.setDeadlines(keys, ({ since, ttlMs }) => {
        isDone &&= since <= upTo;
        if (since > upTo) return undefined;
        const deadline = deadlineAfter(at, ttlMs);
        this.undated -= 1;
        this.#lower(page, 'deadline', deadline);
        return deadline;
      });
      if (isDone) this.#withoutDeadline.delete(page);
    }
  }

  #lower(page: KeyPage, field: 'ttlMs' | 'deadline', ms: number): void {
    const update = this.updates.get(page) ?? { ttlMs: Number.POSITIVE_INFINITY, deadline: Number.POSITIVE_INFINITY };
    if (update === 'all') return;
    update[field] = Math.min(update[field], ms);
    this.updates.set(page, update);
  }
}

/** A record stores 0 for no deadline, so that value becomes 1. */
const deadlineAfter = (at: number, ttlMs: number): number => at + ttlMs || 1;
