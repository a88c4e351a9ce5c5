import type { MemberContext } from '@paxakos/coordination';
import { mapOutlineIn, type RecipeData, reservedNames } from '@paxakos/coordination/internal';
import { pause } from '@paxakos/core/plugin-kit';
import { DueQueue } from '@paxakos/requests/internal';
import { type ClaimedRun, isPaused, isRecord } from '../record/schedule-record.ts';
import { failuresInARow, overdueFrom, untakenFrom } from './schedule-status.ts';

/** What one schedule adds to the totals. */
export interface Summary {
  readonly name: string;
  readonly missed: number;
  readonly failed: number;
  readonly paused: number;
  readonly overdueFrom: number;
  readonly untakenFrom: number;
  /** The number of the latest runs that have failed. It is 0 during a pause. */
  readonly failuresInARow: number;
  /** The runs in progress. */
  readonly running: readonly ClaimedRun[];
}

/** While the totals are first computed from the stored schedules, that work yields to the event loop after this many keys. */
const sliceKeys = 256;

/**
 * Tracks the schedules for which a deadline has passed. `from` selects the deadline: the time from which a schedule is overdue (`overdueFrom`), or
 * from which no process seems to run it (`untakenFrom`).
 */
class LateSchedules {
  readonly #from: 'overdueFrom' | 'untakenFrom';
  readonly #late = new Set<Summary>();
  readonly #due: DueQueue<Summary>;
  #checkedAt = Number.NEGATIVE_INFINITY;

  constructor(from: 'overdueFrom' | 'untakenFrom', isCurrent: (summary: Summary) => boolean) {
    this.#from = from;
    this.#due = new DueQueue(isCurrent);
  }

  add(summary: Summary): void {
    if (Number.isFinite(summary[this.#from])) this.#due.add(summary[this.#from], summary);
  }

  delete(summary: Summary): void {
    this.#late.delete(summary);
  }

  at(now: number): ReadonlySet<Summary> {
    // If the wall clock has stepped back, some schedules may no longer be late. Put these back into the queue.
    for (const summary of now < this.#checkedAt ? this.#late : [])
      if (now < summary[this.#from] && this.#late.delete(summary)) this.add(summary);
    this.#checkedAt = now;
    for (let summary = this.#due.take(now); summary !== undefined; summary = this.#due.take(now))
      this.#late.add(summary);
    return this.#late;
  }
}

/** The sums over all schedules. They are updated incrementally, so the cost of one changed record does not depend on the number of schedules. */
class Totals {
  missed = 0;
  failed = 0;
  paused = 0;
  isLoaded = false;
  /** The schedules whose latest run has failed. */
  readonly failing: Set<Summary> = new Set();
  /** The summaries by key. The value is `undefined` for a trigger, and for a record that this release cannot read. */
  readonly #summaries = new Map<string, Summary | undefined>();
  readonly #isCurrent = (summary: Summary): boolean => this.#summaries.get(`${summary.name}\n`) === summary;
  readonly #overdue = new LateSchedules('overdueFrom', this.#isCurrent);
  readonly #untaken = new LateSchedules('untakenFrom', this.#isCurrent);

  get keyCount(): number {
    return this.#summaries.size;
  }

  set(key: string, value: unknown): void {
    const former = this.#summaries.get(key);
    if (former !== undefined) {
      this.#add(former, -1);
      this.#overdue.delete(former);
      this.#untaken.delete(former);
      this.failing.delete(former);
    }
    const summary = summaryOf(key, value);
    if (value === undefined) this.#summaries.delete(key);
    else this.#summaries.set(key, summary);
    if (summary === undefined) return;
    this.#add(summary, 1);
    this.#overdue.add(summary);
    this.#untaken.add(summary);
    if (summary.failuresInARow > 0) this.failing.add(summary);
  }

  overdueAt(now: number): ReadonlySet<Summary> {
    return this.#overdue.at(now);
  }

  /** Returns the schedules that no process seems to run at `now`. The caller must still check whether one of their runs holds its lock. */
  untakenAt(now: number): ReadonlySet<Summary> {
    return this.#untaken.at(now);
  }

  #add({ failed, missed, paused }: Summary, sign: 1 | -1): void {
    this.missed += sign * missed;
    this.failed += sign * failed;
    this.paused += sign * paused;
  }
}

function summaryOf(key: string, record: unknown): Summary | undefined {
  if (!key.endsWith('\n') || !isRecord(record)) return undefined;
  const { failed, missed } = record.counts;
  return {
    name: key.slice(0, -1),
    failed,
    missed,
    paused: Number(isPaused(record)),
    overdueFrom: overdueFrom(record),
    untakenFrom: untakenFrom(record),
    failuresInARow: isPaused(record) ? 0 : failuresInARow(record),
    running: record.running,
  };
}

/** Keeps the totals of a member up to date with a watch. The watch starts on first use, so it costs nothing in a cluster without schedules. */
export class ScheduleTotals {
  static readonly #all = new WeakMap<RecipeData, ScheduleTotals>();
  readonly #context: MemberContext;
  /** The current totals. They are `undefined` before the first use, and after the watch has failed. The next use then starts a new watch. */
  #totals: Totals | undefined;

  static of(context: MemberContext): ScheduleTotals {
    return ScheduleTotals.#all.getOrInsertComputed(context.data, () => new ScheduleTotals(context));
  }

  private constructor(context: MemberContext) {
    this.#context = context;
  }

  /** The number of schedules plus the number of triggers that wait for their run. It is too low until the watch has loaded all keys. */
  get count(): number {
    return this.#current().keyCount;
  }

  /** The schedules that are failing or overdue, as far as the watch has loaded them. It does not start the watch. */
  get known(): Pick<Totals, 'failing' | 'overdueAt'> | undefined {
    return this.#totals;
  }

  /** Resolves to the totals once all schedules are loaded, or to `undefined` while the node has no state. It needs no majority. */
  async read(): Promise<Pick<Totals, 'missed' | 'failed' | 'paused' | 'overdueAt' | 'untakenAt'> | undefined> {
    const { clock, stopping } = this.#context;
    for (
      const totals = this.#current();
      totals === this.#totals && !stopping.aborted;
      await pause(clock, 1, stopping)
    ) {
      const keyCount = await this.#keyCount().catch(() => undefined);
      if (keyCount === undefined) break;
      totals.isLoaded ||= totals.keyCount === keyCount;
      if (totals.isLoaded) return totals;
    }
    return undefined;
  }

  #current(): Totals {
    if (this.#totals !== undefined) return this.#totals;
    const totals = new Totals();
    const forget = (): void => {
      this.#totals = undefined;
    };
    this.#totals = totals;
    this.#follow(totals).then(forget, forget);
    return totals;
  }

  #keyCount(): Promise<number> {
    const keyCountIn = (state: unknown): number => mapOutlineIn(state, reservedNames.schedules.map.name, 0).keyCount;
    return this.#context.host.node.read(keyCountIn, { consistency: 'stale' });
  }

  async #follow(totals: Totals): Promise<void> {
    const { clock, data, stopping } = this.#context;
    let unloaded = await this.#keyCount();
    // Pass no `onReset`. The watch then begins with the keys in this member's own state, so it also works while there is no majority.
    for await (const { key, value } of data.map.watch({ prefix: '' }, { signal: stopping })) {
      totals.set(key, value);
      unloaded -= 1;
      // Yield only during the first load. Later, a pause would let a burst of changes overflow the watch.
      if (unloaded > 0 && unloaded % sliceKeys === 0) await pause(clock, 0, stopping);
    }
  }
}
