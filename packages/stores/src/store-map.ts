export interface Item {
  readonly key: string;
  readonly value: unknown;
  readonly version: number;
}

/** The limits of a map or of all maps, and their use. */
export interface Use {
  readonly keyCount: number;
  readonly keysMax: number;
  readonly bytes: number;
  readonly bytesMax: number;
}

interface Abortable {
  readonly signal: AbortSignal;
}

/** The calls that a store needs. Each map of a replica, a node or a client has them. */
export interface StoreMap {
  get(key: string, options: Abortable): Promise<Item | undefined>;
  entries(options: Abortable & { prefix: string; after: string; limit: number }): Promise<readonly Item[]>;
  set(
    key: string,
    value: unknown,
    options: Abortable & { if?: number | undefined; ttlMs?: number },
  ): Promise<{ version: number }>;
  increment(key: string, by: number, options: Abortable & { ttlMs: number; keepTtl: boolean }): Promise<number>;
  delete(keys: { readonly prefix: string }, options: Abortable): Promise<number>;
  delete(key: string, options: Abortable & { if?: number | undefined }): Promise<void>;
  getLimits(options: Abortable): Promise<Use | undefined>;
  getSharedLimits(options: Abortable): Promise<Use>;
  setDefaultLimits(limits: { keysMax: number; bytesMax: number; evicts: boolean }, options: Abortable): Promise<void>;
  getOldest(count: number, options: Abortable): Promise<readonly Item[]>;
  getExpiry(key: string, options: Abortable): Promise<unknown>;
  getClusterTime(options: Abortable): Promise<{ readonly reached: number; readonly ceiling: number } | undefined>;
  countEvictions(count: number): void;
}

/** A store lists its map in pages of this many keys. */
export const pageKeys = 256;

/** Estimates the bytes that a key and its value add to the map's quota, assuming the default codec. */
export function bytesOf({ key, value }: Pick<Item, 'key' | 'value'>): number {
  try {
    return key.length + Buffer.byteLength(JSON.stringify(value)) + 32;
  } catch {
    return key.length + 32;
  }
}

export const codeOf = (error: unknown): unknown => (error as { code?: unknown } | null)?.code;

/** Deletes a key, unless it has changed since it was read. Resolves to false if it has changed. An absent key has the version `undefined`. */
export const deleteItem = (
  map: StoreMap,
  { key, version }: { readonly key: string; readonly version: number | undefined },
  signal: AbortSignal,
): Promise<boolean> =>
  map.delete(key, { if: version, signal }).then(
    () => true,
    (error: unknown) => {
      if (codeOf(error) !== 'PAXAKOS_MAP_CONFLICT') throw error;
      return false;
    },
  );
