// Reads keys through the service `maps/page`, which every release has. Watches use it for a single key, and it is the fallback for members without
// range services.
import { MapCompactedError } from '@paxakos/errors';
import type { ClusterLink, QueryOptions } from '@paxakos/link';
import type { MapItem } from '../../state/entries/map-entry.ts';
import type { ItemPage, SelectionRequest } from '../wire/map-pages.ts';

/** The maximum number of pages that one call reads. The largest maps fill about 3,000 pages, unless they change meanwhile. */
export const pagesMax = 8_192;

export type Link = Pick<ClusterLink, 'query'>;
export type Selection = Omit<SelectionRequest, 'after'>;

export interface Content {
  readonly version: number;
  readonly items: MapItem[];
}

/** Resolves to the selected items, in the order of their versions. */
export async function byVersion(link: Link, selection: Selection, options: QueryOptions): Promise<Content> {
  const items = new Map<string, MapItem>();
  let position = { after: 0, since: 0 };
  for (let pages = 0; pages < pagesMax; pages += 1) {
    const { value: page } = await link.query<ItemPage>('maps/page', { ...selection, ...position }, options);
    if (page.outdated === null) {
      items.clear();
      position = { after: 0, since: 0 };
      continue;
    }
    // A key that was set again has moved to the end of its map, so it appears on this page or on a later one.
    for (const key of page.outdated) items.delete(key);
    for (const item of page.items) items.set(item.key, item);
    if (page.isLast) return { version: page.version, items: [...items.values()] };
    position = { after: page.items.at(-1)?.version ?? 0, since: page.version };
  }
  throw new MapCompactedError(selection.map, position.since);
}
