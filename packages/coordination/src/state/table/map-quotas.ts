import type { LimitUse } from '@paxakos/link';
import { jobsMap, schedulesMap } from '../entries/map-entry.ts';

/** The limits of all maps of a cluster together. */
export interface MapLimits {
  /** The number of keys. */
  readonly keysMax: number;
  /** The size of all keys, in bytes. A key counts with the length of its name and of its map's name, its encoded value, and 32 bytes. */
  readonly bytesMax: number;
}

/** Limits, and how much of them is in use. */
export interface RoomUsage extends MapLimits {
  readonly keyCount: number;
  readonly bytes: number;
}

/** The limits of the application's maps, and how much of them is in use. */
export interface MapUsage extends RoomUsage {
  /** Exists if schedules have their own quota. Until they need one, they count with the application's maps. */
  readonly schedules?: RoomUsage;
  /** Exists if jobs and finished dates have their own quota. */
  readonly jobs?: RoomUsage;
  /** The maps that have limits of their own, by name. Exists if there is one. */
  readonly maps?: Readonly<Record<string, RoomUsage>>;
}

/** The lowest limits that `setLimits` accepts for all maps together. Below format 10, they are also the default. */
export const lowestLimits: MapLimits = { keysMax: 65_536, bytesMax: 64 * 1024 * 1024 };

/**
 * The default number of the application's keys from format 10 on. Keys of 64 bytes, which are small ones, reach it together with the limit of bytes.
 * It does not apply to jobs and schedules, because each of those also takes room in the heap.
 */
const wideKeysMax = 1_048_576;

/** The limits of jobs, unless those of the maps are higher. */
const jobLimits: MapLimits = { keysMax: 262_144, bytesMax: 256 * 1024 * 1024 };
/** The start or the end of a run adds at most this many bytes to the quota of jobs. */
const runBytesMax = 8 * 1024;

/** A number of keys, and their size in bytes. */
interface MapSize {
  keys: number;
  bytes: number;
}

/** Returns true for a map of the library, such as that of schedules. */
export const isLibraryMap = (map: string): boolean => map.startsWith('paxakos/');

export type QuotaName = 'application' | 'library' | 'jobs';
const quotaNames: readonly QuotaName[] = ['application', 'library', 'jobs'];

/** Returns the quota that a key counts against. In the map of schedules, only the record of a finished date has a time to live. */
export function quotaOf(map: string, hasTtl: boolean): QuotaName {
  if (!isLibraryMap(map)) return 'application';
  return map === jobsMap || (hasTtl && map === schedulesMap) ? 'jobs' : 'library';
}

/** How much a change adds to the usage of a quota. The numbers are negative if it frees space. */
export interface Growth extends MapSize {
  readonly quota: QuotaName;
  /** True if the key did not exist before. */
  readonly isNew: boolean;
}

/**
 * Tracks the size of the maps, and decides whether a change fits their quotas. At first, all maps share one quota with the lowest limits. From
 * format 4 on, the application's maps and the library's maps each have a quota. Format 6 adds a third one, for jobs and finished dates.
 */
