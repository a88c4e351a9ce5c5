import type { RetryPolicy } from '../contracts/index.ts';
import { InvalidError } from '../contracts/index.ts';
import { checkNames, checkPlain } from './check-names.ts';

/** The options of `backoff`. */
export interface BackoffOptions {
  /**
   * The longest delay before the second attempt, in milliseconds. It doubles with each further attempt.
   * @defaultValue 10
   */
  readonly initialMs?: number;
  /**
   * The longest delay before any attempt, in milliseconds.
   * @defaultValue 1,000
   */
  readonly maxMs?: number;
  /**
   * The time after which retries end, in milliseconds since `append` was called.
   * @defaultValue 30,000
   */
  readonly elapsedMsMax?: number;
}

/** A policy that never retries. */
export const never: RetryPolicy = () => undefined;

/**
 * Returns a retry policy with exponential back-off and full jitter. It retries only if the error's `isRetryable` is true, and only
 * until `elapsedMsMax` has passed.
 *
 * @throws `InvalidError` (`PAXAKOS_INVALID`) if an option is unknown or invalid.
 * @example
 * ```ts
 * await node.append(entry, { retry: backoff({ elapsedMsMax: 5_000 }) });
 * ```
 */
export function backoff(options: BackoffOptions = {}): RetryPolicy {
  checkNames('backoff', options, ['initialMs', 'maxMs', 'elapsedMsMax']);
  const { initialMs = 10, maxMs = 1_000, elapsedMsMax = 30_000 } = options;
  for (const [name, value] of Object.entries({ initialMs, maxMs, elapsedMsMax })) {
    if (!(value >= 0)) throw new InvalidError(`backoff.${name}`, value, 'pass a number of milliseconds, 0 or more');
  }
  return ({ attempts, elapsedMs, error, random }) => {
    if (!error.isRetryable) return undefined;
    const delayMs = Math.min(maxMs, initialMs * 2 ** Math.min(attempts - 1, 30)) * random();
    return elapsedMs + delayMs > elapsedMsMax ? undefined : delayMs;
  };
}

/**
 * Returns the same policy as `backoff`, but without a time limit.
 *
 * @throws `InvalidError` (`PAXAKOS_INVALID`) if an option is unknown or invalid.
 */
export function indefinitely(options: Omit<BackoffOptions, 'elapsedMsMax'> = {}): RetryPolicy {
  checkPlain('indefinitely', options);
  return backoff({ ...options, elapsedMsMax: Number.POSITIVE_INFINITY });
}
