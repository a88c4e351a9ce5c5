import type { AppendOptions, Commit } from '../../contracts/index.ts';
import { AbortedError, isPaxakosError } from '../../contracts/index.ts';
import { unlessAborted } from '../../plugin-kit/index.ts';
import type { SessionFilter } from '../apply/session-filter.ts';

/**
 * Delays the result of `append` until this node has the entry's outcome, if the ticket in `options.session` has `keepsOutcome`. If the append or the
 * wait fails, looks the ticket up in the session table, which also knows entries that this node got in a snapshot.
 */
export function appendOnce(
  append: Promise<Commit<unknown>>,
  sessions: SessionFilter,
  options: AppendOptions | null,
): Promise<Commit<unknown>> {
  if (!options?.session?.keepsOutcome) return append;
  const { session, signal } = options;
  const firstOr = (error: unknown): Commit<unknown> => {
    const first = sessions.commitOf(session);
    if (first === undefined) throw error;
    return first;
  };
  return append.then(
    (commit) => outcomeOf(commit, signal).then(() => commit, firstOr),
    (error: unknown) => (isPaxakosError(error, 'PAXAKOS_INVALID') ? append : firstOr(error)),
  );
}

/** Waits for the outcome of a commit, until the signal is aborted. */
export function outcomeOf(commit: Commit<unknown>, signal: AppendOptions['signal']): Promise<unknown> {
  const errorOf = (reason: unknown): Error =>
    new AbortedError('unknown', reason, undefined, `this node to apply round ${commit.round}`);
  return unlessAborted(commit.applied(), signal, errorOf);
}
