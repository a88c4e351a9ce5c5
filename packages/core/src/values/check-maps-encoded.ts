import { type Codec, InvalidError } from '../contracts/index.ts';
import { BytesMap } from './bytes-map.ts';
import { isPlain } from './immutable.ts';
import { jsonCodec } from './json-codec.ts';
import { StateMap } from './state-map.ts';

/**
 * The limits of the search for `StateMap`s and `BytesMap`s in a state: its depth, the size of a collection that it enters, and the number of values
 * that it visits. The limits can be low, because a state keeps its maps near its root.
 */
const depthMax = 6;
const itemsMax = 64;
const valuesMax = 1_024;

/** The codecs that are known to preserve the content of a state's maps. */
const proven = new WeakSet<Codec>([jsonCodec]);

interface MapSearch {
  /** The number of values that the search may still visit. */
  left: number;
  /** The total number of entries in the maps that were found so far. */
  entries: number;
}

/** Returns a copy of the upper levels of a value, in which each `StateMap` and `BytesMap` is replaced by an empty one. */
function withEmptyMaps(value: unknown, search: MapSearch, depth = 0): unknown {
  search.left -= 1;
  if (value instanceof StateMap || value instanceof BytesMap) {
    search.entries += value.size;
    return (value instanceof StateMap ? new StateMap() : new BytesMap()).freeze();
  }
  if (typeof value !== 'object' || value === null || depth === depthMax || search.left <= 0) return value;
  if (Array.isArray(value))
    return value.length > itemsMax ? value : value.map((item) => withEmptyMaps(item, search, depth + 1));
  if (!isPlain(value) || Object.keys(value).length > itemsMax) return value;
  return Object.fromEntries(Object.entries(value).map(([key, item]) => [key, withEmptyMaps(item, search, depth + 1)]));
}

function searchMaps(value: unknown): { readonly emptied: unknown; readonly entries: number } {
  const search = { left: valuesMax, entries: 0 };
  return { emptied: withEmptyMaps(value, search), entries: search.entries };
}

function isEncodedAs(codec: Codec, value: unknown, encoded: Uint8Array): boolean {
  try {
    const bytes = codec.encode(value);
    return bytes.length === encoded.length && bytes.every((byte, at) => byte === encoded[at]);
  } catch {
    // The codec has encoded the original value. If it throws for the value with emptied maps, it must be reading the content of the maps.
    return false;
  }
}

/** Returns true if a state that is thawed from these bytes lacks entries of its maps, or if no state can be thawed. */
function losesEntries(codec: Codec, encoded: Uint8Array, entries: number, thaw: (frozen: unknown) => unknown): boolean {
  try {
    const state = thaw(codec.decode(encoded.slice())) as { freeze(): unknown } | Promise<unknown>;
    if ('freeze' in state) return searchMaps(state.freeze()).entries < entries;
    // `thaw` returned a promise, which this synchronous check cannot await. No loss of entries is proven, so return false, and ignore a rejection.
    state.then(undefined, () => {});
    return false;
  } catch {
    return true;
  }
}

/**
 * Throws if a snapshot would lose the content of the `StateMap`s and `BytesMap`s in a frozen state. Most libraries encode an object of an
 * unknown class as `{}`, and such a snapshot would replace the only copy of the data.
 *
 * The check runs until a codec has passed it once. It encodes the state again with empty maps. If that gives the same bytes as `encoded`, it thaws
 * these bytes, and throws only if the thawed state lacks map entries. Equal bytes alone prove no loss, because a map may be an index that `thaw`
 * rebuilds from other data.
 */
export function checkMapsEncoded(
  codec: Codec,
  frozen: unknown,
  encoded: Uint8Array,
  thaw: (frozen: unknown) => unknown,
): void {
  if (proven.has(codec) || codec.encodeParts !== undefined) return;
  const { emptied, entries } = searchMaps(frozen);
  if (entries === 0) return;
  if (isEncodedAs(codec, emptied, encoded) && losesEntries(codec, encoded, entries, thaw)) {
    const remedy = 'let freeze() return the entries as an array, such as [...map], or teach the codec these classes';
    throw new InvalidError('codec', undefined, remedy, 'leaves out the content of a StateMap or a BytesMap');
  }
  proven.add(codec);
}
