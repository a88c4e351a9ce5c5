import { type Due, type DueItem, DueOrder } from './due-order.ts';
import { GroupTables, JobGroup, type WaitingJob } from './job-group.ts';
import type { QueuedJob } from './queued-job.ts';
import { SortedRows } from './sorted-rows.ts';
import { type Change, Timeline } from './timeline.ts';

/** When a job has changed: the version of the write in the map, and the time at which this member has processed that write. */
export interface Moment {
  readonly version: number;
  readonly now: number;
}

/** A group, with what it adds to the tables and the counts of its kind. */
interface Entry {
  readonly name: string;
  readonly group: JobGroup;
  /** Its position in the rotation. It has none if its first job has failed permanently. */
  turn: Due | undefined;
  /** Its row in `#starts`. */
  start: [name: string, dueAt: number, version: number] | undefined;
  /** The number of its jobs whose own date has not come yet. */
  futureCount: number;
  delayedCount: number;
  blockedCount: number;
}

/**
 * Serves the job groups of one kind in round-robin order, so that a long group cannot starve the others, and counts their waiting jobs.
 *
 * `JobQueue` calls `change` for each grouped job that it adds or deletes, and `dueAt` lists the jobs that may be offered. Only the first job of a
 * group (its `front`) may run. Each write to that job sends the group to the back of the rotation. If the front has a future date, the group is
 * sorted by that date instead.
 *
 * A job that waits behind a backoff in its group counts as delayed, because an additional worker could not start it. A job behind a permanently
 * failed job counts as blocked.
 */
export class GroupRoundRobin {
  blockedCount = 0;
  #delayedCount = 0;
  readonly #entries = new Map<string, Entry>();
  readonly #tables = new GroupTables();
  readonly #rotation: DueOrder;
  /** The unclaimed jobs with a date, by the names of their groups. */
  readonly #dates: Timeline<[name: string, dueAt: number, version: number]>;
  /** For each group, the time from which the job that starts next is due. */
  readonly #starts = new SortedRows<NonNullable<Entry['start']>>();
  #lastNumber = 0;

  constructor(now: number) {
    this.#rotation = new DueOrder(now);
    this.#dates = new Timeline(now, (change, [name], isDue) => {
      const entry = this.#entries.get(name) as Entry;
      if (!isDue) entry.futureCount += change === 'add' ? 1 : -1;
      this.#recount(entry);
    });
  }

  get isEmpty(): boolean {
    return this.#entries.size === 0;
  }

  /** The earliest time from which the next job of any group is due. It may lie in the future. */
  get firstDueAt(): number {
    return this.#starts.first()?.[1] ?? Number.POSITIVE_INFINITY;
  }

  get(name: string): JobGroup | undefined {
    return this.#entries.get(name)?.group;
  }

  delayedAt(now: number): number {
    this.#dates.moveTo(now);
    return this.#delayedCount;
  }

  change(change: Change, job: QueuedJob, moment: Moment): void {
    const entry = this.#entries.getOrInsertComputed(job.group as string, this.#createEntry);
    const { name, group } = entry;
    const { front } = group;
    group[change](job, moment.now);
    if (job.dueAt !== undefined) this.#dates.change(change, [name, job.dueAt, job.version]);
    this.#recount(entry);
    this.#renewStart(entry, moment.now);
    if (group.front?.version !== front?.version) this.#renewTurn(entry, moment);
    if (group.size === 0) this.#entries.delete(name);
  }

  /** Yields the first job of each group if that job is due, in round-robin order. Returns the earliest date of the other groups. */
  *dueAt(now: number): Generator<DueItem & { readonly group: string }, number> {
    const turns = this.#rotation.dueAt(now);
    for (let nextAt = Number.POSITIVE_INFINITY; ;) {
      const turn = turns.next();
      if (turn.done) return Math.min(nextAt, turn.value);
      const { id: group, since } = turn.value;
      const { id, dueAt } = (this.get(group) as JobGroup).front as WaitingJob;
      // The group may be sorted as due because its job's date had passed on this member's clock, and yet not be due at the caller's time `now`.
      if (dueAt !== undefined && dueAt > now) nextAt = Math.min(nextAt, dueAt);
      else yield { id, since: dueAt ?? since, group };
    }
  }

  readonly #createEntry = (name: string): Entry => ({
    name,
    group: new JobGroup(++this.#lastNumber, this.#tables),
    turn: undefined,
    start: undefined,
    futureCount: 0,
    delayedCount: 0,
    blockedCount: 0,
  });

  #recount(entry: Entry): void {
    const { holder, size } = entry.group;
    const isBackingOff = holder?.dueAt !== undefined && holder.dueAt > this.#dates.now;
    const delayedCount = holder?.isFailed ? 0 : isBackingOff ? size : entry.futureCount;
    const blockedCount = holder?.isFailed ? size - 1 : 0;
    this.#delayedCount += delayedCount - entry.delayedCount;
    this.blockedCount += blockedCount - entry.blockedCount;
    entry.delayedCount = delayedCount;
    entry.blockedCount = blockedCount;
  }

  #renewStart(entry: Entry, now: number): void {
    const { holder } = entry.group;
    const waitsAgain = holder !== undefined && holder.token === undefined;
    const job = holder?.isFailed ? undefined : waitsAgain ? holder : entry.group.next;
    if (job?.version === entry.start?.[2]) return;
    if (entry.start !== undefined) this.#starts.delete(entry.start);
    entry.start = job && [entry.name, 'joinsAt' in job ? job.joinsAt : (job.dueAt ?? now), job.version];
    if (entry.start !== undefined) this.#starts.add(entry.start);
  }

  /**
   * A future date sorts the group by that date. Otherwise, the group goes to the back, even if the date is long past, or else a long group of overdue
   * jobs would starve all other groups.
   */
  #renewTurn(entry: Entry, { version, now }: Moment): void {
    const { front, holder } = entry.group;
    if (entry.turn !== undefined) this.#rotation.change('delete', entry.turn, now);
    entry.turn = undefined;
    if (front === undefined || holder?.isFailed) return;
    const at = front.dueAt !== undefined && front.dueAt > now ? front.dueAt : undefined;
    entry.turn = { id: entry.name, version: at === undefined ? version : front.version, at, dueAt: at };
    this.#rotation.change('add', entry.turn, now);
  }
}
