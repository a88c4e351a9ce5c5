// Lets a test skip hours of fake time in which the nodes would only exchange heartbeats. During such a *leap*, the monotonic clock and the short
// timers follow only the real time, so no node mistakes the leap for a pause or an outage.
import { fakeClock } from './real-time.ts';

/** The clock behind the fake timers of Jest, Vitest and Sinon. */
export interface FakeClock {
  /** The fake time, in milliseconds since 1970. */
  readonly now: number;
  tickAsync(ms: number | string): Promise<number>;
  countTimers(): number;
}

/** The tools for a plugin that skips the fake time between its events. */
export interface FakeTime {
  /** Returns the clock if both the timers and `Date` are fake. */
  clock(): FakeClock | undefined;
  /**
   * Skips fake time (a leap): calls `advance`, which advances the fake timers. Timers of `systemClock` are advanced only if
   * their delay exceeds a minute.
   */
  leap(advance: () => Promise<unknown>): Promise<void>;
  /** Returns the total fake time that `leap` has skipped, in milliseconds. `Date` includes this time, but the monotonic clock does not. */
  leapedMs(): number;
  /** Returns the number of fake timers that do not belong to `systemClock`. */
  foreignTimers(): number;
}

/**
 * `leap`, which skips fake time, does not advance timers with up to this delay, such as heartbeats and request timeouts. It does advance longer
 * timers, because those are deadlines of the application.
 */
export const shortMsMax = 60_000;

/** A fake timer that runs in parallel with a real one. Whichever fires first calls the callback. */
interface FakeTimer {
  readonly isShort: boolean;
  readonly clock: object | undefined;
  arm(): void;
  disarm(): void;
}

const fakeTimers = new Set<FakeTimer>();
let leapedMs = 0;
let leap: { readonly clock: FakeClock; readonly from: number } | undefined;

/** Calls `callback` once the fake timers have advanced by `leftMs()`. Returns a function that cancels the timer. */
export function startFakeTimer(leftMs: () => number, isShort: boolean, callback: () => void): () => void {
  // Capture the current functions, because the test may install other timers before this one ends.
  const [setFake, clearFake] = [setTimeout, clearTimeout];
  let timer: ReturnType<typeof setTimeout> | undefined;
  const fake: FakeTimer = {
    isShort,
    clock: fakeClock(),
    arm: () => {
      timer = setFake(callback, Math.max(0, Math.ceil(leftMs())));
    },
    disarm: () => clearFake(timer),
  };
  fakeTimers.add(fake);
  if (leap === undefined || !isShort) fake.arm();
  return () => {
    fakeTimers.delete(fake);
    fake.disarm();
  };
}

const fakeTimersOf = (clock: object | undefined): FakeTimer[] => [...fakeTimers].filter((fake) => fake.clock === clock);

/** The implementation of `FakeTime`, with which a plugin skips the fake time of a test. */
export const fakeTime: FakeTime = {
  clock() {
    const clock = fakeClock() as FakeClock | undefined;
    return clock !== undefined && 'clock' in Date ? clock : undefined;
  },
  async leap(advance) {
    const clock = fakeClock() as FakeClock;
    for (const fake of fakeTimersOf(clock)) if (fake.isShort) fake.disarm();
    leap = { clock, from: clock.now };
    try {
      await advance();
    } finally {
      leapedMs = fakeTime.leapedMs();
      leap = undefined;
      for (const fake of fakeTimersOf(clock)) if (fake.isShort) fake.arm();
    }
  },
  leapedMs: () => (leap === undefined ? leapedMs : leapedMs + Math.max(0, leap.clock.now - leap.from)),
  foreignTimers: () => (fakeTime.clock()?.countTimers() ?? 0) - fakeTimersOf(fakeClock()).length,
};
