import { realTime, whenAborted } from '@paxakos/core/plugin-kit';

/** Resolves after `ms`, or as soon as `signal` is aborted. */
export function pause(ms: number, signal: AbortSignal): Promise<void> {
  if (signal.aborted) return Promise.resolve();
  return new Promise((resolve) => {
    const end = (): void => {
      realTime.clearTimeout(timer);
      unwatch();
      resolve();
    };
    const timer = realTime.setTimeout(end, ms);
    const unwatch = whenAborted(signal, end);
  });
}