export class MapQuotas {
  /** Exists from the first entry of format 4 on. */
  limits: MapLimits | undefined;
  hasJobQuota: boolean;
  /** True from format 10 on, until the application sets a number of keys. */
  hasWideKeys = false;
  readonly #sizes: Readonly<Record<QuotaName, MapSize>> = {
    application: { keys: 0, bytes: 0 },
    library: { keys: 0, bytes: 0 },
    jobs: { keys: 0, bytes: 0 },
  };

  constructor(limits: MapLimits | undefined, hasJobQuota: boolean) {
    this.limits = limits;
    this.hasJobQuota = hasJobQuota;
  }

  /** The quotas that exist separately in the present format. */
  get names(): readonly QuotaName[] {
    return quotaNames.filter((name) => this.countedIn(name) === name);
  }

  /** The keys of all quotas together. */
  get keyCount(): number {
    const { application, library, jobs } = this.#sizes;
    return application.keys + library.keys + jobs.keys;
  }

  get usage(): MapUsage {
    const [schedules, jobs] = [this.#usageOf('library'), this.#usageOf('jobs')];
    return {
      ...this.#usageOf('application'),
      ...(schedules.keyCount > 0 && { schedules }),
      ...(jobs.keyCount > 0 && { jobs }),
    };
  }

  /** The usage under the limits that the table gets when it enters format 10. */
  get widenedUsage(): MapUsage {
    return this.#hasLowestKeys ? { ...this.usage, keysMax: wideKeysMax } : this.usage;
  }

  /** Call it when the table enters format 10. A number of keys that the application has raised stays. */
  widen(): void {
    this.hasWideKeys = this.#hasLowestKeys;
  }

  get #hasLowestKeys(): boolean {
    return (this.limits ?? lowestLimits).keysMax === lowestLimits.keysMax;
  }

  get isFullOfJobs(): boolean {
    const { keyCount, keysMax, bytes, bytesMax } = this.#usageOf('jobs');
    return keyCount >= keysMax || bytes >= bytesMax;
  }

  /** Returns the quota against which the keys of `quota` count in the present format. */
  countedIn(quota: QuotaName): QuotaName {
    if (this.limits === undefined) return 'application';
    return quota === 'jobs' && !this.hasJobQuota ? 'library' : quota;
  }

  add(quota: QuotaName, keys: number, bytes: number): void {
    const size = this.#sizes[quota];
    size.keys += keys;
    size.bytes += bytes;
  }

  /** Returns true if the maps may grow by these sizes. A transaction that frees as much as it takes always fits. */
  fits(growths: readonly Growth[]): boolean {
    return this.names.every((name) => {
      const used = this.#usageOf(name);
      const own = growths.filter(({ quota }) => this.countedIn(quota) === name);
      const { keys, bytes } = sumOf(own);
      // A job that was accepted must be able to start and end, even if the quota is full or its limits were lowered.
      if (name === 'jobs' && !own.some(({ isNew }) => isNew) && bytes <= runBytesMax) return true;
      return (keys <= 0 || used.keyCount + keys <= used.keysMax) && (bytes <= 0 || used.bytes + bytes <= used.bytesMax);
    });
  }

  /** A quick, conservative test. Returns true if this growth fits, whichever quota it counts against. */
  surelyFits(keys: number, bytes: number): boolean {
    const { keysMax, bytesMax } = this.limits ?? lowestLimits;
    const { application, library, jobs } = this.#sizes;
    const ownKeysLeft = this.hasWideKeys ? wideKeysMax - application.keys : keysMax - application.keys - library.keys;
    const keysLeft = Math.min(ownKeysLeft, keysMax - library.keys) - keys;
    const bytesLeft = bytesMax - application.bytes - library.bytes - bytes;
    if (jobs.keys <= keysLeft && jobs.bytes <= bytesLeft) return true;
    const fitsJobs = jobs.keys + keys <= jobLimits.keysMax && jobs.bytes + bytes <= jobLimits.bytesMax;
    return this.hasJobQuota && fitsJobs && keysLeft >= 0 && bytesLeft >= 0;
  }

  useOf(quota: QuotaName): { readonly keys: LimitUse; readonly bytes: LimitUse } {
    const { keyCount, keysMax, bytes, bytesMax } = this.#usageOf(quota);
    return { keys: { used: keyCount, max: keysMax }, bytes: { used: bytes, max: bytesMax } };
  }

  #usageOf(quota: QuotaName): RoomUsage {
    const { keysMax, bytesMax } = this.limits ?? lowestLimits;
    const least = quota === 'jobs' ? jobLimits : lowestLimits;
    const { keys, bytes } = sumOf(
      quotaNames.filter((name) => this.countedIn(name) === quota).map((name) => this.#sizes[name]),
    );
    return {
      keysMax: quota === 'application' && this.hasWideKeys ? wideKeysMax : Math.max(keysMax, least.keysMax),
      bytesMax: Math.max(bytesMax, least.bytesMax),
      keyCount: keys,
      bytes,
    };
  }
}

function sumOf(sizes: readonly MapSize[]): MapSize {
  return sizes.reduce((sum, { keys, bytes }) => ({ keys: sum.keys + keys, bytes: sum.bytes + bytes }), {
    keys: 0,
    bytes: 0,
  });
}
