import type { Clock } from '../contracts/index.ts';
import { fakeTime, shortMsMax, startFakeTimer } from './fake-time.ts';
import { hasFakeTimers, realTime } from './real-time.ts';

/** The longest delay of a timer, in milliseconds. With a longer delay, the platform would fire the timer immediately. */
const timerDelayMax = 0x7fffffff;

/** The time that tests have skipped with fake timers, in milliseconds. */
let skippedMs = 0;

const now = (): number => realTime.now() + skippedMs;
const nowWithLeaps = (): number => now() + fakeTime.leapedMs();

/**
 * Calls `callback` after about `delayMs` of real time, or as soon as a test has advanced its fake timers that far. Returns a function that
 * cancels the timer.
 */
function startTimer(delayMs: number, timeOf: () => number, callback: () => void): () => void {
  if (!hasFakeTimers()) {
    const timer = realTime.setTimeout(callback, delayMs);
    return () => realTime.clearTimeout(timer);
  }
  const endsAt = timeOf() + delayMs;
  const leftMs = (): number => Math.min(delayMs, endsAt - timeOf());
  const cancel = (): void => {
    realTime.clearTimeout(real);
    cancelFake();
  };
  const real = realTime.setTimeout(() => {
    cancel();
    callback();
  }, delayMs);
  const cancelFake = startFakeTimer(leftMs, timeOf === now, () => {
    skippedMs += Math.max(0, leftMs());
    cancel();
    callback();
  });
  return cancel;
}

/**
 * The monotonic clock of the platform. `wallNow` is `Date.now`. A timer keeps the process alive until it fires or is cancelled. Under the
 * fake timers of Jest and Vitest, the clock keeps running, and also moves ahead when the test advances them.
 */
export const systemClock: Clock = {
  now,
  after(delayMs, callback) {
    const timeOf = delayMs > shortMsMax ? nowWithLeaps : now;
    const dueAt = timeOf() + delayMs;
    let cancel: () => void;
    const wait = (): void => {
      // A timer may fire a little early, and a long delay takes several timers.
      const delay = Math.max(0, Math.min(Math.ceil(dueAt - timeOf()), timerDelayMax));
      cancel = startTimer(delay, timeOf, () => (dueAt - timeOf() > 0 ? wait() : callback()));
    };
    wait();
    return () => cancel();
  },
  wallNow: () => Date.now(),
};
