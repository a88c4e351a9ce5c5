export type FrozenHold = readonly [key: string, group: string];

/**
 * Records which job holds each group (H121). A job holds its group from its first start until it succeeds, is cancelled or is replaced. So no other
 * job of the group can overtake a retry, even if a worker fetched that job long ago.
 */
export class GroupHolds {
  /** The id of each held group, by the stored key of its job. */
  readonly #groups: Map<string, string>;
  readonly #held: Set<string>;

  constructor(frozen: readonly FrozenHold[] = []) {
    this.#groups = new Map(frozen);
    this.#held = new Set(this.#groups.values());
  }

  admits(key: string, group: string): boolean {
    return !this.#held.has(group) || this.#groups.get(key) === group;
  }

  take(key: string, group: string): void {
    this.#groups.set(key, group);
    this.#held.add(group);
  }

  has(key: string): boolean {
    return this.#groups.has(key);
  }

  free(key: string): void {
    this.#held.delete(this.#groups.get(key) as string);
    this.#groups.delete(key);
  }

  freeze(): readonly FrozenHold[] {
    return [...this.#groups];
  }
}
