import { SortedKeys } from '@paxakos/coordination/internal/jobs';
import { DueOrder } from './due-order.ts';
import { GroupRoundRobin, type Moment } from './group-round-robin.ts';
import type { QueuedJob } from './queued-job.ts';
import type { Change } from './timeline.ts';

/** The jobs of one kind, by their ids, which are their stored keys. */
export class JobQueue {
  size = 0;
  failedCount = 0;
  readonly claimed: Map<string, QueuedJob> = new Map();
  /** The times at which jobs were offered to a worker, on the member's monotonic clock. A change of a job removes its time. */
  readonly offeredAt: Map<string, number> = new Map();
  readonly failed: SortedKeys = new SortedKeys();
  readonly unfailed: SortedKeys = new SortedKeys();
  readonly ungrouped: DueOrder;
  readonly groups: GroupRoundRobin;
  /** The kind is not reported as overdue before this time on the member's monotonic clock. */
  excusedUntil: number;
  /** True if the last offered job had no group. Offers alternate between jobs with a group and jobs without one. */
  areGroupsNext = false;

  constructor(excusedUntil: number, now: number) {
    this.excusedUntil = excusedUntil;
    this.ungrouped = new DueOrder(now);
    this.groups = new GroupRoundRobin(now);
  }

  /** Adds, replaces or deletes a job. */
  update(before: QueuedJob | undefined, after: QueuedJob | undefined, moment: Moment): void {
    if (before !== undefined) this.#sort('delete', before, moment);
    if (after !== undefined) this.#sort('add', after, moment);
    if (before?.isFailed === after?.isFailed) return;
    if (before !== undefined) (before.isFailed ? this.failed : this.unfailed).delete(before.id);
    if (after !== undefined) (after.isFailed ? this.failed : this.unfailed).add(after.id);
  }

  #sort(change: Change, job: QueuedJob, moment: Moment): void {
    const step = change === 'add' ? 1 : -1;
    this.size += step;
    if (job.isFailed) this.failedCount += step;
    if (change === 'delete') this.offeredAt.delete(job.id);
    if (job.token !== undefined && change === 'add') this.claimed.set(job.id, job);
    else if (job.token !== undefined) this.claimed.delete(job.id);
    if (job.group !== undefined) this.groups.change(change, job, moment);
    else if (!job.isFailed) this.ungrouped.change(change, job, moment.now);
  }
}
