import { type Due, DueOrder, digitsOf } from './due-order.ts';
import { type GroupedJob, JobGroup } from './job-group.ts';

/** The place of a group among the others. A group gets the last place whenever its front changes. */
interface RotationEntry extends Due {
  readonly front: GroupedJob;
}

/** When a change has happened: its version, and the time of this member. */
export interface Moment {
  readonly version: number;
  readonly now: number;
}

/** The groups of one kind. Each has one turn, however many jobs it has, and none while its job has failed for good. */
export class GroupRoundRobin {
  /** The number of jobs that wait behind one that has failed for good. */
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

  /** Yields the next job of each group that is due, in the order of their turns. Returns the earliest date of the others. */
  *dueAt(now: number): Generator<GroupedJob, number> {
    let nextAt = Number.POSITIVE_INFINITY;
    for (const { front, part } of this.#rotation.at(now)) {
      if (front.part !== 'dated' || front.dueAt <= now) yield front;
      else if (part === 'dated') return Math.min(nextAt, front.dueAt);
      // The date has passed only on the clock of this member.
      else nextAt = Math.min(nextAt, front.dueAt);
    }
    return nextAt;
  }
}

/** A date in the past gives no earlier turn. Otherwise, a long group of such jobs would make all others wait. */
function rotationEntryOf(front: GroupedJob, { version, now }: Moment): RotationEntry {
  if (front.part === 'dated' && front.dueAt > now)
    return { front, part: 'dated', dueAt: front.dueAt, order: front.order };
  // A new plan can move a job to another group, and so renew two turns at once.
  return { front, part: 'undated', dueAt: now, order: [digitsOf(version), front.position.order].join('') };
}
