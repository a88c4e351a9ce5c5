import { fakeTime, type InternalHost } from '@paxakos/core/internal';
import { type MemberClocks, memberClocksOf, type TimeBounds } from '../../shared/member-clocks.ts';

/** A reading is valid for this many milliseconds, in which ordinary clocks drift apart by a few milliseconds. */
const validMs = 60_000;
/** If this member's two clocks have drifted apart by more than this many milliseconds, one has stepped, or the machine was suspended. */
const driftMsMax = 250;

interface Reading extends TimeBounds {
  /** This member's monotonic clock and its wall clock at the end of the poll. */
  readonly at: number;
  readonly wallAt: number;
}

/** Tells the cluster's time without a message: it adds the time that has passed on this member to the last poll of the members' wall clocks. */
export class MajorityClock {
  readonly #host: InternalHost;
  readonly #clocks: MemberClocks;
  #reading: Reading | undefined;

  /** Must be called during an `install`. */
  constructor(host: InternalHost) {
    this.#host = host;
    this.#clocks = memberClocksOf(host);
  }

  /** Returns this member's monotonic time. It includes the leaps of a test's fake time, as the wall clock does. */
  monotonicNow(): number {
    return this.#host.clock.now() + fakeTime.leapedMs();
  }

  /** The milliseconds since the last poll. */
  get ageMs(): number {
    return this.monotonicNow() - (this.#reading?.at ?? Number.NEGATIVE_INFINITY);
  }

  /** Returns the cluster's time, or `undefined` if that needs a `refresh`. */
  now(): TimeBounds | undefined {
    const { ageMs } = this;
    const reading = this.#reading;
    if (reading === undefined || ageMs > validMs) return undefined;
    const wallMs = this.#clocks.wallClock() - reading.wallAt;
    if (Math.abs(wallMs - ageMs) > driftMsMax) return undefined;
    return {
      reached: Math.floor(reading.reached + Math.min(ageMs, wallMs)),
      ceiling: Math.ceil(reading.ceiling + Math.max(ageMs, wallMs)),
    };
  }

  /** Polls the members. Rejects as `MemberClocks.read` does. */
  async refresh(): Promise<void> {
    const [askedAt, wallAskedAt] = [this.monotonicNow(), this.#clocks.wallClock()];
    const reading = await this.#clocks.read();
    const { reached, ceiling } = reading.answered ?? reading;
    const [at, wallAt] = [this.monotonicNow(), this.#clocks.wallClock()];
    // If all clocks have stepped back during the poll, its answers are ahead of them.
    if (wallAt < wallAskedAt) return this.refresh();
    // The members have read their clocks at any moment of the poll.
    this.#reading = { reached, ceiling: ceiling + (at - askedAt), at, wallAt };
  }
}
