import { detached } from '@paxakos/core/internal';
import { idOf, type KeyAddress } from './key-selection.ts';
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
  const bytes = operations.reduce((sum, operation) => sum + bytesOf(operation), 0);
  return excessAt(operations.length, bytes);
}

export function excessAt(changes: number, bytes: number): string | undefined {
  if (changes > entryChangesMax) return `changes ${changes} keys`;
  return bytes > entryBytesMax ? `changes ${bytes} bytes` : undefined;
}

/** Returns a change that keeps little more than its value in memory. In the history, a value may be a view of its whole batch. */
export function detachedChange(change: MapChange): MapChange {
  return change.value === undefined ? change : { ...change, value: detached(change.value) };
}

/** Is told of each change to a key, except jobs. Its methods are called while an entry is applied, so they must not throw. */
export interface ChangeObserver {
  onChange(address: KeyAddress): void;
  onEntryEnd(): void;
}

/** `id` is the result of `idOf` for the key. `isLast` is true if that key has had no later change. */
type DropListener = (change: MapChange, id: string, isLast: boolean) => void;

/** The latest changes of a table, in the order of their versions. */
export class ChangeHistory {
  /** The changes before the index `#first` are dropped. They are removed from the array in bulk, because each `shift` would move all others. */
  readonly #changes: (MapChange | undefined)[];
  /** The result of `idOf` for each change. A string keeps its hash, so a look-up with the same string is much faster than with an equal one. */
  readonly #ids: string[];
  #first = 0;
  /** The version of the last change of each key in the history. */
  readonly #lastVersions: Map<string, number>;
  readonly #onDrop: DropListener;
  #bytes: number;
  /** The history contains exactly the changes after this version. */
  base: number;
  /** The size of all changes that were ever added. */
  addedBytes = 0;

  /** `onDrop` is called with each change that drops out of the history. */
  constructor(changes: readonly MapChange[], base: number, onDrop: DropListener) {
    this.#changes = [...changes];
    this.#ids = changes.map(idOf);
    this.#lastVersions = new Map(changes.map((change, at) => [this.#ids[at] as string, change.version]));
    this.#bytes = changes.reduce((sum, change) => sum + bytesOf(change), 0);
    this.#onDrop = onDrop;
    this.base = base;
  }

  /** Adds a change. Drops the oldest ones if the history is too long. */
  add(change: MapChange, id: string): void {
    this.#changes.push(change);
    this.#ids.push(id);
    this.#lastVersions.set(id, change.version);
    const bytes = bytesOf(change);
    this.#bytes += bytes;
    this.addedBytes += bytes;
    while (this.#changes.length - this.#first > changesMax || this.#bytes > changeBytesMax) {
      const oldest = this.#changes[this.#first] as MapChange;
      const oldestId = this.#ids[this.#first] as string;
      this.#changes[this.#first++] = undefined;
      this.#bytes -= bytesOf(oldest);
      this.base = oldest.version;
      const isLast = this.#lastVersions.get(oldestId) === oldest.version;
      if (isLast) this.#lastVersions.delete(oldestId);
      this.#onDrop(oldest, oldestId, isLast);
    }
    if (this.#first < changesMax) return;
    this.#changes.splice(0, this.#first);
    this.#ids.splice(0, this.#first);
    this.#first = 0;
  }

  /** Copies those values after a version that are a small part of their buffer. */
  detachAfter(version: number): void {
    const changes = this.after(version).map(detachedChange);
    this.#changes.splice(this.#changes.length - changes.length, changes.length, ...changes);
  }

  /** Returns true if the key has not changed after `version`. Returns false if the history does not reach back that far. */
  isUnchangedSince(address: KeyAddress, version: number): boolean {
    return version >= this.base && (this.#lastVersions.get(idOf(address)) ?? 0) <= version;
  }

  /** Returns those changes after a version that the history still contains. */
  after(version: number): readonly MapChange[] {
    let from = this.#changes.length;
    while (from > this.#first && (this.#changes[from - 1] as MapChange).version > version) from -= 1;
    return this.#changes.slice(from) as MapChange[];
  }
}
