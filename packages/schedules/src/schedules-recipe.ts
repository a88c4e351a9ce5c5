import {
  type AsyncService,
  type ClientService,
  type ClientsNeeds,
  defineRecipe,
  type JobsOptions,
  type Locks,
  type MemberContext,
  type Recipe,
  type RecipeLocks,
  type RecipeMapName,
  type RecipeMetric,
} from '@paxakos/coordination';
import { memberClocksOf, type RecipeData, reservedNames } from '@paxakos/coordination/internal';
import { checkJobs, checkWithMaps, lastLossIn, mapsIn } from '@paxakos/coordination/internal/jobs';
import { InvalidError, type Need } from '@paxakos/core/contracts';
import { internalHost } from '@paxakos/core/internal';
import { checkNames } from '@paxakos/core/plugin-kit';
import { JobIndex } from './jobs/job-index.ts';
import { jobServices } from './jobs/job-services.ts';
import { areJobsNearLimit, areSchedulesNearLimit } from './record/error-quota.ts';
import { ScheduleStore } from './record/schedule-store.ts';
import { CorrectedClock } from './reports/corrected-clock.ts';
import { HangingRuns } from './reports/hanging-runs.ts';
import { JobKindMetrics } from './reports/job-kind-metrics.ts';
import { JobProblems } from './reports/job-problems.ts';
import { JobWorkers } from './reports/job-workers.ts';
import { watchOverdueWork } from './reports/overdue-work.ts';
import { addScheduleProblems } from './reports/schedule-problems.ts';
import { statusOf } from './reports/schedule-status.ts';
import { ScheduleTotals } from './reports/schedule-totals.ts';
import type { TimeReport } from './runs/cluster-clock.ts';
import { checkName } from './runs/run-arguments.ts';
import { ScheduleCalls } from './schedule-calls.ts';
import type { Schedules, SchedulesOf } from './schedules.ts';

/** The options of `schedules`. */
export interface SchedulesOptions<Jobs = unknown> {
  /**
   * The kinds of jobs that this process plans or handles. Each key is a kind, and each value is `true` or a schema for its `data`.
   * @defaultValue any kind, with any data
   */
  readonly jobs?: (Jobs & JobsOptions) | undefined;
  /**
   * Returns this member's time, in milliseconds since 1970. A test can replace it. It also applies to `clusterTime` of recipes.
   * @defaultValue `wallNow` of the node's clock, or else `Date.now`
   */
  readonly wallClock?: () => number;
}

/** Schedules use locks and maps, so both must be added first. */
export type SchedulesNeeds = ClientsNeeds & { readonly locks: Need<Locks, false>; readonly maps: Need<object, false> };

/** The in-memory index of jobs for each member in this process. The gauges below read it. */
const indexes = new WeakMap<RecipeData, JobIndex>();
const clocks = new WeakMap<RecipeData, CorrectedClock>();
const kindMetrics = new WeakMap<RecipeData, JobKindMetrics>();

const jobGauge = (
  field: 'waiting' | 'running' | 'failed' | 'isOverdue',
  help: string,
): RecipeMetric<MemberContext> => ({
  type: 'gauge',
  help,
  read: async ({ data }) => (await indexes.get(data)?.allKinds())?.reduce((sum, kind) => sum + Number(kind[field]), 0),
});

const jobGauges = {
  jobs_waiting: jobGauge('waiting', 'The planned jobs of the cluster that wait for their date or for a process'),
  jobs_running: jobGauge('running', 'The planned jobs of the cluster that a process runs'),
  jobs_failed: jobGauge('failed', 'The planned jobs of the cluster that have failed permanently'),
  job_kinds_overdue: jobGauge('isOverdue', 'The kinds with overdue jobs that no process handles'),
};

/**
 * Creates a decoration for cron jobs and background jobs. Add `locks` and `maps` first. `maps({})` is enough.
 *
 * @returns The decoration. Its API is `node.schedules`.
 * @throws `InvalidError` (`PAXAKOS_INVALID`) if an option is unknown or invalid.
 * @example
 * ```ts
 * const node = await createNode({ ...options, state: coordinated() }).with(locks()).with(maps({})).with(schedules()).start();
 * await node.schedules.run('report', '0 3 * * *', ({ scheduledAt }) => writeReport(scheduledAt));
 * ```
 */
