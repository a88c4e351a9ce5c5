import { jsonOf } from '../http/json.ts';

/** The size limit of a page, because building one blocks the event loop. Only a page with a single item can be larger. */
const pageBytesMax = 1_024 * 1_024;

/** Returns the first items that fit into a page. It calls `itemOf` for at most one source beyond those. */
export function boundedPage<Source, Item extends object>(
  sources: Iterable<Source>,
  limit: number,
  itemOf: (source: Source) => Item,
): { readonly items: readonly Item[]; readonly hasMore: boolean } {
  const items: Item[] = [];
  let bytes = 0;
  for (const source of sources) {
    if (items.length >= limit) return { items, hasMore: true };
    const item = itemOf(source);
    bytes += Buffer.byteLength(jsonOf(item)) + 1;
    if (bytes > pageBytesMax && items.length > 0) return { items, hasMore: true };
    items.push(item);
  }
  return { items, hasMore: false };
}
