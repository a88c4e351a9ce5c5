import { type Due, digitsOf } from './due-order.ts';
import { dueAtOf, isSuspect, type JobRecord, longErrorBytesOf } from './job-record.ts';

/**
 * A job's `plannedAt`, the time of its enqueueing, counts as at most this many milliseconds ahead of the member's clock. Otherwise, a process with a
 * wrong clock could block a group until a distant date.
 */
export const aheadMsMax = 10_000;

/** The position of a job in its group. */
export interface GroupPosition {
  readonly group: string;
  /** `'holder'` is the job that has started. `'queue'` jobs were due when they were enqueued. `'later'` jobs join the group at their date. */
  readonly part: 'holder' | 'queue' | 'later';
  /** The sort key among the jobs with the same `part`. */
  readonly order: string;
  readonly version: number;
  readonly joinsAt: number;
}

/** What a member's index keeps in memory about a job. The job's `data` is not included, and stays in the replicated map. */
export interface QueuedJob extends Due {
  readonly key: string;
  readonly plan: number;
  readonly by: number | undefined;
  /** The fencing token of the run that has claimed the job, if there is one. The process of that run may be dead. */
  readonly token: number | undefined;
  /** True if the job is running, and planning a new job with the same key would abort the run. */
  readonly isAbortable: boolean;
  readonly isSuspect: boolean;
  readonly longErrorBytes: number;
  readonly position: GroupPosition | undefined;
  /** The time at which the job was last offered to a worker, on the member's monotonic clock. */
  offeredAt: number;
}

export function queuedJob(key: string, version: number, record: JobRecord, now: number): QueuedJob {
  const { plan = version, by, run, error } = record;
  const dueAt = dueAtOf(record);
  const part = error !== undefined ? 'failed' : dueAt === undefined ? 'undated' : 'dated';
  return {
    key,
    plan,
    by,
    token: run?.token,
    isAbortable: run !== undefined && !record.finishes,
    isSuspect: isSuspect(record),
    longErrorBytes: longErrorBytesOf(record),
    part,
    dueAt: dueAt ?? now,
    order: part === 'failed' ? key : [digitsOf(dueAt ?? 0), digitsOf(version)].join(''),
    position: positionOf(version, record, now),
    offeredAt: Number.NEGATIVE_INFINITY,
  };
}

export function positionOf(version: number, record: JobRecord, now: number): GroupPosition | undefined {
  const { group, holdsGroup, at = 0 } = record;
  if (group === undefined) return undefined;
  // Use `now` if `plannedAt` is missing. That is so for a job that a state handler has enqueued while applying an entry, where it has no clock.
  const plannedAt = Math.min(record.plannedAt ?? now, now + aheadMsMax);
  const part = holdsGroup ? 'holder' : at > plannedAt ? 'later' : 'queue';
  const order = part === 'later' ? [digitsOf(at), digitsOf(version)].join('') : digitsOf(version);
  return { group, part, order, version, joinsAt: Math.max(at, plannedAt) };
}