export function schedules<Jobs = unknown>(
  options?: SchedulesOptions<Jobs>,
): Recipe<'schedules', SchedulesOf<NoInfer<Jobs>>, SchedulesNeeds>;
export function schedules(options: SchedulesOptions = {}): Recipe<'schedules', Schedules, SchedulesNeeds> {
  checkNames('schedules', options, ['jobs', 'wallClock']);
  const { jobs, wallClock } = options;
  if (jobs !== undefined) checkJobs(jobs);
  if (wallClock !== undefined && typeof wallClock !== 'function')
    throw new InvalidError('schedules.wallClock', wallClock, 'pass a function such as Date.now');
  const ownTimeOf = ({ clock }: MemberContext): number => wallClock?.() ?? clock.wallNow?.() ?? Date.now();
  const nowOf = (context: MemberContext): number => clocks.get(context.data)?.now() ?? ownTimeOf(context);
  return defineRecipe<'schedules', Schedules, RecipeLocks, RecipeMapName>({
    name: 'schedules',
    ...reservedNames.schedules,
    create: (context) =>
      new ScheduleCalls(
        context,
        'host' in context ? ScheduleTotals.of(context as MemberContext) : undefined,
        kindMetrics.get(context.data),
      ).withJobs(jobs),
    services: (context) => servicesOf(context, () => ownTimeOf(context)),
    metrics: {
      ...jobGauges,
      schedule_runs_total: {
        type: 'counter',
        help: 'The scheduled runs of this member, its replicas and its clients, by outcome',
        label: { name: 'outcome', values: ['succeeded', 'failed', 'interrupted'] },
      },
      schedule_run_duration_seconds: {
        type: 'histogram',
        help: 'The duration of the scheduled runs of this member, its replicas and its clients',
      },
      schedule_missed_ticks: {
        type: 'gauge',
        help: 'The ticks that got no run, in all schedules of the cluster',
        read: async (context) => (await ScheduleTotals.of(context).read())?.missed,
      },
      schedule_failed_runs: {
        type: 'gauge',
        help: 'The runs that have failed, in all schedules of the cluster',
        read: async (context) => (await ScheduleTotals.of(context).read())?.failed,
      },
      schedules_overdue: {
        type: 'gauge',
        help: 'The schedules of the cluster whose run does not end, or whose tick no process takes',
        read: async (context) => (await ScheduleTotals.of(context).read())?.overdueAt(nowOf(context)).size,
      },
      schedules_paused: {
        type: 'gauge',
        help: 'The schedules of the cluster that are paused',
        read: async (context) => (await ScheduleTotals.of(context).read())?.paused,
      },
    },
    async list(context, range) {
      return (await ScheduleStore.of(context.data).page(range, 'stale')).map(([name, record]) => {
        const { expression, nextAt, counts, last } = statusOf(name, record, nowOf(context));
        return { name, summary: { expression, nextAt, ...counts }, value: last };
      });
    },
  });
}

function servicesOf(context: MemberContext, wallClock: () => number): Record<string, AsyncService | ClientService> {
  const { data } = context;
  const host = internalHost(context.host);
  const clock = new CorrectedClock(context.clock, Object.assign(memberClocksOf(host), { wallClock }));
  const store = ScheduleStore.of(data);
  const totals = ScheduleTotals.of(context);
  const hanging = new HangingRuns(context);
  const index = new JobIndex(context, clock, new JobProblems(context));
  const metrics = new JobKindMetrics(context.clock, index);
  indexes.set(data, index);
  clocks.set(data, clock);
  kindMetrics.set(data, metrics);
  const checkOverdueWork = watchOverdueWork(context, index, clock);
  addScheduleProblems(context, clock);
  checkWithMaps(host, (maps) => {
    checkOverdueWork(maps);
    if (hanging.isScanDue(maps)) void index.read((view) => hanging.scan(view), undefined);
  });
  const time = async (): Promise<TimeReport> => {
    const reading = await clock.read();
    index.adjustToClock();
    const factsIn = (state: unknown) => ({ ...quotasIn(state), loss: lastLossIn(state, reading.cluster) });
    const facts = await host.node.read(factsIn, { consistency: 'stale' }).catch(() => ({ isFull: false }));
    return { ...reading, scheduleCount: totals.count, ...facts };
  };
  const nameIn = (request: unknown): string => {
    checkName('trigger', request);
    return request;
  };
  return {
    ...jobServices(index, JobWorkers.of(context), (kind) => metrics.note(kind)),
    // Every client may ask for the time.
    time: { answer: time, authorize: async () => null },
    has: {
      answer: (request, signal) => store.has(nameIn(request), signal),
      authorize: (request, caller) =>
        caller.demand([{ operation: 'trigger', name: nameIn(request) }]).then(() => request),
    },
  };
}

/** Schedules with a date share the quota of jobs, but jobs must not crowd them out. So this many schedules are allowed even if that quota is full. */
const assuredSchedules = 65_536;

function quotasIn(state: unknown): Pick<TimeReport, 'isFull' | 'nearLimit'> {
  const maps = mapsIn(state);
  return {
    isFull: maps.room.isFullOfJobs && maps.sizeOf(reservedNames.schedules.map.name) >= assuredSchedules,
    nearLimit: { jobs: areJobsNearLimit(maps), schedules: areSchedulesNearLimit(maps) },
  };
}
