import { type Codec, InvalidError } from '../contracts/index.ts';
import { BytesMap } from './bytes-map.ts';
import { isPlain } from './immutable.ts';
import { jsonCodec } from './json-codec.ts';
import { StateMap } from './state-map.ts';

/** The search for maps ends at this depth, and skips collections with more items. A state keeps its maps near its root. */
const depthMax = 6;
const itemsMax = 64;
const valuesMax = 1_024;

/** The codecs that are known to encode the content of maps. */
const proven = new WeakSet<Codec>([jsonCodec]);

/** Returns a value in which the maps are empty. Returns the same value if it has no map with content. */
function withEmptyMaps(value: unknown, depth: number, budget: { left: number }): unknown {
  budget.left -= 1;
  if (value instanceof StateMap) return value.size === 0 ? value : new StateMap().freeze();
  if (value instanceof BytesMap) return value.size === 0 ? value : new BytesMap().freeze();
  if (typeof value !== 'object' || value === null || depth === depthMax || budget.left <= 0) return value;
  if (Array.isArray(value) ? value.length > itemsMax : !isPlain(value)) return value;
  const keys = Object.keys(value);
  if (keys.length > itemsMax) return value;
  const items = keys.map((key) => [key, withEmptyMaps(Reflect.get(value, key), depth + 1, budget)] as const);
  if (items.every(([key, item]) => Object.is(item, Reflect.get(value, key)))) return value;
  return Array.isArray(value) ? items.map(([, item]) => item) : Object.fromEntries(items);
}

function isEncodedAs(codec: Codec, value: unknown, encoded: Uint8Array): boolean {
  try {
    const [first, ...rest] = codec.encodeParts?.(value) ?? [codec.encode(value)];
    return rest.length === 0 && first?.length === encoded.length && first.every((byte, at) => byte === encoded[at]);
  } catch {
    // Only a codec that looks into the maps can refuse the empty ones.
    return false;
  }
}

/**
 * Throws if a codec has left out the content of the `StateMap`s and `BytesMap`s in a frozen state. Most libraries encode an object of an
 * unknown class as `{}`, and such a snapshot would replace the only copy of the data.
 */
export function checkMapsEncoded(codec: Codec, frozen: unknown, encoded: Uint8Array): void {
  if (proven.has(codec)) return;
  const emptied = withEmptyMaps(frozen, 0, { left: valuesMax });
  if (emptied === frozen) return;
  if (isEncodedAs(codec, emptied, encoded)) {
    const remedy = 'let freeze() return the entries as an array, such as [...map], or teach the codec these classes';
    throw new InvalidError('codec', undefined, remedy, 'leaves out the content of a StateMap or a BytesMap');
  }
  proven.add(codec);
}
