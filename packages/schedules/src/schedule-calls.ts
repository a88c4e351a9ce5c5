import type { ClusterTime, JobsOptions, ProbeReading, RecipeContext, SignalOptions } from '@paxakos/coordination';
import { checkedSignal, endOfCall, outsideTransactions, Probe } from '@paxakos/coordination/internal';
import {
  dataBytesMax,
  JobSchemas,
  jobsBeside,
  type PointInTime,
  RecordSender,
  refusalOfDate,
} from '@paxakos/coordination/internal/jobs';
import { InvalidError, isPaxakosError, StoppedError } from '@paxakos/core/contracts';
import { abortable, OpenCalls } from '@paxakos/core/internal';
import { endWithin, pause } from '@paxakos/core/plugin-kit';
import { HandlerTimeSlicer } from './jobs/handler-time-slicer.ts';
import type { JobParts } from './jobs/job-attempt.ts';
import { jobCalls } from './jobs/job-calls.ts';
import type { JobCalls } from './jobs-api.ts';
import { historyOf } from './record/schedule-history.ts';
import { type ClaimedRun, dateOf, type ScheduleRecord } from './record/schedule-record.ts';
import { lockOf, ScheduleStore } from './record/schedule-store.ts';
import { paused, resumed } from './record/tick-transitions.ts';
import { AbandonedRuns } from './reports/abandoned-runs.ts';
import { type JobKindMetrics, labelOfRun } from './reports/job-kind-metrics.ts';
import { JobWorkers } from './reports/job-workers.ts';
import { ScheduleReports } from './reports/schedule-reports.ts';
import { resultOf, statusOf } from './reports/schedule-status.ts';
import type { ScheduleTotals } from './reports/schedule-totals.ts';
import { ClaimLoop, type LoopParts } from './runs/claim-loop.ts';
import { ClusterClock } from './runs/cluster-clock.ts';
import { checkedSchedule, checkName } from './runs/run-arguments.ts';
import { Semaphore } from './runs/waiting.ts';
import type { Schedules } from './schedules.ts';
import type {
  OverviewOptions,
  OverviewSource,
  RunResult,
  ScheduledJob,
  ScheduleOptions,
  ScheduleOverview,
  ScheduleStatus,
} from './schedules-api.ts';
import { ambiguityOf } from './timetable/dialects.ts';

/**
 * The number of schedules that one process can run. It is limited because a client without the right to list schedules needs an open watch for each.
 */
const loopsMax = 12_000;
/** A call such as `list` or `trigger` waits up to this many milliseconds until the schedules that this process has just passed to `run` are stored. */
const registrationMsMax = 10_000;
/** The number of concurrent writes that a process allows for each of three purposes: updating records, claiming runs, and recording their ends. */
const permitsMax = 256;
/**
 * `remove` sets `rollCall` in the record, and any process that still runs the schedule clears that field. `remove`
 * waits this many milliseconds for that.
 */
const rollCallMs = 2_000;

const overviewLength = 100;

const unknown = (call: string, name: string): InvalidError =>
  new InvalidError(`${call}: the name`, name, 'no such schedule exists; list() shows the names');
const stillRun = (name: string): InvalidError =>
  new InvalidError(
    'remove: the name',
    name,
    'a process still runs this schedule, and would create it again. Call pause() to stop its ticks, or end its run() in all processes first',
  );

const callsOutsideTransactions = [
  'run',
  'history',
  'trigger',
  'pause',
  'resume',
  'remove',
  'plan',
  'cancel',
  'retry',
  'runNow',
  'job',
  'pauseKind',
  'resumeKind',
] as const;
/** `run` and `handle` last until they are stopped, and have limits of their own. */
const limitedCalls = [
  ...callsOutsideTransactions.filter((call) => call !== 'run'),
  'list',
  'jobs',
  'jobKinds',
] as const;

/** The schedules of a member or a client. */
export class ScheduleCalls implements Omit<Schedules, keyof JobCalls>, OverviewSource {
  readonly #parts: RecipeContext & LoopParts;
  readonly #loops = new Map<string, ClaimLoop>();
  readonly #totals: ScheduleTotals | undefined;
  readonly #kindMetrics: JobKindMetrics | undefined;

