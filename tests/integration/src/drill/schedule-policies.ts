import type { ScheduleOptions, ScheduleStatus } from 'paxakos';

const tickMs = 1_000;

/** The options of the schedules that each process of the drill runs, by name. */
export const policies: Readonly<Record<string, ScheduleOptions>> = {
  defaults: {},
  'at most once': { missed: 'all', missedMax: 1_000 },
  'at least once': { missed: 'all', missedMax: 1_000, interrupted: 'retry', attemptsMax: 1_000 },
};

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
): { readonly summary: string; readonly problems: readonly string[] } {
  const { missed, interrupted } = policies[name] as ScheduleOptions;
  const isRetried = interrupted === 'retry';
  const own = events.filter((event) => event.name === name && event.tick <= last);
  const starts = own.filter(({ type }) => type === 'start');
  const countOf = (type: JobEvent['type']): number =>
    new Set(own.flatMap((event) => (event.type === type ? event.tick : []))).size;
  const ticks = (last - starts.reduce((first, { tick }) => Math.min(first, tick), last)) / tickMs + 1;
  const [repeated, unended] = [starts.length - countOf('start'), ticks - countOf('end')];
  const rules: readonly (readonly [isKept: boolean, problem: string])[] = [
    [repeated <= (isRetried ? counts.interrupted : 0), `${repeated} ticks ran twice`],
    [new Set(starts.map(({ tick, attempt }) => `${tick} ${attempt}`)).size === starts.length, 'an attempt ran twice'],
    [unended <= (isRetried ? 0 : counts.missed + counts.interrupted), `${unended} ticks are missing`],
    [missed !== 'all' || counts.missed === 0, `${counts.missed} ticks were dropped`],
    [starts.every(({ tick, at }) => at >= tick), 'a tick ran early'],
  ];
  const reported = `list() counts ${counts.missed} missed and ${counts.interrupted} interrupted`;
  return {
    summary: `${name}: ${ticks} ticks, ${repeated} repeated, ${unended} without a finished run; ${reported}`,
    problems: rules.flatMap(([isKept, problem]) => (isKept ? [] : `${name}: ${problem}`)),
  };
}
