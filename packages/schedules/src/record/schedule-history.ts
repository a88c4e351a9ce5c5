import { shortened } from '../runs/error-text.ts';
import { briefEnd, briefErrorBytes } from './error-quota.ts';
import type { ClaimedRun, PastRun, RunEnd, ScheduleRecord } from './schedule-record.ts';

export type EndedRun = Omit<ClaimedRun, 'lane'> & RunEnd;

const runsMax = 20;
const bytesMax = 8 * 1024;
/** The histories of all schedules share this many bytes, because they use space that the application's maps could use. */
const totalBytes = 4 * 1024 * 1024;

/** Returns the size that the history of one schedule may have. */
export const historyBytesOf = (scheduleCount: number): number => Math.min(bytesMax, totalBytes / scheduleCount);

/** Returns the latest runs, the latest first. The stored history repeats `last` only if a process of 0.3 to 0.7.3 has written it. */
export function historyOf({ history = [], last }: ScheduleRecord): readonly EndedRun[] {
  const runs = history.map((run) => (run[0] === last?.token ? last : unpacked(run)));
  return last === null || runs.some(({ token }) => token === last.token) ? runs : [last, ...runs].slice(0, runsMax);
}

/** Returns a result in the size that `last` may store. With many schedules, its error and its stack shrink along with the history. */
export function fittedEnd(end: RunEnd, historyBytes: number): RunEnd {
  const bytes = Math.floor(historyBytes / 4);
  if (bytes <= briefErrorBytes) return briefEnd(end);
  return { ...briefEnd(end, bytes), stack: end.stack && shortened(end.stack, bytes) };
}

/** Packs as many of the newest runs as fit into `bytes`. The result omits the newest run, which the record stores as `last`. */
export function packedHistory(runs: readonly EndedRun[], bytes: number): readonly PastRun[] {
  const encoder = new TextEncoder();
  let left = bytes;
  return runs
    .slice(0, runsMax)
    .map(packed)
    .filter((run) => {
      left -= encoder.encode(JSON.stringify(run)).length + 1;
      return left >= 0;
    })
    .slice(1);
}

function packed(run: EndedRun): PastRun {
  const { token, scheduledAt, startedAt, node, attempt, isTriggered, outcome, durationMs, error } = run;
  const brief = error && shortened(error, briefErrorBytes);
  return [token, scheduledAt, startedAt, node, attempt, isTriggered, outcome, durationMs, brief];
}

function unpacked(run: PastRun): EndedRun {
  const [token, scheduledAt, startedAt, node, attempt, isTriggered, outcome, durationMs, error] = run;
  return { token, scheduledAt, startedAt, node, attempt, isTriggered, outcome, durationMs, error };
}
