import type { Due } from './due-order.ts';
import { endOf, isSuspect, type JobHead, longErrorBytesOf } from './job-record.ts';

/** What a member's index needs to know about a job. The index keeps such an object only for a job that is claimed or holds its group. */
export interface QueuedJob extends Due, Pick<JobHead, 'by' | 'group' | 'holdsGroup' | 'plannedAt'> {
  readonly plan: number;
  /** The fencing token of the run that has claimed the job, if there is one. The process of that run may be dead. */
  readonly token: number | undefined;
  readonly startedAt: number | undefined;
  /** True if the job is running, and planning a new job with the same key would abort the run. */
  readonly isAbortable: boolean;
  readonly isSuspect: boolean;
  readonly isFailed: boolean;
  readonly longErrorBytes: number;
}

export function queuedJob(id: string, version: number, head: JobHead): QueuedJob {
  const { plan = version, by, run, last, notBefore, at = notBefore, group, holdsGroup, plannedAt } = head;
  const isFailed = head.error !== undefined;
  return {
    id,
    version,
    at,
    // An interrupted job has no backoff, and is due again from the end of its run.
    dueAt: run !== undefined || isFailed ? undefined : (notBefore ?? (last && endOf(last)) ?? at),
    plan,
    by,
    group,
    holdsGroup,
    plannedAt,
    token: run?.token,
    startedAt: run?.startedAt,
    isAbortable: run !== undefined && !head.finishes,
    isSuspect: isSuspect(head),
    isFailed,
    longErrorBytes: longErrorBytesOf(head),
  };
}
