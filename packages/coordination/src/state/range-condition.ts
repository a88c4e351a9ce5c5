// A transaction that has read a range commits only if the range still has the same number of keys, and the same greatest version. That
// is enough: a key that has appeared or changed has a greater version than all before, and otherwise a deletion lowers the number (H122).

import type { KeyRange } from './key-selection.ts';
import { type KeySpan, within } from './key-span.ts';
import type { CallCondition, MapItem } from './map-entry.ts';
import type { MapItems } from './map-items.ts';

/** `items` are all items of the span. */
export function rangeCondition({ map, prefix }: KeyRange, span: KeySpan, items: readonly MapItem[]): CallCondition {
  const version = items.reduce((greatest, item) => Math.max(greatest, item.version), 0);
  return { map, key: prefix, version, range: { ...span, count: items.length } };
}

export function isRangeAsRead(items: MapItems | undefined, { key: prefix, range, version }: CallCondition): boolean {
  const { count, ...span } = range as NonNullable<typeof range>;
  let found = 0;
  // `authorize` has seen only the prefix.
  for (const [page, place] of items?.places(within(prefix, span)) ?? [])
    if (++found > count || (page.versionMax > version && page.recordAt(place).version > version)) return false;
  return found === count;
}
