// Formats 1 to 3 store a list of items, where later formats store pages. A table that was stored in such a format keeps it until the first write
// of this release reaches it through the log, because the format is a part of the replicated state.
import type { MapItem } from '../entries/map-entry.ts';
import type { MapItems } from '../items/map-items.ts';
import type { FrozenMaps } from './frozen-maps.ts';

export function restoreListedItems(frozen: FrozenMaps, itemsOf: (map: string) => MapItems): void {
  const deadlines = new Map(frozen.deadlines);
  for (const { map, key, version: since, value, ttlMs } of frozen.items) {
    const lifetime = ttlMs === undefined ? undefined : { ttlMs, since, deadline: deadlines.get(since) };
    itemsOf(map).set(key, since, lifetime, value);
  }
}

/** Lists the items of each map in the order of their versions, and the deadline of each version that has one. */
export function listedItemsOf(maps: Iterable<MapItems>): Required<Pick<FrozenMaps, 'items' | 'deadlines'>> {
  const items: MapItem[] = [];
  const deadlines: (readonly [version: number, deadline: number])[] = [];
  for (const map of maps)
    for (const item of map.byVersion('', 0, Number.POSITIVE_INFINITY)) {
      const deadline = item.ttlMs === undefined ? undefined : map.recordOf(item.key)?.lifetime?.deadline;
      items.push(item);
      if (deadline !== undefined) deadlines.push([item.version, deadline]);
    }
  return { items, deadlines };
}
