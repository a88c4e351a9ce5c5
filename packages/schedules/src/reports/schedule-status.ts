// Converts the record of a schedule into the status that `list`, `history` and the metrics show.

import { type EndedRun, historyOf } from '../record/schedule-history.ts';
import { type ClaimedRun, isoOf, isPaused, type ScheduleRecord } from '../record/schedule-record.ts';
import { storedTimetable } from '../record/tick-transitions.ts';
import type { RunPolicy, Schedule } from '../runs/run-arguments.ts';
import type { RunResult, RunStatus, ScheduleStatus } from '../schedules-api.ts';

/**
 * A run without `timeoutMs` counts as overdue at the next tick, but no sooner than `allowedMsMin` and no later than `allowedMsMax` after its start.
 * If earlier runs were slow, it gets more time.
 */
const allowedMsMin = 5_000;
const allowedMsMax = 3_600_000;
/** If no run is in progress, a schedule counts as overdue once its next tick is late by this many milliseconds. */
export const unclaimedMsMax = 60_000;

const allowedMsOf = (startedAt: number, nextAt: number): number =>
  Math.max(allowedMsMin, Math.min(nextAt - startedAt, allowedMsMax));

/** Returns the milliseconds after its start at which a run with `timeoutMs` counts as overdue. Returns `undefined` if there is no `timeoutMs`. */
export const overdueMsOf = ({ timeoutMs, graceMs }: RunPolicy): number | undefined =>
  Number.isFinite(timeoutMs) ? Math.ceil(timeoutMs + graceMs) + allowedMsMin : undefined;

/** Returns the time at which a run that starts now becomes overdue. */
export function overdueAtOf(record: ScheduleRecord, schedule: Schedule, startedAt: number): number {
  const { timetable } = schedule;
  const overdueMs = overdueMsOf(schedule);
  if (overdueMs !== undefined) return startedAt + overdueMs;
  const usual = historyOf(record).map(({ outcome, durationMs }) => (outcome === 'succeeded' && durationMs) || 0);
  return startedAt + Math.max(allowedMsOf(startedAt, timetable.after(startedAt)), 2 * Math.max(0, ...usual));
}

/**
 * Returns the time at which a member may conclude that no process runs this schedule, provided that the record stays unchanged and no run holds
 * its lock. The result may be infinite.
 */
export function untakenFrom(record: ScheduleRecord): number {
  const { nextAt, running, waiting, last } = record;
  if (isPaused(record)) return Number.POSITIVE_INFINITY;
  const open = [
    ...running.map(({ startedAt }) => startedAt),
    ...waiting.map((run) => run.notBefore ?? run.scheduledAt),
  ];
  // If runs are in progress or wait for a retry, measure from the earliest of them. The next tick has to wait for these runs, so its time says nothing.
  const dueAt = open.length > 0 ? Math.min(...open) : (nextAt ?? Number.POSITIVE_INFINITY);
  return Math.max(dueAt, last === null ? 0 : last.startedAt + (last.durationMs ?? 0)) + unclaimedMsMax;
}

/** Returns the time from which a schedule is overdue, unless its record changes. It may be infinite. */
export function overdueFrom(record: ScheduleRecord): number {
  const { running } = record;
  const nextAt = record.nextAt ?? Number.POSITIVE_INFINITY;
  if (running.length === 0) return isPaused(record) ? Number.POSITIVE_INFINITY : nextAt + unclaimedMsMax;
  // A run that an older release has claimed lacks `overdueAt`, so compute that time from its start and the next tick.
  return Math.min(
    ...running.map(({ startedAt, overdueAt }) => overdueAt ?? startedAt + allowedMsOf(startedAt, nextAt)),
  );
}

/** Returns the number of the latest runs that have failed. An interrupted run says nothing about the job, so it neither counts nor ends the row. */
export function failuresInARow(record: ScheduleRecord): number {
  if (record.last?.outcome === 'succeeded') return 0;
  const runs = historyOf(record).filter(({ outcome }) => outcome !== 'interrupted');
  const success = runs.findIndex(({ outcome }) => outcome === 'succeeded');
  return success === -1 ? runs.length : success;
}

export function runStatusOf(run: Omit<ClaimedRun, 'lane'>): RunStatus {
  const { scheduledAt, startedAt, node, token, attempt, isTriggered } = run;
  return { scheduledAt: isoOf(scheduledAt), startedAt: isoOf(startedAt), node, token, attempt, isTriggered };
}

export function resultOf(run: EndedRun): RunResult {
  const { outcome, durationMs, error, stack } = run;
  return { ...runStatusOf(run), outcome, durationMs, error, ...(typeof stack === 'string' && { stack }) };
}

export function statusOf(name: string, record: ScheduleRecord, now: number): ScheduleStatus {
  const { expression, timeZone, running, last, counts } = record;
  const nextAt = isPaused(record) ? null : record.nextAt;
  const isOverdue = now >= overdueFrom(record);
  const isHeldUp = nextAt !== null && running.length > 0 && isOverdue;
  return {
    name,
    expression,
    timeZone,
    nextAt: nextAt === null ? null : isoOf(nextAt),
    running: running.map(runStatusOf),
    last: last && resultOf(last),
    counts,
    isPaused: isPaused(record),
    isOverdue,
    blockedTicks: (isHeldUp && storedTimetable(record)?.count(nextAt - 1, now)) || 0,
  };
}
