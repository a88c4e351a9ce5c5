import { isPaxakosError } from '@paxakos/core';
import type { KeptPlace } from '@paxakos/core/plugin-kit';

/**
 * Keeps a canary from stalling its own appends. The first refusal of a type waits for a reload, and all later appends wait behind it. Once
 * such a wait has expired, the old members are evidently staying. A further append of that type then waits only while no other append is
 * behind it.
 */
export class ExpiredWaits {
  /** The types whose wait has expired. The value is true if the host lacks the whole type, and false if it may lack only a field. */
  readonly #types = new Map<string, boolean>();
  /** Aborted by the next append, because that will be behind all appends that wait now. */
  #nextAppend: AbortController | undefined;

  onAppend(): void {
    this.#nextAppend?.abort();
    this.#nextAppend = undefined;
  }

  onExpiry(type: string, refusal: unknown): void {
    this.#types.set(type, isPaxakosError(refusal, 'PAXAKOS_UNKNOWN_ENTRY'));
  }

  /** If a success shows that the reload has come, the next reload gets its full wait again. */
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
