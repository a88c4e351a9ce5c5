import { isEnclosed } from './enclosing-locks.ts';

/** The signals of a link or a store. */
interface StopSignals {
  readonly signal: AbortSignal;
  readonly closed?: AbortSignal;
}

/**
 * Returns the signal that ends a watch or another long call when the process stops. Usually, that is `stopping`. A call from a job or a lock's
 * function, or one that begins during the stop, gets `closed` instead, and so works until the grace period ends.
 */
export function endOfCall({ signal, closed = signal }: StopSignals, stopping: AbortSignal = signal): AbortSignal {
  return stopping.aborted || isEnclosed() ? closed : stopping;
}
