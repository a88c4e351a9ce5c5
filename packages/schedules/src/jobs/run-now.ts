import type { ClusterTime } from '@paxakos/coordination';
import type { JobWriter } from '@paxakos/coordination/internal/jobs';
import { abortable } from '@paxakos/core/internal';
import { enqueuedAt } from './job-group.ts';
import { dueAtOf, headIn, type JobHead, rewritten, type StoredJob } from './job-record.ts';

/** Returns a new head that makes a waiting job due at `now`, or `undefined` if the job needs no change. */
function dueHead(job: StoredJob, now: number): JobHead | undefined {
  const head = headIn(job);
  if ((dueAtOf(head) ?? now) <= now) return undefined;
  // The job waits for a retry, so only end its backoff. A job that has started keeps its position in its group, although the write gives it a new
  // version. Keep `at`, which its handler sees as `scheduledAt`.
  if ((head.last ?? head.notBefore) !== undefined) return { ...head, notBefore: now };
  // The job was due when it was enqueued, and its date is in the future only because the enqueueing process had a fast clock. Leave it alone: it is
  // already queued in its group, and a write would move it to the end.
  if (head.group !== undefined && !head.holdsGroup && (head.at ?? 0) <= enqueuedAt(head, now)) return undefined;
  return { ...head, at: undefined, ...(head.group !== undefined && { plannedAt: now }) };
}

/**
 * Implements `runNow`. Each call reads its job, and writes it back with compare-and-set.
 * That write puts a delayed job at the end of its group. The calls of one process therefore write in the order in which they were made,
 * although they read concurrently.
 */
export class RunNowWriter {
  readonly #writer: JobWriter;
  /** Resolves once each earlier call of `write` has sent its write to the cluster, or has found that it needs none. */
  #sent: Promise<unknown> = Promise.resolve();

  constructor(writer: JobWriter) {
    this.#writer = writer;
  }

  /** Makes the job `id` due now. `reading` resolves to the stored job and the cluster time. Resolves to true if this call has changed the job. */
  async write(id: string, reading: Promise<[StoredJob | null, ClusterTime]>, signal?: AbortSignal): Promise<boolean> {
    const sending = abortable(Promise.all([reading, this.#sent]), signal).then(([[job, time]]) => {
      const head = job?.state === 'waiting' ? dueHead(job, time.reached) : undefined;
      // Wrap the promise in an object, so that the next call does not wait for the commit.
      return { commit: job && head && this.#writer.change(id, rewritten(job, head), signal) };
    });
    this.#sent = Promise.allSettled([this.#sent, sending]).then(() => {});
    return Boolean(await (await sending).commit);
  }
}
