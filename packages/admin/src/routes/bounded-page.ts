import { jsonOf } from '../http/json.ts';

/** The size limit of one page of a list, in bytes of JSON. Building a page blocks the event loop. Only a page with a single item can be larger. */
const pageBytesMax = 1_024 * 1_024;

/**
 * Converts the first `sources` with `itemOf`, until the page has `limit` items or reaches its size limit. At most one source that does not end up in
 * the page is converted.
 */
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
