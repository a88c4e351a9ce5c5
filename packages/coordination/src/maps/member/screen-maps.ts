// Removes the keys that `authorize` denies from the answers to prefix reads. A client continues after the last item that it receives, so it would
// ask for an empty page forever. The member therefore skips such pages itself.
import { ForbiddenError } from '@paxakos/errors';
import type { AnswerScreen, ClientAccess } from '@paxakos/link';
import type { KeyAddress, KeySelection } from '../../state/entries/key-selection.ts';
import { beyond, type KeySpan } from '../../state/entries/key-span.ts';
import type { ChangeBatch } from '../watches/waiting-watches.ts';
import type { ItemPage, RangePage, RangeRequest, SelectionRequest } from '../wire/map-pages.ts';

/** If `authorize` has denied all keys of a page, the member reads the next page with a limit of at least this many keys. */
const skipMin = 256;

export function accessTo(
  { map, key, isPrefix = false }: KeyAddress & Partial<KeySelection>,
  isWatch = false,
): ClientAccess {
  return { operation: isWatch ? 'watch' : 'read', name: map, key, ...(isPrefix && { isPrefix }) };
}

async function shownOf<Item extends { readonly key: string } | string>(
  listing: ClientAccess,
  items: readonly Item[],
  screen: AnswerScreen,
): Promise<readonly Item[]> {
  const { operation, name, isPrefix } = listing;
  if (isPrefix !== true) return items;
  return screen.shown(listing, items, (item) => [{ operation, name, key: typeof item === 'string' ? item : item.key }]);
}

export const hiddenInRange = (map: string): ForbiddenError =>
  new ForbiddenError(`read all keys of a range of map ${map} in a transaction`);

/**
 * Returns true if a bound of the range is a key that the client may not read. Such a range is always refused. Otherwise, a client could find hidden
 * keys by binary search, because a transaction fails if its range contains one.
 */
export async function hasHiddenBound(
  { map, key: prefix }: KeyAddress,
  { from, to = '' }: KeySpan,
  shown: AnswerScreen['shown'] | undefined,
): Promise<boolean> {
  const bounds = [from, to]
    .map((bound) => (bound.endsWith('\0') ? bound.slice(0, -1) : bound))
    .filter((key) => key !== prefix && key.startsWith(prefix));
  if (bounds.length === 0 || shown === undefined) return false;
  const listing = accessTo({ map, key: prefix, isPrefix: true });
  return (await shown(listing, bounds, (key) => [accessTo({ map, key })])).length < bounds.length;
}

export async function screenPage(page: ItemPage, request: SelectionRequest, screen: AnswerScreen): Promise<ItemPage> {
  const listing = accessTo(request, request.isWatch);
  const items = await shownOf(listing, page.items, screen);
  const last = page.items.at(-1);
  if (items.length > 0 || page.isLast || last === undefined)
    return { ...page, items, outdated: page.outdated && (await shownOf(listing, page.outdated, screen)) };
  const next = { ...request, after: last.version, ...(request.after === 0 && { since: page.version }) };
  return screenPage((await screen.ask(next)) as ItemPage, next, screen);
}

export async function screenRange(page: RangePage, request: RangeRequest, screen: AnswerScreen): Promise<RangePage> {
  const listing = accessTo({ map: request.map, key: request.prefix, isPrefix: true }, request.isWatch);
  const items = await shownOf(listing, page.items, screen);
  const last = page.items.at(-1);
  if (items.length > 0 || page.isLast || last === undefined)
    return { ...page, items, changes: page.changes && (await shownOf(listing, page.changes, screen)) };
  const since = request.since || page.version;
  const next = { ...beyond(request, last.key), since, limit: Math.max(request.limit, skipMin) };
  return screenRange((await screen.ask(next)) as RangePage, next, screen);
}

export async function screenChanges(
  batch: ChangeBatch,
  request: SelectionRequest,
  screen: AnswerScreen,
): Promise<ChangeBatch> {
  return { ...batch, changes: batch.changes && (await shownOf(accessTo(request, true), batch.changes, screen)) };
}
