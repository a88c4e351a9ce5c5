export interface Item {
  readonly key: string;
  readonly value: unknown;
  readonly version: number;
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
  getLimits?(options: Abortable): Promise<object | undefined>;
  setLimits?(limits: { keysMax: number; bytesMax: number }, options: Abortable): Promise<void>;
  setDefaultLimits?(limits: { keysMax: number; bytesMax: number; evicts: boolean }, options: Abortable): Promise<void>;
  getOldest?(count: number, options: Abortable): Promise<readonly Item[]>;
}

export const codeOf = (error: unknown): unknown => (error as { code?: unknown } | null)?.code;

/** Deletes a key, unless it has changed since it was read. */
export const deleteItem = (map: StoreMap, { key, version }: Item, signal: AbortSignal): Promise<void> =>
  map.delete(key, { if: version, signal }).catch((error: unknown) => {
    if (codeOf(error) !== 'PAXAKOS_MAP_CONFLICT') throw error;
  });
