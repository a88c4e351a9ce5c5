import { Eviction, type Growth } from './eviction.ts';
import { type Amount, ExpirySweep } from './expiry-sweep.ts';
import type { StoreLog } from './store-log.ts';
import { codeOf, type StoreMap } from './store-map.ts';

/** A quarter of the room of a new cluster, so that three stores leave a quarter to the application. */
const limits = { keysMax: 16_384, bytesMax: 16 * 2 ** 20 };
/** A restore can remove the limit, and an upgrade can make it possible. */
const checkMs = 60_000;
/** Another process may have emptied the map just before a round of evictions. */
const emptyBatchesMax = 3;
/** A write spends at most this share of its time limit on a scan for expired values, and then evicts live ones. */
const scanShareMax = 0.2;

/** Gives the map of a store a limit, and makes room in it. Without evictions, only expired values go. */
export class MapQuota {
  readonly #store: string;
  readonly #map: StoreMap;
  readonly #sweep: ExpirySweep;
  readonly #eviction: Eviction | undefined;
  #limiting: Promise<void> | undefined;
  #limitedAt = 0;
  #hasWarned = false;
  #sweeping: Promise<Amount> | undefined;

  constructor(store: string, map: StoreMap, log: StoreLog, evicts: boolean, timeoutMs: number) {
    const sweep = new ExpirySweep(map);
    function onEvicted(count: number): void {
      map.countEvictions?.(count);
      log.evictions(count);
    }
    this.#eviction = evicts ? new Eviction({ map, sweep, scanMsMax: timeoutMs * scanShareMax, onEvicted }) : undefined;
    this.#store = store;
    this.#map = map;
    this.#sweep = sweep;
  }

  /** Runs a write that may need room. */
  async write<Result>(growth: Growth, write: () => Promise<Result>, signal: AbortSignal): Promise<Result> {
    await this.limit(signal);
    this.#sweep.noteWrite(growth.value);
    for (let [emptyBatches, isFirst] = [0, true]; ; isFirst = false) {
      try {
        return await write();
      } catch (error) {
        if (codeOf(error) !== 'PAXAKOS_MAP_FULL') throw error;
        const isOwnLimit = 'map' in (error as Error);
        const freed = await this.#eviction?.freeSpace({ growth, isOwnLimit, isFirst }, signal);
        emptyBatches = freed === 'nothing' ? emptyBatches + 1 : 0;
        if (freed === 'never' || emptyBatches === emptyBatchesMax) throw error;
        if (freed === undefined && (await this.#deleteExpired(signal)).keys === 0) throw error;
      }
    }
  }

  /** The writes that wait at the same time share one sweep. */
  #deleteExpired(signal: AbortSignal): Promise<Amount> {
    this.#sweeping ??= this.#sweep.free({ keys: 1, bytes: 0 }, signal, Number.POSITIVE_INFINITY).finally(() => {
      this.#sweeping = undefined;
    });
    return this.#sweeping;
  }

  /** It waits for the first write, so that a limit which the program sets at its start is not replaced. */
  limit(signal: AbortSignal): Promise<void> {
    if (this.#limiting !== undefined && performance.now() - this.#limitedAt < checkMs) return this.#limiting;
    const limit = async (): Promise<void> => {
      const evicts = this.#eviction !== undefined;
      if (this.#map.setDefaultLimits !== undefined) await this.#map.setDefaultLimits({ ...limits, evicts }, { signal });
      // The maps of 0.6 lack that call.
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
