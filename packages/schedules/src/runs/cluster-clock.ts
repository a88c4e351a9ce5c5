import { freshReads } from '@paxakos/coordination/internal/jobs';
import type { Clock } from '@paxakos/core/contracts';
import type { RecordTime } from '../record/schedule-record.ts';

/** The cluster time as a member reports it, together with facts that schedules need. */
export interface TimeReport extends RecordTime {
  /** The number of schedules in the cluster. It is sent with the time, because each claim reads the time anyway. */
  readonly scheduleCount: number;
  /** True if the quota allows no further schedule with a date. */
  readonly isFull: boolean;
  /** Whether the quota for jobs, and the quota for schedules, is so full that runs must store shortened errors. Absent if the member has no state. */
  readonly nearLimit?: { readonly jobs: boolean; readonly schedules: boolean } | undefined;
}

/** While the process runs schedules, it reads the cluster time at least this often, in milliseconds, to notice if the members' clocks jump. */
const pollMs = 5_000;
/**
 * The listeners of `follow` set their timers by an estimate of the cluster time. They are called if a new reading shows that these timers are late
 * by more than `lateMs`, or early by more than `earlyMs`.
 */
const lateMs = 250;
const earlyMs = 5_000;
/**
 * If a request for the time takes longer than this many milliseconds, its answer is discarded, and the request is repeated. After a pause of the
 * process, such an old answer would look as if the clocks had stepped back.
 */
const answerMsMax = 5_000;

/** The time of the cluster, as one process sees it. The process's own wall clock plays no part. */
export class ClusterClock {
  readonly #clock: Clock;
  readonly #ask: () => Promise<TimeReport>;
  readonly #followers = new Set<() => void>();
  #last: TimeReport | undefined;
  /** The cluster time minus the process's monotonic time. `#offsets` is the range of that offset since the listeners were last called. */
  #offset = 0;
  #offsets = { min: Number.POSITIVE_INFINITY, max: Number.NEGATIVE_INFINITY };
  /** The upper bound of `#offset`. It assumes that the member read its clock at the earliest possible moment, when the last request was sent. */
  #offsetMax = 0;
  #cancelPoll: (() => void) | undefined;

  constructor(clock: Clock, ask: () => Promise<TimeReport>) {
    this.#clock = clock;
    this.#ask = ask;
  }

  get scheduleCount(): number {
    return this.#last?.scheduleCount ?? 0;
  }

  get nearLimit(): TimeReport['nearLimit'] {
    return this.#last?.nearLimit;
  }

  /** Returns an estimate of the cluster time without asking a member, which is good enough to set a timer. `read` must have resolved once before. */
  estimate(): TimeReport {
    const last = this.#last as TimeReport;
    const reached = Math.floor(this.#clock.now() + this.#offset);
    return { ...last, reached, ceiling: reached + last.ceiling - last.reached };
  }

  /** Returns an upper bound of the present cluster time. `estimate` can be too early, by the time that the member's answer took to arrive. */
  latest(): number {
    return Math.ceil(this.#clock.now() + this.#offsetMax);
  }

  /** Asks a member for the cluster time. Resolves to a time that was read after this call began, and never to an older reading. */
  readonly read: () => Promise<TimeReport> = freshReads(() => this.#read().finally(() => this.#poll()));

  /** Calls `onStep` whenever a reading shows that earlier estimates of the time were wrong. Returns a function that removes the listener. */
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

  async #read(): Promise<TimeReport> {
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
