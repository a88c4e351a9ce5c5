import { SortedKeys } from '@paxakos/coordination/jobs';
import { dueAtOf, isSuspect, type JobRecord } from './job-record.ts';

/** What a member remembers about a job. Its data stays in the map. */
export interface LinedJob {
  readonly key: string;
  readonly plan: number;
  readonly by: number | undefined;
  /** The token of its run, whose process may be dead. */
  readonly token: number | undefined;
  /** True if a new plan aborts that run. */
  readonly isAbortable: boolean;
  readonly isSuspect: boolean;
  readonly part: 'dated' | 'undated' | 'failed';
  /** For a job without a date, the time at which this member first saw it. */
  readonly dueAt: number;
  /** Sorts the jobs of its part. */
  readonly order: string;
  /** On the member's monotonic clock. */
  offeredAt: number;
}

const orderOf = ({ order }: LinedJob): string => order;
const digitsOf = (number: number): string => number.toString(36).padStart(11, '0');

/** The jobs of one kind, in the order in which they become due. */
export class JobLine {
  readonly byKey: Map<string, LinedJob> = new Map();
  readonly claimed: Set<LinedJob> = new Set();
  failedCount = 0;
  /** Until this time on the member's monotonic clock, the kind counts as handled. */
  excusedUntil: number;
  /** Jobs without a date are kept apart, because they are due whatever the clocks say. */
  readonly #parts = {
    dated: new SortedKeys(orderOf),
    undated: new SortedKeys(orderOf),
    failed: new SortedKeys(orderOf),
  };
  readonly #unfailed = new SortedKeys<LinedJob>(({ key }) => key);

  constructor(excusedUntil: number) {
    this.excusedUntil = excusedUntil;
  }

  /** Adds a job whose key the line does not have. */
  add(key: string, version: number, record: JobRecord, now: number): void {
    const { plan = version, by, run, error } = record;
    const dueAt = dueAtOf(record);
    const part = error !== undefined ? 'failed' : dueAt === undefined ? 'undated' : 'dated';
    const order = part === 'failed' ? key : [digitsOf(dueAt ?? 0), digitsOf(version)].join('');
    const offeredAt = Number.NEGATIVE_INFINITY;
    const job: LinedJob = {
      key,
      plan,
      by,
      token: run?.token,
      isAbortable: run !== undefined && !record.finishes,
      isSuspect: isSuspect(record),
      part,
      dueAt: dueAt ?? now,
      order,
      offeredAt,
    };
    this.byKey.set(key, job);
    this.#parts[part].add(job);
    if (part === 'failed') this.failedCount += 1;
    else this.#unfailed.add(job);
    if (run !== undefined) this.claimed.add(job);
  }

  delete(key: string): void {
    const job = this.byKey.get(key);
    if (job === undefined) return;
    this.byKey.delete(key);
    this.#parts[job.part].delete(job);
    this.claimed.delete(job);
    if (job.part === 'failed') this.failedCount -= 1;
    else this.#unfailed.delete(job);
  }

  unfailedAfter(key: string): Iterable<LinedJob> {
    return this.#unfailed.from(`${key}\0`);
  }

  failedAfter(key: string): Iterable<LinedJob> {
    return this.#parts.failed.from(`${key}\0`);
  }

  /** Yields the jobs that have not failed, the earliest first. All that are due at `now` come before the others. */
  *inOrder(now: number): IterableIterator<LinedJob> {
    const dated = this.#parts.dated.from('');
    let next = dated.next();
    for (const job of this.#parts.undated.from('')) {
      for (; !next.done && next.value.dueAt <= Math.min(job.dueAt, now); next = dated.next()) yield next.value;
      yield job;
    }
    for (; !next.done; next = dated.next()) yield next.value;
  }
}
