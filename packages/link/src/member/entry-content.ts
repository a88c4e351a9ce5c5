import type { AnyLogEntry } from '@paxakos/core/contracts';

/** A value that is nested deeper than this does not count as plain data, because a codec may decode more levels than it can encode again. */
const depthMax = 100;
/** Markers for the start of an array, the start of an object, and the end of either. No plain value equals them. */
const [arrayMark, objectMark, endMark] = [Symbol(), Symbol(), Symbol()];

/**
 * Records the content of a client's entry before it is authorised. If the entry is unchanged afterwards, the client's bytes can go into the log
 * without being encoded again.
 *
 * The content must also be plain data. A codec may decode values that it cannot encode, such as the number `1e999`, and such a value in the state
 * would keep every node from storing a snapshot.
 */
export class EntryContent {
  readonly #partsMax: number;
  readonly #parts: readonly unknown[] | undefined;

  constructor(entry: AnyLogEntry, payload: Uint8Array) {
    // Limits the number of recorded keys and values, because a codec that supports references can decode a few bytes to a huge tree.
    this.#partsMax = 2 * payload.length + 16;
    this.#parts = this.#partsOf(entry)?.map((part) => (part instanceof Uint8Array ? new Uint8Array(part) : part));
  }

  /** Returns true if the recorded content is plain, and `entry` still equals it. Guards and `authorize` may have changed the entry, even in place. */
  isIn(entry: AnyLogEntry): boolean {
    const parts = this.#parts && this.#partsOf(entry);
    return (
      parts !== undefined &&
      parts.length === this.#parts?.length &&
      this.#parts.every((part, at) => isSame(part, parts[at]))
    );
  }

  /** Lists the keys and values in order; `undefined` if a value is not plain. */
  #partsOf(entry: AnyLogEntry): readonly unknown[] | undefined {
    const parts: unknown[] = [];
    const add = (value: unknown, depth: number): boolean => {
      if (depth > depthMax || parts.length > this.#partsMax) return false;
      if (typeof value !== 'object' || value === null || value instanceof Uint8Array) {
        parts.push(value);
        return (
          typeof value === 'object' || typeof value === 'string' || typeof value === 'boolean' || Number.isFinite(value)
        );
      }
      if (Array.isArray(value)) {
        parts.push(arrayMark);
        for (const item of value) if (!add(item, depth + 1)) return false;
      } else if (Object.getPrototypeOf(value) === Object.prototype) {
        parts.push(objectMark);
        for (const key of Object.keys(value)) {
          parts.push(key);
          if (!add((value as Readonly<Record<string, unknown>>)[key], depth + 1)) return false;
        }
      } else return false;
      parts.push(endMark);
      return true;
    };
    return add(entry, 0) ? parts : undefined;
  }
}

function isSame(one: unknown, other: unknown): boolean {
  if (!(one instanceof Uint8Array && other instanceof Uint8Array)) return Object.is(one, other);
  for (let at = 0; at < one.length; at += 1) if (one[at] !== other[at]) return false;
  return one.length === other.length;
}
