import type { ClusterMap, ClusterTime, SignalOptions } from '@paxakos/coordination';
import { abortable } from '@paxakos/core/internal';
import { dueAtOf, type JobRecord, recordIn, type StoredJob } from './job-record.ts';
import { positionOf } from './queued-job.ts';
import { unlessChanged } from './run-hold.ts';

/** Returns a new record that makes a waiting job due at `now`, or `undefined` if the job needs no change. */
function dueRecord(job: StoredJob, now: number): JobRecord | undefined {
  const record = recordIn(job);
  if ((dueAtOf(record) ?? now) <= now) return undefined;
  // The job waits for a retry, so only end its backoff. A job that has started keeps its position in its group, although the write gives it a new
  // version. Keep `at`, which its handler sees as `scheduledAt`.
  if (record.last !== undefined) return { ...record, notBefore: now };
  // The job was due when it was enqueued, and its date is in the future only because the enqueueing process had a fast clock. Leave it alone: it is
  // already queued in its group, and a write would move it to the end.
  if (positionOf(job.version, record, now)?.part === 'queue') return undefined;
  return { ...record, at: undefined, ...(record.group !== undefined && { plannedAt: now }) };
}

/**
 * Implements `runNow`. Each call reads its job, and writes it back with compare-and-set.
 * That write puts a delayed job at the end of its group. The calls of one process therefore write in the order in which they were made,
 * although they read concurrently.
 */
export class RunNowWriter {
  readonly #jobs: ClusterMap;
  /** Resolves once each earlier call of `write` has sent its write to the cluster, or has found that it needs none. */
  #sent: Promise<unknown> = Promise.resolve();

  constructor(jobs: ClusterMap) {
    this.#jobs = jobs;
  }

  /** Makes the job `id` due now. `reading` resolves to the stored job and the cluster time. Resolves to true if this call has changed the job. */
  async write(id: string, reading: Promise<[StoredJob | null, ClusterTime]>, options: SignalOptions): Promise<boolean> {
    const sending = abortable(Promise.all([reading, this.#sent]), options.signal).then(([[job, time]]) => {
      const record = job?.state === 'waiting' ? dueRecord(job, time.reached) : undefined;
      // Wrap the promise in an object, so that the next call does not wait for the commit.
      return { commit: job && record && unlessChanged(this.#jobs.set(id, record, { ...options, if: job.version })) };
    });
    this.#sent = Promise.allSettled([this.#sent, sending]).then(() => {});
    return Boolean(await (await sending).commit);
  }
}
