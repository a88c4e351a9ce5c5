import { InvalidError } from '@paxakos/core/contracts';
import { bytesOf } from '../maps/change-history.ts';
import { changesIn, isSelected, type KeySelection } from '../maps/key-selection.ts';
import type { MapChange } from '../maps/map-entry.ts';
import type { MapItem, MapTable } from '../maps/map-table.ts';
import { combinedState } from '../state/coordinated.ts';
import { type ClientServices, checkRequest } from './client-service.ts';

/** The maximum number of keys that one transaction of a client can read, and their maximum size in bytes. */
export const readKeysMax = 4_096;
const readBytesMax = 8 * 1024 * 1024;
/** A page ends once it has reached this size, in bytes. */
const pageBytes = 1024 * 1024;
/**
 * A watch gets an empty answer after this many changes to other keys, or this many bytes. Otherwise, its version would drop out of the
 * history while it waits.
 */
const skippedChangesMax = 128;
const skippedBytesMax = 256 * 1024;

/** Asks for the selected items or changes with a version greater than `after`. */
export interface SelectionRequest extends KeySelection {
  readonly after: number;
  /** For a page other than the first: the version of the table at the previous page. */
  readonly since?: number;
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

/** The selected changes up to a version of the table; `null` if the table no longer remembers them. */
export interface ChangeBatch {
  readonly version: number;
  readonly changes: readonly MapChange[] | null;
}

/** Lets clients read and watch maps. */
export function serveMaps(clients: ClientServices): void {
  const serve = <Request>(
    name: string,
    check: (request: unknown) => Request,
    answer: (table: MapTable, request: Request) => unknown,
  ): void =>
    clients.serve(name, {
      isAffectedBy: (type) => type.startsWith('map/'),
      prepare: (request) => {
        const checked = check(request);
        return (state) => answer(combinedState(state).maps, checked);
      },
    });
  serve('maps/keys', checkedKeys, itemsAt);
  serve('maps/page', checkedSelection, pageOf);
  serve('maps/changes', checkedSelection, batchOf);
}

function checkedKeys(request: unknown): readonly (readonly [map: string, key: string])[] {
  const isPair = (pair: unknown): boolean =>
    Array.isArray(pair) && pair.length === 2 && pair.every((part) => typeof part === 'string');
  checkRequest(request, Array.isArray(request) && request.length <= readKeysMax && request.every(isPair));
  return request as never;
}

function checkedSelection(request: unknown): SelectionRequest {
  const { map, key, isPrefix, after, since = 0 } = (request ?? {}) as SelectionRequest;
  checkRequest(
    request,
    typeof map === 'string' && typeof key === 'string' && [after, since].every(Number.isSafeInteger),
  );
  return { map, key, isPrefix: isPrefix === true, after, since };
}

function itemsAt(table: MapTable, keys: readonly (readonly [string, string])[]): readonly (MapItem | null)[] {
  const items = keys.map(([map, key]) => table.get(map, key) ?? null);
  const bytes = items.reduce((sum, item) => sum + (item === null ? 0 : bytesOf(item)), 0);
  if (bytes <= readBytesMax) return items;
  throw new InvalidError('transaction', undefined, 'on a client, it can read up to 8 MiB', `reads ${bytes} bytes`);
}

function pageOf(table: MapTable, request: SelectionRequest): ItemPage {
  const { version } = table;
  const { map, after, since = 0 } = request;
  const outdated = after === 0 ? [] : (changesIn(table, request, since)?.map(({ key }) => key) ?? null);
  const items: MapItem[] = [];
  let bytes = 0;
  for (const item of table.items(map)) {
    if (item.version <= after || !isSelected(item, request)) continue;
    if (bytes >= pageBytes) return { version, items, outdated, isLast: false };
    items.push(item);
    bytes += bytesOf(item);
  }
  return { version, items, outdated, isLast: true };
}

function batchOf(table: MapTable, request: SelectionRequest): ChangeBatch | undefined {
  const changes = changesIn(table, request, request.after) ?? null;
  const skipped = changes?.length === 0 ? table.changesAfter(request.after) : undefined;
  const mayWait =
    skipped !== undefined &&
    skipped.length < skippedChangesMax &&
    skipped.reduce((sum, change) => sum + bytesOf(change), 0) < skippedBytesMax;
  return mayWait ? undefined : { version: table.version, changes };
}
