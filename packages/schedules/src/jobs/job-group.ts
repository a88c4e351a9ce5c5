import type { JobHead } from './job-record.ts';
import type { QueuedJob } from './queued-job.ts';
import { SortedRows } from './sorted-rows.ts';

/**
 * A job's `plannedAt`, the time of its enqueueing, counts as at most this many milliseconds ahead of the member's clock. Otherwise, a process with a
 * wrong clock could block a group until a distant date.
 */
export const aheadMsMax = 10_000;

/** A job of a group that has not started yet. */
export interface WaitingJob extends Pick<QueuedJob, 'id' | 'version' | 'dueAt'> {
  /** The time of its enqueueing, or its date if that is later. */
  readonly joinsAt: number;
}

/** The waiting jobs of all groups of a kind. Tables for each group would take more memory than the jobs of a small group. */
export class GroupTables {
  /** The jobs that were due when they were enqueued. `at` is -1 for a job without a date. */
  readonly queued: SortedRows<[id: string, group: number, version: number, joinsAt: number, at: number]> =
    new SortedRows();
  /** The jobs that join their groups at their dates. */
  readonly later: SortedRows<[id: string, group: number, at: number, version: number]> = new SortedRows();
}

/** Returns the time at which a job was enqueued. A job that a handler of the state has planned stores none, because that handler has no clock. */
export const enqueuedAt = ({ plannedAt }: Pick<JobHead, 'plannedAt'>, now: number): number =>
  Math.min(plannedAt ?? now, now + aheadMsMax);

/**
 * Returns true if the job that was planned for a later date (`later`) runs before the job that was due at once (`queued`). Its
 * date must not be after the time at which `queued` was enqueued. It must also have been committed first, so that no wrong clock
 * can put it ahead of an earlier commit.
 */
const hasJoinedBefore = (later: WaitingJob, queued: WaitingJob): boolean =>
  later.version < queued.version && later.joinsAt <= queued.joinsAt;

/**
 * The jobs of one group, in the order in which they run. The job that has started (the holder) comes first. Jobs that were due when they were
 * enqueued follow in commit order. A delayed job goes before the first queued job that was both committed after it, and enqueued after its date.
 */
export class JobGroup {
  size = 0;
  /** The job that has started. The log allows only one such job in a group. */
  holder: QueuedJob | undefined;
  readonly #number: number;
  readonly #tables: GroupTables;
  #laterCount = 0;
  /** Caches `next`, because the search may visit many jobs. It is `undefined` after a change that may affect it. */
  #next: WaitingJob | undefined;

  constructor(number: number, tables: GroupTables) {
    this.#number = number;
    this.#tables = tables;
  }

  /** The only job of the group that may run: the job that has already started, or else the next one. */
  get front(): QueuedJob | WaitingJob | undefined {
    return this.holder ?? this.next;
  }

  /** The first job that has not started yet. */
  get next(): WaitingJob | undefined {
    this.#next ??= this.#merged().next().value;
    return this.#next;
  }

  add(job: QueuedJob, now: number): void {
    this.size += 1;
    if (job.holdsGroup) this.holder = job;
    if (job.holdsGroup) return;
    const { id, version, at = -1 } = job;
    const plannedAt = enqueuedAt(job, now);
    if (at > plannedAt) {
      this.#laterCount += 1;
      this.#tables.later.add([id, this.#number, at, version]);
    } else this.#tables.queued.add([id, this.#number, version, plannedAt, at]);
    if (this.#decidesNext(job)) this.#next = undefined;
  }

  delete(job: QueuedJob): void {
    const { id, version, at = -1 } = job;
    this.size -= 1;
    if (version === this.holder?.version) this.holder = undefined;
    if (job.holdsGroup) return;
    if (this.#decidesNext(job)) this.#next = undefined;
    if (this.#tables.queued.delete([id, this.#number, version])) return;
    this.#laterCount -= 1;
    this.#tables.later.delete([id, this.#number, at, version]);
  }

  /** Returns true if adding or deleting this job may change `next`. Jobs that were committed after the first queued job cannot. */
  #decidesNext({ version }: QueuedJob): boolean {
    const first = this.#tables.queued.first(this.#number);
    return first?.[1] !== this.#number || version <= first[2];
  }

  /** Yields the ids of the jobs in order. With `after`, which must belong to the group, it yields only the jobs behind that one. */
  *list(after?: QueuedJob): Generator<string> {
    if (after === undefined && this.holder !== undefined) yield this.holder.id;
    let isBehind = after === undefined || after.holdsGroup === true;
    // If all jobs are in one table, the list can begin at `after` without a search.
    const waitingCount = this.size - Number(this.holder !== undefined);
    const isInOneTable = this.#laterCount === 0 || this.#laterCount === waitingCount;
    for (const { id } of this.#merged(!isBehind && isInOneTable ? after : undefined))
      if (isBehind) yield id;
      else isBehind = id === after?.id;
  }

  *#merged(start?: QueuedJob): Generator<WaitingJob, undefined> {
    const later = this.#later(start);
    let next = later.next().value;
    // The delayed jobs whose date has come, but that were committed after the current queued job. They must run after that job. They are set aside
    // here, so that they do not hold back delayed jobs with later dates.
    const passed = new Set<WaitingJob>();
    for (const [id, group, version, joinsAt, at] of this.#tables.queued.from(this.#number, start?.version ?? 0)) {
      if (group !== this.#number) break;
      const job = { id, version, dueAt: at < 0 ? undefined : at, joinsAt };
      for (const each of passed) if (hasJoinedBefore(each, job) && passed.delete(each)) yield each;
      for (; next !== undefined && next.joinsAt <= joinsAt; next = later.next().value)
        if (hasJoinedBefore(next, job)) yield next;
        else passed.add(next);
      yield job;
    }
    yield* passed;
    for (; next !== undefined; next = later.next().value) yield next;
  }

  *#later(start: QueuedJob | undefined): Generator<WaitingJob, undefined> {
    if (this.#laterCount === 0) return;
    for (const [id, group, at, version] of this.#tables.later.from(this.#number, start?.at ?? 0, start?.version ?? 0)) {
      if (group !== this.#number) return;
      yield { id, version, dueAt: at, joinsAt: at };
    }
  }
}
