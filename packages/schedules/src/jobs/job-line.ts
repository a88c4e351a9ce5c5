import { SortedKeys } from '@paxakos/coordination/jobs';
import { DueOrder, orderOf } from './due-order.ts';
import { GroupTurns, type Moment } from './group-turns.ts';
import { JobBacklog } from './job-backlog.ts';
import type { GroupedJob } from './job-group.ts';
import type { JobRecord } from './job-record.ts';
import { type LinedJob, linedJob } from './lined-job.ts';

/** The jobs of one kind, in the order in which they become due. */
export class JobLine {
  readonly byKey: Map<string, LinedJob> = new Map();
  readonly claimed: Set<LinedJob> = new Set();
  readonly groups: GroupTurns = new GroupTurns();
  readonly backlog: JobBacklog = new JobBacklog();
  failedCount = 0;
  /** Until this time on the member's monotonic clock, the kind counts as handled. */
  excusedUntil: number;
  /** True if the last offer had no group. The offers alternate between the groups and the other jobs. */
  isTurnOfGroups = false;
  readonly #ungrouped = new DueOrder<LinedJob>();
  readonly #failed = new SortedKeys<LinedJob>(orderOf);
  readonly #unfailed = new SortedKeys<LinedJob>(({ key }) => key);

  constructor(excusedUntil: number) {
    this.excusedUntil = excusedUntil;
  }

  /** Adds a job whose key the line does not have. */
  add(key: string, record: JobRecord, moment: Moment): void {
    const job = linedJob(key, moment.version, record, moment.now);
    this.byKey.set(key, job);
    if (job.token !== undefined) this.claimed.add(job);
    this.#sort('add', job, moment);
  }

  delete(key: string, moment: Moment): void {
    const job = this.byKey.get(key);
    if (job === undefined) return;
    this.byKey.delete(key);
    this.claimed.delete(job);
    this.#sort('delete', job, moment);
  }

  #sort(change: 'add' | 'delete', job: LinedJob, moment: Moment): void {
    const isFailed = job.part === 'failed';
    (isFailed ? this.#failed : this.#unfailed)[change](job);
    if (isFailed) this.failedCount += change === 'add' ? 1 : -1;
    if (job.place !== undefined) this.groups.change(change, job as GroupedJob, moment);
    else if (!isFailed) this.#ungrouped[change](job);
    this.backlog.note(change, job, job.place && this.groups.get(job.place.group), moment.now);
  }

  unfailedAfter(key: string): Iterable<LinedJob> {
    return this.#unfailed.from(`${key}\0`);
  }

  failedAfter(key: string): Iterable<LinedJob> {
    return this.#failed.from(`${key}\0`);
  }

  /** Yields the due jobs without a group, the earliest first. Returns the date of the next one. */
  *dueAt(now: number): Generator<LinedJob, number> {
    for (const job of this.#ungrouped.at(now)) {
      if (job.part === 'dated' && job.dueAt > now) return job.dueAt;
      yield job;
    }
    return Number.POSITIVE_INFINITY;
  }
}
