import type { SignalOptions, Term } from '@paxakos/coordination';
import type { NodeId } from '@paxakos/core/contracts';

/** One run of a job. Each run of a schedule has a greater `token` than all earlier ones. */
export interface ScheduledRun extends Term {
  /** The name of the schedule. */
  readonly name: string;
  /** Identifies the tick: the time at which it was due, however late it runs. For a triggered run, the time of its first attempt. */
  readonly scheduledAt: Date;
  /** 1, or more if the run repeats one that was interrupted or has failed. */
  readonly attempt: number;
  /** True if `trigger` has caused the run. */
  readonly isTriggered: boolean;
}

/** The function that a schedule calls. The run lasts until its result has settled. */
export type ScheduledJob = (run: ScheduledRun) => unknown;

/** The options of `run`. All processes should pass the same ones. */
export interface ScheduleOptions {
  /**
   * The time zone of the expression: `'UTC'`, an offset such as `'+05:30'`, or a name such as `'Europe/Berlin'`.
   * @defaultValue `'UTC'`, and not the zone of the machine or of the variable `TZ`
   */
  readonly timeZone?: string;
  /**
   * Decides what happens if ticks could not start in time. `'last'` runs the latest due tick, however late it is. `'skip'` runs that tick
   * only within `lateMs`. `'all'` runs the latest `missedMax` due ticks, in order.
   * @defaultValue `'last'`
   */
  readonly missed?: 'skip' | 'last' | 'all';
  /**
   * For `missed: 'all'`: the number of ticks that may wait, from 1 to 1,000.
   * @defaultValue 100
   */
  readonly missedMax?: number;
  /**
   * For `missed: 'skip'`: the time by which a tick may be late, in milliseconds.
   * @defaultValue 2,000
   */
  readonly lateMs?: number;
  /**
   * Decides what happens to a tick that becomes due during a run. `'wait'` delays it, and `missed` then applies. `'skip'` drops it.
   * `'allow'` starts it, unless 16 runs are in progress.
   * @defaultValue `'wait'`
   */
  readonly overlap?: 'wait' | 'skip' | 'allow';
  /**
   * Decides what happens if the process of a run dies, or if the run ends after an abort of its signal. With `'skip'`, each tick starts
   * at most once. `'retry'` runs it again.
   * @defaultValue `'skip'`
   */
  readonly interrupted?: 'skip' | 'retry';
  /**
   * Decides what happens if the job throws, or exceeds `timeoutMs`. `'retry'` runs the tick again after a backoff, in another process if
   * there is one. Meanwhile, `overlap` applies to later ticks.
   * @defaultValue `'skip'`
   */
  readonly failed?: 'skip' | 'retry';
  /**
   * For `failed: 'retry'`: the time before the second attempt, in milliseconds. It doubles with each attempt, up to 64 times this value.
   * @defaultValue 1,000
   */
  readonly backoffMs?: number;
  /**
   * Spreads the retries of jobs that have failed together. Each backoff is shorter by a random share of up to
   * `jitter`, from 0 to 1. The wait of a `RetryAfterError` is longer by that share instead.
   * @defaultValue 0
   */
  readonly jitter?: number;
  /**
   * Aborts the signal of a run with a `TimeoutError` after this many milliseconds. The run has then failed, whatever it returns.
   * If it still runs `graceMs` later, the schedule goes on without it.
   * @defaultValue no limit
   */
  readonly timeoutMs?: number;
  /**
   * The time until a dead, cut-off or blocked process loses the lock of its run, in milliseconds. For a job that blocks the event loop,
   * pass twice the longest block.
   * @defaultValue `locks.durationMs` of the process
   */
  readonly durationMs?: number;
  /**
   * The number of attempts at a tick that `'retry'` or a `RetryAfterError` repeats, including the first, from 1 to 1,000.
   * @defaultValue 3
   */
  readonly attemptsMax?: number;
  /** Withdraws this process, as a stop does: see `graceMs`. */
  readonly signal?: AbortSignal;
  /**
   * A stop lets each run finish for this many milliseconds, and only then aborts its signal. A run that ends after an abort has not succeeded.
   * A revoked lock and `timeoutMs` abort the signal at once, and the run then has this time to end. At most 3,600,000.
   * @defaultValue 2,000
   */
  readonly graceMs?: number;
}

/** A run in the result of `list`. Times are ISO 8601 strings. */
export interface RunStatus {
  readonly scheduledAt: string;
  readonly startedAt: string;
  /** The member or the client that runs the job. */
  readonly node: NodeId;
  readonly token: number;
  readonly attempt: number;
  readonly isTriggered: boolean;
}

/** A run that has ended. */
export interface RunResult extends RunStatus {
  readonly outcome: 'succeeded' | 'failed' | 'interrupted';
  /** `null` if the process of the run has not reported its end. */
  readonly durationMs: number | null;
  /**
   * The error that the job threw and its causes, or `null`. It has up to 2,000 bytes, or 200 for the earlier runs of a history and near
   * the limit of a quota. A longer message keeps its beginning and its end.
   */
  readonly error: string | null;
  /** The frames of the error's stack, one in each line, in up to 2,000 bytes. Only the latest run with an error has them, and not near the limit of a quota. */
  readonly stack?: string;
}

/** A schedule in the result of `list`. It is plain JSON. */
export interface ScheduleStatus {
  readonly name: string;
  /** The cron expression, the interval in milliseconds, or the date as an ISO 8601 string. */
  readonly expression: string | number;
  readonly timeZone: string;
  /** The next tick; `null` if none follows, or during a pause. It lies in the past while a run delays it, or if no process runs the schedule. */
  readonly nextAt: string | null;
  readonly running: readonly RunStatus[];
  /** The run that has ended last. */
  readonly last: RunResult | null;
  /** The runs of all processes by their outcome, and the ticks that got no run. For a gap of over 1,000 days, `missed` is a lower bound. */
  readonly counts: Readonly<Record<RunResult['outcome'] | 'missed', number>>;
  /** True from `pause` until `resume`. */
  readonly isPaused: boolean;
  /** True if a run lasts much longer than expected, or if no process has taken a tick that is a minute late. */
  readonly isOverdue: boolean;
  /** The number of due ticks that wait for an overdue run. When that run ends, the option `missed` decides which of them run. */
  readonly blockedTicks: number;
}

/** The result of `overview`. */
export interface ScheduleOverview {
  readonly schedules: readonly ScheduleStatus[];
  /** The runs of each schedule, in the same order. */
  readonly histories: readonly (readonly RunResult[])[];
  /** The name of the lock that each run in progress holds, by the token of the run. */
  readonly runLocks: Readonly<Record<number, string>>;
  readonly hasMore: boolean;
}

/** The options of `overview`. */
export interface OverviewOptions extends SignalOptions {
  /** Selects the schedules whose names begin with this text. */
  readonly prefix?: string;
  /** The number of schedules to skip. */
  readonly offset?: number;
}

/** The part of `node.schedules` that the status page uses. Applications use `list`. */
export interface OverviewSource {
  /**
   * Resolves to 100 schedules with their histories, the overdue ones first. Unlike `list`, it costs the same with any number of
   * schedules. Rejects with the errors of `node.read`.
   */
  overview(options?: OverviewOptions): Promise<ScheduleOverview>;
  /** The kinds of jobs that have a worker on this member, or on its replicas and clients. */
  readonly handledKinds: readonly string[];
}
