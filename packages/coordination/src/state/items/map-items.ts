import { bytesOf } from '../entries/change-history.ts';
import type { KeySpan } from '../entries/key-span.ts';
import type { MapItem } from '../entries/map-entry.ts';
import type { KeyLifetimes, KeyScreen } from './key-lifetimes.ts';
import { type ItemView, KeyPage } from './key-page.ts';
import { encodeRecord, type KeyRecord, type Lifetime, recordAt } from './key-record.ts';
import { SortedKeys } from './sorted-keys.ts';

/**
 * A page with more than `pageBytesMax` bytes is split, unless it has only one record. Two neighbours that together have at most `mergedBytesMax`
 * are merged. From format 4 on, snapshots contain the pages as they are, and the members compare their states by them. So these rules must not
 * change without a new format.
 */
const pageBytesMax = 4_096;
const mergedBytesMax = pageBytesMax / 2;

/** The records of a page from the position `from` up to, but not including, `to`. */
type Span = readonly [page: KeyPage, from: number, to: number];

/** The page on which a key belongs, and the result of `KeyPage.search`. */
interface Found {
  readonly key: string;
  readonly page: KeyPage | undefined;
  readonly position: number;
}

const firstKeyOf = (page: KeyPage): string => page.firstKey;

/** The items of one map, in the order of their keys. */
export class MapItems {
  size = 0;
  /** The size of all items, as `bytesOf` counts it. */
  bytes = 0;
  readonly #map: string;
  readonly #lifetimes: KeyLifetimes;
  readonly #pages = new SortedKeys(firstKeyOf);
  /** The number of keys with a time to live. */
  #timed = 0;
  /** Caches the last search until a record moves, because a condition or an increment looks its key up several times. */
  #found: Found | undefined;

  /** Creates an empty map, or restores one from the result of `freeze`. */
  constructor(map: string, lifetimes: KeyLifetimes, frozen: readonly Uint8Array[] = []) {
    this.#map = map;
    this.#lifetimes = lifetimes;
    const count = (keyLength: number, record: KeyRecord): void => this.#count(keyLength, record, 1);
    for (const bytes of frozen) {
      // Use a plain `Uint8Array`. A codec may return a `Buffer`, whose `slice` does not copy.
      const plain =
        bytes.constructor === Uint8Array ? bytes : new Uint8Array(bytes.buffer, bytes.byteOffset, bytes.length);
      this.#add(new KeyPage(map, plain, count));
    }
  }

  get(key: string): MapItem | undefined {
    const { page, position } = this.#find(key);
    return page === undefined || this.#isAbsent(page, position) ? undefined : page.itemAt(position, key);
  }

  viewOf(key: string): ItemView | undefined {
    const { page, position } = this.#find(key);
    return page === undefined || position < 0 ? undefined : page.viewAt(position, key);
  }

  recordOf(key: string): KeyRecord | undefined {
    const { page, position } = this.#find(key);
    return page === undefined || this.#isAbsent(page, position) ? undefined : page.recordAt(position);
  }

