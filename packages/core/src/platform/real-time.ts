// Jest and Vitest replace the global timer functions by those of `@sinonjs/fake-timers`. Each fake function has a property `clock`, which
// keeps the originals under names such as `_setTimeout`. This module looks the originals up on each call, because the fakes may be
// installed before or after the module is imported.
import type { Clock } from '../contracts/index.ts';

type Timer = ReturnType<typeof setTimeout>;

/** The timers and the monotonic clock of the platform, which keep working under the fake timers of Jest and Vitest. */
export interface RealTime {
  /** Returns the real `performance.now()`. */
  now(): number;
  setTimeout(callback: () => void, delayMs: number): Timer;
  clearTimeout(timer: Timer | undefined): void;
  setInterval(callback: () => void, intervalMs: number): Timer;
  clearInterval(timer: Timer | undefined): void;
  queueMicrotask(this: void, callback: () => void): void;
  /** Browsers lack this function. */
  setImmediate(callback: () => void): void;
  /** Browsers lack this function. */
  nextTick(callback: () => void): void;
}

type Originals = { readonly [Name in keyof RealTime as `_${Name}`]?: RealTime[Name] } & {
  readonly _performance?: object;
};

type MaybeFake = { readonly clock?: Originals };

const platform = globalThis as unknown as Pick<RealTime, 'setImmediate'> & {
  readonly process: Pick<RealTime, 'nextTick'>;
};

/**
 * Returns the fake clock that holds the original timer functions; `undefined` without fake timers. A spy on `setTimeout` hides its `clock`
 * property, so `clearInterval` is checked too.
 */
const originals = (): Originals | undefined => (setTimeout as MaybeFake).clock ?? (clearInterval as MaybeFake).clock;

/** Returns the clock of the fake timers, if there are any. */
export const fakeClock = (): object | undefined => (hasFakeTimers() ? originals() : undefined);

/** Returns true while the global `setTimeout` is a fake. */
export const hasFakeTimers = (): boolean => originals()?._setTimeout !== undefined;

/**
 * The real timers, which fake timers do not stop. Sockets, disks and deferred work must use these functions. Otherwise, they would wait until a
 * test advances its fake timers.
 */
export const realTime: RealTime = {
  now() {
    const real = originals()?._performance;
    // Some versions of the fake timers also replace `now` on the original `performance` object, so take the method from its prototype.
    return real === undefined ? performance.now() : (Object.getPrototypeOf(real) as RealTime).now.call(real);
  },
  setTimeout: (callback, delayMs) => (originals()?._setTimeout ?? setTimeout)(callback, delayMs),
  clearTimeout: (timer) => (originals()?._clearTimeout ?? clearTimeout)(timer),
  setInterval: (callback, intervalMs) => (originals()?._setInterval ?? setInterval)(callback, intervalMs),
  clearInterval: (timer) => (originals()?._clearInterval ?? clearInterval)(timer),
  queueMicrotask: (callback) => (originals()?._queueMicrotask ?? queueMicrotask)(callback),
  setImmediate: (callback) => (originals()?._setImmediate ?? platform.setImmediate)(callback),
  nextTick: (callback) => (originals()?._nextTick ?? platform.process.nextTick)(callback),
};

/** The clock for waits on processes, sockets and files. Unlike those of `systemClock`, its timers do not end when a test advances fake timers. */
export const realTimers: Clock = {
  now: () => realTime.now(),
  after(delayMs, callback) {
    const timer = realTime.setTimeout(callback, delayMs);
    return () => realTime.clearTimeout(timer);
  },
};
