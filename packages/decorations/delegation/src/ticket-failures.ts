import type { AppendError, RoutedAppend } from '@paxakos/core/contracts';

/** The failed attempts at one append. */
export type Failures = Pick<RoutedAppend, 'attempts' | 'lastError'>;

/** The maximum number of appends whose failures are kept. Beyond it, the oldest count is forgotten. */
const appendsMax = 4_096;

/**
 * Counts the failed attempts of appends whose callers pass their own ticket. Each retry of a client is a new `append` call on this node. Without
 * this count, the `delegatee` function would see each retry as a first attempt, and choose the node that has just failed.
 */
export class TicketFailures {
  readonly #failures = new Map<string, Failures>();

  /**
   * Returns the failed attempts of all `append` calls that had the same ticket as `append`. Returns `undefined` if `append.attempts` already includes
   * all of them.
   */
  of(append: RoutedAppend): Failures | undefined {
    const failures = this.#failures.get(keyOf(append) ?? '');
    return failures !== undefined && failures.attempts > append.attempts ? failures : undefined;
  }

  /** Records the end of an attempt. If `lastError` is `undefined`, no retry follows, and the count is deleted. */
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
