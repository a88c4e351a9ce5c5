import type { LookupFunction } from 'node:net';
import { realTime } from '@paxakos/core/plugin-kit';

type Callback = Parameters<LookupFunction>[2];

/** A caller gets the previous answer after this many milliseconds. */
const patienceMs = 100;

/**
 * Returns a lookup function that has at most one request in progress. A request cannot be cancelled, so each new attempt to connect would
 * otherwise add one to the thread pool while the resolver does not answer. The latest caller gets the answer.
 *
 * A request also waits for the application's tasks in that pool. So if it takes long, the caller tries the previous addresses meanwhile.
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
    if (known !== undefined) timer = realTime.setTimeout(() => answer(...known), patienceMs).unref();
    if (isInProgress) return;
    isInProgress = true;
    try {
      lookup(hostname, options, done);
    } catch (error) {
      realTime.nextTick(() => done(error as NodeJS.ErrnoException, ''));
    }
  };
}
