import { PaxakosError } from '@paxakos/core/contracts';

/**
 * A job throws this error to say that a retry is useless. It then fails for good, whatever its options. Code: `PAXAKOS_UNRECOVERABLE`.
 *
 * @example
 * ```ts
 * if (user === undefined) throw new UnrecoverableError('the user no longer exists');
 * ```
 */
export class UnrecoverableError extends PaxakosError {
  constructor(message = 'a retry is useless', options?: { readonly cause?: unknown }) {
    super('PAXAKOS_UNRECOVERABLE', message, options);
  }
}

declare global {
  interface PaxakosPluginErrors {
    PAXAKOS_UNRECOVERABLE: UnrecoverableError;
  }
}
