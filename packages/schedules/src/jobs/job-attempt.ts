import type { ClusterLink, Lock, SignalOptions, VersionedMap } from '@paxakos/coordination';
import type { EnclosingRun, JobPlan, RunCalls } from '@paxakos/coordination/jobs';
import { endWithin, whenAborted } from '@paxakos/core/plugin-kit';
import { briefEnd } from '../record/error-quota.ts';
import { type ClaimedRun, type RunEnd, unreported } from '../record/schedule-record.ts';
import { overdueMsOf } from '../reports/schedule-status.ts';
import type { LoopParts } from '../runs/claim-loop.ts';
import { JobCall } from '../runs/job-call.ts';
import { abortable, type Semaphore } from '../runs/waiting.ts';
import type { ScheduledJob } from '../schedules-api.ts';
import type { Handling } from './handle-arguments.ts';
import type { HandlerTimeSlicer } from './handler-time-slicer.ts';
import { claimedJob, endedJob, holding, isSuspect, type JobRecord, recordIn, type StoredJob } from './job-record.ts';
import { type Closing, closeIn, type RunHold, unlessChanged } from './run-hold.ts';

/** The parts of a member or a client that its jobs use. */
export interface JobParts extends LoopParts {
  readonly link: ClusterLink;
  readonly jobs: VersionedMap;
  readonly runs: RunCalls;
  readonly slicer: HandlerTimeSlicer;
  /** Admits one job at a time whose process has died repeatedly, so that the culprit does not use up the attempts of the others. */
  readonly suspects: Semaphore;
  /** Adds a run to the metrics of its kind. */
  countRun(this: void, kind: string, outcome: RunEnd['outcome']): void;
}

/** The loop for which an attempt works. */
export interface AttemptOwner {
  readonly handling: Handling;
  readonly ending: AbortSignal;
  /** True if the member has last asked for brief errors. */
  readonly isNearLimit: boolean;
  /** Returns `undefined` if another process has the job, or the majority is gone. */
  hold(id: string): RunHold | Promise<RunHold | undefined>;
  /** Frees the place of an attempt that has to wait. */
  quarantine(attempt: JobAttempt): void;
  /** Gives that attempt a place again. Returns false if none is free. */
  readmit(attempt: JobAttempt): boolean;
  /** Called when timers have run after the call of a handler. */
  onRunBegun(attempt: JobAttempt, blockedMs: number): void;
  /** Called when a handler has ended, or is given up. */
  onRunEnd(attempt: JobAttempt, durationMs: number): void;
  /** Repeats a write through an outage, so that a job that has ended does not run again. */
  persist(write: () => Promise<unknown>): Promise<void>;
}

/** A suspect leaves its gate after this many milliseconds, because it may hang. */
const aloneMsMax = 30_000;
/** A run without `timeoutMs` causes a warning after this many milliseconds. */
const warnAfterMs = 300_000;

/** What the calls of a handler see of its run. */
export interface OwnRun extends EnclosingRun {
  /** Stores a plan for the key of the run, unless the job is cancelled. */
  replan(plan: JobPlan, options: SignalOptions): Promise<void>;
}

/**
 * Sees one offered job through: claims it, calls the handler, and records the end. Each write names the version
 * that it replaces, so none of them touches a later plan, or revives a cancelled one.
 */
export class JobAttempt {
  /** The plan that the key had when this process last looked. */
  seen: number;
  /** Exists while the handler runs. */
  call: JobCall | undefined;
  readonly #parts: JobParts;
  readonly #owner: AttemptOwner;
  readonly #offer: StoredJob;
  readonly #id: string;
  readonly #record: JobRecord;
  readonly #plan: number;
  #own: OwnRun | undefined;
  #ended: JobCall | undefined;
  /** Exists if `handle` waits for a handler that a stop has given up. */
  #lateEnd: Promise<void> | undefined;
  #isReplaced = false;
  /** Ends the wait of a suspect. */
  #waiting: AbortController | undefined;

  constructor(parts: JobParts, owner: AttemptOwner, offer: StoredJob) {
    this.#parts = parts;
    this.#owner = owner;
    this.#offer = offer;
    this.#id = `${owner.handling.name}\n${offer.key}`;
    this.#record = recordIn(offer);
    this.#plan = this.#record.plan ?? offer.version;
    this.seen = this.#plan;
  }

