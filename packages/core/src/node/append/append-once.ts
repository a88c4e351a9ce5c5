import type { AppendOptions, Commit, SessionTicket } from '../../contracts/index.ts';
import { AbortedError, isPaxakosError } from '../../contracts/index.ts';
import { unlessAborted } from '../../plugin-kit/index.ts';
import type { SessionFilter } from '../apply/session-filter.ts';

/**
 * Resolves to the commit of an append once this node has its outcome. If the node gets the entry in a snapshot, the outcome comes
 * from the snapshot's sessions.
 */
export async function appendOnce(
  append: Promise<Commit<unknown>>,
  sessions: SessionFilter,
  ticket: SessionTicket,
  signal: AppendOptions['signal'],
): Promise<Commit<unknown>> {
  let isCommitted = false;
  try {
    const commit = await append;
    isCommitted = true;
    await outcomeOf(commit, signal);
    return commit;
  } catch (error) {
    if (isPaxakosError(error, 'PAXAKOS_INVALID') && !isCommitted) throw error;
    const first = sessions.commitOf(ticket);
    if (first === undefined) throw error;
    return first;
  }
}

/** Waits for the outcome of a commit, until the signal is aborted. */
export function outcomeOf(commit: Commit<unknown>, signal: AppendOptions['signal']): Promise<unknown> {
  const errorOf = (reason: unknown): Error =>
    new AbortedError('unknown', reason, undefined, `this node to apply round ${commit.round}`);
  return unlessAborted(commit.applied(), signal, errorOf);
}
