import type { ClusterLink, ClusterMap } from '@paxakos/coordination';
import type { Lock } from '@paxakos/coordination/internal';
import {
  type EnclosingRun,
  type JobWriter,
  refusalOfDate,
  UnrecoverableError,
} from '@paxakos/coordination/internal/jobs';
import { abortable } from '@paxakos/core/internal';
import { endWithin, whenAborted } from '@paxakos/core/plugin-kit';
import { briefEnd } from '../record/error-quota.ts';
import { type ClaimedRun, type RunEnd, unreported } from '../record/schedule-record.ts';
import { overdueMsOf } from '../reports/schedule-status.ts';
import type { LoopParts } from '../runs/claim-loop.ts';
import { JobCall } from '../runs/job-call.ts';
import type { Semaphore } from '../runs/waiting.ts';
import type { ScheduledJob } from '../schedules-api.ts';
import type { Handling } from './handle-arguments.ts';
import type { HandlerTimeSlicer } from './handler-time-slicer.ts';
import {
  claimedJob,
  endedJob,
  headIn,
  holding,
  isSuspect,
  type JobHead,
  type OfferedJob,
  rewritten,
} from './job-record.ts';
import type { RunHold } from './shared-lock.ts';

/** The parts of a member or a client that its jobs use. */
export interface JobParts extends LoopParts {
  readonly link: ClusterLink;
  readonly jobs: ClusterMap;
  readonly writer: JobWriter;
  readonly slicer: HandlerTimeSlicer;
  /**
   * Jobs that may crash their workers (`isSuspect`) run one at a time, so that the job that really crashes does not use up
   * the attempts of the other suspects.
   */
  readonly suspects: Semaphore;
  /** Adds a run to the metrics of its kind. */
  countRun(this: void, kind: string, outcome: RunEnd['outcome']): void;
}

/** The worker that has started an attempt. */
export interface AttemptOwner {
  readonly handling: Handling;
  readonly ending: AbortSignal;
  /** True if the member's last answer said that the storage quota for jobs is nearly full. Failed runs must then store only shortened errors. */
  readonly isNearLimit: boolean;
  /** Takes the lock for a run. Returns `undefined` if no majority is reachable. */
  hold(id: string): RunHold | Promise<RunHold | undefined>;
  /** Frees the concurrency slot of a job that may have crashed a worker. Such jobs run one at a time, and this one has to wait for another. */
  quarantine(attempt: JobAttempt): void;
  /** Gives an attempt that was passed to `quarantine` a concurrency slot again. Returns false if no slot is free. */
  readmit(attempt: JobAttempt): boolean;
  /** Called after the time slice in which the handler was called. `blockedMs` estimates how long the handler has blocked the event loop. */
  onRunBegun(attempt: JobAttempt, blockedMs: number): void;
  /** Called when a handler has ended, or when the worker has stopped waiting for it (the run is given up). */
  onRunEnd(attempt: JobAttempt, durationMs: number): void;
  /** Retries a write until an outage is over, so that a finished job does not run again. */
  persist(write: () => Promise<unknown>): Promise<void>;
}

/** Jobs that may have crashed a worker run one at a time. After this many milliseconds, the next one may start anyway, because the first may hang. */
const aloneMsMax = 30_000;
const decoder = new TextDecoder();
/** A run without `timeoutMs` causes a warning after this many milliseconds. */
const warnAfterMs = 300_000;

/** The run of a job, as `plan` and `cancel` see it when that job's own handler calls them for its own key. */
export interface OwnRun extends EnclosingRun {
  /** Enqueues the run's own key again, unless the job was cancelled. */
  replan(value: Uint8Array, signal: AbortSignal | undefined): Promise<void>;
}

/**
 * One attempt at an offered job: claims the job, calls the handler, and records the result. Each write is a compare-and-set on the job's version,
 * so it can neither overwrite a newer job with the same key, nor revive a cancelled job.
 */
export class JobAttempt {
  /**
   * The `plan` number of the job that this worker has last seen under the key, or 0 if the job is deleted. A job
   * that replaces it has another number.
   */
  seen: number;
  /** Exists while the handler runs. */
  call: JobCall | undefined;
  readonly #parts: JobParts;
  readonly #owner: AttemptOwner;
  readonly #offer: OfferedJob;
  readonly #id: string;
  readonly #head: JobHead;
  readonly #plan: number;
  #own: OwnRun | undefined;
  /** Resolves when the handler really ends. It is set if the handler has outlived `graceMs` after a stop, and `handle` must still wait for it. */
  #lateEnd: Promise<void> | undefined;
  /** True if the handler has outlived `graceMs` after a stop. Its hold is then released only when it ends. */
  #keepsHold = false;
  #isReplaced = false;
  /** Aborts the wait of a job that may have crashed a worker, and so has to wait until no other such job runs. */
  #waiting: AbortController | undefined;

