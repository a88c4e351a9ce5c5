import { type Due, DueOrder, digitsOf } from './due-order.ts';
import { type GroupedJob, JobGroup } from './job-group.ts';

/** The position of a group in the round robin. A group moves to the back whenever its first job (`front`) changes. */
interface RotationEntry extends Due {
  readonly front: GroupedJob;
}

/** When a job has changed: the version of the write in the map, and the time at which this member has processed that write. */
export interface Moment {
  readonly version: number;
  readonly now: number;
}

/**
 * Serves the job groups of one kind in round-robin order, so that a long group cannot starve the others.
 *
 * `JobQueue` calls `change` for each grouped job that it adds or deletes, and `dueAt` lists the jobs that may be offered. Only the first job of a
 * group (its `front`) may run. Each write to that job sends the group to the back of the rotation. If the front has a future date, the group is
 * sorted by that date instead.
 *
 * Invariant: each group has exactly one entry in `#rotation`, however many jobs it has. The exception is a group whose front has failed
 * permanently, which has none.
 */
export class GroupRoundRobin {
  /** The number of jobs that wait behind a permanently failed job of their group. */
  blockedCount = 0;
  readonly #groups = new Map<string, { readonly group: JobGroup; entry: RotationEntry | undefined }>();
  readonly #rotation = new DueOrder<RotationEntry>();

  get isEmpty(): boolean {
    return this.#rotation.isEmpty;
  }

  get(name: string): JobGroup | undefined {
    return this.#groups.get(name)?.group;
  }

  change(change: 'add' | 'delete', job: GroupedJob, moment: Moment): void {
    const name = job.position.group;
    const known = this.#groups.get(name) ?? { group: new JobGroup(), entry: undefined };
    const { group, entry } = known;
    this.blockedCount -= group.blockedCount;
    group[change](job);
    this.blockedCount += group.blockedCount;
    const { front } = group;
    if (group.size === 0) this.#groups.delete(name);
    else this.#groups.set(name, known);
    if (front === entry?.front) return;
    if (entry !== undefined) this.#rotation.delete(entry);
    known.entry = front === undefined || front.part === 'failed' ? undefined : rotationEntryOf(front, moment);
    if (known.entry !== undefined) this.#rotation.add(known.entry);
  }

  /** Yields the first job of each group if that job is due, in round-robin order. Returns the earliest date of the other groups. */
  *dueAt(now: number): Generator<GroupedJob, number> {
    let nextAt = Number.POSITIVE_INFINITY;
    for (const { front, part } of this.#rotation.at(now)) {
      if (front.part !== 'dated' || front.dueAt <= now) yield front;
      else if (part === 'dated') return Math.min(nextAt, front.dueAt);
      // This group was sorted as due, because its job's date had passed on this member's clock. At the caller's time `now`, the job is not due yet.
      else nextAt = Math.min(nextAt, front.dueAt);
    }
    return nextAt;
  }
}

/**
 * Returns the position in the round robin for a group whose first job is `front`. A future date sorts the group by that date. Otherwise, the group
 * goes to the back, even if the date is long past, or else a long group of overdue jobs would starve all other groups.
 */
function rotationEntryOf(front: GroupedJob, { version, now }: Moment): RotationEntry {
  if (front.part === 'dated' && front.dueAt > now)
    return { front, part: 'dated', dueAt: front.dueAt, order: front.order };
  // One write can move a job to another group, and so create two entries with the same version. The job's position breaks the tie.
  return { front, part: 'undated', dueAt: now, order: [digitsOf(version), front.position.order].join('') };
}
