import type { MapChange, MapOperation } from './map-entry.ts';

/** The limits of the history: a number of changes, and their size in bytes. */
const changesMax = 4_096;
const bytesMax = 4 * 1024 * 1024;
/** The limits of one entry. Without them, a single entry could fill the history, and end the watches on all nodes. */
export const entryChangesMax = 1_024;
const entryBytesMax = bytesMax / 2;

/** Returns the approximate size of a change, in bytes. */
export function bytesOf({ map, key, value }: MapOperation): number {
  return map.length + key.length + (value?.length ?? 0) + 32;
}

/** Returns the reason why one entry cannot contain all these operations, or `undefined` if it can. */
export function excessOf(operations: readonly MapOperation[]): string | undefined {
  if (operations.length > entryChangesMax) return `changes ${operations.length} keys`;
  const bytes = operations.reduce((sum, operation) => sum + bytesOf(operation), 0);
  return bytes > entryBytesMax ? `changes ${bytes} bytes` : undefined;
}

/** The latest changes of a table. Their versions are consecutive. */
export class ChangeHistory {
  readonly #changes: MapChange[] = [];
  #bytes = 0;

  constructor(changes: readonly MapChange[]) {
    for (const change of changes) this.add(change);
  }

  /** Adds a change. Removes the oldest ones if the history is too long. */
  add(change: MapChange): void {
    this.#changes.push(change);
    this.#bytes += bytesOf(change);
    while (this.#changes.length > changesMax || this.#bytes > bytesMax)
      this.#bytes -= bytesOf(this.#changes.shift() as MapChange);
  }

  /** Returns the last `count` changes, or `undefined` if the history no longer holds that many. */
  last(count: number): readonly MapChange[] | undefined {
    if (count <= 0) return [];
    return count <= this.#changes.length ? this.#changes.slice(-count) : undefined;
  }

  freeze(): readonly MapChange[] {
    return [...this.#changes];
  }
}
