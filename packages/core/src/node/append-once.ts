import type { AppendOptions, Commit, SessionTicket } from '../contracts/index.ts';
import { AbortedError, SessionExpiredError } from '../contracts/index.ts';
import { whenAborted } from '../plugin-kit/index.ts';
import { type SessionFilter, SkippedEntry } from './session-filter.ts';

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
  try {
    const commit = await append;
    await outcomeOf(commit, signal);
    return commit;
  } catch (error) {
    const first = sessions.commitOf(ticket);
    if (first === undefined) throw error;
    return first;
  }
}

/** Waits until a committed entry with a ticket is applied. Resolves to the commit of the first entry with this ticket. */
export async function firstCommit(commit: Commit<unknown>, signal: AppendOptions['signal']): Promise<Commit<unknown>> {
  const outcome = await outcomeOf(commit, signal);
  if (!(outcome instanceof SkippedEntry)) return commit;
  if (outcome.first === undefined) throw new SessionExpiredError();
  return outcome.first;
}

function outcomeOf(commit: Commit<unknown>, signal: AppendOptions['signal']): Promise<unknown> {
  if (signal === undefined) return commit.applied();
  return new Promise((resolve, reject) => {
    const abort = (): void =>
      reject(new AbortedError('unknown', signal.reason, undefined, `this node to apply round ${commit.round}`));
    const unwatch = whenAborted(signal, abort);
    void commit.applied().then(resolve, reject).finally(unwatch);
    if (signal.aborted) abort();
  });
}
