import type { Clock } from '@paxakos/core/contracts';
import type { RunningQuery } from './running-query.ts';

/** A member pauses its queries after this many bytes of answers. A short query can have a long answer, and many queries can arrive at once. */
const sliceBytes = 4 * 1024 * 1024;
const bytesPauseMs = 10;
/**
 * A member also pauses its queries after they have run for `sliceMs` milliseconds. If they have run longer, the pause grows, up to `pauseMsMax`,
 * because a lock renewal needs several turns of the event loop.
 */
const sliceMs = 10;
const pauseMsMax = 100;

/** The waiting queries of one caller to one service. They run in order. */
export interface QueryQueue {
  readonly waiting: Set<RunningQuery>;
  /** Returns true while an earlier answer still waits to be sent to the caller. */
  isBackedUp(): boolean;
}

/**
 * Decides when each query reads the state, so that queries cannot starve the member's other work (H113). Queries run in time slices, with a pause
 * after each slice. The queues of the callers are served round robin.
 *
 * A query calls `admits` before it reads, and `spend` afterwards. If `admits` returns false, the query is queued and woken later. A query that
 * ends while it waits must call `leave`.
 */
export class QueryScheduler {
  readonly #clock: Clock;
  /** The queues that have waiting queries, in round-robin order. */
  readonly #roundRobin = new Set<QueryQueue>();
  #bytes = 0;
  #ms = 0;
  #isPaused = false;
  #isServing = false;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Returns true if the query may read now. Otherwise, queues the query, and wakes it later. */
  admits(queue: QueryQueue, query: RunningQuery): boolean {
    const isNext = query.isScheduled || queue.waiting.size === 0;
    query.isScheduled = false;
    if (isNext && !this.#isPaused && !queue.isBackedUp()) return true;
    queue.waiting.add(query);
    this.#roundRobin.add(queue);
    return false;
  }

  leave(queue: QueryQueue, query: RunningQuery): void {
    if (queue.waiting.delete(query) && queue.waiting.size === 0) this.#roundRobin.delete(queue);
  }

  /** Counts work towards the current slice. */
  spend(ms: number, bytes: number): void {
    this.#ms += ms;
    this.#bytes += bytes;
    if (this.#isPaused || (this.#ms < sliceMs && this.#bytes < sliceBytes)) return;
    this.#isPaused = true;
    const isLong = this.#bytes >= sliceBytes;
    const pauseMs = Math.max(isLong ? bytesPauseMs : 0, Math.min(Math.floor((this.#ms - sliceMs) / 2), pauseMsMax));
    this.#clock.after(pauseMs, () => {
      this.#isPaused = false;
      this.#ms = 0;
      if (isLong) this.#bytes = 0;
      this.resume();
    });
  }

  /** Runs the waiting queries. Must be called when a queue is no longer backed up. */
  resume(): void {
    if (!this.#isServing) void this.#serve();
  }

  async #serve(): Promise<void> {
    this.#isServing = true;
    for (let queue = this.#next(); queue !== undefined; queue = this.#next()) {
      const query = queue.waiting.values().next().value as RunningQuery;
      this.leave(queue, query);
      if (this.#roundRobin.delete(queue)) this.#roundRobin.add(queue);
      query.isScheduled = true;
      query.wake();
      // Lets the woken query run before the next one is chosen, because it may use up the time slice and cause a pause.
      await Promise.resolve();
    }
    this.#isServing = false;
  }

  #next(): QueryQueue | undefined {
    if (!this.#isPaused) for (const queue of this.#roundRobin) if (!queue.isBackedUp()) return queue;
    return undefined;
  }
}
