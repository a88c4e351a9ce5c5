import { bytesOf } from '../../state/entries/change-history.ts';
import type { MapItem } from '../../state/entries/map-entry.ts';
import type { MapTable } from '../../state/table/map-table.ts';
import { type ItemPage, pageBytes, type SelectionRequest } from '../wire/map-pages.ts';

/** No page has more items than this, because even empty ones would exceed its size. */
const pageItemsMax = Math.ceil(pageBytes / bytesOf({ map: '', key: '' }));

/** Returns the next selected items, in the order of their versions. */
export function pageOf(table: MapTable, request: SelectionRequest): ItemPage {
  const { version } = table;
  const { after, since = 0, limit = pageItemsMax } = request;
  if (after > 0 && table.refusalOf(request, since) !== undefined)
    return { version, items: [], outdated: null, isLast: true };
  const outdated = after === 0 ? [] : table.changesIn(request, since).map(({ key }) => key);
  const items: MapItem[] = [];
  let bytes = 0;
  for (const item of after < version ? table.selectAfter(request, after, Math.min(limit + 1, pageItemsMax)) : []) {
    if (bytes >= pageBytes || items.length === limit) return { version, items, outdated, isLast: false };
    items.push(item);
    bytes += bytesOf(item);
  }
  return { version, items, outdated, isLast: true };
}
