import { SortedKeys } from '@paxakos/coordination/internal/jobs';
import { DueOrder, orderOf } from './due-order.ts';
import { GroupRoundRobin, type Moment } from './group-round-robin.ts';
import { JobBacklog } from './job-backlog.ts';
import type { GroupedJob } from './job-group.ts';
import type { JobRecord } from './job-record.ts';
import { type QueuedJob, queuedJob } from './queued-job.ts';

const isUnfailed = (job: QueuedJob | undefined): boolean => job !== undefined && job.part !== 'failed';

/** The jobs of one kind, in the order in which they become due. */
export class JobQueue {
  readonly byKey: Map<string, QueuedJob> = new Map();
  readonly claimed: Set<QueuedJob> = new Set();
  readonly groups: GroupRoundRobin = new GroupRoundRobin();
  readonly backlog: JobBacklog = new JobBacklog();
  failedCount = 0;
  /** The kind is not reported as overdue before this time on the member's monotonic clock. */
  excusedUntil: number;
  /** True if the last offered job had no group. Offers alternate between jobs with a group and jobs without one. */
  areGroupsNext = false;
  readonly #ungrouped = new DueOrder<QueuedJob>();
  readonly #failed = new SortedKeys<QueuedJob>(orderOf);
  /** The keys of the other jobs. */
  readonly #unfailed = new SortedKeys();

  constructor(excusedUntil: number) {
    this.excusedUntil = excusedUntil;
  }

  /** Adds or replaces a job, and returns it. Without a record, it deletes the job. */
  set(key: string, record: JobRecord | undefined, moment: Moment): QueuedJob | undefined {
    const before = this.byKey.get(key);
    const after = record && queuedJob(key, moment.version, record, moment.now);
    if (after === undefined) this.byKey.delete(key);
    else this.byKey.set(key, after);
    if (before !== undefined) this.#sort('delete', before, moment);
    if (after !== undefined) this.#sort('add', after, moment);
    if (isUnfailed(before) !== isUnfailed(after)) this.#unfailed[isUnfailed(after) ? 'add' : 'delete'](key);
    return after;
  }

  #sort(change: 'add' | 'delete', job: QueuedJob, moment: Moment): void {
    const isFailed = job.part === 'failed';
    if (job.token !== undefined) this.claimed[change](job);
    if (isFailed) this.#failed[change](job);
    if (isFailed) this.failedCount += change === 'add' ? 1 : -1;
    if (job.position !== undefined) this.groups.change(change, job as GroupedJob, moment);
    else if (!isFailed) this.#ungrouped[change](job);
    this.backlog.note(change, job, job.position && this.groups.get(job.position.group), moment.now);
  }

  *unfailedAfter(key: string): IterableIterator<QueuedJob> {
    for (const each of this.#unfailed.from(`${key}\0`)) yield this.byKey.get(each) as QueuedJob;
  }

  failedAfter(key: string): Iterable<QueuedJob> {
    return this.#failed.from(`${key}\0`);
  }

  /** Yields the due jobs without a group, the earliest first. Returns the date of the next one. */
  *dueAt(now: number): Generator<QueuedJob, number> {
    for (const job of this.#ungrouped.at(now)) {
      if (job.part === 'dated' && job.dueAt > now) return job.dueAt;
      yield job;
    }
    return Number.POSITIVE_INFINITY;
  }
}
