import { type Due, DueOrder, digitsOf } from './due-order.ts';
import { type GroupedJob, JobGroup } from './job-group.ts';

/** The place of a group among the others. A group gets the last place whenever its front changes. */
interface Turn extends Due {
  readonly front: GroupedJob;
}

/** When a change has happened: its version, and the time of this member. */
export interface Moment {
  readonly version: number;
  readonly now: number;
}

/** The groups of one kind. Each has one turn, however many jobs it has, and none while its job has failed for good. */
export class GroupTurns {
  /** The number of jobs that wait behind one that has failed for good. */
  blockedCount = 0;
  readonly #groups = new Map<string, { readonly group: JobGroup; turn: Turn | undefined }>();
  readonly #turns = new DueOrder<Turn>();

  get isEmpty(): boolean {
    return this.#turns.isEmpty;
  }

  get(name: string): JobGroup | undefined {
    return this.#groups.get(name)?.group;
  }

  change(change: 'add' | 'delete', job: GroupedJob, moment: Moment): void {
    const name = job.place.group;
    const entry = this.#groups.get(name) ?? { group: new JobGroup(), turn: undefined };
    const { group, turn } = entry;
    this.blockedCount -= group.blockedCount;
    group[change](job);
    this.blockedCount += group.blockedCount;
    const { front } = group;
    if (group.size === 0) this.#groups.delete(name);
    else this.#groups.set(name, entry);
    if (front === turn?.front) return;
    if (turn !== undefined) this.#turns.delete(turn);
    entry.turn = front === undefined || front.part === 'failed' ? undefined : turnOf(front, moment);
    if (entry.turn !== undefined) this.#turns.add(entry.turn);
  }

  /** Yields the next job of each group that is due, in the order of their turns. Returns the earliest date of the others. */
  *dueAt(now: number): Generator<GroupedJob, number> {
    let nextAt = Number.POSITIVE_INFINITY;
    for (const { front, part } of this.#turns.at(now)) {
      if (front.part !== 'dated' || front.dueAt <= now) yield front;
      else if (part === 'dated') return Math.min(nextAt, front.dueAt);
      // The date has passed only on the clock of this member.
      else nextAt = Math.min(nextAt, front.dueAt);
    }
    return nextAt;
  }
}

/** A date in the past gives no earlier turn. Otherwise, a long group of such jobs would make all others wait. */
function turnOf(front: GroupedJob, { version, now }: Moment): Turn {
  if (front.part === 'dated' && front.dueAt > now)
    return { front, part: 'dated', dueAt: front.dueAt, order: front.order };
  // A new plan can move a job to another group, and so renew two turns at once.
  return { front, part: 'undated', dueAt: now, order: [digitsOf(version), front.place.order].join('') };
}
