/** Counts the waiters ahead of a claim in logarithmic time. Each waiter has a slot in a Fenwick tree, in queue order. */
export class PositionIndex {
  readonly #slots = new Map<string, number>();
  /**
   * The Fenwick tree. The item at `slot` is the number of waiters in a range of slots that ends at `slot`, and has the length `slot & -slot`. Slots
   * begin at 1.
   */
  readonly #tree: number[] = [0];

  constructor(waiters: Iterable<string>) {
    for (const claim of waiters) this.add(claim);
  }

  /** True if most slots are empty, so that a new index would be much smaller. */
  get isSparse(): boolean {
    return this.#tree.length > 2 * this.#slots.size + 32;
  }

  add(claim: string): void {
    const slot = this.#tree.length;
    this.#slots.set(claim, slot);
    this.#tree.push(1 + this.#count(slot - (slot & -slot), slot - 1));
  }

  remove(claim: string): void {
    const tree = this.#tree;
    for (let slot = this.#slots.get(claim) ?? tree.length; slot < tree.length; slot += slot & -slot)
      tree[slot] = (tree[slot] as number) - 1;
    this.#slots.delete(claim);
  }

  /** Returns 1 for the first waiter, and 0 for a claim that does not wait. */
  positionOf(claim: string): number {
    return this.#count(0, this.#slots.get(claim) ?? 0);
  }

  /**
   * Counts the waiters in the slots from `after + 1` to `last`. The loop clears the lowest set bit of `last` in each step, so `after` must be a value
   * that it reaches, such as 0.
   */
  #count(after: number, last: number): number {
    let count = 0;
    for (let slot = last; slot > after; slot -= slot & -slot) count += this.#tree[slot] as number;
    return count;
  }
}
