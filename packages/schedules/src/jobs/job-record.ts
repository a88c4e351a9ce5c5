// What the cluster stores for a job, and how runs change it. The functions are pure.
import {
  bodyOf,
  encodeHead,
  headTextOf,
  type JobChange,
  type JobPlan,
  joined,
  parseHead,
  recipeCodec,
} from '@paxakos/coordination/internal/jobs';
import type { HandleOptions, JobStatus } from '../jobs-api.ts';
import { briefErrorBytes } from '../record/error-quota.ts';
import { nextAttemptOf } from '../record/run-transitions.ts';
import { type ClaimedRun, isClaimed, isoOf, isTime, type RunEnd } from '../record/schedule-record.ts';
import { resultOf, runStatusOf } from '../reports/schedule-status.ts';
import { bytesOf } from '../runs/error-text.ts';
import type { RunPolicy } from '../runs/run-arguments.ts';

/** A stored job without its data: what `plan` has enqueued, and the attempts so far. A success deletes the job. */
export interface JobHead extends JobPlan {
  /** The version of the job before its first claim. It distinguishes this job from later jobs with the same key. */
  readonly plan?: number;
  readonly run?: ClaimedRun | undefined;
  /** True if the run has `replaced: 'finish'`, so that a new job with the same key does not abort it. */
  readonly finishes?: true | undefined;
  /** The last run that has ended. If the job has failed permanently, the error of this run is in the job's own `error`. */
  readonly last?: (ClaimedRun & RunEnd) | undefined;
  /** The time at which the backoff after a failed attempt ends, or at which `retry` was called. The next attempt does not start before it. */
  readonly notBefore?: number | undefined;
  /** The number of attempts that were interrupted by a clean stop of their worker. */
  readonly stops?: number | undefined;
  /**
   * Set when a job with a group first starts. While it is set, no other job of the group may start. The first write of this
   * job without the field frees the group.
   */
  readonly holdsGroup?: true | undefined;
}

/** A job as a member offers it. */
export interface OfferedJob {
  readonly key: string;
  readonly version: number;
  readonly value: Uint8Array;
  /** True if the state has format 11, in which a change can replace only the head of a job. */
  readonly canKeepBody?: boolean;
}

/** A job as a member lists it. */
export interface StoredJob extends OfferedJob {
  readonly state: JobStatus['state'];
  /** The number of jobs that wait behind this one in its group. Absent if there are none. */
  readonly blocked?: number;
}

/** The head of a stored value that this release cannot read. Such a job is never run or overwritten. */
export const unreadable: JobHead = {
  format: 1,
  error: 'it is stored in an unknown format: install the release that wrote it, or cancel it',
};

/** Returns the time at which a run has ended. Of a run whose process has died, only the start is known. */
export const endOf = ({ startedAt, durationMs }: ClaimedRun & RunEnd): number =>
  Math.floor(startedAt + (durationMs ?? 0));

export const headIn = ({ value }: Pick<OfferedJob, 'value'>): JobHead => checkedHead(parseHead(headTextOf(value)));

export function checkedHead(fields: unknown): JobHead {
  const head = fields as JobHead;
  const isReadable =
    head?.format === (head?.group === undefined ? 1 : 2) &&
    (head.group === undefined || typeof head.group === 'string') &&
    [head.at, head.notBefore].every((time = 0) => isTime(time) && Number.isInteger(time) && time >= 0) &&
    [head.plan, head.by, head.stops, head.plannedAt].every((number = 0) => Number.isSafeInteger(number)) &&
    [head.run, head.last].every((run) => run === undefined || isClaimed(run)) &&
    (head.last === undefined || isTime(endOf(head.last))) &&
    (head.error === undefined || typeof head.error === 'string');
  return isReadable ? head : unreadable;
}

