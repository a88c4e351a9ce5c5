import type { MapOutline } from '@paxakos/coordination';
import { deferredMap, mapNamesIn, mapOutlineIn } from '@paxakos/coordination/internal';
import type { MapSizesAnswer, MapSummaries, MapSummary } from '../answers.ts';
import type { Call } from '../http/route.ts';
import { inTimeSlice } from '../http/time-slice.ts';
import { boundedPage } from './bounded-page.ts';
import type { OverviewRange } from './overview-range.ts';
import { isLibraryMap, mapNamed, namesOf, servesOthers } from './usable-maps.ts';

/** The internal statistics of the maps, which the metrics read too. The status page needs only the number of evicted values per map. */
interface Probe {
  read(): Promise<{ readonly evictions?: ReadonlyMap<string, number> }>;
}

const keysMax = 5;
/** For a value of more bytes than this, the status page gets only the size, because the page polls every second. */
const valueBytesMax = 256;

/** A list of maps considers only this many names, those of the oldest maps. A cluster can have as many maps as keys, which is too many to sort. */
const namesMax = 10_000;

/** Returns the first names of the application's maps. */
function firstNames(all: Iterable<string>, count: number, prefix = ''): string[] {
  const names: string[] = [];
  for (const name of all) if (name.startsWith(prefix) && !isLibraryMap(name) && names.push(name) >= namesMax) break;
  return names.sort().slice(0, count);
}

/** Returns the decoded value, or `undefined` if decoding fails. One such value must not make the summary of its map fail. */
function decoded(decode: (() => unknown) | undefined): unknown {
  try {
    return decode?.();
  } catch {
    return undefined;
  }
}

async function withValues(call: Call, { first, ...outline }: MapOutline): Promise<MapSummary> {
  const options = { limit: keysMax, consistency: 'stale', signal: call.signal } as const;
  const items = first.length === 0 ? [] : await deferredMap(mapNamed(call, outline.name)).entries(options);
  const shown = first.map(({ key, valueBytes, version }) => {
    const item = valueBytes <= valueBytesMax ? items.find((each) => each.version === version) : undefined;
    return { key, valueBytes, value: decoded(item?.value) };
  });
  return { ...outline, first: shown };
}

const probeOf = ({ node }: Call): Probe | undefined =>
  Reflect.get(Object(node.host.uses.maps), Symbol.for('paxakos.probe'));

function* namesIn(call: Call, state: unknown): Iterable<string> {
  const own = namesOf(call);
  yield* own;
  if (servesOthers(call)) for (const name of mapNamesIn(state)) if (!own.includes(name)) yield name;
}

/**
 * Lists the maps that the routes can use, with their numbers of keys. With `startReplica`, that includes the maps that are declared only by other
 * programs on the same data directory.
 */
export async function mapSizes(call: Call, isStale: boolean): Promise<MapSizesAnswer> {
  const look = (state: unknown): MapSizesAnswer['maps'] =>
    firstNames(namesIn(call, state), namesMax).map((name) => ({
      name,
      keyCount: mapOutlineIn(state, name, 0).keyCount,
    }));
  const maps = await inTimeSlice(call.signal, () => call.node.host.node.read(look, { consistency: 'stale' }));
  return { maps, hasMore: maps.length >= namesMax, isStale };
}

/** Summarises a page of the maps that the routes can use. Keys and values are included only with the token. */
export async function mapSummaries(call: Call, range: OverviewRange, isStale: boolean): Promise<MapSummaries> {
  const { limit, offset, prefix } = range;
  const look = (state: unknown): MapOutline[] =>
    firstNames(namesIn(call, state), offset + limit + 1, prefix)
      .slice(offset)
      .map((name) => mapOutlineIn(state, name, call.hasToken ? keysMax : 0));
  const outlines = await inTimeSlice(call.signal, () => call.node.host.node.read(look, { consistency: 'stale' }));
  const all = await Promise.all(outlines.map((outline) => withValues(call, outline)));
  const { evictions } = (await probeOf(call)?.read()) ?? {};
  const { items, hasMore } = boundedPage(all, limit, (summary): MapSummary => {
    const evictedCount = evictions?.get(summary.name);
    return evictedCount ? { ...summary, evictedCount } : summary;
  });
  return { maps: items, hasMore, isStale };
}
