// The changes of a record when a run begins or ends. The functions are pure, and return the same record if nothing changes.
import { overtakenBy, sentBack } from '../runs/process-line.ts';
import { backoffMsOf, type RunPolicy, type Schedule } from '../runs/run-arguments.ts';
import { fittedEnd, historyOf, packedHistory } from './schedule-history.ts';
import type { ClaimedRun, RunEnd, ScheduleRecord, WaitingRun } from './schedule-record.ts';

/** Moves the first waiting run to `running`. Returns `undefined` if no run waits, or if a later lock holder has already claimed a run. */
export function claimed(record: ScheduleRecord, claim: Omit<ClaimedRun, keyof WaitingRun>): ScheduleRecord | undefined {
  const [run, ...waiting] = record.waiting;
  if (run === undefined || claim.token <= record.token) return undefined;
  const running = [...record.running, { ...run, ...claim }];
  return overtakenBy({ ...record, token: claim.token, waiting, running }, claim.node);
}

/** Ends the run with this token, if it is still in progress. If its function was never called (`'unstarted'`), the run waits again. */
export function ended(
  record: ScheduleRecord,
  schedule: Schedule,
  token: number,
  end: RunEnd | 'unstarted',
  historyBytes: number,
): ScheduleRecord {
  const run = record.running.find((each) => each.token === token);
  if (run === undefined) return record;
  const running = record.running.filter((each) => each !== run);
  const next = run.isFinal ? undefined : nextAttemptOf(run, schedule, end);
  const waiting = next === undefined ? record.waiting : [next, ...record.waiting];
  if (end === 'unstarted') return { ...record, running, waiting };
  const last = { ...run, ...fittedEnd(end, historyBytes) };
  return {
    ...(end.outcome === 'succeeded' ? record : sentBack(record, run.node)),
    running,
    waiting,
    last,
    counts: { ...record.counts, [end.outcome]: record.counts[end.outcome] + 1 },
    history: packedHistory([last, ...historyOf(record)], historyBytes),
  };
}

export function nextAttemptOf(
  run: ClaimedRun,
  schedule: RunPolicy & Partial<Schedule>,
  end: RunEnd | 'unstarted',
): WaitingRun | undefined {
  const { scheduledAt, attempt, isTriggered, firstStartedAt } = run;
  const same = { scheduledAt, attempt, isTriggered, firstStartedAt };
  if (end === 'unstarted') return same;
  const { retryAt } = end;
  if (end.outcome === 'succeeded' || (schedule[end.outcome] !== 'retry' && retryAt === undefined)) return undefined;
  if (attempt >= schedule.attemptsMax || end.isUnrecoverable) return undefined;
  const next = { ...same, attempt: attempt + 1 };
  if (end.outcome === 'interrupted') return next;
  // With `overlap: 'skip'`, ticks are dropped from `firstStartedAt` until the last retry ends. Set it only after a failure. An interruption may be
  // followed by an outage, and the option `missed` must decide about the ticks of an outage.
  if (schedule.overlap === 'skip') next.firstStartedAt ??= run.startedAt;
  if (retryAt !== undefined) return { ...next, notBefore: retryAt, waitMs: retryAt - run.startedAt };
  return { ...next, notBefore: run.startedAt + (end.durationMs ?? 0) + backoffMsOf(schedule, attempt) };
}

/** Returns true if `other` is a later attempt at the tick or the trigger of `run`. */
export const repeats = (other: WaitingRun, run: WaitingRun): boolean =>
  other.scheduledAt === run.scheduledAt && other.isTriggered === run.isTriggered && other.attempt > run.attempt;

/**
 * Records that a handler has succeeded, although another process has recorded its run as interrupted, and cancels the retries of its tick. It also
 * moves the run from the count of that first outcome to `succeeded`. If the history no longer has the run, `countedAs` gives the first outcome. If
 * both are missing, no count changes.
 */
export function succeededLate(
  record: ScheduleRecord,
  run: ClaimedRun,
  end: RunEnd,
  countedAs: RunEnd['outcome'] | undefined,
  historyBytes: number,
): ScheduleRecord {
  const history = historyOf(record);
  const former = history.find(({ token }) => token === run.token)?.outcome ?? countedAs;
  if (former === 'succeeded') return record;
  const { counts, last } = record;
  const corrected = history.map((each) => (each.token === run.token ? { ...each, ...end } : each));
  return {
    ...record,
    waiting: record.waiting.filter((other) => !repeats(other, run)),
    running: record.running.map((other) => (repeats(other, run) ? { ...other, isFinal: true } : other)),
    last: last?.token === run.token ? { ...last, ...end, stack: undefined } : last,
    counts:
      former !== undefined && counts[former] > 0
        ? { ...counts, [former]: counts[former] - 1, succeeded: counts.succeeded + 1 }
        : counts,
    history: packedHistory(corrected, historyBytes),
  };
}
