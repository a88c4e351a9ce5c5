import {
  type Attempt,
  type AttemptListener,
  type Route,
  type RoutedAppend,
  UpgradeError,
} from '@paxakos/core/contracts';
import type { VersionedState } from '../../state/combined/versioned-state.ts';

/**
 * Returns the error for an entry that has had no effect, because the cluster has switched to a new version since the entry was validated. Its
 * `members` is empty, because no member is too old.
 */
export function overtaken(type: string, version: number): UpgradeError {
  const error = new UpgradeError(type, version, new Map());
  error.message = `version ${version} of the member has come into force since this entry was checked: append it again`;
  // Not retryable, because a retry would send the same bytes without validating them again.
  return Object.defineProperty(error, 'isRetryable', { value: false });
}

/**
 * The last layer that a member's appends pass. It holds back all appends while a version switch is proposed, and afterwards refuses entries that
 * the state would skip.
 */
export class SwitchRoute implements Route {
  readonly #next: Route;
  readonly #state: () => VersionedState | undefined;
  /**
   * The appends that are held back, each as a function that starts its attempt; `undefined` while none are held back. The layers above limit their
   * number.
   */
  #held: Set<() => void> | undefined;

  constructor(next: Route, state: () => VersionedState | undefined) {
    this.#next = next;
    this.#state = state;
  }

  /** Lets all new attempts wait until `work` has ended. */
  async holding(work: () => Promise<void>): Promise<void> {
    const held = new Set<() => void>();
    this.#held = held;
    try {
      await work();
    } finally {
      this.#held = undefined;
      for (const begin of held) begin();
    }
  }

  begin(append: RoutedAppend, listener: AttemptListener): Attempt {
    if (this.#held !== undefined) return this.#hold(this.#held, append, listener);
    const state = this.#state();
    // Refuse an entry that the state would skip, unless an earlier attempt of this append may have taken effect before the switch (`isInDoubt`).
    // Only the log can tell that, so such an append must continue.
    if (append.value !== undefined && !append.isInDoubt && state?.skips(append.value))
      throw overtaken(append.value.type, state.inForce.version);
    return this.#next.begin(append, listener);
  }

  #hold(held: Set<() => void>, append: RoutedAppend, listener: AttemptListener): Attempt {
    let attempt: Attempt | undefined;
    const begin = (): void => {
      held.delete(begin);
      try {
        attempt = this.begin(append, listener);
      } catch (error) {
        listener.onFailure(error);
      }
    };
    held.add(begin);
    return {
      cancel: (errorOf) => (held.delete(begin) ? listener.onFailure(errorOf('none')) : attempt?.cancel(errorOf)),
      drop: () => (held.delete(begin) ? undefined : attempt?.drop()),
    };
  }
}
