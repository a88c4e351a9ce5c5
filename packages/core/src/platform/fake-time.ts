// Lets a test skip hours of fake time in which the nodes would only exchange heartbeats. During such a leap, the monotonic clock and the
// short timers follow only the real time, so no node takes the leap for a pause or an outage.
import { fakeClock } from './real-time.ts';

/** The clock behind the fake timers of Jest, Vitest and Sinon. Not for plugins. */
export interface FakeClock {
  /** The fake time, in milliseconds since 1970. */
  readonly now: number;
  tickAsync(ms: number | string): Promise<number>;
  countTimers(): number;
}

/** The tools for a plugin that skips the fake time between its events. Not for plugins. */
export interface FakeTime {
  /** Returns the clock if both the timers and `Date` are fake. */
  clock(): FakeClock | undefined;
  /** Calls `advance`, which advances the fake timers. Of the timers of `systemClock`, only those of over a minute follow. */
  leap(advance: () => Promise<unknown>): Promise<void>;
  /** Returns the sum of all leaps, in milliseconds. `Date` has made them, and the monotonic clock has not. */
  leapedMs(): number;
  /** Returns the number of fake timers that do not belong to `systemClock`. */
  foreignTimers(): number;
}

/** A longer timer is a deadline of the application. The heartbeats and the time limits of requests are shorter. */
export const shortMsMax = 60_000;

/** The fake timer that stands beside a real one. */
interface Twin {
  readonly isShort: boolean;
  readonly clock: object | undefined;
  arm(): void;
  disarm(): void;
}

const twins = new Set<Twin>();
let leapedMs = 0;
let leap: { readonly clock: FakeClock; readonly from: number } | undefined;

/** Calls back once the fake timers have advanced by `leftMs()`. Returns the cancellation. */
export function startTwin(leftMs: () => number, isShort: boolean, callback: () => void): () => void {
  // The test may switch to other timers before this one ends.
  const [setFake, clearFake] = [setTimeout, clearTimeout];
  let timer: ReturnType<typeof setTimeout> | undefined;
  const twin: Twin = {
    isShort,
    clock: fakeClock(),
    arm: () => {
      timer = setFake(callback, Math.max(0, Math.ceil(leftMs())));
    },
    disarm: () => clearFake(timer),
  };
  twins.add(twin);
  if (leap === undefined || !isShort) twin.arm();
  return () => {
    twins.delete(twin);
    twin.disarm();
  };
}

const twinsOf = (clock: object | undefined): Twin[] => [...twins].filter((twin) => twin.clock === clock);

/** Not for plugins. */
export const fakeTime: FakeTime = {
  clock() {
    const clock = fakeClock() as FakeClock | undefined;
    return clock !== undefined && 'clock' in Date ? clock : undefined;
  },
  async leap(advance) {
    const clock = fakeClock() as FakeClock;
    for (const twin of twinsOf(clock)) if (twin.isShort) twin.disarm();
    leap = { clock, from: clock.now };
    try {
      await advance();
    } finally {
      leapedMs = fakeTime.leapedMs();
      leap = undefined;
      for (const twin of twinsOf(clock)) if (twin.isShort) twin.arm();
    }
  },
  leapedMs: () => (leap === undefined ? leapedMs : leapedMs + Math.max(0, leap.clock.now - leap.from)),
  foreignTimers: () => (fakeTime.clock()?.countTimers() ?? 0) - twinsOf(fakeClock()).length,
};
