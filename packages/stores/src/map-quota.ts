import { awaitShared } from './await-shared.ts';
import { Eviction, type Growth } from './eviction.ts';
import type { StoreLog } from './store-log.ts';
import { codeOf, type Item, type StoreMap } from './store-map.ts';

/** The default limits of a store's map: a quarter of a new cluster's quota, so that three stores leave a quarter to the application. */
const limits = { keysMax: 262_144, bytesMax: 16 * 2 ** 20 };
/** The store sets the default limits of its map again after this many milliseconds, because a restore from a backup can remove them. */
const checkMs = 60_000;
/**
 * A write to a full map fails after this many eviction batches in a row have found no key to delete. One such batch is not enough, because another
 * process may just have emptied the map.
 */
const emptyBatchesMax = 3;

interface QuotaParts {
  readonly store: string;
  readonly map: StoreMap;
  readonly log: StoreLog;
  readonly evicts: boolean;
  isLive(this: void, item: Item): boolean;
}

/** Sets the default limits of a store's map. If the store evicts, it frees space when the map is full. */
export class MapQuota {
  readonly #store: string;
  readonly #map: StoreMap;
  readonly #eviction: Eviction | undefined;
  #limiting: Promise<void> | undefined;
  #limitedAt = 0;
  #hasWarned = false;

  constructor({ store, map, log, evicts, isLive }: QuotaParts) {
    function onEvicted(items: readonly Item[]): void {
      // A plain number is the hit counter of a rate limit's window. That window has its own key, which counts.
      const count = items.filter((item) => typeof item.value !== 'number' && isLive(item)).length;
      if (count === 0) return;
      map.countEvictions(count);
      log.evictions(count);
    }
    this.#eviction = evicts ? new Eviction({ map, onEvicted }) : undefined;
    this.#store = store;
    this.#map = map;
  }

  /** Runs a write. If the map is full and the store evicts, it frees space and retries. */
  async write<Result>(growth: Growth, write: () => Promise<Result>, signal: AbortSignal): Promise<Result> {
    await this.limit(signal);
    const eviction = this.#eviction;
    for (let [emptyBatches, isFirst] = [0, true]; ; isFirst = false) {
      try {
        return await write();
      } catch (error) {
        if (codeOf(error) !== 'PAXAKOS_MAP_FULL' || eviction === undefined) throw error;
        const isOwnLimit = 'map' in (error as Error);
        const freed = await awaitShared(signal, () => eviction.freeSpace({ growth, isOwnLimit, isFirst }, signal));
        emptyBatches = freed === 'nothing' ? emptyBatches + 1 : 0;
        if (freed === 'never' || emptyBatches === emptyBatchesMax) throw error;
      }
    }
  }

  /**
   * Sets the default limits of the map, at most once in `checkMs`. Only writes call this method, and the constructor does not, so that the defaults
   * do not replace limits that the application sets at its start.
   */
  limit(signal: AbortSignal): Promise<void> {
    return awaitShared(signal, () => this.#limitIfDue(signal));
  }

  #limitIfDue(signal: AbortSignal): Promise<void> {
    if (this.#limiting !== undefined && performance.now() - this.#limitedAt < checkMs) return this.#limiting;
    this.#limitedAt = performance.now();
    this.#limiting = this.#setLimits(signal).catch((error: Error) => {
      if (!['PAXAKOS_FORBIDDEN', 'PAXAKOS_INVALID'].includes(codeOf(error) as string)) {
        this.#limiting = undefined;
        throw error;
      }
      if (!this.#hasWarned)
        process.emitWarning(
          `${this.#store} cannot limit its map, which may use up the space of all maps: ${error.message}`,
        );
      this.#hasWarned = true;
    });
    return this.#limiting;
  }

  async #setLimits(signal: AbortSignal): Promise<void> {
    // The cluster may allow fewer keys than a new one does, for example during an upgrade.
    const shared = await this.#map.getSharedLimits({ signal });
    const keysMax = Math.min(limits.keysMax, Math.floor(shared.keysMax / 4));
    await this.#map.setDefaultLimits({ ...limits, keysMax, evicts: this.#eviction !== undefined }, { signal });
  }
}
