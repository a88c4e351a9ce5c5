import type { LeaseTable } from './lease-table.ts';

/** A waiting claim whose place is watched. */
interface WatchedClaim {
  /** For each lease, the place of the claim in its line. */
  readonly places: Map<string, number>;
  /** The last place that was reported. */
  place: number;
  readonly onPlace: (place: number) => void;
}

/** Reports the places of waiting claims. Lines without a watched claim cost nothing. */
export class PlaceWatch {
  /** For each lease, the watched claims by their ids. */
  readonly #lines = new Map<string, Map<string, WatchedClaim>>();

  /** True if no claim is watched. */
  get isEmpty(): boolean {
    return this.#lines.size === 0;
  }

  /** Calls `onPlace` whenever the place of a claim changes. Returns a function that stops watching. */
  watch(claim: string, names: readonly string[], onPlace: (place: number) => void): () => void {
    const watched: WatchedClaim = { places: new Map(), place: 0, onPlace };
    for (const name of names) this.#lines.set(name, (this.#lines.get(name) ?? new Map()).set(claim, watched));
    return () => {
      for (const name of names) {
        const line = this.#lines.get(name);
        line?.delete(claim);
        if (line?.size === 0) this.#lines.delete(name);
      }
    };
  }

  /** Called when the lines of these leases may have changed. By default, looks at all lines. */
  look(table: LeaseTable, names: Iterable<string> = this.#lines.keys()): void {
    const moved = new Set<WatchedClaim>();
    for (const name of new Set(names)) {
      const line = this.#lines.get(name);
      if (line === undefined) continue;
      for (const [index, { claim }] of table.waitersFor(name).entries()) {
        const watched = line.get(claim);
        watched?.places.set(name, index + 1);
        if (watched !== undefined) moved.add(watched);
      }
    }
    for (const watched of moved) {
      const place = Math.max(...watched.places.values());
      if (place === watched.place) continue;
      watched.place = place;
      watched.onPlace(place);
    }
  }
}
