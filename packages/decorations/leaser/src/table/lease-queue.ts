import type { LeaseClaim } from './lease-entry.ts';
import { PositionIndex } from './position-index.ts';

/** The claims on one lease, by id: its holders and its waiters. Both groups are in creation order. */
export class LeaseQueue {
  readonly holders: Set<string> = new Set();
  readonly waiters: Set<string> = new Set();
  /** The limits of the holders, and the number of holders that have each limit. */
  readonly #limits = new Map<number, number>();
  /** Created lazily, on the first call to `positionOf`. */
  #index: PositionIndex | undefined;

  get isEmpty(): boolean {
    return this.holders.size === 0 && this.waiters.size === 0;
  }

  /** The first waiter. */
  get next(): string | undefined {
    return this.waiters.values().next().value;
  }

  /** Returns the position of a claim: 1 for the first waiter, and 0 for a claim that does not wait. */
  positionOf(claim: string): number {
    this.#index ??= new PositionIndex(this.waiters);
    return this.#index.positionOf(claim);
  }

  /** Returns true if one more claim, with this limit, may hold the lease. */
  admits(limit: number): boolean {
    const { size } = this.holders;
    // The number of holders never exceeds any holder's limit, so the only limit that can already be reached is `size` itself.
    return size < limit && !this.#limits.has(size);
  }

  /** Adds a claim. If the claim has been waiting and now has a token, moves it to the holders. */
  add({ claim, limit, token }: LeaseClaim): void {
    if (token === undefined) {
      this.waiters.add(claim);
      this.#index?.add(claim);
      return;
    }
    this.#removeWaiter(claim);
    this.holders.add(claim);
    this.#limits.set(limit, (this.#limits.get(limit) ?? 0) + 1);
  }

  remove({ claim, limit }: LeaseClaim): void {
    this.#removeWaiter(claim);
    if (!this.holders.delete(claim)) return;
    const others = (this.#limits.get(limit) ?? 0) - 1;
    if (others > 0) this.#limits.set(limit, others);
    else this.#limits.delete(limit);
  }

  #removeWaiter(claim: string): void {
    if (!this.waiters.delete(claim)) return;
    this.#index?.remove(claim);
    if (this.#index?.isSparse) this.#index = undefined;
  }
}
