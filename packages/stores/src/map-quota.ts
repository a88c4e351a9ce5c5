import { Eviction, type Growth } from './eviction.ts';
import { type Amount, ExpirySweep } from './expiry-sweep.ts';
import type { StoreLog } from './store-log.ts';
import { codeOf, type StoreMap } from './store-map.ts';

/** The default limits of a store's map: a quarter of a new cluster's quota, so that three stores leave a quarter to the application. */
const limits = { keysMax: 16_384, bytesMax: 16 * 2 ** 20 };
/**
 * The store sets the default limits of its map again after this many milliseconds. A restore from a backup can remove the limits, and members that
 * were too old for limits may have been upgraded.
 */
const checkMs = 60_000;
/**
 * A write to a full map fails after this many eviction batches in a row have found no key to delete. One such batch is not enough, because another
 * process may just have emptied the map.
 */
const emptyBatchesMax = 3;
/** A write spends at most this share of its time limit on a scan for expired values, and then evicts live ones. */
const scanShareMax = 0.2;

/**
 * Awaits work that several writes share. The work runs with the signal of one of them, so it fails if that write times out. Each other write then
 * calls `join` again, which starts the work anew.
 */
async function awaitShared<Result>(signal: AbortSignal, join: () => Result): Promise<Awaited<Result>> {
  for (;;) {
    try {
      return await join();
    } catch (error) {
      if (codeOf(error) !== 'PAXAKOS_ABORTED' || signal.aborted) throw error;
    }
  }
}

/** Sets the default limits of a store's map, and frees space when the map is full. Without eviction, it deletes only expired values. */
export class MapQuota {
  readonly #store: string;
  readonly #map: StoreMap;
  readonly #sweep: ExpirySweep;
  readonly #eviction: Eviction | undefined;
  #limiting: Promise<void> | undefined;
  #limitedAt = 0;
  #hasWarned = false;
  #sweeping: Promise<Amount> | undefined;

  /** `renew` restarts the timeouts of the store's open calls. */
  constructor(store: string, map: StoreMap, log: StoreLog, evicts: boolean, timeoutMs: number, renew?: () => void) {
    // A write that can evict would succeed without the sweep, so the round trips of the sweep must not make it time out.
    const sweep = new ExpirySweep(map, evicts ? renew : undefined);
    function onEvicted(count: number): void {
      map.countEvictions?.(count);
      log.evictions(count);
    }
    this.#eviction = evicts ? new Eviction({ map, sweep, scanMsMax: timeoutMs * scanShareMax, onEvicted }) : undefined;
    this.#store = store;
    this.#map = map;
    this.#sweep = sweep;
  }

  /** Runs a write. If the map is full, it frees space and retries. */
  async write<Result>(growth: Growth, write: () => Promise<Result>, signal: AbortSignal): Promise<Result> {
    await this.limit(signal);
    this.#sweep.noteWrite(growth.value);
    for (let [emptyBatches, isFirst] = [0, true]; ; isFirst = false) {
      try {
        return await write();
      } catch (error) {
        if (codeOf(error) !== 'PAXAKOS_MAP_FULL') throw error;
        const isOwnLimit = 'map' in (error as Error);
        const freed = await awaitShared(signal, () =>
          this.#eviction?.freeSpace({ growth, isOwnLimit, isFirst }, signal),
        );
        emptyBatches = freed === 'nothing' ? emptyBatches + 1 : 0;
        if (freed === 'never' || emptyBatches === emptyBatchesMax) throw error;
        if (freed === undefined && (await awaitShared(signal, () => this.#deleteExpired(signal))).keys === 0)
          throw error;
      }
    }
  }

  /** Deletes expired values, and resolves to the amount freed. Writes that wait for space at the same time share one such sweep. */
  #deleteExpired(signal: AbortSignal): Promise<Amount> {
    this.#sweeping ??= this.#sweep.free({ keys: 1, bytes: 0 }, signal, Number.POSITIVE_INFINITY).finally(() => {
      this.#sweeping = undefined;
    });
    return this.#sweeping;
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
    const limit = async (): Promise<void> => {
      const evicts = this.#eviction !== undefined;
      if (this.#map.setDefaultLimits !== undefined) await this.#map.setDefaultLimits({ ...limits, evicts }, { signal });
      // The maps of release 0.6 lack `setDefaultLimits`. There, set the limits only if the map has none yet.
      else if ((await this.#map.getLimits?.({ signal })) === undefined) await this.#map.setLimits?.(limits, { signal });
    };
    this.#limitedAt = performance.now();
    this.#limiting = limit().catch((error: Error) => {
      if (!['PAXAKOS_UPGRADE', 'PAXAKOS_FORBIDDEN', 'PAXAKOS_INVALID'].includes(codeOf(error) as string)) {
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
}
