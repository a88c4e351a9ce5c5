import type { TakeLockOptions } from '@paxakos/coordination';
import { isPaxakosError } from '@paxakos/core/contracts';
import type { InternalHost } from '@paxakos/core/internal';
import { abortable } from '@paxakos/core/internal';
import { pause, whenAborted } from '@paxakos/core/plugin-kit';
import type { TimeReport } from './cluster-clock.ts';
import { followFakeTime, type Sleeper } from './fake-advance.ts';
import type { CallParts, JobCall } from './job-call.ts';
import type { RunPolicy } from './run-arguments.ts';
import { Alarm } from './waiting.ts';

export interface WorkParts extends CallParts {
  /** Aborted when the process begins to stop. */
  readonly stopping: AbortSignal;
  /** Only a member has a host. */
  readonly host?: Pick<InternalHost, 'isRemoved'>;
}

/** The time for which a loop waits after an error, in milliseconds. */
const errorMs = 1_000;

/** The codes of the errors that end a loop. */
const finalCodes: readonly string[] = [
  'PAXAKOS_DECORATION_DISABLED',
  'PAXAKOS_FORBIDDEN',
  'PAXAKOS_OCCUPIED',
  'PAXAKOS_OUTDATED',
];
/** These errors end a loop only while it is still setting up (`isNew`). Later, the loop retries after them. */
const setupCodes: readonly string[] = ['PAXAKOS_INVALID', 'PAXAKOS_MAP_FULL'];

/**
 * The loop behind one call of `run` or `handle`. It calls `step` and sleeps, until the process stops, the caller's `signal` is aborted, or a
 * fatal error occurs.
 */
export abstract class WorkLoop implements Sleeper {
  readonly ending: AbortSignal;
  protected readonly alarm: Alarm;
  /** The cluster time of the next step. It is set only while the loop sleeps with nothing to do. */
  protected idleUntil: number | undefined;
  readonly #parts: WorkParts;
  readonly #policy: RunPolicy;
  readonly #ending = new AbortController();
  #failure: { readonly error: unknown } | undefined;

  constructor(parts: WorkParts, policy: RunPolicy) {
    this.#parts = parts;
    this.#policy = policy;
    this.ending = this.#ending.signal;
    this.alarm = new Alarm(parts.clock);
  }

  abstract get wakeAt(): number | undefined;
  abstract get jobs(): Iterable<JobCall>;
  protected abstract get isNew(): boolean;
  /** Does one round of work. Resolves to the time until the next step, in milliseconds. */
  protected abstract step(): Promise<number>;
  /** Resolves once the runs of this process have ended, or are given up. */
  protected abstract close(): Promise<void>;

  get isEnding(): boolean {
    return this.ending.aborted;
  }

  /** The options for the lock of a run. The leaser aborts the signal of such a lock only at the end of `graceMs`. */
  protected get lockOptions(): TakeLockOptions {
    const { graceMs, durationMs } = this.#policy;
    return {
      endSignal: this.ending,
      graceMs,
      onGraceEnd: (lock) => {
        for (const call of this.jobs) call.onGraceEnd(lock);
      },
      ...(durationMs && { durationMs }),
    };
  }

  readonly wake = (): void => {
    this.idleUntil = undefined;
    this.alarm.ring();
  };

  async run(): Promise<void> {
    const { clusterClock, stopping } = this.#parts;
    const ends = [stopping, this.#policy.signal].map((signal) => whenAborted(signal, () => this.end(signal?.reason)));
    ends.push(clusterClock.follow(this.wake), followFakeTime(this));
    while (!this.isEnding) {
      this.idleUntil = undefined;
      await this.step().then(
        (ms) => this.alarm.sleep(this.isEnding ? 0 : ms),
        (error: unknown) => this.onError(error),
      );
    }
    for (const end of ends) end();
    await this.close();
    if (this.#failure !== undefined) throw this.#failure.error;
  }

  readTime(): Promise<TimeReport> {
    return abortable(this.#parts.clusterClock.read(), this.ending);
  }

  async onError(error: unknown): Promise<void> {
    if (this.isEnding || isPaxakosError(error, 'PAXAKOS_ABORTED')) return;
    if (!isPaxakosError(error) || this.#isFinal(error.code)) {
      this.#failure = { error };
      return this.end(error);
    }
    this.#parts.reports.delayed(this.#policy, error);
    await pause(this.#parts.clock, errorMs, this.ending);
  }

  #isFinal(code: string): boolean {
    // A node that waits to be added gets this error too.
    if (code === 'PAXAKOS_EXILED') return this.#parts.host?.isRemoved !== false;
    return finalCodes.includes(code) || (this.isNew && setupCodes.includes(code));
  }

  protected end(reason: unknown): void {
    this.#ending.abort(reason);
    this.wake();
  }
}
