import type { MapItem } from '../entries/map-entry.ts';
import { countWhile } from './count-while.ts';
import { type KeyRecord, keyAt, keyLengthAt, type Lifetime, putDeadlineAt, recordAt, searchKey } from './key-record.ts';
import { allocate, recycle, stepBytes } from './page-memory.ts';

const noBytes = new Uint8Array(0);

/** An item whose value is a view of its page, and so is valid only until the map changes. */
export type ItemView = Pick<MapItem, 'key' | 'version' | 'value'>;

/**
 * The records of neighbouring keys of one map, in one array of bytes. As objects, small keys would need ten times the memory, and a
 * snapshot would have to encode each of them.
 */
export class KeyPage {
  readonly map: string;
  /** The least key of this page. An empty page keeps its former first key, so that the sorted list of pages can still find and remove it. */
  firstKey: string;
  previous: KeyPage | undefined;
  next: KeyPage | undefined;
  /** The size of all records, in bytes. */
  length: number;
  /** No record has a greater version. */
  versionMax = 0;
  #bytes: Uint8Array;
  /** The offset of each record. */
  readonly #starts: number[] = [];
  /** True if a snapshot may reference the bytes, so that they must be copied before a change (copy on write). */
  #isShared = true;
  /** The buffer that this page shares with its neighbours, if they were loaded from one snapshot. */
  #block: ArrayBufferLike | undefined;

  /** Creates a page from one or more records. It never changes the bytes. For a page from a snapshot, `onRecord` gets each record and the length of its key. */
  constructor(map: string, bytes: Uint8Array, onRecord?: (keyLength: number, record: KeyRecord) => void) {
    this.map = map;
    this.firstKey = keyAt(bytes, 0);
    this.length = bytes.length;
    this.#bytes = bytes;
    this.#block = onRecord && bytes.buffer;
    for (let at = 0; at < bytes.length;) {
      this.#starts.push(at);
      const record = this.#note(bytes, at);
      onRecord?.(keyLengthAt(bytes, at), record);
      at = record.end;
    }
  }

  get count(): number {
    return this.#starts.length;
  }

  /** Returns the position of a key. If the key is absent, returns the negative number `~position` of the position at which it belongs. */
  search(key: string): number {
    return searchKey(this.#bytes, this.#starts, key);
  }

  /** Returns the number of keys that are less than this one. */
  countBefore(key: string): number {
    const position = this.search(key);
    return position < 0 ? ~position : position;
  }

  keyAt(position: number): string {
    return keyAt(this.#bytes, this.#startOf(position));
  }

  recordAt(position: number): KeyRecord {
    return recordAt(this.#bytes, this.#startOf(position));
  }

  /** Returns an item that does not change afterwards. */
  itemAt(position: number, key: string = this.keyAt(position), record: KeyRecord = this.recordAt(position)): MapItem {
    const { map } = this;
    const { version, lifetime, valueBytes, end } = record;
    // Shared bytes never change, so the value can be a view instead of a copy. A view keeps the whole page in memory, which matters little if the
    // value is large, or if a snapshot holds the page anyway.
    const value = this.#isShared
      ? this.#bytes.subarray(end - valueBytes, end)
      : this.#bytes.slice(end - valueBytes, end);
    return lifetime === undefined ? { map, key, version, value } : { map, key, version, value, ttlMs: lifetime.ttlMs };
  }

  viewAt(position: number, key: string = this.keyAt(position)): ItemView {
    const { version, valueBytes, end } = this.recordAt(position);
    return { key, version, value: this.#bytes.subarray(end - valueBytes, end) };
  }

  /** Replaces `count` records, starting at `position`, with the bytes of other records. */
  splice(position: number, count: number, records: Uint8Array = noBytes): void {
    if (this.#block !== undefined) this.#leaveBlock();
    const starts = this.#starts;
    const from = this.#startOf(position);
    const to = this.#startOf(position + count);
    const shift = records.length - (to - from);
    const source = this.#bytes;
    const spare = source.length - (this.length + shift);
    if (this.#isShared || spare < 0 || spare > 2 * stepBytes) {
      this.#bytes = allocate(this.length + shift);
      this.#bytes.set(source.subarray(0, from));
      this.#bytes.set(source.subarray(to, this.length), to + shift);
      if (!this.#isShared) recycle(source);
      this.#isShared = false;
    } else if (shift !== 0) source.copyWithin(to + shift, to, this.length);
    this.#bytes.set(records, from);
    this.length += shift;
    if (shift !== 0)
      for (let later = position + count; later < starts.length; later += 1) (starts[later] as number) += shift;
    const added: number[] = [];
    for (let at = 0; at < records.length; at = this.#note(records, at).end) added.push(from + at);
    if (count !== 1 || added.length !== 1) starts.splice(position, count, ...added);
    if (position === 0 && starts.length > 0) this.firstKey = this.keyAt(0);
  }

  /** Moves about half of the bytes to a new page. The page must have two records or more. */
  split(): KeyPage {
    const firstHalf = countWhile(this.#starts, (at) => at < this.length / 2);
    const position = Math.min(firstHalf, this.count - 1);
    const page = new KeyPage(this.map, this.#bytes.subarray(this.#startOf(position), this.length));
    // An empty splice makes the new page copy its bytes.
    page.splice(page.count, 0);
    this.splice(position, this.count - position);
    return page;
  }

  /** Offers each of these keys that has a time to live but no deadline to `deadlineOf`, and stores the deadline that it returns, if any. */
  setDeadlines(keys: readonly string[] | 'all', deadlineOf: (lifetime: Lifetime) => number | undefined): void {
    const positions = keys === 'all' ? this.#starts.keys() : keys.map((key) => this.search(key));
    for (const position of positions) {
      const lifetime = position < 0 ? undefined : this.recordAt(position).lifetime;
      const deadline = lifetime === undefined || lifetime.deadline !== undefined ? undefined : deadlineOf(lifetime);
      if (deadline === undefined) continue;
      if (this.#isShared) this.splice(this.count, 0);
      putDeadlineAt(this.#bytes, this.#startOf(position), deadline);
    }
  }

  /** Returns the records as bytes that never change. */
  freeze(): Uint8Array {
    if (this.#bytes.length !== this.length) this.#bytes = this.#bytes.subarray(0, this.length);
    this.#isShared = true;
    return this.#bytes;
  }

  /** Makes all neighbours in the same snapshot buffer copy their bytes. Otherwise, a single unchanged page would keep the whole buffer in memory. */
  #leaveBlock(): void {
    const block = this.#block;
    this.#block = undefined;
    for (const side of ['previous', 'next'] as const)
      for (let page = this[side]; page !== undefined && page.#block === block; page = page[side]) {
        page.#block = undefined;
        page.splice(page.count, 0);
      }
  }

  /** Parses a new record, and updates `versionMax`. */
  #note(bytes: Uint8Array, at: number): KeyRecord {
    const record = recordAt(bytes, at);
    if (record.version > this.versionMax) this.versionMax = record.version;
    return record;
  }

  #startOf(position: number): number {
    return this.#starts[position] ?? this.length;
  }
}
