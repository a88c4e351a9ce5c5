import type { Clock, DecorationHost } from '@paxakos/core/contracts';
import { textFormOf } from '@paxakos/core/internal';
import type { AnswerScreen, ClientAccess, ClientService, QueryWait } from '@paxakos/link';
import { checkRequest } from '@paxakos/link/internal';
import { decisionsOn, readDecisionsMs } from '../../shared/access-decisions.ts';
import { combinedState } from '../../state/combined/coordinated.ts';
import { bytesOf } from '../../state/entries/change-history.ts';
import type { KeyAddress, KeyRange } from '../../state/entries/key-selection.ts';
import { isInSpan, spanOf } from '../../state/entries/key-span.ts';
import type { MapItem } from '../../state/entries/map-entry.ts';
import type { MapTable } from '../../state/table/map-table.ts';
import { KeyTracker } from '../cache/key-tracker.ts';
import type { Read } from '../map-store.ts';
import {
  asStored,
  decodeKeys,
  encodeKeys,
  encodeResults,
  type KeyResult,
  readKeysMax,
  type ValueForm,
} from '../wire/key-query.ts';
import { pageBytes } from '../wire/map-pages.ts';
import { trackedServices } from '../wire/tracked-query.ts';
import {
  aheadBytesOf,
  decodeView,
  decodeViewAnswer,
  encodeViewAnswer,
  type RangeResult,
  type Refusal,
  readBytesMax,
  type ViewAnswer,
  type ViewRequest,
  type ViewResult,
} from '../wire/view-query.ts';
import { accessTo, hasHiddenBound, hiddenInRange } from './screen-maps.ts';
import type { ServeMaps } from './serve-maps.ts';

/** A placeholder for a key that `authorize` has refused, or has not decided on yet. No map has this name. */
const withheldKey: KeyAddress = { map: '', key: '' };

const formFor = (wait: QueryWait | undefined): ValueForm => (wait?.readsBinary === true ? asStored : textFormOf);

/** Lets clients read single keys: for `get`, and for their transactions. */
export function serveKeys(serve: ServeMaps, host: DecorationHost, isRestricted: boolean): void {
  const services = { 'maps/get': getService(host.clock), 'maps/view': viewService(host.clock) };
  // Track keys for the read caches of replicas only without `authorize`. That function must judge each read, and a cache hit would bypass it.
  const tracker = isRestricted ? undefined : new KeyTracker(host);
  for (const name of ['maps/get', 'maps/view'] as const) {
    serve(name, services[name]);
    if (tracker !== undefined) serve(trackedServices[name], tracker.tracking(services[name]));
  }
}

const getService = (clock: Clock): ClientService => ({
  isBinary: true,
  isAffectedBy: () => false,
  async authorize(request, caller): Promise<Uint8Array> {
    const keys = checkedKeyBytes(request);
    const decisions = await decisionsOn(keys, (key) => caller.demand([accessTo(key)]), clock, readDecisionsMs);
    // For a single key, throw the error itself, because the binary answer cannot carry the reason for a refusal.
    if (keys.length === 1 && decisions[0] !== 'allowed') throw decisions[0];
    return encodeKeys(keys.map((key, at) => (decisions[at] === 'allowed' ? key : withheldKey)));
  },
  prepare(request, wait) {
    const keys = checkedKeyBytes(request);
    return (state) => {
      const { maps } = combinedState(state);
      const resultOf = ({ map, key }: KeyAddress): KeyResult =>
        map === withheldKey.map ? 'refused' : (maps.get(map, key) ?? 'absent');
      return encodeResults(keys.map(resultOf), pageBytes, formFor(wait));
    };
  },
});

/** A request together with the decisions of `authorize`. Clients send only bytes, so they cannot forge this object. */
interface JudgedView extends ViewRequest {
  readonly withheld?: readonly (Refusal | 'late' | undefined)[];
}

