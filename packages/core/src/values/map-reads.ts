/** For each `StateMap` and `BytesMap` that some code has read: the keys that `get` has found, or `'all'` after an iteration. */
export type MapReads = Map<object, Set<string> | 'all'>;

/** `hasMaps` is true once the process has created a map. While `current` is set, the maps report their reads to it. */
export const mapReads: { hasMaps: boolean; current?: MapReads | undefined } = { hasMaps: false };

export function noteKeyRead(reads: MapReads, map: object, key: string): void {
  const keys = reads.get(map) ?? new Set();
  if (keys !== 'all' && keys.size < 2 ** 24) reads.set(map, keys.add(key));
}
