import type { ClusterTime as MembersTime } from '@paxakos/coordination';
import { freshReads } from '@paxakos/coordination/jobs';
import type { Clock } from '@paxakos/core/contracts';

/** The cluster time as a member reports it, together with facts that schedules need. */
export interface ClusterTime extends MembersTime {
  /** The number of schedules in the cluster. It travels with the time, which each claim reads. An older member omits it. */
  readonly scheduleCount?: number;
  /** True if the quota allows no further schedule with a date. */
  readonly isFull?: boolean;
  /** The quotas that have space only for brief errors. An older member omits it. */
  readonly nearLimit?: { readonly jobs: boolean; readonly schedules: boolean } | undefined;
}

/** While the process runs schedules, it reads the time at least this often, in milliseconds, to notice steps. */
const pollMs = 5_000;
/** The listeners of `follow` are called if their timers turn out to be late by `lateMs`, or early by `earlyMs`. */
const lateMs = 250;
const earlyMs = 5_000;
/** An answer that took longer than this many milliseconds is discarded. After a pause of the process, it would look like a backward clock step. */
const answerMsMax = 5_000;

/** The time of the cluster, as one process sees it. The process's own wall clock plays no part. */
export class ClusterClock {
  readonly #clock: Clock;
  readonly #ask: () => Promise<ClusterTime>;
  readonly #followers = new Set<() => void>();
  #last: ClusterTime | undefined;
  /** The cluster time minus the process's monotonic time. `#offsets` is the range of that offset since the listeners were last called. */
  #offset = 0;
  #offsets = { min: Number.POSITIVE_INFINITY, max: Number.NEGATIVE_INFINITY };
  /** The upper bound of the offset. It assumes that the member read its clock at the moment when the last request was sent. */
  #offsetMax = 0;
  #cancelPoll: (() => void) | undefined;

  constructor(clock: Clock, ask: () => Promise<ClusterTime>) {
    this.#clock = clock;
    this.#ask = ask;
  }

  get scheduleCount(): number {
    return this.#last?.scheduleCount ?? 0;
  }

  get nearLimit(): ClusterTime['nearLimit'] {
    return this.#last?.nearLimit;
  }

  /** Returns the probable time, which is good enough to set a timer. Requires an earlier reading. */
  estimate(): ClusterTime {
    const last = this.#last as ClusterTime;
    const reached = Math.floor(this.#clock.now() + this.#offset);
    return { ...last, reached, ceiling: reached + last.ceiling - last.reached };
  }

  /** Returns the latest time that the cluster may have reached. `estimate` lags behind by the delay of an answer. */
  latest(): number {
    return Math.ceil(this.#clock.now() + this.#offsetMax);
  }

  /** Resolves to a time that the members had after the call. */
  readonly read: () => Promise<ClusterTime> = freshReads(() => this.#read().finally(() => this.#poll()));

  /** Calls `onStep` if earlier estimates were wrong. Returns a function that ends this. */
  follow(onStep: () => void): () => void {
    this.#followers.add(onStep);
    return () => {
      this.#followers.delete(onStep);
      if (this.#followers.size === 0) this.#cancelPoll?.();
    };
  }

  #poll(): void {
    this.#cancelPoll?.();
    // The error can be ignored here, because a loop gets it too when it next reads the time.
    if (this.#followers.size > 0) this.#cancelPoll = this.#clock.after(pollMs, () => void this.read().catch(() => {}));
  }

  async #read(): Promise<ClusterTime> {
    const askedAt = this.#clock.now();
    const time = await this.#ask();
    if (this.#clock.now() - askedAt > answerMsMax) return this.#read();
    const least = time.reached - this.#clock.now();
    // A slow answer is imprecise, so move the offset only as far as is needed to agree with the answer.
    const offset = this.#last === undefined ? least : Math.max(least, Math.min(this.#offset, time.reached - askedAt));
    const { min, max } = this.#offsets;
    const hasStepped = offset > min + lateMs || offset < max - earlyMs;
    this.#offsets = hasStepped
      ? { min: offset, max: offset }
      : { min: Math.min(min, offset), max: Math.max(max, offset) };
    this.#offset = offset;
    this.#offsetMax = time.reached - askedAt;
    this.#last = time;
    if (hasStepped) for (const onStep of this.#followers) onStep();
    return time;
  }
}
