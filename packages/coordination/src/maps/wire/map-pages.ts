// The requests and the answers with which a client reads many keys.
import { checkRequest } from '@paxakos/link/internal';
import type { KeyRange, KeySelection } from '../../state/entries/key-selection.ts';
import { KeyWriter, readItems } from '../../state/entries/map-batch.ts';
import type { MapChange, MapItem } from '../../state/entries/map-entry.ts';
import { asStored } from './key-query.ts';
import { readList, writeList } from './view-query.ts';

/** A page ends once it has reached this size, in bytes. */
export const pageBytes: number = 1024 * 1024;

/** The services that answer a `RangeRequest`. A request with `before` or `reverse` goes to `sliceServices`. */
export const rangeServices = { read: 'maps/range', watch: 'maps/watchedRange' } as const;
export const sliceServices = { read: 'maps/slice', watch: 'maps/watchedSlice' } as const;

/** Asks for the selected items or changes with a version greater than `after`. */
export interface SelectionRequest extends KeySelection {
  readonly after: number;
  /** For a page other than the first: the version of the table at the previous page. */
  readonly since?: number;
  /** The number of items that the client needs. */
  readonly limit?: number;
  /** True if a page belongs to a watch. */
  readonly isWatch?: boolean;
}

/** Some items of a map, in the order of their versions. */
export interface ItemPage {
  /** The version of the table. */
  readonly version: number;
  readonly items: readonly MapItem[];
  /** The keys that have changed since the previous page; `null` if the table no longer remembers them. */
  readonly outdated: readonly string[] | null;
  readonly isLast: boolean;
}

/** Asks for the first items of a range. */
export interface RangeRequest extends KeyRange {
  /** The version of the table at the previous page; 0 for the first page. */
  readonly since: number;
  /** True if the page belongs to a watch. The member sets it, by the name of the service. */
  readonly isWatch?: boolean;
  /** True if the client reads a `PackedPage`. A member may answer with a `RangePage` anyway. */
  readonly readsPacked?: boolean;
}

/** The first items of a range, in its order. */
export interface RangePage extends Omit<ItemPage, 'outdated'> {
  /** The changes to the keys of the earlier pages since the previous page; `null` if the table no longer remembers them. */
  readonly changes: readonly MapChange[] | null;
}

/** A `RangePage` with its items in one array of bytes. As JSON, small items would take three times as long. */
export interface PackedPage extends Omit<RangePage, 'items'> {
  readonly packed: Uint8Array;
}

export function packedPage({ items, ...page }: RangePage): PackedPage {
  const writer = new KeyWriter();
  writeList(writer, items, asStored);
  return { ...page, packed: writer.view() };
}

/** Returns the items of a page. Their values may share their memory with it. */
export function itemsOf(page: RangePage | PackedPage): readonly MapItem[] {
  if ('items' in page) return page.items;
  const items = readItems(page.packed, 0, 1, readList)?.[0];
  checkRequest(page.packed, items !== undefined);
  return items as readonly MapItem[];
}
