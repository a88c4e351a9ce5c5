import type { ClusterTime } from '@paxakos/coordination';
import type { ClusterId, NodeId } from '@paxakos/core/contracts';
import type { RunResult, ScheduleStatus } from '../schedules-api.ts';

/** A run that has not started yet. Times are milliseconds since 1970. */
export interface WaitingRun {
  readonly scheduledAt: number;
  readonly attempt: number;
  readonly isTriggered: boolean;
  /** The end of the backoff after a failure. */
  readonly notBefore?: number;
  /**
   * The time from the start of the failed attempt until `notBefore`, in milliseconds. It is set only if a `RetryAfterError` or `jitter` has chosen
   * the time of the retry.
   */
  readonly waitMs?: number;
  /** For `overlap: 'skip'`: the start time of the first failed attempt. Ticks from then until the end of the last retry are dropped. */
  readonly firstStartedAt?: number | undefined;
}

/**
 * A run that a process has claimed. Concurrent runs of a schedule have different `lane` numbers, and each lane has a lock. The process holds the
 * lock of this run's lane, and `token` is the fencing token of that lock.
 */
export interface ClaimedRun extends WaitingRun {
  readonly startedAt: number;
  readonly node: NodeId;
  readonly token: number;
  readonly lane: number;
  readonly overdueAt?: number;
  /** True if an earlier attempt has succeeded meanwhile, so that this attempt is not retried. */
  readonly isFinal?: boolean;
}

export interface RunEnd extends Pick<RunResult, 'outcome' | 'durationMs' | 'error'> {
  readonly stack?: string | undefined;
  readonly isUnrecoverable?: true;
  /** The time of the next attempt, if a `RetryAfterError` or `jitter` has set it. The run is then retried whatever `failed` says. */
  readonly retryAt?: number;
  /** True if the run was interrupted because its process stopped, or because the `signal` of `run` or `handle` was aborted. */
  readonly isStopped?: true;
}

/** The result of a run whose process has lost its lock without reporting a result, usually because it died. */
export const unreported: RunEnd = { outcome: 'interrupted', durationMs: null, error: null };

/** An ended run in the history. It is a tuple to save space, because each change of a record writes the whole history to the log again. */
export type PastRun = readonly [
  token: number,
  scheduledAt: number,
  startedAt: number,
  node: NodeId,
  attempt: number,
  isTriggered: boolean,
  outcome: RunEnd['outcome'],
  durationMs: number | null,
  error: string | null,
  stack?: string,
];

/** A range of time whose ticks are used up: none of them ever starts again. */
export type Span = readonly [first: number, last: number];

/**
 * The value that the cluster stores for a schedule. A process refuses another `format`, but keeps the fields that it does not know. So an
 * optional field that older processes may ignore needs no new `format`, and each other change does.
 */
export interface ScheduleRecord extends Pick<ScheduleStatus, 'expression' | 'timeZone' | 'counts'> {
  readonly format: 1;
  /** The id of the cluster in which the record was written. After a restore from a backup, it differs from the id of the present cluster. */
  readonly cluster: ClusterId;
  /** The last loss of writes that the record allows for (see `RecordTime`). */
  readonly loss?: string;
  /** Each tick up to this time was started or missed. The cursor moves back if the cluster time does. */
  readonly cursor: number;
  /**
   * The cursor after the last tick, and the local time that the writing process saw in it. Runtimes can have different rules for a zone, so another
   * process may reach that local time later, and must not run its ticks again.
   */
  readonly localCursor?: readonly [cursor: number, local: number, timeZone: string] | undefined;
  /** Sorted ranges of time that cover every tick that was ever started, so that no tick repeats if the clocks step back. */
  readonly spans: readonly Span[];
  readonly nextAt: number | null;
  /** The fencing token of the latest claim of a run. A claim is accepted only with a greater token. */
  readonly token: number;
  readonly waiting: readonly WaitingRun[];
  readonly running: readonly ClaimedRun[];
  readonly last: (ClaimedRun & RunEnd) | null;
  /** The runs that ended before `last`, the latest first. If an older release has written the list, it contains `last` too. */
  readonly history?: readonly PastRun[] | undefined;
  /** The processes, in the order in which they try to claim a run. Some may be dead. */
  readonly line?: readonly NodeId[];
  /** A liveness probe that `remove` sets. Any process that still runs the schedule clears it, and the removal then fails. */
  readonly rollCall?: number | undefined;
  /**
   * The expression and the time zone that the record had before its present ones, and the time of that change. During a rolling
   * deploy, some processes may still use them.
   */
  readonly rival?: Pick<ScheduleStatus, 'expression' | 'timeZone'> & { readonly at: number };
}

