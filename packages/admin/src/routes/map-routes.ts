import { isDeepStrictEqual } from 'node:util';
import type { ClusterMap, MapLimitCalls, OperatedMap, SetTrial, StoredKey } from '@paxakos/coordination';
import { deferredMap, operatedMap, oversizedLimits } from '@paxakos/coordination/internal';
import { jsonCodec } from '@paxakos/core';
import { InvalidError } from '@paxakos/core/contracts';
import type {
  MapCheckSetAnswer,
  MapDeletePrefixAnswer,
  MapGetAnswer,
  MapLimitsAnswer,
  MapListAnswer,
  MapSetAnswer,
  MapsAnswer,
  SetLimitsAnswer,
  ShownKey,
  WatchLine,
} from '../answers.ts';
import { survivesJson } from '../http/json.ts';
import type { Call, Route } from '../http/route.ts';
import { inTimeSlice } from '../http/time-slice.ts';
import { boundedPage } from './bounded-page.ts';
import { keepAlive } from './keep-alive.ts';
import { rangeFields, rangeIn } from './listing-routes.ts';
import { canCheck, mapNamed, namesOf, writtenMap } from './usable-maps.ts';

export const mapIn = (call: Call): ClusterMap => mapNamed(call, call.fields.text('map'));

/** Returns the options for a read. The read is linearizable, because a script may act on the value, unless the request sets `stale`. */
export async function readOptions({
  fields,
  node,
  signal,
}: Call): Promise<{ consistency: 'stale' | 'linearizable'; signal: AbortSignal }> {
  if (fields.flag('stale')) return { consistency: 'stale', signal };
  await node.demandMajority(signal);
  return { consistency: 'linearizable', signal };
}

function decoded(item: StoredKey): ShownKey {
  const value = item.value();
  return { ...item, value, ...(!survivesJson(value) && { isConverted: true }) };
}

async function get(call: Call): Promise<MapGetAnswer> {
  const item = await operatedMap(mapIn(call)).get(call.fields.text('key'), await readOptions(call));
  return {
    item: item ? await inTimeSlice(call.signal, () => decoded(item)) : null,
    isStale: call.fields.flag('stale'),
  };
}

async function list(call: Call): Promise<MapListAnswer> {
  const { prefix, after, limit } = rangeIn(call);
  const range = { prefix, after, limit, ...call.fields.some('before'), reverse: call.fields.flag('reverse') };
  const found = await operatedMap(mapIn(call)).page(range, await readOptions(call));
  const { items, hasMore } = await inTimeSlice(call.signal, () => boundedPage(found.items, limit, decoded));
  const isStale = call.fields.flag('stale');
  if (!hasMore && !found.hasMore) return { items, hasMore, isStale };
  // The client sends the last key back in a URL, which cannot hold a lone surrogate. So end the page at a key without one.
  const end = items.findLastIndex(({ key }) => !/\p{Cs}/u.test(key)) + 1;
  return { items: items.slice(0, end || undefined), hasMore: true, isStale };
}

async function watch(call: Call): Promise<void> {
  const { fields, reply, signal } = call;
  if (fields.any('key') !== undefined && fields.any('prefix') !== undefined)
    throw new InvalidError('prefix', fields.any('prefix'), 'pass either key or prefix');
  const keys = fields.any('key') === undefined ? { prefix: fields.text('prefix', '') } : fields.text('key');
  const after = fields.integer('after', 0, Number.MAX_SAFE_INTEGER);
  const changes = deferredMap(mapIn(call)).watch(keys, { signal, ...(after !== undefined && { after }) });
  keepAlive(call);
  for await (const change of changes)
    await inTimeSlice(signal, () =>
      reply.line({ type: 'change', ...change, value: change.value?.() } satisfies WatchLine),
    );
}

async function set(call: Call): Promise<MapSetAnswer> {
  const { fields, node, signal } = call;
  const map = writtenMap(call);
  const key = fields.text('key');
  await node.demandMajority(signal);
  const isPermanent = fields.any('ttlMs') === undefined && fields.any('keepTtl') !== true;
  const former = isPermanent ? await map.getExpiry(key, { signal }) : undefined;
  const { version } = await map.set(key, fields.any('value'), { ...fields.some('if', 'ttlMs', 'keepTtl'), signal });
  return { version, ...(former?.expiresInMs !== undefined && { formerExpiresInMs: former.expiresInMs }) };
}

