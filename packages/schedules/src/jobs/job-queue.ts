import { SortedKeys } from '@paxakos/coordination/internal/jobs';
import { DueOrder, orderOf } from './due-order.ts';
import { GroupRoundRobin, type Moment } from './group-round-robin.ts';
import { JobBacklog } from './job-backlog.ts';
import type { GroupedJob } from './job-group.ts';
import type { JobRecord } from './job-record.ts';
import { type QueuedJob, queuedJob } from './queued-job.ts';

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
  readonly #unfailed = new SortedKeys<QueuedJob>(({ key }) => key);

  constructor(excusedUntil: number) {
    this.excusedUntil = excusedUntil;
  }

  /** Adds a job. The queue must not contain its key yet. */
  add(key: string, record: JobRecord, moment: Moment): void {
    const job = queuedJob(key, moment.version, record, moment.now);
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

  #sort(change: 'add' | 'delete', job: QueuedJob, moment: Moment): void {
    const isFailed = job.part === 'failed';
    (isFailed ? this.#failed : this.#unfailed)[change](job);
    if (isFailed) this.failedCount += change === 'add' ? 1 : -1;
    if (job.position !== undefined) this.groups.change(change, job as GroupedJob, moment);
    else if (!isFailed) this.#ungrouped[change](job);
    this.backlog.note(change, job, job.position && this.groups.get(job.position.group), moment.now);
  }

  unfailedAfter(key: string): Iterable<QueuedJob> {
    return this.#unfailed.from(`${key}\0`);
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
