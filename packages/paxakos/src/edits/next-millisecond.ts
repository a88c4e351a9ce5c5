import { realTime } from '@paxakos/core/plugin-kit';

/**
 * Blocks until `Date.now()` has another value. Two trials that are this far apart reveal a result that depends on the time or on chance. Such a result
 * can differ from the recorded one without any edit of the code.
 */
export function nextMillisecond(): void {
  const end = realTime.now() + 1;
  while (realTime.now() <= end);
}