  #isAbsent(page: KeyPage, position: number): boolean {
    return position < 0 || this.#screen?.hides(page, position) === true;
  }

  get #screen(): KeyScreen | undefined {
    return this.#timed > 0 ? this.#lifetimes.screen : undefined;
  }

  /** Sets a key. Returns its former record. */
  set(key: string, version: number, lifetime: Lifetime | undefined, value: Uint8Array): KeyRecord | undefined {
    const found = this.#find(key);
    const { position } = found;
    let { page } = found;
    if (position < 0) this.#found = undefined;
    const former = position < 0 ? undefined : page?.recordAt(position);
    if (former !== undefined) this.#count(key.length, former, -1);
    this.#count(key.length, { lifetime, valueBytes: value.length }, 1);
    const record = encodeRecord(key, version, lifetime, value);
    // Next to a large value, give a new key its own page, so that the large value is not copied.
    if (page === undefined || (former === undefined && page.length > pageBytesMax)) {
      page = new KeyPage(this.#map, record.slice());
      this.#add(page);
    } else if (position < 0) page.splice(~position, 0, record);
    else page.splice(position, 1, record);
    if (lifetime?.since === version) this.#lifetimes.begin(page, key, lifetime);
    this.#balance(page);
    return former;
  }

  /** Deletes a key. Returns its former record. */
  delete(key: string): KeyRecord | undefined {
    const { page, position } = this.#find(key);
    if (page === undefined || position < 0) return undefined;
    const former = page.recordAt(position);
    this.#count(key.length, former, -1);
    this.#found = undefined;
    page.splice(position, 1);
    if (page.count === 0) this.#drop(page);
    else this.#balance(page);
    return former;
  }

  /** Yields the records whose keys begin with `prefix`, in order. The map must not change meanwhile. */
  *spans(prefix: string): IterableIterator<Span> {
    let page = this.#pageOf(prefix);
    for (let from = page?.countBefore(prefix) ?? 0; page !== undefined; page = page.next, from = 0) {
      let to = page.next?.firstKey.startsWith(prefix) ? page.count : from;
      while (to < page.count && page.keyAt(to).startsWith(prefix)) to += 1;
      yield [page, from, to];
      if (!page.next?.firstKey.startsWith(prefix)) return;
    }
  }

  /** Yields the page and position of each key in a span, in key order or in reverse. The map must not change meanwhile. */
  *positions({ from, to }: KeySpan, reverse = false): IterableIterator<readonly [page: KeyPage, position: number]> {
    const start = reverse ? to : from;
    let page = start === undefined ? this.#pages.last : this.#pageOf(start);
    const screen = this.#screen;
    for (; page !== undefined && !screen?.isFull; page = reverse ? page.previous : page.next) {
      const { next } = page;
      const first = page.firstKey >= from ? 0 : page.countBefore(from);
      const end = to === undefined || (next !== undefined && next.firstKey <= to) ? page.count : page.countBefore(to);
      for (let step = first; step < end; step += 1) {
        const position = reverse ? first + end - 1 - step : step;
        if (!screen?.hides(page, position)) yield [page, position];
      }
      if (reverse ? page.firstKey <= from : to !== undefined && (next?.firstKey ?? to) >= to) return;
    }
  }

  /** Yields the first `countMax` items with a prefix whose versions are greater than `after`, in the order of their versions. */
  *byVersion(prefix: string, after: number, countMax: number): IterableIterator<MapItem> {
    const found: { readonly version: number; readonly page: KeyPage; readonly position: number }[] = [];
    let last = Number.POSITIVE_INFINITY;
    const trim = (): void => {
      found.sort((one, other) => one.version - other.version).splice(countMax);
      last = found.at(-1)?.version ?? last;
    };
    const screen = this.#screen;
    for (const [page, from, to] of this.spans(prefix)) {
      if (screen?.isFull) return;
      for (let position = from; position < to && page.versionMax > after; position += 1) {
        const { version } = page.recordAt(position);
        if (version <= after || version >= last || screen?.hides(page, position)) continue;
        if (found.push({ version, page, position }) >= 2 * countMax) trim();
      }
    }
    trim();
    for (const { page, position } of found) yield page.itemAt(position);
  }

  /** Returns the pages as bytes that never change. */
  freeze(): readonly Uint8Array[] {
    const pages: Uint8Array[] = [];
    for (let page = this.#pages.first; page !== undefined; page = page.next) pages.push(page.freeze());
    return pages;
  }

  /** Divides the records into pages anew, in a way that depends only on the records. */
  repack(): void {
    const former = [...this.spans('')].map(([page]) => [page.freeze(), page] as const);
    for (const [, page] of former) this.#drop(page);
    let open: KeyPage | undefined;
    for (const [bytes] of former)
      for (let at = 0, end = 0; at < bytes.length; at = end) {
        end = recordAt(bytes, at).end;
        if (open !== undefined && open.length + end - at <= pageBytesMax)
          open.splice(open.count, 0, bytes.subarray(at, end));
        else {
          open = new KeyPage(this.#map, bytes.slice(at, end));
          this.#add(open);
        }
      }
  }

  #find(key: string): Found {
    if (this.#found?.key === key) return this.#found;
    const page = this.#pageOf(key);
    this.#found = { key, page, position: page?.search(key) ?? ~0 };
    return this.#found;
  }

  /** Returns the page on which a key belongs. */
  #pageOf(key: string): KeyPage | undefined {
    return this.#pages.atOrBefore(key) ?? this.#pages.first;
  }

  #count(keyLength: number, { lifetime, valueBytes }: Pick<KeyRecord, 'lifetime' | 'valueBytes'>, sign: 1 | -1): void {
    this.size += sign;
    this.bytes += sign * (bytesOf({ map: this.#map, key: '' }) + keyLength + valueBytes);
    if (lifetime === undefined) return;
    this.#timed += sign;
    this.#lifetimes.count(lifetime, sign);
  }

  /** Splits or merges a page that has changed. */
  #balance(page: KeyPage): void {
    if (page.length > pageBytesMax && page.count > 1) return this.#split(page);
    const fits = (other: KeyPage | undefined): other is KeyPage =>
      other !== undefined && page.length + other.length <= mergedBytesMax;
    if (fits(page.next)) this.#merge(page, page.next);
    else if (fits(page.previous)) this.#merge(page.previous, page);
  }

  #split(page: KeyPage): void {
    const added = page.split();
    this.#add(added);
    this.#touch(page);
    for (const half of [page, added]) if (half.length > pageBytesMax && half.count > 1) this.#split(half);
  }

  #merge(page: KeyPage, next: KeyPage): void {
    page.splice(page.count, 0, next.freeze());
    this.#drop(next);
    this.#touch(page);
  }

  #add(page: KeyPage): void {
    this.#found = undefined;
    page.previous = this.#pages.atOrBefore(page.firstKey);
    page.next = page.previous === undefined ? this.#pages.first : page.previous.next;
    if (page.previous !== undefined) page.previous.next = page;
    if (page.next !== undefined) page.next.previous = page;
    this.#pages.add(page);
    this.#touch(page);
  }

  #touch(page: KeyPage): void {
    if (this.#timed > 0) this.#lifetimes.touch(page);
  }

  #drop(page: KeyPage): void {
    this.#found = undefined;
    this.#pages.delete(page);
    if (page.previous !== undefined) page.previous.next = page.next;
    if (page.next !== undefined) page.next.previous = page.previous;
    // The `KeyExpirer` may still refer to this page. So empty the page, and unlink it, so that it keeps no other page in memory.
    page.previous = undefined;
    page.next = undefined;
    page.splice(0, page.count);
    this.#lifetimes.forget(page);
  }
}
