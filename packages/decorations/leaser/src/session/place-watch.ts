import type { LeaseClaim } from '../table/lease-entry.ts';
import type { LeaseTable } from '../table/lease-table.ts';

/** A claim whose queue position is watched. */
interface WatchedClaim {
  readonly claim: string;
  /** The claim's position in the queue of each of its leases. Empty while the claim does not wait in the table. */
  readonly places: Map<string, number>;
  /** The last position that was reported. */
  place: number;
  readonly onPlace: (place: number) => void;
}

/**
 * Reports the queue positions of waiting claims to their `onPlace` callbacks. Call `watch` for a claim, `look` after each lease entry, and finally
 * `unwatch`. The work for an entry is proportional to the number of watched claims that move.
 */
export class PlaceWatch {
  readonly #watched = new Map<string, WatchedClaim>();
  /** For each lease, the watched claims in queue order. A claim that is no longer watched is removed lazily, when the queue moves. */
  readonly #lines = new Map<string, WatchedClaim[]>();

  /** Calls `onPlace` whenever the position of a claim changes, from the next time that the claim is passed to `look`. */
  watch(claim: string, onPlace: (place: number) => void): void {
    this.#watched.set(claim, { claim, places: new Map(), place: 0, onPlace });
  }

  unwatch(claim: string): void {
    if (this.#watched.delete(claim) && this.#watched.size === 0) this.#lines.clear();
  }

  /** Must be called after each entry, with the claims that it has changed. */
  look(table: LeaseTable, claims: readonly LeaseClaim[]): void {
    if (this.#watched.size === 0) return;
    const moved = new Set<WatchedClaim>();
    for (const { names } of claims) for (const name of names) this.#moveUp(table, name, moved);
    const unsorted = new Set<string>();
    for (const { claim, names } of claims) {
      const watched = this.#watched.get(claim);
      if (watched === undefined || watched.places.size > 0) continue;
      for (const name of names) if (!this.#join(table, name, watched)) unsorted.add(name);
      if (watched.places.size > 0) moved.add(watched);
    }
    for (const name of unsorted) this.#sort(name);
    for (const watched of moved) {
      const place = Math.max(...watched.places.values());
      if (place === watched.place) continue;
      watched.place = place;
      watched.onPlace(place);
    }
  }

  /** Recomputes all positions. Call it after a snapshot has been installed, because the node has skipped entries. */
  lookAtAll(table: LeaseTable): void {
    this.#lines.clear();
    for (const { places } of this.#watched.values()) places.clear();
    this.look(
      table,
      [...this.#watched.keys()].flatMap((claim) => table.find(claim) ?? []),
    );
  }

  /**
   * Updates the positions, starting at the back of a queue. Stops at the first claim that has not moved, because no claim ahead of it has moved
   * either.
   */
  #moveUp(table: LeaseTable, name: string, moved: Set<WatchedClaim>): void {
    const line = this.#lines.get(name);
    if (line === undefined) return;
    const behind: WatchedClaim[] = [];
    for (let last = line.at(-1); last !== undefined; last = line.at(-1)) {
      const place = this.#isWatched(last) ? table.placeOf(name, last.claim) : 0;
      if (place === last.places.get(name)) break;
      line.pop();
      if (place === 0) last.places.delete(name);
      else behind.push(last);
      if (place > 0) last.places.set(name, place);
    }
    for (const watched of behind.reverse()) {
      line.push(watched);
      moved.add(watched);
    }
    if (line.length === 0) this.#lines.delete(name);
  }

  /** Appends a waiting claim to a queue. Returns false if the claim belongs further ahead, so that the queue must be sorted. */
  #join(table: LeaseTable, name: string, watched: WatchedClaim): boolean {
    const place = table.placeOf(name, watched.claim);
    if (place === 0) return true;
    const line = this.#lines.get(name) ?? [];
    const isLast = place > (line.at(-1)?.places.get(name) ?? 0);
    watched.places.set(name, place);
    line.push(watched);
    this.#lines.set(name, line);
    return isLast;
  }

  #sort(name: string): void {
    const line = this.#lines.get(name)?.filter((watched) => this.#isWatched(watched)) ?? [];
    this.#lines.set(
      name,
      line.sort((one, other) => (one.places.get(name) ?? 0) - (other.places.get(name) ?? 0)),
    );
  }

  #isWatched(watched: WatchedClaim): boolean {
    return this.#watched.get(watched.claim) === watched;
  }
}
