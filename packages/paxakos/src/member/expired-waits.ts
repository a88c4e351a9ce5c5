import { isPaxakosError } from '@paxakos/core';
import type { KeptPlace } from '@paxakos/core/internal';

/**
 * Prevents head-of-line blocking in a canary, a process with newer code than the members. If a member refuses an entry type that it does
 * not know, the append waits for the members to be reloaded, and all later appends wait behind it. Once such a wait has timed out, the
 * old members are evidently staying. From then on, an append of that type waits only while no other append is queued behind it.
 */
export class ExpiredWaits {
  /**
   * The entry types for which an append has already waited in vain. The value is true if the member does not know the type at all, and false if the
   * member may lack only a field of it.
   */
  readonly #types = new Map<string, boolean>();
  /** Aborted when the next append begins. The appends that are waiting for a reload then give up, because the new append is queued behind them. */
  #nextAppend: AbortController | undefined;

  onAppend(): void {
    this.#nextAppend?.abort();
    this.#nextAppend = undefined;
  }

  onExpiry(type: string, refusal: unknown): void {
    this.#types.set(type, isPaxakosError(refusal, 'PAXAKOS_UNKNOWN_ENTRY'));
  }

  /**
   * Called after a successful append. If the success proves that the member was reloaded, this forgets the earlier timeout for `type`, so that
   * appends get the full wait again during the next reload.
   */
  onSuccess(type: string, wasRefused: boolean): void {
    if (wasRefused || this.#types.get(type) === true) this.#types.delete(type);
  }

  /** Returns the signal that ends the wait of a refused append early; `undefined` if it gets its full wait. */
  givesWay(type: string, place: KeptPlace): AbortSignal | undefined {
    if (!this.#types.has(type) || !place.hasEntered) return undefined;
    if (place.hasSuccessor) return AbortSignal.abort();
    this.#nextAppend ??= new AbortController();
    return this.#nextAppend.signal;
  }
}
