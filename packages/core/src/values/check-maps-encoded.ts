import { isMarkedImmutable } from '../contracts/immutable-mark.ts';
import { InvalidError } from '../contracts/index.ts';
import { BytesMap } from './bytes-map.ts';
import { mapReads } from './map-reads.ts';
import { StateMap, withEmptyMutablePages } from './state-map.ts';

type Thawed = { freeze(): unknown };

/** The search ends at this many objects that contain other objects, because a `Set` holds no more. */
const parentsMax = 2 ** 24;

/** Returns the values that a codec can find in an object. */
function itemsOf(value: object): unknown[] {
  if (ArrayBuffer.isView(value) || isMarkedImmutable(value)) return [];
  if (value instanceof Map || value instanceof Set) return [...value.keys(), ...value.values()];
  let items: unknown[] = [];
  try {
    items = Object.values(value);
    if ('toJSON' in value) items.push(Object(value).toJSON());
  } catch {
    // A getter or `toJSON` has thrown. If the codec calls it too, the codec reports that error.
  }
  // A map inside a map counts as a mutable value, so the other pages need no search.
  if (value instanceof StateMap) withEmptyMutablePages(value, (page) => items.push(page));
  return items;
}

/**
 * Finds out whether one snapshot lacks the content of a `StateMap` or a `BytesMap`, which most libraries encode as `{}`. Call `search`, and run the
 * codec in `watch`. If the codec has skipped a map, call `compare`, because the map may be an index that `thaw` rebuilds.
 */
export class MapCheck {
  readonly #found: object[] = [];
  readonly #read = new Set<object>();
  #entries = 0;

  get hasSkippedMap(): boolean {
    return this.#found.some((map) => !this.#read.has(map));
  }

  /** Finds the maps of a frozen state. Yields after every `stepValues` objects. */
  *search(frozen: unknown, stepValues: number = Number.POSITIVE_INFINITY): Generator<void> {
    const parents = new Set<object>();
    const open: object[] = mapReads.hasMaps ? [[frozen]] : [];
    for (let count = 1; open.length > 0 && parents.size < parentsMax; count += 1) {
      if (count % stepValues === 0) yield;
      const value = open.pop() as object;
      if ((value instanceof StateMap || value instanceof BytesMap) && value.size > 0) {
        this.#found.push(value);
        this.#entries += value.size;
      }
      if (parents.has(value)) continue;
      const { length } = open;
      const items = itemsOf(value);
      for (const item of items) if (typeof item === 'object' && item !== null) open.push(item);
      // Small leaves are cheaper to visit again than to remember.
      if (open.length > length || items.length > 64) parents.add(value);
    }
  }

  /** Yields the parts of a codec. Reads between two parts come from other code, and do not count. */
  *watch(encode: () => Iterable<Uint8Array>): Generator<Uint8Array> {
    try {
      mapReads.current = this.#read;
      for (const part of encode()) {
        mapReads.current = undefined;
        yield part;
        mapReads.current = this.#read;
      }
    } finally {
      mapReads.current = undefined;
    }
  }

  /** Throws if `thaw` fails, or if its state has fewer entries in its maps. Rejects instead if `thaw` returns a promise. */
  compare(thaw: () => Thawed | PromiseLike<Thawed>): Promise<void> | undefined {
    const other = new MapCheck();
    try {
      const state = thaw();
      if (!('freeze' in state)) return Promise.resolve(state).then((late) => this.compare(() => late), refuse);
      other.search(state.freeze()).next();
    } catch {
      refuse();
    }
    return other.#entries < this.#entries ? refuse() : undefined;
  }
}

function refuse(): never {
  const remedy = 'let freeze() return the entries as an array, such as [...map], or teach the codec these classes';
  throw new InvalidError('codec', undefined, remedy, 'leaves out the content of a StateMap or a BytesMap');
}
