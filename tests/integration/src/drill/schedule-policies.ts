import type { ScheduleOptions, ScheduleStatus } from 'paxakos';

const tickMs = 1_000;

/** The options of the schedules that each process of the drill runs, by name. */
export const policies: Readonly<Record<string, ScheduleOptions>> = {
  defaults: {},
  /** The drill pauses this one in each round. */
  paused: { missed: 'all', missedMax: 1_000 },
  /** Its job throws or hangs in the first attempt at some ticks. */
  retried: {
    missed: 'all',
    missedMax: 1_000,
    interrupted: 'retry',
    failed: 'retry',
    attemptsMax: 1_000,
    backoffMs: 50,
    timeoutMs: 500,
    graceMs: 100,
  },
  'at most once': { missed: 'all', missedMax: 1_000 },
  'at least once': { missed: 'all', missedMax: 1_000, interrupted: 'retry', attemptsMax: 1_000 },
};

/** Returns what the job does. */
export function fateOf(name: string, tick: number, attempt: number): 'throws' | 'hangs' | 'works' {
  if (policies[name]?.failed !== 'retry' || attempt > 1) return 'works';
  return (['throws', 'works', 'works', 'hangs'] as const)[(tick / tickMs) % 8] ?? 'works';
}

/** The times at which `pause` and `resume` were called and have resolved. */
export interface Pause {
  readonly calledAt: number;
  readonly from: number;
  readonly to: number;
  readonly endedAt: number;
}

/** The start or the end of a job. Times are milliseconds since 1970. */
export interface JobEvent {
  readonly type: 'start' | 'end';
  readonly name: string;
  readonly id: string;
  readonly tick: number;
  readonly attempt: number;
  readonly at: number;
}

/** Compares what the jobs of a schedule did up to the tick `last` with what its options allow. */
export function judged(
  { name, counts }: ScheduleStatus,
  events: readonly JobEvent[],
  last: number,
  pauses: readonly Pause[] = [],
): { readonly summary: string; readonly problems: readonly string[] } {
  const { missed, interrupted, failed } = policies[name] as ScheduleOptions;
  const isRetried = interrupted === 'retry';
  const own = events.filter((event) => event.name === name && event.tick <= last);
  const starts = own.filter(({ type }) => type === 'start');
  const countOf = (type: JobEvent['type']): number =>
    new Set(own.flatMap((event) => (event.type === type ? event.tick : []))).size;
  const ticks = (last - starts.reduce((first, { tick }) => Math.min(first, tick), last)) / tickMs + 1;
  const [repeated, unended] = [starts.length - countOf('start'), ticks - countOf('end')];
  const tickCount = (from: number, to: number): number => Math.floor(to / tickMs) - Math.floor(from / tickMs);
  const skipped = pauses.reduce((sum, { calledAt, endedAt }) => sum + tickCount(calledAt, endedAt), 0);
  const isInPause = ({ tick }: JobEvent): boolean => pauses.some(({ from, to }) => tick > from && tick < to);
  // A run that was given up counts as a success if its job ends after all.
  const isRepeated = (end: JobEvent): boolean =>
    starts.some(({ tick, attempt }) => tick === end.tick && attempt > end.attempt);
  const late = own.filter((event) => event.type === 'end' && isRepeated(event)).length;
  const givenUp = counts.interrupted + (failed === 'retry' ? counts.failed : 0) + late;
  const rules: readonly (readonly [isKept: boolean, problem: string])[] = [
    [repeated <= (isRetried ? givenUp : 0), `${repeated} ticks ran twice`],
    [new Set(starts.map(({ tick, attempt }) => `${tick} ${attempt}`)).size === starts.length, 'an attempt ran twice'],
    [unended <= (isRetried ? 0 : counts.missed + counts.interrupted + skipped), `${unended} ticks are missing`],
    [missed !== 'all' || pauses.length > 0 || counts.missed === 0, `${counts.missed} ticks were dropped`],
    [!starts.some(isInPause), 'a tick of a pause ran'],
    [starts.every(({ tick, at }) => at >= tick), 'a tick ran early'],
  ];
  const reported = `list() counts ${counts.missed} missed, ${counts.failed} failed and ${counts.interrupted} interrupted`;
  return {
    summary: `${name}: ${ticks} ticks, ${repeated} repeated, ${unended} without a finished run; ${reported}${pauses.length > 0 ? `; ${skipped} ticks in ${pauses.length} pauses` : ''}`,
    problems: rules.flatMap(([isKept, problem]) => (isKept ? [] : `${name}: ${problem}`)),
  };
}
