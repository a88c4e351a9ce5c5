// The services that only clients of 0.10 use. Such a client asks for the format before it writes, and reads keys as JSON until it has learnt the
// formats of its member.
import { InvalidError } from '@paxakos/core/contracts';
import type { ClientService } from '@paxakos/link';
import { checkRequest } from '@paxakos/link/internal';
import { combinedState } from '../../state/combined/coordinated.ts';
import { bytesOf } from '../../state/entries/change-history.ts';
import { floorVersion, type MapItem } from '../../state/entries/map-entry.ts';
import { withTextValue } from '../../state/entries/value-forms.ts';
import type { MapTable } from '../../state/table/map-table.ts';
import { readKeysMax } from '../wire/key-query.ts';
import { readBytesMax } from '../wire/view-query.ts';
import { accessTo } from './screen-maps.ts';
import type { ServeMaps } from './serve-maps.ts';

export function servePreviousRelease(serve: ServeMaps): void {
  serve('maps/format', formatService);
  serve('maps/keys', keysService);
}

const formatService: ClientService = {
  isAffectedBy: () => false,
  authorize: async (request) => request,
  prepare: () => () => floorVersion,
};

/** If one key is denied, this service refuses the whole request, and gives the reason. */
const keysService: ClientService = {
  isAffectedBy: () => false,
  authorize: async (request, caller) =>
    caller.demand(checkedKeys(request).map(([map, key]) => accessTo({ map, key }))).then(() => request),
  prepare(request) {
    const keys = checkedKeys(request);
    return (state) => itemsAt(combinedState(state).maps, keys);
  },
};

function itemsAt(table: MapTable, keys: readonly (readonly [string, string])[]): readonly (MapItem | null)[] {
  const items = keys.map(([map, key]) => table.get(map, key) ?? null);
  const bytes = items.reduce((sum, item) => sum + (item === null ? 0 : bytesOf(item)), 0);
  if (bytes <= readBytesMax) return items.map((item) => item && withTextValue(item));
  throw new InvalidError('transaction', undefined, 'on a client, it can read up to 8 MiB', `reads ${bytes} bytes`);
}

function checkedKeys(request: unknown): readonly (readonly [map: string, key: string])[] {
  const isPair = (pair: unknown): boolean =>
    Array.isArray(pair) && pair.length === 2 && pair.every((part) => typeof part === 'string');
  checkRequest(request, Array.isArray(request) && request.length <= readKeysMax && request.every(isPair));
  return request as never;
}