/** Tries a `set`. A schema gets a copy, because it may change its input. `structuredClone` would empty a `StateMap`. */
export function trySet(map: OperatedMap, key: string, value: unknown): Promise<SetTrial> {
  return map.trySet(key, map.hasSchema ? jsonCodec.decode(jsonCodec.encode(value)) : value);
}

async function checkSet(call: Call): Promise<MapCheckSetAnswer> {
  const given = call.fields.any('value');
  const { output } = await trySet(operatedMap(mapIn(call)), call.fields.text('key'), given);
  const value = output === undefined ? given : output();
  return { isChanged: !isDeepStrictEqual(value, given), isChecked: canCheck(call, call.fields.text('map')), value };
}

async function remove(call: Call): Promise<object> {
  const { fields, node, signal } = call;
  const [map, key] = [mapIn(call), fields.text('key')];
  await node.demandMajority(signal);
  await map.delete(key, { ...fields.some('if'), signal });
  return {};
}

async function removePrefix(call: Call): Promise<MapDeletePrefixAnswer> {
  const { fields, node, signal } = call;
  const [map, prefix] = [mapIn(call), fields.text('prefix')];
  await node.demandMajority(signal);
  return { count: await map.delete({ prefix }, { signal }) };
}

async function limits({ node, signal }: Call): Promise<MapLimitsAnswer> {
  await node.demandMajority(signal);
  return (node.use('maps') as MapLimitCalls).getLimits({ signal });
}

async function setLimits(call: Call): Promise<SetLimitsAnswer> {
  const { fields, node, signal } = call;
  const maps = node.use('maps') as MapLimitCalls;
  const given = Object.entries(fields.some('map', 'keysMax', 'bytesMax'));
  await node.demandMajority(signal);
  // Check that the map exists (`mapIn` throws otherwise), because a mistyped name would limit nothing. Skip the check if the map already has limits,
  // so that they can be removed after the application has stopped using the map.
  if (fields.any('map') !== undefined) {
    const { maps: limited = {} } = await maps.getLimits({ signal });
    if (!Object.hasOwn(limited, fields.text('map'))) mapIn(call);
  }
  // A request removes a limit with `'none'`, because JSON has no `Infinity`.
  const limits = Object.fromEntries(
    given.map(([name, value]) => [name, name !== 'map' && value === 'none' ? Number.POSITIVE_INFINITY : value]),
  );
  const usage = await maps.setLimits(limits, { signal });
  const warnings = oversizedLimits(limits, usage).map((warning) => ({ code: 'oversizedLimit', ...warning }));
  return { ...usage, ...(warnings.length > 0 && { warnings }) };
}

export const mapRoutes: readonly Route[] = [
  { method: 'GET', path: '/api/maps', access: 'local', answer: (call): MapsAnswer => ({ maps: namesOf(call) }) },
  { method: 'GET', path: '/api/map/get', access: 'token', fields: ['map', 'key', 'stale'], answer: get },
  {
    method: 'GET',
    path: '/api/map/list',
    access: 'token',
    fields: ['map', ...rangeFields, 'before', 'reverse', 'stale'],
    answer: list,
  },
  {
    method: 'GET',
    path: '/api/map/watch',
    access: 'token',
    fields: ['map', 'key', 'prefix', 'after'],
    isStream: true,
    answer: watch,
  },
  {
    method: 'POST',
    path: '/api/map/set',
    access: 'token',
    fields: ['map', 'key', 'value', 'if', 'ttlMs', 'keepTtl', 'force'],
    answer: set,
  },
  { method: 'POST', path: '/api/map/check-set', access: 'token', fields: ['map', 'key', 'value'], answer: checkSet },
  { method: 'POST', path: '/api/map/delete', access: 'token', fields: ['map', 'key', 'if'], answer: remove },
  {
    method: 'POST',
    path: '/api/map/delete-prefix',
    access: 'token',
    fields: ['map', 'prefix'],
    timeoutMs: 120_000,
    answer: removePrefix,
  },
  { method: 'GET', path: '/api/maps/limits', access: 'local', answer: limits },
  {
    method: 'POST',
    path: '/api/maps/set-limits',
    access: 'token',
    fields: ['map', 'keysMax', 'bytesMax'],
    answer: setLimits,
  },
];
