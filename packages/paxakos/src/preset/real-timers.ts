import type { Clock } from '@paxakos/core';
import { realTime } from '@paxakos/core/plugin-kit';

/** The timers for waits on processes, ports and files. Unlike those of `systemClock`, they do not end when a test advances fake timers. */
export const realTimers: Clock = {
  now: () => realTime.now(),
  after(delayMs, callback) {
    const timer = realTime.setTimeout(callback, delayMs);
    return () => realTime.clearTimeout(timer);
  },
};
