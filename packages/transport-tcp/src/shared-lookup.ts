import type { LookupFunction } from 'node:net';
import { realTime } from '@paxakos/core/plugin-kit';

type Callback = Parameters<LookupFunction>[2];

/** If a lookup takes longer than this many milliseconds, the caller gets the previous answer. */
const fallbackDelayMs = 100;

/**
 * Returns a lookup function that has at most one DNS request in progress. A request cannot be cancelled, so while the resolver hangs, each
 * attempt to connect would otherwise add another request to libuv's thread pool. Only the latest caller gets the answer.
 *
 * A request also waits behind the application's tasks in that pool. So if the request is slow, the caller gets the previous answer instead.
 */
export function sharedLookup(lookup: LookupFunction): LookupFunction {
  let waiting: Callback | undefined;
  let isInProgress = false;
  let previous: Parameters<Callback> | undefined;
  let timer: NodeJS.Timeout | undefined;
  const answer: Callback = (...result) => {
    realTime.clearTimeout(timer);
    const latest = waiting;
    waiting = undefined;
    latest?.(...result);
  };
  const done: Callback = (...result) => {
    isInProgress = false;
    previous = result[0] ? undefined : result;
    answer(...result);
  };
  return (hostname, options, callback) => {
    waiting = callback;
    realTime.clearTimeout(timer);
    const known = previous;
    if (known !== undefined) timer = realTime.setTimeout(() => answer(...known), fallbackDelayMs).unref();
    if (isInProgress) return;
    isInProgress = true;
    try {
      lookup(hostname, options, done);
    } catch (error) {
      realTime.nextTick(() => done(error as NodeJS.ErrnoException, ''));
    }
  };
}
