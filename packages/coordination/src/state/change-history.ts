import type { MapChange, MapOperation } from './map-entry.ts';

/** The limits of the history, and of the unread changes of a watch: a number of changes, and their size in bytes. */
export const changesMax = 4_096;
export const changeBytesMax: number = 4 * 1024 * 1024;
/** The limits of one entry. Without them, a single entry could fill the history, and end the watches on all nodes. */
export const entryChangesMax = 1_024;
const entryBytesMax = changeBytesMax / 2;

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

/** The latest changes of a table, in the order of their versions. */
export class ChangeHistory {
  readonly #changes: MapChange[];
  readonly #onDrop: (change: MapChange) => void;
  #bytes: number;
  /** The history contains exactly the changes after this version. */
  base: number;

  constructor(changes: readonly MapChange[], base: number, onDrop: (change: MapChange) => void) {
    this.#changes = [...changes];
    this.#bytes = changes.reduce((sum, change) => sum + bytesOf(change), 0);
    this.#onDrop = onDrop;
    this.base = base;
  }

  /** Adds a change. Drops the oldest ones if the history is too long. */
  add(change: MapChange): void {
    this.#changes.push(change);
    this.#bytes += bytesOf(change);
    while (this.#changes.length > changesMax || this.#bytes > changeBytesMax) {
      const oldest = this.#changes.shift() as MapChange;
      this.#bytes -= bytesOf(oldest);
      this.base = oldest.version;
      this.#onDrop(oldest);
    }
  }

  /** Returns those changes after a version that the history still contains. */
  after(version: number): readonly MapChange[] {
    let from = this.#changes.length;
    while (from > 0 && (this.#changes[from - 1] as MapChange).version > version) from -= 1;
    return this.#changes.slice(from);
  }
}