  /** Notes that the job was moved or cancelled. `by` is the token of the run that has moved it. */
  replace(plan: number, by: number): void {
    this.seen = plan;
    this.#waiting?.abort(null);
    if (plan === 0 && this.#own?.state === 'planned') this.#own.state = 'cancelled';
    if (by === this.#own?.token || (plan !== 0 && this.#owner.handling.replaced === 'finish')) return;
    this.#isReplaced = true;
    this.call?.interrupt(Object.assign(new Error('the job was moved or cancelled'), { name: 'AbortError' }));
  }

  async run(): Promise<void> {
    await (isSuspect(this.#record) ? this.#attemptAlone() : this.#attempt());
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
      // Without a place, the job must not hold up the suspects of other kinds. It is offered again for the next free one.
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
    // Without a pause, the claim shares the entry of its turn.
    const hold = taking instanceof Promise ? await taking : taking;
    if (hold === undefined) return;
    const { run } = this.#record;
    try {
      // A process records the end of a run before it lets go. So a run that a member offers is interrupted.
      await (run === undefined
        ? this.#claim(hold)
        : this.#fail(hold, this.#record, this.#offer.version, run, unreported));
    } finally {
      await hold.release();
      this.#ended?.release();
    }
  }

  async #claim(hold: RunHold): Promise<void> {
    const { clusterClock, id: node } = this.#parts;
    const owner = this.#owner;
    const { reached: startedAt } = clusterClock.estimate();
    const overdueAt = startedAt + (overdueMsOf(owner.handling) ?? warnAfterMs);
    const recordOf = (token: number): ReturnType<typeof claimedJob> =>
      claimedJob(this.#record, this.#plan, { startedAt, node, overdueAt, token }, owner.handling.replaced);
    const begun = await hold.begin(recordOf, this.#offer.version);
    if (begun === undefined) return;
    await this.#parts.slicer.take(() => this.#execute(hold, recordOf(begun.token), begun.version));
  }

  async #execute(hold: RunHold, record: ReturnType<typeof claimedJob>, version: number): Promise<void> {
    const owner = this.#owner;
    const { token } = record.run;
    if (this.#isReplaced) return;
    // The handler was never called, so this is no attempt.
    if (!hold.lock.isHeld) return owner.persist(() => hold.close({ version, record: holding(this.#record) }));
    const known = { version, plans: 0 };
    const own: OwnRun = {
      id: this.#id,
      token,
      state: 'planned',
      replan: (plan, options) => this.#replan(own, known, plan, options),
    };
    this.#own = own;
    const call = this.#start(record.run, hold.lock, own);
    this.call = call;
    const end = await call.outcome;
    this.call = undefined;
    this.#ended = call;
    if (own.hasReplanned && own.state === 'planned' && record.group !== undefined)
      void this.#warnIfOvertaken(record.group);
    this.#parts.countRun(owner.handling.name, end.outcome);
    owner.onRunEnd(this, end.durationMs ?? 0);
    if (end.outcome === 'succeeded') return owner.persist(() => this.#succeed(hold, version));
    const { isAwaited } = call;
    await owner.persist(() => this.#fail(hold, record, version, record.run, end));
    const late = { close: (closing: Closing) => closeIn(this.#parts.jobs, this.#id, closing) };
    const lateEnd = call.end.then(({ outcome }) =>
      outcome === 'succeeded' ? owner.persist(() => this.#succeed(late, version)) : undefined,
    );
    if (isAwaited) this.#lateEnd = lateEnd;
  }

  /** Only the log can tell that the job still exists, because a cancellation may be on its way (H120). */
  async #replan(
    own: OwnRun,
    known: { version: number; plans: number },
    plan: JobPlan,
    options: SignalOptions,
  ): Promise<void> {
    const { jobs } = this.#parts;
    const number = ++known.plans;
    own.hasReplanned = true;
    // The last of several plans counts.
    for (let version: number | undefined = known.version; version !== undefined && number === known.plans; ) {
      if (own.state === 'cancelled') return;
      const set: { readonly version: number } | undefined = await unlessChanged(
        jobs.set(this.#id, plan, { if: version, ...options }),
      );
      if (set !== undefined) known.version = set.version;
      version = set === undefined ? (await jobs.get(this.#id, options))?.version : undefined;
    }
  }

  /** The query leaves before the end of the run is recorded, so the other jobs of the group are still there. */
  async #warnIfOvertaken(group: string): Promise<void> {
    const { link, reports } = this.#parts;
    const { ending: signal, handling } = this.#owner;
    const { key } = this.#offer;
    const answer = await link
      .query<string | null>('schedules/front', { kind: handling.name, group }, { mode: 'linearizable', signal })
      // A member of 0.7.3 lacks this service, and the job does not depend on the warning.
      .catch(() => undefined);
    if ((answer?.value ?? key) !== key) reports.overtaken(handling, key, group);
  }

  #start(run: ClaimedRun, lock: Lock, own: OwnRun): JobCall {
    const { ending, handling } = this.#owner;
    const { key } = this.#offer;
    // The handler gets a copy, because the next attempt must not see what it changes.
    const { data, group } = recordIn(this.#offer);
    const { slicer } = this.#parts;
    const job: ScheduledJob = ({ name: kind, scheduledAt, attempt, token, signal, check }) => {
      void slicer.begin().then((blockedMs) => this.#owner.onRunBegun(this, blockedMs));
      const call = (data: unknown): unknown =>
        handling.handler({
          kind,
          key,
          ...(group !== undefined && { group }),
          data,
          scheduledAt,
          attempt,
          token,
          signal,
          check,
        });
      // Other handlers may use up the slice during the check.
      return handling.checkData?.(data).then((checked) => slicer.take(() => call(checked))) ?? call(data);
    };
    return new JobCall(
      this.#parts,
      Object.assign(Object.create(handling) as Handling, { key, job, run: own }),
      run,
      lock,
      ending,
    );
  }

  /** A success ends its plan even if the run was given up meanwhile. */
  async #succeed(hold: Pick<RunHold, 'close'>, version: number): Promise<void> {
    // A transaction that the handler has not awaited may still plan.
    if (this.#own?.state === 'planned') this.#own.state = 'over';
    if (await hold.close({ version })) return;
    const item = await this.#parts.jobs.get(this.#id);
    if (item !== undefined && (item.value as JobRecord | null)?.plan === this.#plan)
      await this.#succeed(hold, item.version);
  }

  async #fail(hold: RunHold, record: JobRecord, version: number, run: ClaimedRun, end: RunEnd): Promise<void> {
    const { handling, isNearLimit } = this.#owner;
    const ended = endedJob(record, run, handling, isNearLimit ? briefEnd(end) : end);
    if (!(await hold.close({ version, record: ended }))) return;
    // The dead process has not counted its run.
    if (end === unreported) this.#parts.countRun(handling.name, end.outcome);
    if (ended.error !== undefined)
      this.#parts.reports.givenUp(handling, this.#offer.key, run, end, end.error ?? ended.error);
    else if (end.outcome === 'interrupted') this.#parts.reports.repeated(handling, run);
  }
}
