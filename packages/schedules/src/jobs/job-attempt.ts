import type { ClusterLink, Lock, SignalOptions, VersionedMap } from '@paxakos/coordination';
import { type EnclosingRun, type JobPlan, jobLockOf } from '@paxakos/coordination/jobs';
import { isPaxakosError } from '@paxakos/core/contracts';
import { endWithin } from '@paxakos/core/plugin-kit';
import { type ClaimedRun, type RunEnd, unreported } from '../record/schedule-record.ts';
import { overdueMsOf } from '../reports/schedule-status.ts';
import type { LoopParts } from '../runs/claim-loop.ts';
import { JobCall } from '../runs/job-call.ts';
import { abortable, type Gate } from '../runs/waiting.ts';
import type { ScheduledJob } from '../schedules-api.ts';
import type { Handling } from './handle-arguments.ts';
import { claimedJob, endedJob, type JobRecord, recordIn, type StoredJob } from './job-record.ts';

/** The parts of a member or a client that its jobs use. */
export interface JobParts extends LoopParts {
  readonly link: ClusterLink;
  readonly jobs: VersionedMap;
  /** Admits one job at a time whose process has died repeatedly, so that the culprit does not use up the attempts of the others. */
  readonly suspects: Gate;
}

/** The loop for which an attempt works. */
export interface AttemptOwner {
  readonly handling: Handling;
  readonly ending: AbortSignal;
  /** Resolves when the work may be repeated, or when the loop ends. */
  onError(error: unknown): Promise<void>;
}

/** A suspect leaves its gate after this many milliseconds, because it may hang. */
const aloneMsMax = 30_000;
/** A run without `timeoutMs` causes a warning after this many milliseconds. */
const patienceMs = 300_000;

/** Resolves to `undefined` if the condition of a change is not met. */
export const unlessChanged = <Result>(change: Promise<Result>): Promise<Result | undefined> =>
  change.catch((error: unknown) => (isPaxakosError(error, 'PAXAKOS_MAP_CONFLICT') ? undefined : Promise.reject(error)));

/** What the calls of a handler see of its run. */
export interface OwnRun extends EnclosingRun {
  /** Stores a plan for the key of the run, unless the job is cancelled. */
  replan(plan: JobPlan, options: SignalOptions): Promise<void>;
}

/**
 * Sees one offered job through: takes the lock of its key, claims it, calls the handler, and records the end. Each write names the version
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
  #isReplaced = false;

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
    if (plan === 0 && this.#own?.state === 'planned') this.#own.state = 'cancelled';
    if (by === this.#own?.token || (plan !== 0 && this.#owner.handling.replaced === 'finish')) return;
    this.#isReplaced = true;
    this.call?.interrupt(Object.assign(new Error('the job was moved or cancelled'), { name: 'AbortError' }));
  }

  async run(): Promise<void> {
    const { clock, suspects } = this.#parts;
    const { last, run } = this.#record;
    if (run !== undefined || last?.durationMs !== null || last.attempt < 2) return this.#underLock();
    let work: Promise<void> | undefined;
    await suspects.pass(() => {
      work = this.#underLock();
      return endWithin(clock, aloneMsMax, abortable(work, this.#owner.ending));
    }, this.#owner.ending);
    await work;
  }

  async #underLock(): Promise<void> {
    const { ending, handling } = this.#owner;
    const { graceMs, durationMs } = handling;
    const options = { waitMs: 0, signal: ending, endSignal: ending, graceMs, ...(durationMs && { durationMs }) };
    const lock = await this.#parts.locks.take(jobLockOf(this.#id), options).catch((error: unknown) => {
      // Another member has offered the job to another process, or the majority is gone.
      if (!isPaxakosError(error, 'PAXAKOS_LEASE_TIMEOUT')) throw error;
      return undefined;
    });
    if (lock === undefined) return;
    const { run } = this.#record;
    try {
      // A process records the end of a run before it releases the lock. So a run that the next holder finds is interrupted.
      await (run === undefined ? this.#claim(lock) : this.#fail(this.#record, this.#offer.version, run, unreported));
    } finally {
      await lock.release();
    }
  }

  async #claim(lock: Lock): Promise<void> {
    const { clusterClock, id: node } = this.#parts;
    const { token } = lock;
    const { reached: startedAt } = clusterClock.estimate();
    const overdueAt = startedAt + (overdueMsOf(this.#owner.handling) ?? patienceMs);
    const claim = { startedAt, node, token, overdueAt };
    const record = claimedJob(this.#record, this.#plan, claim, this.#owner.handling.replaced);
    const known = { version: 0, plans: 0 };
    const own: OwnRun = {
      id: this.#id,
      token,
      state: 'planned',
      replan: (plan, options) => this.#replan(own, known, plan, options),
    };
    this.#own = own;
    const version = await this.#write(record, this.#offer.version);
    if (version === undefined || this.#isReplaced) return;
    // The handler was never called, so this is no attempt.
    if (!lock.isHeld) return this.#persist(() => this.#write(this.#record, version));
    known.version = version;
    const call = this.#start(record.run, lock, own);
    this.call = call;
    const end = await call.outcome;
    this.call = undefined;
    if (end.outcome === 'succeeded') return this.#persist(() => this.#succeed(version));
    await this.#persist(() => this.#fail(record, version, record.run, end));
    void call.end.then((late) =>
      late.outcome === 'succeeded' ? this.#persist(() => this.#succeed(version)) : undefined,
    );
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

  #start(run: ClaimedRun, lock: Lock, own: OwnRun): JobCall {
    const { ending, handling } = this.#owner;
    const { key } = this.#offer;
    // The handler gets a copy, because the next attempt must not see what it changes.
    const { data } = recordIn(this.#offer);
    const job: ScheduledJob = ({ name: kind, scheduledAt, attempt, token, signal, check }) =>
      handling.handler({ kind, key, data, scheduledAt, attempt, token, signal, check });
    return new JobCall(this.#parts, { key, job, run: own, ...handling }, run, lock, ending);
  }

  /** Repeats a write through an outage, so that a job that has ended does not run again. */
  async #persist(write: () => Promise<unknown>): Promise<void> {
    do {
      try {
        return void (await write());
      } catch (error) {
        await this.#owner.onError(error);
      }
    } while (!this.#owner.ending.aborted);
  }

  /** A success ends its plan even if the run was given up meanwhile. */
  async #succeed(version: number): Promise<void> {
    const { jobs } = this.#parts;
    // A transaction that the handler has not awaited may still plan.
    if (this.#own?.state === 'planned') this.#own.state = 'over';
    if (await unlessChanged(jobs.delete(this.#id, { if: version }).then(() => true))) return;
    const item = await jobs.get(this.#id);
    if (item !== undefined && (item.value as JobRecord | null)?.plan === this.#plan) await this.#succeed(item.version);
  }

  async #fail(record: JobRecord, version: number, run: ClaimedRun, end: RunEnd): Promise<void> {
    const { handling } = this.#owner;
    const ended = endedJob(record, run, handling, end);
    if ((await this.#write(ended, version)) === undefined) return;
    if (ended.error !== undefined) this.#parts.reports.givenUp(handling, this.#offer.key, run, end, ended.error);
    else if (end.outcome === 'interrupted') this.#parts.reports.repeated(handling, run);
  }

  /** Resolves to the new version, or to `undefined` if the job no longer has this one. */
  #write(record: JobRecord, version: number): Promise<number | undefined> {
    return unlessChanged(this.#parts.jobs.set(this.#id, record, { if: version }).then((set) => set.version));
  }
}
