export { ClusterReplacedError, ForbiddenError } from './client-errors.ts';
export { DivergedError } from './diverged-error.ts';
export {
  LeaseLostError,
  type LeaseLostReason,
  LeaseTableFullError,
  LeaseTimeoutError,
  type LeaseTimeoutReason,
} from './lease-errors.ts';
export { MapCompactedError, MapConflictError, MapFullError } from './map-errors.ts';
export { LeaseError, type LeaseRefusal } from './master-lease-error.ts';
export { NoAnswerError } from './no-answer-error.ts';
export { QueryError, type QueryFailure } from './query-error.ts';
export { RetryAfterError } from './retry-after-error.ts';
export { StateEditedError } from './state-edited-error.ts';
export { TransferError } from './transfer-error.ts';
export { UnrecoverableError } from './unrecoverable-error.ts';