const viewService = (clock: Clock): ClientService => ({
  isBinary: true,
  isAffectedBy: () => false,
  async authorize(bytes, caller): Promise<JudgedView> {
    const request = checkedView(bytes);
    const demand = (read: Read): Promise<void> => caller.demand([accessOf(read)]);
    const decisions = await decisionsOn(request.keys, demand, clock, readDecisionsMs, request.awaited);
    const withheld = decisions.map((each) =>
      each === 'allowed' ? undefined : each === 'late' ? each : { refusal: each.message },
    );
    return { ...request, withheld, aheadBytes: 0 };
  },
  prepare(given, wait) {
    const request = requestIn(given);
    return (state) => {
      const { maps } = combinedState(state);
      return encodeViewAnswer(
        { version: maps.version, results: viewOf(maps, request), ahead: aheadOf(maps, request) },
        formFor(wait),
      );
    };
  },
  screen: (bytes, given, screen) => screenView(bytes as Uint8Array, requestIn(given), screen),
});

const requestIn = (given: unknown): JudgedView =>
  given instanceof Uint8Array ? checkedView(given) : (given as JudgedView);
const accessOf = ({ map, key, range }: Read): ClientAccess => accessTo({ map, key, isPrefix: range !== undefined });

/**
 * Returns the answer with a refusal in place of each range that contains a key which `authorize` denies. Just omitting that key would let a
 * transaction decide on a wrong count.
 */
async function screenView(bytes: Uint8Array, { keys }: ViewRequest, screen: AnswerScreen): Promise<Uint8Array> {
  if (!keys.some(({ range }) => range)) return bytes;
  const answer = decodeViewAnswer(bytes) as ViewAnswer;
  const results = answer.results.map(async (result, at): Promise<ViewResult> => {
    if (typeof result === 'string' || !('items' in result)) return result;
    const read = keys[at] as Read;
    const shown = await screen.shown(accessOf(read), result.items, (item) => [accessTo(item)]);
    const isHidden = await hasHiddenBound(read, spanOf(read.range as KeyRange), screen.shown);
    return !isHidden && shown.length === result.items.length ? result : { refusal: hiddenInRange(read.map).message };
  });
  return encodeViewAnswer({ ...answer, results: await Promise.all(results) });
}

/** Reads a range, up to and including the first item that exceeds a read limit. The client then sees the excess, and fails the transaction. */
function rangeOf(table: MapTable, range: KeyRange, since: number): RangeResult {
  const items: MapItem[] = [];
  let bytes = 0;
  for (const item of table.range(range)) {
    bytes += bytesOf(item);
    if (items.push(item) > readKeysMax || bytes > readBytesMax) break;
  }
  const span = spanOf(range);
  const changes = since === 0 ? undefined : table.changesAfter(since);
  return { items, isSteady: changes?.some(({ map, key }) => map === range.map && isInSpan(key, span)) === false };
}

/**
 * Reads the keys, up to and including the first one that exceeds the byte limit, so that the client sees the excess, and can tell whether its
 * transaction really reads that much.
 */
function viewOf(table: MapTable, { keys, since, withheld }: JudgedView): readonly ViewResult[] {
  const results: ViewResult[] = [];
  let bytes = 0;
  for (const [at, address] of keys.entries()) {
    if (bytes > readBytesMax) break;
    const result =
      withheld?.[at] ??
      (address.range && rangeOf(table, address.range, since)) ??
      table.get(address.map, address.key) ??
      (table.isUnchangedSince(address, since) ? 'longAbsent' : 'absent');
    if (typeof result !== 'string' && 'value' in result) bytes += bytesOf({ ...address, ...result });
    if (typeof result !== 'string' && 'items' in result) for (const item of result.items) bytes += bytesOf(item);
    results.push(result);
  }
  return results;
}

function aheadOf(table: MapTable, { keys, aheadBytes }: ViewRequest): readonly MapItem[] {
  if (aheadBytes === 0) return [];
  const { map, key } = keys[0] as KeyAddress;
  const items: MapItem[] = [];
  let left = Math.min(aheadBytes, pageBytes);
  for (const item of table.range({ map, prefix: '', after: key, limit: readKeysMax })) {
    left -= aheadBytesOf(item);
    if (left < 0) break;
    items.push(item);
  }
  return items;
}

function checkedKeyBytes(request: unknown): readonly KeyAddress[] {
  const keys = decodeKeys(request as Uint8Array) ?? [];
  checkRequest(request, keys.length > 0);
  return keys;
}

function checkedView(bytes: unknown): ViewRequest {
  const request = decodeView(bytes);
  checkRequest(bytes, request !== undefined);
  return request as ViewRequest;
}
