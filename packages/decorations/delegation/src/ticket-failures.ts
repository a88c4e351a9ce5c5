import type { AppendError, RoutedAppend } from '@paxakos/core/contracts';

/** The failed attempts at one append. */
export type Failures = Pick<RoutedAppend, 'attempts' | 'lastError'>;

/** The maximum number of appends whose failures are kept. The oldest ones count from 0 again. */
const appendsMax = 4_096;

/**
 * Counts the failed attempts at appends whose callers bring a ticket. Each attempt of a client is a call of its own on this node, so the
 * `delegatee` function would otherwise take it for the first one, and choose the node that has just failed.
 */
export class TicketFailures {
  readonly #failures = new Map<string, Failures>();

  /** Returns the failures of all calls with the ticket of this append, if they are more than those of its own call. */
  of(append: RoutedAppend): Failures | undefined {
    const failures = this.#failures.get(keyOf(append) ?? '');
    return failures !== undefined && failures.attempts > append.attempts ? failures : undefined;
  }

  /** Records the end of an attempt. Without an error, no further one follows. */
  note(append: RoutedAppend, lastError: AppendError | undefined): void {
    const key = keyOf(append);
    if (key === undefined) return;
    const attempts = (this.#failures.get(key)?.attempts ?? 0) + 1;
    this.#failures.delete(key);
    if (lastError !== undefined) this.#failures.set(key, { attempts, lastError });
    if (this.#failures.size > appendsMax) this.#failures.delete(this.#failures.keys().next().value as string);
  }
}

function keyOf({ options }: RoutedAppend): string | undefined {
  return options?.session && `${options.session.session}/${options.session.number}`;
}
