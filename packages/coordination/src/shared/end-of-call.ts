import { isEnclosed } from './enclosing-locks.ts';

/** The signals of a link or a store. */
interface StopSignals {
  readonly signal: AbortSignal;
  readonly closed?: AbortSignal;
}

/**
 * Returns the signal at which a stop ends a watch or another long call that begins now. Usually, that is `stopping`. But the call of a job
 * or of a lock's function lasts through its grace, and so does each call that begins during a grace.
 */
export function endOfCall({ signal, closed = signal }: StopSignals, stopping: AbortSignal = signal): AbortSignal {
  return stopping.aborted || isEnclosed() ? closed : stopping;
}
