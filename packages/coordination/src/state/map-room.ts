import type { LimitUse } from '@paxakos/link';

/** The limits of all maps of a cluster together. */
export interface MapLimits {
  /** The number of keys. */
  readonly keysMax: number;
  /** The size of all keys, in bytes. A key counts with the length of its name and of its map's name, its encoded value, and 32 bytes. */
  readonly bytesMax: number;
}

/** The limits of the application's maps, and how much of them is in use. */
export interface MapUsage extends MapLimits {
  readonly keyCount: number;
  readonly bytes: number;
}

/** The limits of a new cluster, and the lowest ones. */
export const defaultLimits: MapLimits = { keysMax: 65_536, bytesMax: 64 * 1024 * 1024 };

/** A number of keys, and their size in bytes. */
interface MapSize {
  keys: number;
  bytes: number;
}

/** Returns true for a map of the library, such as that of schedules. */
export const isLibraryMap = (map: string): boolean => map.startsWith('paxakos/');

/**
 * Counts what the maps contain, and decides whether more fits. From format 4 on, the limits apply twice: to the maps of the application,
 * and to those of the library. Before, all maps share the default limits.
 */
export class MapRoom {
  /** Exists from the first entry of format 4 on. */
  limits: MapLimits | undefined;
  readonly #application: MapSize = { keys: 0, bytes: 0 };
  readonly #library: MapSize = { keys: 0, bytes: 0 };

  constructor(limits: MapLimits | undefined) {
    this.limits = limits;
  }

  get usage(): MapUsage {
    const { keys, bytes } = this.#usedBy(false);
    return { ...(this.limits ?? defaultLimits), keyCount: keys, bytes };
  }

  add(map: string, keys: number, bytes: number): void {
    const size = isLibraryMap(map) ? this.#library : this.#application;
    size.keys += keys;
    size.bytes += bytes;
  }

  /** Returns true if the maps may grow by these sizes. A transaction that frees as much as it takes always fits. */
  fits(growths: readonly (MapSize & { readonly map: string })[]): boolean {
    const { keysMax, bytesMax } = this.limits ?? defaultLimits;
    return [false, true].every((isLibrary) => {
      const used = this.#usedBy(isLibrary);
      let keys = 0;
      let bytes = 0;
      for (const growth of growths) {
        if (this.limits !== undefined && isLibraryMap(growth.map) !== isLibrary) continue;
        keys += growth.keys;
        bytes += growth.bytes;
      }
      return (keys <= 0 || used.keys + keys <= keysMax) && (bytes <= 0 || used.bytes + bytes <= bytesMax);
    });
  }

  /** Returns true if the maps may grow by this size, whichever of them grow. */
  surelyFits(keys: number, bytes: number): boolean {
    const { keysMax, bytesMax } = this.limits ?? defaultLimits;
    const [one, other] = [this.#application, this.#library];
    return one.keys + other.keys + keys <= keysMax && one.bytes + other.bytes + bytes <= bytesMax;
  }

  /** Returns the use of the limits that apply to the maps of the application, or to those of the library. */
  useOf(isLibrary: boolean): { readonly keys: LimitUse; readonly bytes: LimitUse } {
    const { keysMax, bytesMax } = this.limits ?? defaultLimits;
    const { keys, bytes } = this.#usedBy(isLibrary);
    return { keys: { used: keys, max: keysMax }, bytes: { used: bytes, max: bytesMax } };
  }

  #usedBy(isLibrary: boolean): MapSize {
    const [one, other] = [this.#application, this.#library];
    if (this.limits === undefined) return { keys: one.keys + other.keys, bytes: one.bytes + other.bytes };
    return isLibrary ? other : one;
  }
}
