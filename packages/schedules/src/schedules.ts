import type {
  IfAbsentOptions,
  JobData,
  KnownKind,
  PlanArguments,
  PointInTime,
  SignalOptions,
} from '@paxakos/coordination';
import type {
  CancelJobOptions,
  HandleOptions,
  JobCalls,
  JobRun,
  JobStatus,
  ListJobsOptions,
  RunNowOptions,
} from './jobs-api.ts';
import type { RunResult, ScheduledJob, ScheduleOptions, ScheduleStatus } from './schedules-api.ts';

/**
 * The API of this decoration: `node.schedules`. Calls reject with `InvalidError` (`PAXAKOS_INVALID`) if an argument is invalid. `trigger`, `pause`,
 * `resume` and `history` also do so if the schedule does not exist.
 */
export interface Schedules extends JobCalls {
  /**
   * Takes part in a schedule. For each tick, one of the processes that take part calls its `job`. `expression` is a cron expression, an
   * interval in milliseconds, or a `Date`. An error of the job causes a `trouble` event, and the schedule continues. An outage only delays it.
   *
   * Resolves when `signal` is aborted or the process stops, but not before its jobs have ended or are given up.
   *
   * A `Date` is the only tick. A call with another date moves the schedule for all processes. A date that is more than 7 days ago, or not later
   * than one that has run, is ignored with a warning. The call also resolves once that tick has succeeded, had its last attempt or was missed, in
   * any process, and after `remove`. The cluster remembers that for 8 days, so that a call after a restart resolves without a run.
   *
   * @throws `ForbiddenError` (`PAXAKOS_FORBIDDEN`) if the members refuse this client, `MapFullError` (`PAXAKOS_MAP_FULL`) if there is no
   * quota left for a new schedule, and the error with which the process has left its cluster permanently.
   * @example
   * ```ts
   * replica.schedules.run('report', '0 3 * * *', writeReport, { timeZone: 'Europe/Berlin' }).catch(console.error);
   * ```
   */
  run(
    name: string,
    expression: string | number | PointInTime,
    job: ScheduledJob,
    options?: ScheduleOptions,
  ): Promise<void>;
  /**
   * Resolves to the schedules of all processes, sorted by name. Rejects with the errors of `node.read`.
   *
   * @example
   * ```ts
   * for (const { name, nextAt } of await replica.schedules.list()) console.log(name, nextAt);
   * ```
   */
  list(options?: SignalOptions): Promise<readonly ScheduleStatus[]>;
  /**
   * Requests an additional run, which starts as soon as `overlap` permits. Any process can call it. Resolves once the request is in the
   * log. Requests that wait for the same run count as one. Rejects with the errors of `node.append`, and if the schedule does not exist.
   *
   * @example
   * ```ts
   * await replica.schedules.trigger('report');
   * ```
   */
  trigger(name: string, options?: SignalOptions): Promise<void>;
  /**
   * Forgets a schedule that no process runs any more. Resolves to false if it does not exist. Waits up to 2 s to detect other processes.
   * A schedule with a date is cancelled at once, also if processes run it.
   *
   * @throws `InvalidError` (`PAXAKOS_INVALID`) if a process still runs the schedule, and the errors of `node.append`.
   * @example
   * ```ts
   * await replica.schedules.remove('report'); // true
   * ```
   */
  remove(name: string, options?: SignalOptions): Promise<boolean>;
  /**
   * Stops the ticks and their retries in all processes, until `resume`. A run in progress goes on, and `trigger` still works.
   * Rejects with the errors of `node.append`.
   *
   * @example
   * ```ts
   * await replica.schedules.pause('report');
   * ```
   */
  pause(name: string, options?: SignalOptions): Promise<void>;
  /**
   * Continues with the next tick. The ticks of the pause never run, whatever `missed` says. Rejects with the errors of `node.append`.
   *
   * @example
   * ```ts
   * await replica.schedules.resume('report');
   * ```
   */
  resume(name: string, options?: SignalOptions): Promise<void>;
  /**
   * Resolves to up to 20 runs that have ended, the latest first. With more than 500 schedules in the cluster, there may be fewer. Rejects
   * with the errors of `node.read`.
   *
   * @example
   * ```ts
   * const [last] = await replica.schedules.history('report');
   * ```
   */
  history(name: string, options?: SignalOptions): Promise<readonly RunResult[]>;
}

/** The status of a job of a kind. Its `data` has the type of the schema if the kind is declared. */
export type JobStatusOf<Jobs, Kind> = Kind extends keyof Jobs
  ? Omit<JobStatus, 'data'> & { readonly data: JobData<Jobs[Kind]> }
  : JobStatus;

/**
 * `Schedules` that know the kinds of jobs. `Jobs` is the type of the option `jobs`. `plan` and `handle` also reject with `InvalidError`
 * (`PAXAKOS_INVALID`) if the kind is not declared, and `plan` if the schema refuses `data`.
 */
export interface TypedSchedules<Jobs> extends Omit<Schedules, Exclude<keyof JobCalls, 'jobKinds'>> {
  plan<Kind extends keyof Jobs & string>(
    kind: Kind,
    key: string,
    options: IfAbsentOptions<Jobs[Kind], SignalOptions>,
  ): Promise<boolean>;
  plan<Kind extends keyof Jobs & string>(
    kind: Kind,
    key: string,
    ...options: PlanArguments<Jobs[Kind], SignalOptions>
  ): Promise<void>;
  handle<Kind extends keyof Jobs & string, Data = JobData<Jobs[Kind]>>(
    kind: Kind,
    handler: (run: JobRun<NoInfer<Data>>) => unknown,
    options?: HandleOptions<Data>,
  ): Promise<void>;
  job<Kind extends string>(
    kind: KnownKind<Jobs, Kind>,
    key: string,
    options?: SignalOptions,
  ): Promise<JobStatusOf<Jobs, Kind> | undefined>;
  jobs<Kind extends string>(
    kind: KnownKind<Jobs, Kind>,
    options?: ListJobsOptions,
  ): Promise<readonly JobStatusOf<Jobs, Kind>[]>;
  cancel<Kind extends string>(kind: KnownKind<Jobs, Kind>, key: string, options?: CancelJobOptions): Promise<boolean>;
  retry<Kind extends string>(kind: KnownKind<Jobs, Kind>, key: string, options?: SignalOptions): Promise<boolean>;
  runNow<Kind extends string>(kind: KnownKind<Jobs, Kind>, key: string, options?: RunNowOptions): Promise<boolean>;
  pauseKind<Kind extends string>(kind: KnownKind<Jobs, Kind>, options?: SignalOptions): Promise<void>;
  resumeKind<Kind extends string>(kind: KnownKind<Jobs, Kind>, options?: SignalOptions): Promise<void>;
}

/** The type of `schedules` in a process whose option `jobs` has the type `Jobs`, which is `unknown` without that option. */
export type SchedulesOf<Jobs> = unknown extends Jobs ? Schedules : TypedSchedules<Jobs>;
