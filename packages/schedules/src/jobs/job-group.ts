import { SortedKeys } from '@paxakos/coordination/jobs';
import type { GroupPlace, LinedJob } from './lined-job.ts';

export type GroupedJob = LinedJob & { readonly place: GroupPlace };

const orderOf = ({ place }: GroupedJob): string => place.order;

/** Clocks decide only where a later date falls between the commits, and never put a job before an earlier commit. */
const hasJoinedBefore = ({ place: later }: GroupedJob, { place: queued }: GroupedJob): boolean =>
  later.version < queued.version && later.joinsAt <= queued.joinsAt;

/** The jobs of one group, in their order. */
export class JobGroup {
  size = 0;
  /** The log lets only one job hold a group. */
  #holder: GroupedJob | undefined;
  readonly #queue = new SortedKeys(orderOf);
  readonly #later = new SortedKeys(orderOf);

  /** The only job that may start. */
  get front(): GroupedJob | undefined {
    const [queued, later] = [this.#queue.first, this.#later.first];
    return this.#holder ?? (queued === undefined || (later && hasJoinedBefore(later, queued)) ? later : queued);
  }

  /** The number of jobs that wait behind one that has failed for good. */
  get blockedCount(): number {
    return this.#holder?.part === 'failed' ? this.size - 1 : 0;
  }

  add(job: GroupedJob): void {
    this.size += 1;
    if (job.place.part === 'holder') this.#holder = job;
    else (job.place.part === 'queue' ? this.#queue : this.#later).add(job);
  }

  delete(job: GroupedJob): void {
    this.size -= 1;
    if (job.place.part !== 'holder') (job.place.part === 'queue' ? this.#queue : this.#later).delete(job);
    else if (job === this.#holder) this.#holder = undefined;
  }

  /** Yields the jobs in their order: those behind `after`, which must belong to the group, or else all. */
  *list(after?: GroupedJob): IterableIterator<GroupedJob> {
    if (after === undefined && this.#holder !== undefined) yield this.#holder;
    if (after === undefined || after.place.part === 'holder') return yield* this.#merged();
    const [own, other] = after.place.part === 'queue' ? [this.#queue, this.#later] : [this.#later, this.#queue];
    if (other.first === undefined) return yield* own.from(`${after.place.order}\0`);
    let isBehind = false;
    for (const job of this.#merged())
      if (isBehind) yield job;
      else isBehind = job === after;
  }

  *#merged(): IterableIterator<GroupedJob> {
    const later = this.#later.from('');
    let next = later.next();
    for (const job of this.#queue.from('')) {
      for (; !next.done && hasJoinedBefore(next.value, job); next = later.next()) yield next.value;
      yield job;
    }
    for (; !next.done; next = later.next()) yield next.value;
  }
}
