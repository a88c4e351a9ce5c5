import { SortedKeys } from '@paxakos/coordination/internal/jobs';
import { digitsOf, orderOf } from './due-order.ts';
import type { JobGroup } from './job-group.ts';
import type { QueuedJob } from './queued-job.ts';

/** The job of a group that starts next, and the time from which it is due. */
interface Head {
  readonly job: QueuedJob;
  readonly dueAt: number;
  readonly order: string;
}

interface GroupCounts {
  readonly group: JobGroup;
  /** The number of jobs in the group whose own date has not come yet. */
  futureCount: number;
  /** The number of this group's jobs that count as delayed. It is included in the total for the kind. */
  delayedCount: number;
  head: Head | undefined;
}

const waitsForDate = ({ part, token }: QueuedJob): boolean => part === 'dated' && token === undefined;

/**
 * Counts the delayed jobs of one kind, and finds the oldest due job of its groups, without a scan of the backlog.
 *
 * The counts are valid for the time `#now`. `delayedAt` moves that time, and corrects the counts for each job whose date lies in between. A job
 * that waits behind a backoff in its group counts as delayed, because an additional worker could not start it. A job behind a permanently failed
 * job is neither delayed nor due.
 */
export class JobBacklog {
  #now: number | undefined;
  #delayedCount = 0;
  /** The unclaimed jobs with a date. Jobs whose date has passed stay here, because the clock may step back. */
  readonly #dated = new SortedKeys<QueuedJob>(orderOf);
  readonly #groups = new Map<string, GroupCounts>();
  readonly #heads = new SortedKeys<Head>(({ order }) => order);

  /** Updates the counts after a job was added or deleted. `group` is absent if the job has no group, or if the deletion has emptied its group. */
  note(change: 'add' | 'delete', job: QueuedJob, group: JobGroup | undefined, now: number): void {
    this.#now ??= now;
    if (waitsForDate(job)) this.#dated[change](job);
    if (job.position !== undefined && group !== undefined && !this.#groups.has(job.position.group))
      this.#groups.set(job.position.group, { group, futureCount: 0, delayedCount: 0, head: undefined });
    const counts = this.#count(job, this.#isFuture(job) ? (change === 'add' ? 1 : -1) : 0);
    if (counts === undefined) return;
    this.#renewHead(counts);
    if (group === undefined) this.#groups.delete(job.position?.group as string);
  }

  delayedAt(now: number): number {
    const former = this.#now ?? now;
    this.#now = now;
    const [from, to] = [Math.min(former, now), Math.max(former, now)];
    for (const job of this.#dated.from(digitsOf(Math.max(0, Math.floor(from) + 1)))) {
      if (job.dueAt > to) break;
      this.#count(job, now > former ? -1 : 1);
    }
    return this.#delayedCount;
  }

  /** The earliest time at which the next job of any group is due. It may lie in the future, and is infinite if no group has such a job. */
  get firstGroupDueAt(): number {
    return this.#heads.first?.dueAt ?? Number.POSITIVE_INFINITY;
  }

  #isFuture(job: QueuedJob): boolean {
    return waitsForDate(job) && job.dueAt > (this.#now as number);
  }

  /** Adds `futureChange` to the number of jobs with a future date. Returns the counts of the job's group, if it has one. */
  #count(job: QueuedJob, futureChange: number): GroupCounts | undefined {
    if (job.position === undefined) {
      this.#delayedCount += futureChange;
      return undefined;
    }
    const counts = this.#groups.get(job.position.group) as GroupCounts;
    const { front, size } = counts.group;
    counts.futureCount += futureChange;
    const isBackingOff = front?.position.part === 'holder' && this.#isFuture(front);
    const delayedCount = front?.part === 'failed' ? 0 : isBackingOff ? size : counts.futureCount;
    this.#delayedCount += delayedCount - counts.delayedCount;
    counts.delayedCount = delayedCount;
    return counts;
  }

  #renewHead(counts: GroupCounts): void {
    const { group, head } = counts;
    const { front } = group;
    const job = front?.token !== undefined ? group.next : front?.part === 'failed' ? undefined : front;
    if (job === head?.job) return;
    if (head !== undefined) this.#heads.delete(head);
    counts.head = undefined;
    if (job === undefined) return;
    const { part, joinsAt, version } = job.position;
    const dueAt = part === 'holder' ? job.dueAt : joinsAt;
    counts.head = { job, dueAt, order: [digitsOf(Math.max(0, Math.floor(dueAt))), digitsOf(version)].join('') };
    this.#heads.add(counts.head);
  }
}
