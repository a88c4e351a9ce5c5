import { SortedKeys } from '@paxakos/coordination/jobs';
import type { GroupPosition, QueuedJob } from './queued-job.ts';

export type GroupedJob = QueuedJob & { readonly position: GroupPosition };

const orderOf = ({ position }: GroupedJob): string => position.order;

/** Clocks decide only where a later date falls between the commits, and never put a job before an earlier commit. */
const hasJoinedBefore = ({ position: later }: GroupedJob, { position: queued }: GroupedJob): boolean =>
  later.version < queued.version && later.joinsAt <= queued.joinsAt;

/**
 * The jobs of one group, in their order. The job that has started comes first. The jobs that were due at once follow in the order of their
 * commits. A job with a later date goes before the first of them that was both committed after it, and planned after that date.
 */
export class JobGroup {
  size = 0;
  /** The log lets only one job hold a group. */
  #holder: GroupedJob | undefined;
  readonly #queue = new SortedKeys(orderOf);
  readonly #later = new SortedKeys(orderOf);
  /** The first job behind the holder, or `undefined` if a change has made it unknown. The search for it may pass many jobs. */
  #next: GroupedJob | undefined;

  /** The only job that may start. */
  get front(): GroupedJob | undefined {
    return this.#holder ?? this.next;
  }

  /** The first job that has not started yet. */
  get next(): GroupedJob | undefined {
    this.#next ??= this.#later.first === undefined ? this.#queue.first : this.#merged().next().value;
    return this.#next;
  }

  /** The number of jobs that wait behind one that has failed for good. */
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

  /** Returns false for a job of the group that waits behind the first job of the queue. */
  #decidesNext(job: GroupedJob): boolean {
    const queued = this.#queue.first;
    return queued === undefined || job === queued || (job.position.part === 'later' && hasJoinedBefore(job, queued));
  }

  /** Yields the jobs in their order: those behind `after`, which must belong to the group, or else all. */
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
    // Jobs with an early date and a late commit. They wait for a further job of the queue, and must not hold back the later dates.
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