/** Returns the change that gives a job another head. Below format 11, it has to repeat the job's body. */
export function withHead(job: OfferedJob, head: Uint8Array): Required<Pick<JobChange, 'value' | 'keepsBody'>> {
  return job.canKeepBody
    ? { value: head, keepsBody: true }
    : { value: joined(head, bodyOf(job.value)), keepsBody: false };
}

/** Returns the change that gives a job this head, if the job still has `version`. */
export function rewritten(job: OfferedJob, head: JobHead, version: number = job.version): JobChange {
  return { version, ...withHead(job, encodeHead(head)) };
}

export const dueAtOf = ({ at, notBefore }: JobHead): number | undefined => notBefore ?? at;

/**
 * Returns true if this job may be crashing its workers: a worker died during the last attempt, and that was at least the second attempt. Clean
 * stops do not count.
 */
export const isSuspect = ({ run, last, stops = 0 }: JobHead): boolean =>
  run === undefined && last?.durationMs === null && last.attempt - stops >= 2;

/** Returns the head with `holdsGroup` set, so that a job that has started stays first in its group. */
export const holding = (head: JobHead): JobHead =>
  head.group === undefined ? head : Object.assign({}, head, { holdsGroup: true } as const);

export function claimedJob(
  head: JobHead,
  plan: number,
  { startedAt, node, token, overdueAt }: Pick<ClaimedRun, 'startedAt' | 'node' | 'token' | 'overdueAt'>,
  replaced?: HandleOptions['replaced'],
): JobHead & { readonly run: ClaimedRun } {
  const { at = startedAt, last } = head;
  const attempt = (last?.attempt ?? 0) + 1;
  const run = {
    scheduledAt: at,
    attempt,
    isTriggered: false,
    lane: 0,
    startedAt,
    node,
    token,
    overdueAt,
  } as ClaimedRun;
  // Use `Object.assign`, because an object spread with further properties would take ten times as long.
  return Object.assign({}, holding(head), { at, plan, run, finishes: replaced === 'finish' || undefined });
}

/** A permanently failed job stores its error only once, in `error`, and has this text in `last.error` instead. */
const errorPointer = "see the job's error";

/** Returns the head after a run that has not succeeded. */
export function endedJob(head: JobHead, run: ClaimedRun, policy: RunPolicy, end: RunEnd): JobHead {
  const next = nextAttemptOf(run, policy, end);
  const error = next === undefined ? (end.error ?? 'its process has died, or has lost the lock of the run') : undefined;
  const stops = end.isStopped ? (head.stops ?? 0) + 1 : head.stops;
  const last = { ...run, ...end, ...(error !== undefined && end.error !== null && { error: errorPointer }) };
  return { ...head, run: undefined, last, notBefore: next?.notBefore, error, stops };
}

/**
 * Returns the number of bytes by which a job's errors and stack exceed twice `briefErrorBytes`. The allowance is doubled because
 * `error` and `last.error` can both have a text.
 */
export function longErrorBytesOf({ error = '', last }: JobHead): number {
  if (last === undefined) return 0;
  return Math.max(0, bytesOf(`${error}${last.error ?? ''}${last.stack ?? ''}`) - 2 * briefErrorBytes);
}

export function jobStatusOf(kind: string, job: StoredJob): JobStatus {
  const { key, state, version, blocked } = job;
  const head: JobHead & Pick<JobStatus, 'data'> = checkedHead(recipeCodec.decode(job.value));
  const { data, group, run, last, error = null } = head;
  const at = dueAtOf(head);
  return {
    kind,
    key,
    ...(group !== undefined && { group }),
    state,
    version,
    at: at === undefined ? null : isoOf(at),
    ...(data !== undefined && { data }),
    attempt: (run ?? last)?.attempt ?? 0,
    running: run !== undefined && state === 'running' ? runStatusOf(run) : null,
    last: last === undefined ? null : resultOf({ ...last, error: last.error && (error ?? last.error) }),
    error,
    ...(blocked !== undefined && { blocked }),
  };
}
