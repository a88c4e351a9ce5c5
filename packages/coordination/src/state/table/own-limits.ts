import type { LimitUse } from '@paxakos/link';
import { bytesOf } from '../entries/change-history.ts';
import type { MapOperation } from '../entries/map-entry.ts';
import type { MapItems } from '../items/map-items.ts';
import { isLibraryMap, type MapLimits, type RoomUsage } from './map-quotas.ts';

/** The maximum number of maps with limits of their own. */
const limitedMapsMax = 1_024;
/** Stands for no limit, because neither a batch nor JSON has an infinity. */
export const unlimited: number = Number.MAX_SAFE_INTEGER;

export type FrozenOwnLimit = readonly [map: string, keysMax: number, bytesMax: number];

/**
 * Returns the pseudo map name under which a note about `map` is stored as a limit, so that every release with format 8 keeps the note. `lifted`:
 * the application has removed a limit. `evicts`: the writers delete old keys, so the map is meant to be full.
 */
export const noteOf = (note: 'lifted' | 'evicts', map: string): string => `\0${note} ${map}`;
export const isNote = (name: string): boolean => /^\0(lifted|evicts) /.test(name);

/** The limits of single maps. The limits of all maps together apply too. */
export class OwnLimits {
  readonly #itemsOf: (map: string) => MapItems | undefined;
  readonly #limits: Map<string, MapLimits>;

  constructor(itemsOf: (map: string) => MapItems | undefined, frozen: readonly FrozenOwnLimit[] = []) {
    this.#itemsOf = itemsOf;
    this.#limits = new Map(frozen.map(([map, keysMax, bytesMax]) => [map, { keysMax, bytesMax }]));
  }

  /** Changes the limits of one map. A limit that is 0 in `change` stays as it is. Returns false if the map cannot have limits. */
  set(map: string, change: MapLimits): boolean {
    const former = this.#limits.get(map);
    const keysMax = change.keysMax || (former?.keysMax ?? unlimited);
    const bytesMax = change.bytesMax || (former?.bytesMax ?? unlimited);
    // Refuse `__proto__` too, because `getLimits` returns an object keyed by map names, which the default codec could not send with that key.
    if (isLibraryMap(map) || map === '__proto__' || map.length > 255) return false;
    if (keysMax === unlimited && bytesMax === unlimited) this.#limits.delete(map);
    else if (former === undefined && this.#limits.size >= limitedMapsMax) return false;
    else this.#limits.set(map, { keysMax, bytesMax });
    return true;
  }

  /** Returns the number, from 1, of the first operation whose map would grow beyond a limit. */
  firstExcess(operations: readonly MapOperation[]): number | undefined {
    if (this.#limits.size === 0) return undefined;
    const growths = new Map<string, { keys: number; bytes: number; readonly first: number }>();
    for (const [at, operation] of operations.entries()) {
      const { map, key, value } = operation;
      if (!this.#limits.has(map)) continue;
      const growth = growths.getOrInsert(map, { keys: 0, bytes: 0, first: at + 1 });
      const former = this.#itemsOf(map)?.recordOf(key);
      growth.keys += Number(value !== undefined) - Number(former !== undefined);
      if (value !== undefined) growth.bytes += bytesOf(operation);
      if (former !== undefined) growth.bytes -= bytesOf({ map, key }) + former.valueBytes;
    }
    for (const [map, { keys, bytes, first }] of growths) {
      const [limits, items] = [this.#limits.get(map) as MapLimits, this.#itemsOf(map)];
      if (keys > 0 && (items?.size ?? 0) + keys > limits.keysMax) return first;
      if (bytes > 0 && (items?.bytes ?? 0) + bytes > limits.bytesMax) return first;
    }
    return undefined;
  }

  /** Returns the limits and usage of a map that has its own limits. If it has only one of the two, the other is the shared limit. */
  usageOf(map: string, all: MapLimits): RoomUsage | undefined {
    const own = this.#limits.get(map);
    if (own === undefined) return undefined;
    const { size: keyCount = 0, bytes = 0 } = this.#itemsOf(map) ?? {};
    const limitOf = (name: keyof MapLimits): number => (own[name] === unlimited ? all : own)[name];
    return { keysMax: limitOf('keysMax'), bytesMax: limitOf('bytesMax'), keyCount, bytes };
  }

  /** Returns the use of each map that has limits, if any has. */
  usageWithin(all: MapLimits): Readonly<Record<string, RoomUsage>> | undefined {
    if (this.#limits.size === 0) return undefined;
    return Object.fromEntries(Array.from(this.#limits.keys(), (map) => [map, this.usageOf(map, all) as RoomUsage]));
  }

  /** Returns the usage of each map that has its own limits, except for maps whose writers evict keys. */
  refusingWithin(all: MapLimits): readonly (readonly [map: string, use: RoomUsage])[] {
    return Object.entries(this.usageWithin(all) ?? {}).filter(
      ([map]) => !isNote(map) && !this.#limits.has(noteOf('evicts', map)),
    );
  }

  /** The maps whose writers have declared that they evict. */
  get evictingMaps(): readonly string[] {
    const prefix = noteOf('evicts', '');
    return [...this.#limits.keys()].filter((name) => name.startsWith(prefix)).map((name) => name.slice(prefix.length));
  }

  /** Returns the highest usage of keys and of bytes among the maps that have their own limits and do not evict keys, for metrics. */
  fullestWithin(all: MapLimits): Readonly<Record<string, LimitUse>> {
    const uses = this.refusingWithin(all).map(([, use]) => use);
    if (uses.length === 0) return {};
    const fuller = (one: LimitUse, other: LimitUse): LimitUse =>
      other.used / other.max > one.used / one.max ? other : one;
    return {
      own_map_keys: uses.map((use): LimitUse => ({ used: use.keyCount, max: use.keysMax })).reduce(fuller),
      own_map_bytes: uses.map((use): LimitUse => ({ used: use.bytes, max: use.bytesMax })).reduce(fuller),
    };
  }

  freeze(): readonly FrozenOwnLimit[] {
    return Array.from(this.#limits, ([map, { keysMax, bytesMax }]) => [map, keysMax, bytesMax]);
  }
}
