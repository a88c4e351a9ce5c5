import { isPaxakosError, NoQuorumError } from '@paxakos/core/contracts';
import { LeaseTimeoutError } from '@paxakos/errors';

/** Error codes indicating that a retry would also fail. */
const permanent: ReadonlySet<string> = new Set([
  'PAXAKOS_INVALID',
  'PAXAKOS_UNACCEPTABLE',
  'PAXAKOS_EXILED',
  'PAXAKOS_OUTDATED',
  'PAXAKOS_UNKNOWN_ENTRY',
  'PAXAKOS_SHUT_DOWN',
  'PAXAKOS_STOPPED',
  'PAXAKOS_FORBIDDEN',
  'PAXAKOS_OCCUPIED',
  'PAXAKOS_CLUSTER_REPLACED',
]);

export function isPermanent(error: unknown): boolean {
  return !isPaxakosError(error) || permanent.has(error.code);
}

/**
 * Returns the error for a `takeLease` call that the cluster has not answered. `lastError` is the error of the last failed append, if there is one.
 */
export function unansweredError(names: readonly string[], waitMs: number, lastError: unknown): Error {
  if (isPaxakosError(lastError, 'PAXAKOS_EXILED')) return lastError;
  const reason = isPaxakosError(lastError, 'PAXAKOS_DISORIENTED') ? 'noState' : 'noMajority';
  return new LeaseTimeoutError(names, waitMs, { cause: lastError ?? silence() }, reason);
}

function silence(): NoQuorumError {
  const error = new NoQuorumError('unknown', {
    abstentions: [],
    rejections: [],
    discards: [],
    communicationErrors: [],
  });
  error.message = 'no majority of the members has confirmed the claim';
  return error;
}
