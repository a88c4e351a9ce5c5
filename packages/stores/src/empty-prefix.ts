import { codeOf, type StoreMap } from './store-map.ts';

/** A map deletes this many keys of a prefix in one batch. A deletion that finds fewer keys has emptied the prefix at one moment. */
const batchKeys = 1_024;
/** After this many passes, new keys arrive about as fast as the map deletes them, so further passes might never end. */
const passesMax = 3;

/**
 * Deletes each key with a prefix that exists at the call, even if it is written meanwhile.
 *
 * A map's deletion of a prefix spares the keys that are written after its first batch. So this function repeats the deletion until a pass fits into
 * one batch. Under a flood of new keys, it lists the remaining keys once instead, and deletes them by name. That is the last resort, because it
 * needs further rights from `authorize`. Without these rights, the passes go on until the flood ends.
 */
export async function emptyPrefix(map: StoreMap, prefix: string, signal: AbortSignal): Promise<void> {
  let count = await map.delete({ prefix }, { signal });
  try {
    for (let passes = 1; count >= batchKeys; passes += 1) {
      if (passes === passesMax && (await deleteByName(map, prefix, signal))) return;
      count = await map.delete({ prefix }, { signal });
    }
  } catch (error) {
    // The first pass has deleted keys, even if the failed step had no effect.
    throw error instanceof Error ? Object.assign(error, { effect: 'unknown' }) : error;
  }
}

/** Resolves to false if `authorize` forbids listing the keys, or deleting them singly. */
async function deleteByName(map: StoreMap, prefix: string, signal: AbortSignal): Promise<boolean> {
  try {
    const items = await map.entries({ prefix, after: '', limit: Number.MAX_SAFE_INTEGER, signal });
    for (let from = 0; from < items.length; from += batchKeys)
      await Promise.all(items.slice(from, from + batchKeys).map(({ key }) => map.delete(key, { signal })));
    return true;
  } catch (error) {
    if (codeOf(error) === 'PAXAKOS_FORBIDDEN') return false;
    throw error;
  }
}