  constructor(parts: JobParts, owner: AttemptOwner, offer: OfferedJob) {
    this.#parts = parts;
    this.#owner = owner;
    this.#offer = offer;
    this.#id = `${owner.handling.name}\n${offer.key}`;
    this.#head = headIn(offer);
    this.#plan = this.#head.plan ?? offer.version;
    this.seen = this.#plan;
  }

  /**
   * Called if another job has replaced this one, or if this job was cancelled. `plan` is the number of the new job, or 0 after a cancellation. If a
   * handler has enqueued the new job, `by` is the token of that handler's run.
   */
  replace(plan: number, by: number): void {
    this.seen = plan;
    this.#waiting?.abort(null);
    if (plan === 0 && this.#own?.state === 'planned') this.#own.state = 'cancelled';
    if (this.call !== undefined) this.call.isReplaced = true;
    if (by === this.#own?.token || (plan !== 0 && this.#owner.handling.replaced === 'finish')) return;
    this.#isReplaced = true;
    this.call?.interrupt(Object.assign(new Error('the job was moved or cancelled'), { name: 'AbortError' }));
  }

  async run(): Promise<void> {
    await (isSuspect(this.#head) ? this.#attemptAlone() : this.#attempt());
    if (this.#lateEnd !== undefined) await this.#lateEnd;
  }

  async #attemptAlone(): Promise<void> {
    const { clock, reports, suspects } = this.#parts;
    const owner = this.#owner;
    const mustWait = !suspects.hasFreePermit;
    if (mustWait) {
      owner.quarantine(this);
      reports.suspectWaits(owner.handling, this.#offer.key);
    }
    const waiting = new AbortController();
    this.#waiting = waiting;
    const unwatch = whenAborted(owner.ending, () => waiting.abort(null));
    let work: Promise<void> | undefined;
    const start = async (): Promise<void> => {
      // The job has left its concurrency slot to wait, and no slot is free now. Give up this attempt, so that suspect jobs of other kinds get the
      // semaphore. The member offers this job again later.
      if (mustWait && !owner.readmit(this)) return;
      work = this.#attempt();
      await endWithin(clock, aloneMsMax, abortable(work, owner.ending));
    };
    try {
      await suspects.withPermit(start, waiting.signal);
    } finally {
      unwatch();
      await work;
    }
  }

  async #attempt(): Promise<void> {
    const taking = this.#owner.hold(this.#id);
    // Avoid a needless `await`, so that this claim shares a log entry with the other writes of this turn of the event loop.
    const hold = taking instanceof Promise ? await taking : taking;
    if (hold === undefined) return;
    const { run } = this.#head;
    try {
      // A worker records the result of a run before it releases the lock. So if the head of an offered job still lists a run, that run was
      // interrupted: record that, instead of claiming the job.
      await (run === undefined
        ? this.#claim(hold)
        : this.#fail(hold, this.#head, this.#offer.version, run, unreported, false));
    } finally {
      if (!this.#keepsHold) await hold.release();
    }
  }

  async #claim(hold: RunHold): Promise<void> {
    const { clusterClock, id: node } = this.#parts;
    const owner = this.#owner;
    const { reached: startedAt } = clusterClock.estimate();
    const overdueAt = startedAt + (overdueMsOf(owner.handling) ?? warnAfterMs);
    const head = claimedJob(this.#head, this.#plan, { startedAt, node, overdueAt, token: -1 }, owner.handling.replaced);
    const begun = await hold.begin(this.#offer, head);
    if (begun === undefined) return;
    const run = Object.assign(head.run, { token: begun.token });
    await this.#parts.slicer.take(() => this.#execute(hold, head, run, begun.version));
  }

  async #execute(hold: RunHold, head: JobHead, run: ClaimedRun, version: number): Promise<void> {
    const owner = this.#owner;
    const { token } = run;
    if (this.#isReplaced) return;
    // A stop or the loss of the lock came before the call of the handler. Undo the claim, so that it does not count as an attempt.
    if (!hold.lock.isHeld || owner.ending.aborted)
      return owner.persist(() => hold.close(rewritten(this.#offer, holding(this.#head), version)));
    const known = { version, plans: 0 };
    const own: OwnRun = {
      id: this.#id,
      token,
      origin: head.origin ?? this.#plan,
      state: 'planned',
      replan: (value, signal) => this.#replan(own, known, value, signal),
    };
    this.#own = own;
    const call = this.#start(run, hold.lock, own);
    this.call = call;
    const end = await call.outcome;
    this.call = undefined;
    if (own.hasReplanned && own.state === 'planned' && head.group !== undefined) void this.#warnIfOvertaken(head.group);
    this.#parts.countRun(owner.handling.name, end.outcome);
    owner.onRunEnd(this, end.durationMs ?? 0);
    if (end.outcome === 'succeeded') return owner.persist(() => this.#succeed(hold, version));
    const { isAwaited, keepsLock } = call;
    this.#keepsHold = keepsLock;
    await owner.persist(() => this.#fail(hold, head, version, run, end, keepsLock));
    const lateEnd = call.end.then(() => (keepsLock ? hold.release() : undefined));
    if (isAwaited) this.#lateEnd = lateEnd;
  }

  /**
   * Enqueues the key of this run again, on behalf of its own handler, unless the job was cancelled. It uses compare-and-set, because a cancellation
   * may be in flight, and only the log can tell whether the job still exists (H120).
   */
  async #replan(
    own: OwnRun,
    known: { version: number; plans: number },
    value: Uint8Array,
    signal: AbortSignal | undefined,
  ): Promise<void> {
    const { jobs, writer } = this.#parts;
    const number = ++known.plans;
    own.hasReplanned = true;
    // If the handler calls `plan` several times, the last call wins.
    for (let version: number | undefined = known.version; version !== undefined && number === known.plans;) {
      if (own.state === 'cancelled') return;
      const written: number | undefined = await writer.change(this.#id, { version, value }, signal);
      known.version = written ?? known.version;
      version = written === undefined ? (await jobs.get(this.#id, signal && { signal }))?.version : undefined;
    }
  }

  /**
   * Warns if a job that has enqueued itself again is no longer first in its group. The query is sent before the result of the run is recorded, so
   * the other jobs of the group cannot have run yet.
   */
  async #warnIfOvertaken(group: string): Promise<void> {
    const { link, reports } = this.#parts;
    const { ending: signal, handling } = this.#owner;
    const { key } = this.#offer;
    const answer = await link
      .query<string | null>('schedules/front', { kind: handling.name, group }, { mode: 'linearizable', signal })
      // Ignore errors, because the job does not depend on the warning.
      .catch(() => undefined);
    if ((answer?.value ?? key) !== key) reports.overtaken(handling, key, group);
  }

  #start(run: ClaimedRun, lock: Lock, own: OwnRun): JobCall {
    const { ending, handling } = this.#owner;
    const { key, value } = this.#offer;
    const { group } = this.#head;
    const { slicer } = this.#parts;
    const job: ScheduledJob = (given) => {
      const { name: kind, scheduledAt, attempt, token, check, signal } = given;
      void slicer.begin().then((blockedMs) => this.#owner.onRunBegun(this, blockedMs));
      // `plan` has refused such a date, unless a handler of the application's state has called it.
      const refusal = refusalOfDate('plan.at', run.scheduledAt, run.startedAt);
      if (refusal !== undefined) throw new UnrecoverableError(refusal.message);
      const { data } = JSON.parse(decoder.decode(value));
      const call = (data: unknown): unknown =>
        handling.handler({
          kind,
          key,
          ...(group !== undefined && { group }),
          data,
          scheduledAt,
          attempt,
          token,
          check,
          signal,
        });
      // After the asynchronous validation, ask the slicer again, because other handlers may have used up the time slice meanwhile.
      return handling.checkData?.(data).then((checked) => slicer.take(() => call(checked))) ?? call(data);
    };
    const task = Object.assign({ key, job, run: own, trace: this.#head.trace }, handling);
    return new JobCall(this.#parts, task, run, lock, ending);
  }

  /** Deletes the job after its handler has succeeded, even if another worker has recorded the run as interrupted. A newer job with the same key stays. */
  async #succeed(hold: RunHold, version: number): Promise<void> {
    // Mark the run as over, because a transaction that the handler has started without awaiting it may still enqueue this key.
    if (this.#own?.state === 'planned') this.#own.state = 'over';
    if (await hold.close({ version })) return;
    const item = await this.#parts.jobs.get(this.#id);
    if (item !== undefined && (item.value as JobHead | null)?.plan === this.#plan)
      await this.#succeed(hold, item.version);
  }

  async #fail(
    hold: RunHold,
    head: JobHead,
    version: number,
    run: ClaimedRun,
    end: RunEnd,
    keepsRun: boolean,
  ): Promise<void> {
    const { handling, isNearLimit } = this.#owner;
    const ended = endedJob(head, run, handling, isNearLimit ? briefEnd(end) : end);
    const change = rewritten(this.#offer, ended, version);
    if (!(await (keepsRun ? hold.write(change) : hold.close(change)))) return;
    // Count the interrupted run in the metrics here, because its own worker has died before it could do so.
    if (end === unreported) this.#parts.countRun(handling.name, end.outcome);
    if (ended.error !== undefined)
      this.#parts.reports.givenUp(handling, this.#offer.key, run, end, end.error ?? ended.error);
    else if (end.outcome === 'interrupted') this.#parts.reports.repeated(handling, this.#offer.key, run);
  }
}
