import { InvalidError, PaxakosError } from '@paxakos/core/contracts';

const delayMsMax = 366 * 86_400_000;

/**
 * A job throws this error to name the wait before its next attempt. The job is then retried even without `failed: 'retry'`, and keeps its
 * position in its group. The attempt counts towards `attemptsMax`. Code: `PAXAKOS_RETRY_AFTER`.
 *
 * @example
 * ```ts
 * if (response.status === 429) throw new RetryAfterError(60_000);
 * ```
 */
export class RetryAfterError extends PaxakosError {
  /** The least time between the end of this attempt and the next one, in milliseconds. */
  readonly delayMs: number;

  /**
   * A negative `delayMs` counts as 0, because the date from which it was computed may have just passed.
   *
   * @throws `InvalidError` (`PAXAKOS_INVALID`) if `delayMs` is no finite number, or exceeds 366 days.
   */
  constructor(delayMs: number, options?: { readonly cause?: unknown }) {
    if (!Number.isFinite(delayMs) || delayMs > delayMsMax)
      throw new InvalidError(
        'RetryAfterError: the delay',
        delayMs,
        'pass a number of milliseconds, up to 366 days. For a date, subtract Date.now() from it',
      );
    const wholeMs = Math.max(0, Math.ceil(delayMs));
    super('PAXAKOS_RETRY_AFTER', `the job asks for a retry after ${wholeMs} ms`, options);
    this.delayMs = wholeMs;
  }
}

declare global {
  interface PaxakosPluginErrors {
    PAXAKOS_RETRY_AFTER: RetryAfterError;
  }
}
