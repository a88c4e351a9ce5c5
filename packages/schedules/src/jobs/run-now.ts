import type { ClusterTime, SignalOptions, VersionedMap } from '@paxakos/coordination';
import { abortable } from '../runs/waiting.ts';
import { dueAtOf, type JobRecord, recordIn, type StoredJob } from './job-record.ts';
import { positionOf } from './queued-job.ts';
import { unlessChanged } from './run-hold.ts';

/** Returns the record with which a waiting job is due at `now`, or `undefined` if it needs no change. */
function dueRecord(job: StoredJob, now: number): JobRecord | undefined {
  const record = recordIn(job);
  if ((dueAtOf(record) ?? now) <= now) return undefined;
  // A job that has started keeps its position in its group, even with a new version. Keep `at`, which its handler sees as `scheduledAt`.
  if (record.last !== undefined) return { ...record, notBefore: now };
  // The process that enqueued the job had a fast clock. The job has already joined its group, and a new version would move it to the end.
  if (positionOf(job.version, record, now)?.part === 'queue') return undefined;
  return { ...record, at: undefined, ...(record.group !== undefined && { plannedAt: now }) };
}

/**
 * Implements `runNow`. Each call reads its job, and writes it back with compare-and-set, so it also works with members and workers of earlier
 * releases. That write puts a delayed job at the end of its group. The calls of one process therefore write in the order in which they were made,
 * although they read concurrently.
 */
export class RunNowWriter {
  readonly #jobs: VersionedMap;
  /** Resolves when each earlier call has sent its write, or needs none. */
  #sent: Promise<unknown> = Promise.resolve();

  constructor(jobs: VersionedMap) {
    this.#jobs = jobs;
  }

  /** `reading` resolves to the job, and to the time of the cluster. Resolves to true if the job has changed. */
  async write(id: string, reading: Promise<[StoredJob | null, ClusterTime]>, options: SignalOptions): Promise<boolean> {
    const sending = abortable(Promise.all([reading, this.#sent]), options.signal).then(([[job, time]]) => {
      const record = job?.state === 'waiting' ? dueRecord(job, time.reached) : undefined;
      // Wrap the promise in an object, so that the next call does not wait for the commit.
      return { commit: job && record && unlessChanged(this.#jobs.set(id, record, { if: job.version, ...options })) };
    });
    this.#sent = Promise.allSettled([this.#sent, sending]).then(() => {});
    return Boolean(await (await sending).commit);
  }
}
