import { shortened } from '../runs/error-text.ts';
import { briefEnd, briefErrorBytes } from './error-quota.ts';
import type { ClaimedRun, PastRun, RunEnd, ScheduleRecord } from './schedule-record.ts';

export type EndedRun = Omit<ClaimedRun, 'lane'> & RunEnd;

const runsMax = 20;
const bytesMax = 8 * 1024;
/** The histories of all schedules share this many bytes, because they use space that the application's maps could use. */
const totalBytes = 4 * 1024 * 1024;

/** Returns the number of bytes that the history of one schedule may take, if the cluster has `scheduleCount` schedules. */
export const historyBytesOf = (scheduleCount: number): number => Math.min(bytesMax, totalBytes / scheduleCount);

/**
 * Returns the runs that have ended, the latest first, beginning with `last`. A history that a process of release 0.3 to 0.7.3 has written already
 * contains `last`, which is then not added twice.
 */
export function historyOf({ history = [], last }: ScheduleRecord): readonly EndedRun[] {
  const runs = history.map((run) => (run[0] === last?.token ? last : unpacked(run)));
  return last === null || runs.some(({ token }) => token === last.token) ? runs : [last, ...runs].slice(0, runsMax);
}

/**
 * Shortens the error and the stack of a run's result, so that it can be stored as the record's `last`. Each may take a quarter of `historyBytes`,
 * which shrinks if there are many schedules. With very little space, only a brief error remains.
 */
export function fittedEnd(end: RunEnd, historyBytes: number): RunEnd {
  const bytes = Math.floor(historyBytes / 4);
  if (bytes <= briefErrorBytes) return briefEnd(end);
  return { ...briefEnd(end, bytes), stack: end.stack && shortened(end.stack, bytes) };
}

/**
 * Packs as many of the newest runs as fit into `bytes`. The result omits the newest run, which the record stores as `last`. Only the latest failure
 * keeps its stack, because each change of the record writes the history again.
 */
export function packedHistory(runs: readonly EndedRun[], bytes: number): readonly PastRun[] {
  const encoder = new TextEncoder();
  const stackAt = runs.findIndex(({ outcome, stack }) => outcome !== 'succeeded' && stack !== undefined);
  let left = bytes;
  return runs
    .slice(0, runsMax)
    .map((run, at) => packed(run, at === stackAt && at > 0 ? run.stack : undefined))
    .filter((run) => {
      left -= encoder.encode(JSON.stringify(run)).length + 1;
      return left >= 0;
    })
    .slice(1);
}

function packed(run: EndedRun, stack: string | undefined): PastRun {
  const { token, scheduledAt, startedAt, node, attempt, isTriggered, outcome, durationMs, error } = run;
  const brief = error && shortened(error, briefErrorBytes);
  const fields = [token, scheduledAt, startedAt, node, attempt, isTriggered, outcome, durationMs, brief] as const;
  return stack === undefined ? fields : [...fields, stack];
}

function unpacked(run: PastRun): EndedRun {
  const [token, scheduledAt, startedAt, node, attempt, isTriggered, outcome, durationMs, error, stack] = run;
  return { token, scheduledAt, startedAt, node, attempt, isTriggered, outcome, durationMs, error, stack };
}
