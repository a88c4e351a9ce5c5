import type { LeaseClaim } from '../table/lease-entry.ts';
import type { LeaseTable } from '../table/lease-table.ts';

/** A claim whose queue position is watched. */
interface WatchedClaim {
  readonly claim: string;
  /** The claim's position in the queue of each of its leases. Empty while the claim does not wait in the table. */
  readonly positions: Map<string, number>;
  /** The last position that was reported. */
  position: number;
  readonly onPlace: (position: number) => void;
}

/**
 * Reports the queue positions of waiting claims to their `onPlace` callbacks. Call `watch` for a claim, `update` after each lease entry, and finally
 * `unwatch`. The work for an entry is proportional to the number of watched claims that move.
 */
export class PositionWatch {
  readonly #watched = new Map<string, WatchedClaim>();
  /** For each lease, the watched claims in queue order. A claim that is no longer watched is removed lazily, when the queue moves. */
  readonly #queues = new Map<string, WatchedClaim[]>();

  /** Calls `onPlace` whenever the position of a claim changes, from the next time that the claim is passed to `update`. */
  watch(claim: string, onPlace: (position: number) => void): void {
    this.#watched.set(claim, { claim, positions: new Map(), position: 0, onPlace });
  }

  unwatch(claim: string): void {
    if (this.#watched.delete(claim) && this.#watched.size === 0) this.#queues.clear();
  }

  /** Reports the positions that have changed. Must be called after each lease entry, with the claims that the entry has changed. */
  update(table: LeaseTable, claims: readonly LeaseClaim[]): void {
    if (this.#watched.size === 0) return;
    const moved = new Set<WatchedClaim>();
    for (const { names } of claims) for (const name of names) this.#moveUp(table, name, moved);
    const unsorted = new Set<string>();
    for (const { claim, names } of claims) {
      const watched = this.#watched.get(claim);
      if (watched === undefined || watched.positions.size > 0) continue;
      for (const name of names) if (!this.#enqueue(table, name, watched)) unsorted.add(name);
      if (watched.positions.size > 0) moved.add(watched);
    }
    for (const name of unsorted) this.#sort(name);
    for (const watched of moved) {
      const position = Math.max(...watched.positions.values());
      if (position === watched.position) continue;
      watched.position = position;
      watched.onPlace(position);
    }
  }

  /** Recomputes all positions. Call it after a snapshot has been installed, because the node has skipped entries. */
  updateAll(table: LeaseTable): void {
    this.#queues.clear();
    for (const { positions } of this.#watched.values()) positions.clear();
    this.update(
      table,
      [...this.#watched.keys()].flatMap((claim) => table.find(claim) ?? []),
    );
  }

  /**
   * Updates the positions, starting at the back of a queue. Stops at the first claim that has not moved, because no claim ahead of it has moved
   * either.
   */
  #moveUp(table: LeaseTable, name: string, moved: Set<WatchedClaim>): void {
    const queue = this.#queues.get(name);
    if (queue === undefined) return;
    const behind: WatchedClaim[] = [];
    for (let last = queue.at(-1); last !== undefined; last = queue.at(-1)) {
      const position = this.#isWatched(last) ? table.placeOf(name, last.claim) : 0;
      if (position === last.positions.get(name)) break;
      queue.pop();
      if (position === 0) last.positions.delete(name);
      else behind.push(last);
      if (position > 0) last.positions.set(name, position);
    }
    for (const watched of behind.reverse()) {
      queue.push(watched);
      moved.add(watched);
    }
    if (queue.length === 0) this.#queues.delete(name);
  }

  /** Appends a waiting claim to a queue. Returns false if the claim belongs further ahead, so that the queue must be sorted. */
  #enqueue(table: LeaseTable, name: string, watched: WatchedClaim): boolean {
    const position = table.placeOf(name, watched.claim);
    if (position === 0) return true;
    const queue = this.#queues.getOrInsert(name, []);
    const isLast = position > (queue.at(-1)?.positions.get(name) ?? 0);
    watched.positions.set(name, position);
    queue.push(watched);
    return isLast;
  }

  #sort(name: string): void {
    const queue = this.#queues.get(name)?.filter((watched) => this.#isWatched(watched)) ?? [];
    this.#queues.set(
      name,
      queue.sort((one, other) => (one.positions.get(name) ?? 0) - (other.positions.get(name) ?? 0)),
    );
  }

  #isWatched(watched: WatchedClaim): boolean {
    return this.#watched.get(watched.claim) === watched;
  }
}