/** The time at which a record is read. */
export interface RecordTime extends ClusterTime {
  /** Names the last time that the cluster may have lost writes, by a forced vote or a start on a copy. Absent if the member knows of none. */
  readonly loss?: string | undefined;
}

/** A pause is stored as a span that covers all ticks, so that no tick is due. */
export const pauseSpan: Span = [0, 221_845_392_000_000];
export const isPauseSpan = ([, last]: Span): boolean => last === pauseSpan[1];
export const isPaused = ({ spans }: ScheduleRecord): boolean => spans.some(isPauseSpan);

/**
 * Returns the date of a schedule that runs once, or `undefined` for a repeating schedule. A date is stored as an ISO string in `expression`, and is
 * recognised by its colon, which no cron expression has.
 */
export const dateOf = ({ expression }: Pick<ScheduleRecord, 'expression'>): number | undefined =>
  typeof expression === 'string' && expression.includes(':') ? Date.parse(expression) : undefined;

/** Returns true if the date of a schedule was started or missed, and no run is waiting or in progress. */
export const hasEnded = (record: ScheduleRecord): boolean =>
  record.cursor >= (dateOf(record) ?? Number.POSITIVE_INFINITY) && record.waiting.length + record.running.length === 0;

/**
 * The record of a schedule that runs once is kept for this many milliseconds after it has ended, so that a
 * restarted process does not repeat the run.
 */
export const endedKeptMs: number = 8 * 86_400_000;

export const isTime = (value: unknown): boolean => typeof value === 'number' && Math.abs(value) <= 8.64e15;
const isListOf = <Item>(list: readonly Item[], fits: (item: Item) => boolean): boolean =>
  Array.isArray(list) && list.every(fits);
const isWaiting = (run: WaitingRun | undefined): boolean =>
  Number.isInteger(run?.attempt) && [run?.scheduledAt, run?.notBefore ?? 0, run?.firstStartedAt ?? 0].every(isTime);
export const isClaimed = (run: ClaimedRun): boolean =>
  isWaiting(run) &&
  [run.startedAt, run.overdueAt ?? 0].every(isTime) &&
  [run.token, run.lane].every(Number.isSafeInteger) &&
  run.lane >= 0;

/** Returns true if a stored value is a record that this release can read. */
export function isRecord(value: unknown): value is ScheduleRecord {
  const record = value as ScheduleRecord;
  return (
    record?.format === 1 &&
    isTime(record.cursor) &&
    isListOf(record.spans, (span) => isListOf(span, isTime) && span.length === 2) &&
    (record.localCursor === undefined || [0, 1].every((at) => isTime(record.localCursor?.[at]))) &&
    (record.nextAt === null || isTime(record.nextAt)) &&
    Number.isSafeInteger(record.token) &&
    isListOf(record.waiting, isWaiting) &&
    isListOf(record.running, isClaimed) &&
    (record.last === null || isClaimed(record.last)) &&
    isListOf(record.history ?? [], (run) => Array.isArray(run) && isTime(run[1]) && isTime(run[2])) &&
    isListOf(record.line ?? [], (id) => typeof id === 'string') &&
    (['succeeded', 'failed', 'interrupted', 'missed'] as const).every((name) => Number.isFinite(record.counts?.[name]))
  );
}

export const isoOf = (time: number): string => new Date(time).toISOString();