  /** Only a member has `totals` and `kindMetrics`. */
  constructor(context: RecipeContext, totals: ScheduleTotals | undefined, kindMetrics: JobKindMetrics | undefined) {
    this.#totals = totals;
    this.#kindMetrics = kindMetrics;
    const probe = new Probe(() => this.#reading());
    probe.attachTo(this);
    if (kindMetrics !== undefined) probe.countJobRuns = (label, count) => kindMetrics.countRuns(label, count);
    const abandoned = new AbandonedRuns(context);
    const clusterClock = new ClusterClock(context.clock, () => this.#ask('time', null, undefined));
    const reports = new ScheduleReports(context.reportTrouble);
    const store = ScheduleStore.of(context.data);
    const semaphores = {
      updates: new Semaphore(permitsMax),
      claims: new Semaphore(permitsMax),
      ends: new Semaphore(permitsMax),
    };
    const scheduleCount = (): number => Math.max(1, this.#loops.size, clusterClock.scheduleCount);
    const isNearLimit = (record: ScheduleRecord): boolean => {
      const { jobs = false, schedules = false } = clusterClock.nearLimit ?? {};
      // A schedule that runs once counts towards the quota of jobs after it has ended, so that quota matters for it too.
      return schedules || (jobs && dateOf(record) !== undefined);
    };
    this.#parts = {
      ...context,
      store,
      clusterClock,
      reports,
      abandoned,
      probe,
      semaphores,
      scheduleCount,
      isNearLimit,
    };
  }

  /** Adds the calls for jobs, which share the time, the reports and the probe with the schedules. */
  withJobs(declared: JobsOptions | undefined): this & JobCalls {
    const parts = this.#parts;
    const warn = (reason: string): void => parts.reportTrouble({ type: 'warning', reason });
    const schemas = declared && new JobSchemas(declared, parts.clock, warn);
    const { map: jobs, writer } = jobsBeside(parts.data, {
      validData: (kind, data) => (schemas === undefined ? data : schemas.validateAtOnce(kind, data)),
      trace: () => parts.probe.traceparent?.(),
    });
    const slicer = new HandlerTimeSlicer(parts.clock, parts.stopping);
    const countRun: JobParts['countRun'] = (kind, outcome) => {
      const label = labelOfRun(kind, outcome);
      if (this.#kindMetrics !== undefined) this.#kindMetrics.countRuns(label, 1);
      else RecordSender.of(parts.link).add('counter', 'job_kind_runs_total', 1, label);
    };
    const calls = Object.assign(
      this,
      jobCalls({ ...parts, jobs, writer, slicer, countRun, suspects: new Semaphore(1) }, schemas),
    );
    new OpenCalls({ plan: { callBytesMax: dataBytesMax } }).limit('schedules', calls, limitedCalls);
    return outsideTransactions('schedules', calls, callsOutsideTransactions);
  }

  async #ask<Value>(service: string, request: unknown, signal: AbortSignal | undefined): Promise<Value> {
    return (await this.#parts.link.query<Value>(`schedules/${service}`, request, { mode: 'stale', signal })).value;
  }

  async #reading(): Promise<ProbeReading> {
    const limits = { schedules: { used: this.#loops.size, max: loopsMax } };
    const missedTicks = (await this.#totals?.read())?.missed;
    const jobKinds = await this.#kindMetrics?.read();
    return { limits, ...(missedTicks !== undefined && { missedTicks }), ...(jobKinds && { jobKinds }) };
  }

  async run(
    name: string,
    expression: string | number | PointInTime,
    job: ScheduledJob,
    options: ScheduleOptions = {},
  ): Promise<void> {
    const schedule = checkedSchedule(name, expression, job, options);
    if (this.#parts.stopping.aborted || schedule.signal?.aborted) return;
    const former = this.#loops.get(name);
    if (former?.isEnding === false)
      throw new InvalidError('run: the name', name, 'this process already runs that schedule; abort its signal first');
    if (former === undefined && this.#loops.size >= loopsMax)
      throw new InvalidError('run: the name', name, 'a process can run up to 12,000 schedules; abort some of them');
    const date = dateOf(schedule.timetable);
    const refusal = refusalOfDate('run: the date', date, this.#parts.clock.wallNow?.() ?? Date.now());
    if (refusal !== undefined) throw refusal;
    const ambiguity =
      date === undefined && schedule.refusal === undefined ? ambiguityOf(schedule.timetable) : undefined;
    if (ambiguity !== undefined) this.#parts.reports.ambiguous(schedule, ambiguity);
    const loop = new ClaimLoop(this.#parts, schedule);
    this.#loops.set(name, loop);
    try {
      await loop.run();
    } finally {
      if (this.#loops.get(name) === loop) this.#loops.delete(name);
    }
  }

  async list(options: SignalOptions = {}): Promise<readonly ScheduleStatus[]> {
    const signal = checkedSignal('list', options);
    await this.#registered([...this.#loops.values()], signal);
    const all = (await this.#parts.store.all(signal)).toSorted(([one], [other]) => (one < other ? -1 : 1));
    if (all.length === 0) return [];
    const { reached: now } = await abortable(this.#parts.clusterClock.read(), signal);
    const statuses: ScheduleStatus[] = [];
    // Read in batches, because a client has a limit on open calls.
    for (let at = 0; at < all.length; at += 256) {
      const portion = all.slice(at, at + 256).map(([name, record]) => this.#statusOf(name, record, now, options));
      statuses.push(...(await Promise.all(portion)));
    }
    return statuses;
  }

  get handledKinds(): readonly string[] {
    return JobWorkers.of(this.#parts).kinds;
  }

  async overview({ prefix = '', offset = 0, ...options }: OverviewOptions = {}): Promise<ScheduleOverview> {
    const { clusterClock, stopping, store } = this.#parts;
    const signal = checkedSignal('overview', options) ?? stopping;
    const end = offset + overviewLength;
    const first = await store.page({ prefix, after: '', limit: end + 1, signal }, 'linearizable');
    if (first.length === 0) return { schedules: [], histories: [], runLocks: {}, hasMore: false };
    const { reached: now } = await abortable(clusterClock.read(), signal);
    const records = new Map(first);
    const hasMore = first.length > end;
    const overdue: string[] = [];
    for (const { name } of (hasMore && (await this.#totals?.read())?.overdueAt(now)) || [])
      if (name.startsWith(prefix)) overdue.push(name);
    const firstOverdue = overdue.sort().slice(0, end);
    for (const [name, record] of await Promise.all(
      firstOverdue.map(async (name) => [name, await store.get(name, signal)] as const),
    ))
      if (record !== undefined) records.set(name, record);
    const all = await Promise.all(Array.from(records, ([name, record]) => this.#statusOf(name, record, now, options)));
    const schedules = all
      .sort((one, other) => Number(other.isOverdue) - Number(one.isOverdue) || (one.name < other.name ? -1 : 1))
      .slice(offset, end);
    const recordOf = (name: string): ScheduleRecord => records.get(name) as ScheduleRecord;
    const histories = schedules.map(({ name }) => historyOf(recordOf(name)).map(resultOf));
    const locks = schedules.flatMap(({ name }) =>
      recordOf(name).running.map(({ lane, token }) => [token, lockOf(name, lane)] as const),
    );
    return { schedules, histories, runLocks: Object.fromEntries(locks), hasMore };
  }

  /**
   * Resolves to the status of a schedule, without the runs whose locks are no longer held. The record can list such a run: if its process has died
   * and no other process runs the schedule, nobody records the end.
   */
  async #statusOf(name: string, record: ScheduleRecord, now: number, options: SignalOptions): Promise<ScheduleStatus> {
    const holders = await Promise.all(
      record.running.map(({ lane }) => this.#parts.locks.holdersOf(lockOf(name, lane), options)),
    );
    const running = record.running.filter(({ token }, at) => holders[at]?.[0]?.token === token);
    return statusOf(name, { ...record, running }, now);
  }

  async history(name: string, options: SignalOptions = {}): Promise<readonly RunResult[]> {
    const record = await this.#parts.store.get(name, await this.#begin('history', name, options));
    if (record === undefined) throw unknown('history', name);
    return historyOf(record).map(resultOf);
  }

  async trigger(name: string, options: SignalOptions = {}): Promise<void> {
    const signal = await this.#begin('trigger', name, options);
    const exists = await this.#ask<boolean | 'ended'>('has', name, signal);
    if (exists === false) throw unknown('trigger', name);
    if (exists === 'ended')
      throw new InvalidError(
        'trigger: the name',
        name,
        'its date is over, so no process runs it; call run() with a new date',
      );
    await this.#parts.store.trigger(name, signal);
  }

  pause(name: string, options: SignalOptions = {}): Promise<void> {
    return this.#control('pause', name, options, paused);
  }

  resume(name: string, options: SignalOptions = {}): Promise<void> {
    return this.#control('resume', name, options, resumed);
  }

  async #control(
    call: string,
    name: string,
    options: SignalOptions,
    change: (record: ScheduleRecord, time: ClusterTime) => ScheduleRecord,
  ): Promise<void> {
    const { clusterClock, store } = this.#parts;
    const signal = await this.#begin(call, name, options);
    const time = await abortable(clusterClock.read(), signal);
    const { before } = await store.change(name, ({ record }) => ({ record: record && change(record, time) }), signal);
    if (before === undefined) throw unknown(call, name);
  }

  async remove(name: string, options: SignalOptions = {}): Promise<boolean> {
    checkName('remove', name);
    const signal = checkedSignal('remove', options);
    const { id, locks, random, store } = this.#parts;
    const own = this.#loops.get(name);
    if (own?.isEnding === false && !own.hasDate) throw stillRun(name);
    if (own?.isEnding === false) await this.#registered([own], signal);
    const othersOf = ({ running }: ScheduleRecord): ClaimedRun[] => running.filter(({ node }) => node !== id);
    const call = (record: ScheduleRecord): ScheduleRecord | undefined =>
      // Delete at once if the record names no other process. Do so too for a schedule with a date: no process recreates its record, so the removal
      // cancels it everywhere. Otherwise, set `rollCall`, which any process that still runs the schedule clears.
      dateOf(record) !== undefined || (record.line?.every((each) => each === id) && othersOf(record).length === 0)
        ? undefined
        : { ...record, rollCall: record.rollCall ?? random() };
    const called = await store.remove(name, call, signal);
    if (own?.hasDate) own.cancel();
    if (typeof called === 'boolean') return called;
    const isAnswered = (record: ScheduleRecord | undefined): boolean => record?.rollCall !== called.rollCall;
    await this.#waitFor(name, isAnswered, signal);
    try {
      // A blocked process cannot clear `rollCall`, but still holds its run's lock. Try to take that lock, because `holdersOf` would need the right
      // to list schedules.
      for (const { lane } of othersOf(called))
        await (await locks.take(lockOf(name, lane), { ...options, waitMs: 0 })).release();
    } catch (error) {
      const isHeld = isPaxakosError(error, 'PAXAKOS_LEASE_TIMEOUT') && 'reason' in error && error.reason === 'held';
      throw isHeld ? stillRun(name) : error;
    }
    const result = await store.remove(name, (record) => (isAnswered(record) ? record : undefined), signal);
    if (typeof result === 'boolean') return result;
    throw stillRun(name);
  }

  /** Polls the record of a schedule. Resolves once `fits` returns true for it, or after `rollCallMs` milliseconds. */
  async #waitFor(
    name: string,
    fits: (record: ScheduleRecord | undefined) => boolean,
    signal: AbortSignal | undefined,
  ): Promise<void> {
    const { clock, link, stopping, store } = this.#parts;
    const end = endOfCall(link, stopping);
    for (const ms of [1, 2, 4, 9].map((share) => (rollCallMs * share) / 16)) {
      await abortable(pause(clock, ms, end), signal);
      // This process is stopping, so it cannot wait to see whether another process still runs the schedule.
      if (end.aborted) throw new StoppedError('remove');
      if (fits(await store.get(name, signal))) return;
    }
  }

  /**
   * Checks the arguments of a call, and resolves to its `signal` option. If this process has just passed the schedule to `run`, it first
   * waits until the schedule is stored.
   */
  async #begin(call: string, name: string, options: SignalOptions): Promise<AbortSignal | undefined> {
    checkName(call, name);
    const signal = checkedSignal(call, options);
    await this.#registered([this.#loops.get(name)], signal);
    return signal;
  }

  async #registered(loops: readonly (ClaimLoop | undefined)[], signal: AbortSignal | undefined): Promise<void> {
    const all = Promise.all(loops.flatMap((loop) => loop?.registered ?? []));
    await abortable(endWithin(this.#parts.clock, registrationMsMax, all), signal);
  }
}
