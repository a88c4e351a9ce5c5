import type { Clock } from '../contracts/index.ts';
import { TimeLimit } from './time-limit.ts';
import { whenAborted } from './when-aborted.ts';

/** Resolves after `ms` milliseconds, or as soon as `signal` is aborted. */
export function pause(clock: Pick<Clock, 'after'>, ms: number, signal: AbortSignal): Promise<void> {
  if (signal.aborted) return Promise.resolve();
  return new Promise((resolve) => {
    const end = (): void => {
      cancel();
      unwatch();
      resolve();
    };
    const cancel = clock.after(ms, end);
    const unwatch = whenAborted(signal, end);
  });
}

/**
 * Resolves to true once `work` has settled, or to false after a `TimeLimit` of `ms` milliseconds. Never rejects: await `work` for its result. If
 * the clock has no `now`, a plain timer is used, which counts blocks of the event loop too.
 */
export function endWithin(
  clock: Pick<Clock, 'after'> & Partial<Clock>,
  ms: number,
  work: Promise<unknown>,
): Promise<boolean> {
  return new Promise((resolve) => {
    const giveUp = (): void => resolve(false);
    const cancel = clock.now === undefined ? clock.after(ms, giveUp) : new TimeLimit(clock as Clock, ms, giveUp).cancel;
    const end = (): void => {
      cancel();
      resolve(true);
    };
    work.then(end, end);
  });
}
