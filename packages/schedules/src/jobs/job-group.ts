import { SortedKeys } from '@paxakos/coordination/internal/jobs';
import type { GroupPosition, QueuedJob } from './queued-job.ts';

export type GroupedJob = QueuedJob & { readonly position: GroupPosition };

const orderOf = ({ position }: GroupedJob): string => position.order;

/**
 * Returns true if the job that was planned for a later date (`later`) runs before the job that was due at once (`queued`). Its
 * date must not be after the time at which `queued` was enqueued. It must also have been committed first, so that no wrong clock
 * can put it ahead of an earlier commit.
 */
const hasJoinedBefore = ({ position: later }: GroupedJob, { position: queued }: GroupedJob): boolean =>
  later.version < queued.version && later.joinsAt <= queued.joinsAt;

/**
 * The jobs of one group, in the order in which they run. The job that has started (the holder) comes first. Jobs that were due when they were
 * enqueued (`#queue`) follow in commit order. A delayed job (`#later`) goes before the first queued job that was both committed after it, and
 * enqueued after its date.
 */
export class JobGroup {
  size = 0;
  /** The job that has started. The log allows only one such job in a group. */
  #holder: GroupedJob | undefined;
  readonly #queue = new SortedKeys(orderOf);
  readonly #later = new SortedKeys(orderOf);
  /** Caches `next`, because the search may visit many jobs. It is `undefined` after a change that may affect it. */
  #next: GroupedJob | undefined;

  /** The only job of the group that may run: the job that has already started, or else the next one. */
  get front(): GroupedJob | undefined {
    return this.#holder ?? this.next;
  }

  /** The first job that has not started yet. */
  get next(): GroupedJob | undefined {
    this.#next ??= this.#later.first === undefined ? this.#queue.first : this.#merged().next().value;
    return this.#next;
  }

  /** The number of jobs that wait behind a permanently failed job. */
  get blockedCount(): number {
    return this.#holder?.part === 'failed' ? this.size - 1 : 0;
  }

  add(job: GroupedJob): void {
    this.size += 1;
    if (job.position.part === 'holder') this.#holder = job;
    else (job.position.part === 'queue' ? this.#queue : this.#later).add(job);
    if (this.#decidesNext(job)) this.#next = undefined;
  }

  delete(job: GroupedJob): void {
    this.size -= 1;
    if (this.#decidesNext(job)) this.#next = undefined;
    if (job.position.part !== 'holder') (job.position.part === 'queue' ? this.#queue : this.#later).delete(job);
    else if (job === this.#holder) this.#holder = undefined;
  }

  /** Returns true if adding or deleting this job may change `next`. Jobs behind the first queued job cannot. */
  #decidesNext(job: GroupedJob): boolean {
    const queued = this.#queue.first;
    return queued === undefined || job === queued || (job.position.part === 'later' && hasJoinedBefore(job, queued));
  }

  /** Yields the jobs in order. With `after`, which must belong to the group, it yields only the jobs behind that one. */
  *list(after?: GroupedJob): IterableIterator<GroupedJob> {
    if (after === undefined && this.#holder !== undefined) yield this.#holder;
    if (after === undefined || after.position.part === 'holder') return yield* this.#merged();
    const [own, other] = after.position.part === 'queue' ? [this.#queue, this.#later] : [this.#later, this.#queue];
    if (other.first === undefined) return yield* own.from(`${after.position.order}\0`);
    let isBehind = false;
    for (const job of this.#merged())
      if (isBehind) yield job;
      else isBehind = job === after;
  }

  *#merged(): IterableIterator<GroupedJob> {
    const later = this.#later.from('');
    let next = later.next();
    // The delayed jobs whose date has come, but that were committed after the current queued job. They must run after that job. They are set aside
    // here, so that they do not hold back delayed jobs with later dates.
    const passed = new Set<GroupedJob>();
    for (const job of this.#queue.from('')) {
      for (const each of passed) if (hasJoinedBefore(each, job) && passed.delete(each)) yield each;
      for (; !next.done && next.value.position.joinsAt <= job.position.joinsAt; next = later.next())
        if (hasJoinedBefore(next.value, job)) yield next.value;
        else passed.add(next.value);
      yield job;
    }
    yield* passed;
    for (; !next.done; next = later.next()) yield next.value;
  }
}
