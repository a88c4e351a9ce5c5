import { isPaxakosError } from '@paxakos/core';
import type { KeptPlace } from '@paxakos/core/plugin-kit';

/**
 * Prevents head-of-line blocking in a canary, a process with newer code than the members. If a member refuses an entry type that it does
 * not know, the append waits for the members to be reloaded, and all later appends wait behind it. Once such a wait has timed out, the
 * old members are evidently staying. From then on, an append of that type waits only while no other append is queued behind it.
 */
export class ExpiredWaits {
  /** The types whose wait has expired. The value is true if the host lacks the whole type, and false if it may lack only a field. */
  readonly #types = new Map<string, boolean>();
  /** Aborted when the next append begins, because that append is queued behind all that wait now. */
  #nextAppend: AbortController | undefined;

  onAppend(): void {
    this.#nextAppend?.abort();
    this.#nextAppend = undefined;
  }

  onExpiry(type: string, refusal: unknown): void {
    this.#types.set(type, isPaxakosError(refusal, 'PAXAKOS_UNKNOWN_ENTRY'));
  }

  /** If this success proves that the member was reloaded, forget the timeout, so that the next reload gets the full wait again. */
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
