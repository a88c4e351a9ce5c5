import { type Due, digitsOf } from './due-order.ts';
import { dueAtOf, isSuspect, type JobRecord, longErrorBytesOf } from './job-record.ts';

/** The time of a plan counts only up to this many milliseconds ahead of the member. Otherwise, a wrong clock could hold a group until a far date. */
export const aheadMsMax = 10_000;

/** The place of a job in its group. */
export interface GroupPosition {
  readonly group: string;
  /** A job is `'later'` if its date came after its plan. It joins the `'queue'` only then. */
  readonly part: 'holder' | 'queue' | 'later';
  /** Sorts the jobs of that part. */
  readonly order: string;
  readonly version: number;
  readonly joinsAt: number;
}

/** What a member remembers about a job. Its data stays in the map. */
export interface QueuedJob extends Due {
  readonly key: string;
  readonly plan: number;
  readonly by: number | undefined;
  /** The token of its run, whose process may be dead. */
  readonly token: number | undefined;
  /** True if a new plan aborts that run. */
  readonly isAbortable: boolean;
  readonly isSuspect: boolean;
  readonly longErrorBytes: number;
  readonly position: GroupPosition | undefined;
  /** On the member's monotonic clock. */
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
  // The handler of a member module has no clock.
  const plannedAt = Math.min(record.plannedAt ?? now, now + aheadMsMax);
  const part = holdsGroup ? 'holder' : at > plannedAt ? 'later' : 'queue';
  const order = part === 'later' ? [digitsOf(at), digitsOf(version)].join('') : digitsOf(version);
  return { group, part, order, version, joinsAt: Math.max(at, plannedAt) };
}
