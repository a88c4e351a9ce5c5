// What the cluster stores for a job, and how runs change it. The functions are pure.
import { type JobPlan, recipeCodec, type StoredKey } from '@paxakos/coordination/internal/jobs';
import type { HandleOptions, JobStatus } from '../jobs-api.ts';
import { briefErrorBytes } from '../record/error-quota.ts';
import { nextAttemptOf } from '../record/run-transitions.ts';
import { type ClaimedRun, isClaimed, isoOf, isTime, type RunEnd } from '../record/schedule-record.ts';
import { resultOf, runStatusOf } from '../reports/schedule-status.ts';
import { bytesOf } from '../runs/error-text.ts';
import type { RunPolicy } from '../runs/run-arguments.ts';

/** A stored job: what `plan` has enqueued, and the attempts so far. A success deletes the record. */
export interface JobRecord extends JobPlan {
  /** The version of the record before its first claim. It distinguishes this job from later jobs with the same key. */
  readonly plan?: number;
  readonly run?: ClaimedRun | undefined;
  /** True if the run has `replaced: 'finish'`, so that a new job with the same key does not abort it. */
  readonly finishes?: true | undefined;
  /** The last run that has ended. If the job has failed permanently, the error of this run is in the record's own `error`. */
  readonly last?: (ClaimedRun & RunEnd) | undefined;
  /** The time at which the backoff after a failed attempt ends. The next attempt does not start before it. */
  readonly notBefore?: number | undefined;
  /** The number of attempts that were interrupted by a clean stop of their worker. */
  readonly stops?: number | undefined;
  /**
   * Set when a job with a group first starts. While it is set, no other job of the group may start. The first write of this
   * job without the field frees the group.
   */
  readonly holdsGroup?: true | undefined;
}

/** A job as a member sends it. */
export interface StoredJob extends Omit<StoredKey, 'map'> {
  readonly state: JobStatus['state'];
  /** The number of jobs that wait behind this one in its group. Absent if there are none. */
  readonly blocked?: number;
}

/** The record that `recordIn` returns for a stored value that this release cannot read. Such a job is never run or overwritten. */
export const unreadable: JobRecord = {
  format: 1,
  error: 'it is stored in an unknown format: install the release that wrote it, or cancel it',
};

export function recordIn({ value }: Pick<StoredKey, 'value'>): JobRecord {
  const record = (value && recipeCodec.decode(value)) as JobRecord;
  const isReadable =
    record?.format === (record?.group === undefined ? 1 : 2) &&
    (record.group === undefined || typeof record.group === 'string') &&
    [record.at, record.notBefore].every((time = 0) => isTime(time) && Number.isInteger(time) && time >= 0) &&
    [record.plan, record.by, record.stops, record.plannedAt].every((number = 0) => Number.isSafeInteger(number)) &&
    [record.run, record.last].every((run) => run === undefined || isClaimed(run)) &&
    (record.error === undefined || typeof record.error === 'string');
  return isReadable ? record : unreadable;
}

export const dueAtOf = ({ at, notBefore }: JobRecord): number | undefined => notBefore ?? at;

/**
 * Returns true if this job may be crashing its workers: a worker died during the last attempt, and that was at least the second attempt. Clean
 * stops do not count.
 */
export const isSuspect = ({ run, last, stops = 0 }: JobRecord): boolean =>
  run === undefined && last?.durationMs === null && last.attempt - stops >= 2;

/** Returns the record with `holdsGroup` set, so that a job that has started stays first in its group. */
export const holding = (record: JobRecord): JobRecord =>
  record.group === undefined ? record : Object.assign({}, record, { holdsGroup: true } as const);

export function claimedJob(
  record: JobRecord,
  plan: number,
  { startedAt, node, token, overdueAt }: Pick<ClaimedRun, 'startedAt' | 'node' | 'token' | 'overdueAt'>,
  replaced?: HandleOptions['replaced'],
): JobRecord & { readonly run: ClaimedRun } {
  const { at = startedAt, last } = record;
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
  return Object.assign({}, holding(record), { at, plan, run, finishes: replaced === 'finish' || undefined });
}

/** A permanently failed job stores its error only once, in `error`, and has this text in `last.error` instead. */
const errorPointer = "see the job's error";

/** Returns the record after a run that has not succeeded. */
export function endedJob(record: JobRecord, run: ClaimedRun, policy: RunPolicy, end: RunEnd): JobRecord {
  const next = nextAttemptOf(run, policy, end);
  const error = next === undefined ? (end.error ?? 'its process has died, or has lost the lock of the run') : undefined;
  const stops = end.isStopped ? (record.stops ?? 0) + 1 : record.stops;
  const last = { ...run, ...end, ...(error !== undefined && end.error !== null && { error: errorPointer }) };
  return { ...record, run: undefined, last, notBefore: next?.notBefore, error, stops };
}

/**
 * Returns the number of bytes by which a job's errors and stack exceed twice `briefErrorBytes`. The allowance is doubled because
 * `error` and `last.error` can both have a text.
 */
export function longErrorBytesOf({ error = '', last }: JobRecord): number {
  if (last === undefined) return 0;
  return Math.max(0, bytesOf(`${error}${last.error ?? ''}${last.stack ?? ''}`) - 2 * briefErrorBytes);
}

export function jobStatusOf(kind: string, job: StoredJob): JobStatus {
  const { key, state, version, blocked } = job;
  const record = recordIn(job);
  const { data, group, run, last, error = null } = record;
  const at = dueAtOf(record);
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
