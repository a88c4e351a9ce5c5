import { isBytes } from '../bytes/is-bytes.ts';
import { InvalidError } from '../contracts/index.ts';
import { mapReads, noteKeyRead } from './map-reads.ts';
import { partsOf } from './parts-of.ts';
import { RecordBlocks } from './record-blocks.ts';
import { RecordIndex } from './record-index.ts';

/** Returns the entries of a map without copying their values. The class sets this variable, so that `viewsOf` can reach its private method. */
let entriesOf: (map: BytesMap) => IterableIterator<readonly [string, Uint8Array]>;

/**
 * A map from strings to bytes, for states of hundreds of megabytes. It works like a `StateMap`, but stores its keys and values outside
 * the JavaScript heap. They therefore do not prolong garbage collections, and a node copies the values into snapshots without encoding
 * them.
 *
 * Each entry needs about 80 bytes, its value, and two bytes for each character of its key. Replaced and deleted values add at most 25 %,
 * plus 32 KiB.
 *
 * @example
 * ```ts
 * const documents = new BytesMap();
 * documents.set('readme', jsonCodec.encode({ title: 'Read me' }));
 * const bytes = documents.get('readme');
 * const readme = bytes && jsonCodec.decode(bytes);
 * ```
 */
export class BytesMap implements Iterable<readonly [string, Uint8Array]> {
  readonly #positions: RecordIndex;
  readonly #records: RecordBlocks;
  #isFrozen = false;

  static {
    entriesOf = (map) => map.#entries();
  }

  /** Copies the entries. A copy of another `BytesMap` shares the bytes of its values. */
  constructor(entries: Iterable<readonly [string, Uint8Array]> = []) {
    mapReads.hasMaps = true;
    const isMap = entries instanceof BytesMap;
    this.#records = new RecordBlocks(isMap ? entries.#records : undefined);
    this.#positions = new RecordIndex(this.#records, isMap ? entries.#positions : undefined);
    if (!isMap) for (const [key, value] of entries) this.set(key, value);
  }

  /** The number of entries. */
  get size(): number {
    return this.#positions.size;
  }

  /** True if this map is the result of `freeze`, so that it never changes. */
  get isFrozen(): boolean {
    return this.#isFrozen;
  }

  /** Returns a copy of the value of a key, because the stored bytes are shared with frozen copies of the map. To change a value, call `set`. */
  get(key: string): Uint8Array | undefined {
    const position = this.#positions.get(key);
    if (mapReads.current !== undefined && position !== undefined) noteKeyRead(mapReads.current, this, key);
    return position === undefined ? undefined : this.#records.valueAt(position).slice();
  }

  has(key: string): boolean {
    return this.#positions.get(key) !== undefined;
  }

  /**
   * Stores a copy of the bytes under a key.
   *
   * @throws `InvalidError` (`PAXAKOS_INVALID`) if the key is not a string, if the value is not a `Uint8Array`, or if the map is frozen.
   */
  set(key: string, value: Uint8Array): this {
    if (typeof key !== 'string') throw new InvalidError('key', key, 'pass a string');
    if (!isBytes(value)) throw new InvalidError('value', value, 'pass a Uint8Array, such as jsonCodec.encode(value)');
    this.#checkWritable();
    const former = this.#positions.set(key, this.#records.add(key, value));
    if (former !== undefined) this.#records.release(former);
    this.#records.compact(this.#positions);
    return this;
  }

  /**
   * Removes a key. Returns false if the map does not contain it.
   *
   * @throws `InvalidError` (`PAXAKOS_INVALID`) if the map is frozen.
   */
  delete(key: string): boolean {
    const position = this.#positions.get(key);
    if (position === undefined) return false;
    this.#checkWritable();
    this.#positions.delete(key);
    this.#records.release(position);
    this.#records.compact(this.#positions);
    return true;
  }

  /** Returns a copy that never changes. The bytes of the values are not copied. */
  freeze(): BytesMap {
    if (this.isFrozen) return this;
    const copy = new BytesMap(this);
    copy.#isFrozen = true;
    return copy;
  }

  /** Iterates over the map as it is now, in the same order on every node. The values are copies. */
  [Symbol.iterator](): IterableIterator<readonly [string, Uint8Array]> {
    return withCopies(viewsOf(this));
  }

  entries(): IterableIterator<readonly [string, Uint8Array]> {
    return this[Symbol.iterator]();
  }

  keys(): IterableIterator<string> {
    return partsOf(viewsOf(this), 0);
  }

  values(): IterableIterator<Uint8Array> {
    return partsOf(this.entries(), 1);
  }

  forEach(visit: (value: Uint8Array, key: string, map: BytesMap) => void): void {
    for (const [key, value] of this) visit(value, key, this);
  }

  /**
   * Removes all keys.
   *
   * @throws `InvalidError` (`PAXAKOS_INVALID`) if the map is frozen, and has keys.
   */
  clear(): void {
    for (const key of this.keys()) this.delete(key);
  }

  *#entries(): IterableIterator<readonly [string, Uint8Array]> {
    for (const position of this.#positions.positions())
      yield [this.#records.keyAt(position), this.#records.valueAt(position)];
  }

  #checkWritable(): void {
    if (this.isFrozen) throw new InvalidError('map', this, 'copy it with new BytesMap(map)', 'is frozen');
  }
}

/** Iterates over a map without copying its values, for code that only reads them. */
export function viewsOf(map: BytesMap): IterableIterator<readonly [string, Uint8Array]> {
  mapReads.current?.set(map, 'all');
  return entriesOf(map.freeze());
}

function* withCopies(views: Iterable<readonly [string, Uint8Array]>): IterableIterator<readonly [string, Uint8Array]> {
  for (const [key, view] of views) yield [key, view.slice()];
}
