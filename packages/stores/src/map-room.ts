import { Eviction, type Growth } from './eviction.ts';
import { codeOf, deleteItem, type Item, type StoreMap } from './store-map.ts';

/** A quarter of the room of a new cluster, so that three stores leave a quarter to the application. */
const limits = { keysMax: 16_384, bytesMax: 16 * 2 ** 20 };
/** A restore can remove the limit, an upgrade can make it possible, and values end. */
const checkMs = 60_000;
export const pageKeys = 256;
/** Another process may have emptied the map just before a round of evictions. */
const emptyRoundsMax = 3;

/** Gives the map of a store a limit, and makes room in it. Without evictions, only ended values go: after a downtime, their `ttlMs` has not passed. */
export class MapRoom {
  readonly #store: string;
  readonly #map: StoreMap;
  readonly #isOver: (item: Item) => boolean;
  readonly #eviction: Eviction | undefined;
  #limiting: Promise<void> | undefined;
  #limitedAt = 0;
  #hasWarned = false;
  #sweeping: Promise<boolean> | undefined;
  #sweptKey = '';
  #sweptAt = Number.NEGATIVE_INFINITY;

  constructor(store: string, map: StoreMap, isOver: (item: Item) => boolean, evicts: boolean) {
    this.#eviction = evicts ? new Eviction(map) : undefined;
    this.#store = store;
    this.#map = map;
    this.#isOver = isOver;
  }

  /** Runs a write that may need room. */
  async take<Result>(growth: Growth, write: () => Promise<Result>, signal: AbortSignal): Promise<Result> {
    await this.limit(signal);
    for (let emptyRounds = 0; ; ) {
      try {
        return await write();
      } catch (error) {
        if (codeOf(error) !== 'PAXAKOS_MAP_FULL') throw error;
        const freed = await this.#eviction?.makeRoom(growth, 'map' in (error as Error), signal);
        emptyRounds = freed === 'nothing' ? emptyRounds + 1 : 0;
        if (freed === 'never' || emptyRounds === emptyRoundsMax) throw error;
        if (freed === undefined && !(await this.#sweepIfDue(signal))) throw error;
      }
    }
  }

  #sweepIfDue(signal: AbortSignal): Promise<boolean> | false {
    if (performance.now() - this.#sweptAt < checkMs) return false;
    this.#sweeping ??= this.#sweep(signal).finally(() => {
      this.#sweeping = undefined;
    });
    return this.#sweeping;
  }

  /** Goes on where the last sweep has stopped, up to the first page with an ended value. Resolves to whether it has found one. */
  async #sweep(signal: AbortSignal): Promise<boolean> {
    for (;;) {
      const items = await this.#map.entries({ prefix: '', after: this.#sweptKey, limit: pageKeys, signal });
      const ended = items.filter(this.#isOver);
      await Promise.all(ended.map((item) => deleteItem(this.#map, item, signal)));
      this.#sweptKey = items[pageKeys - 1]?.key ?? '';
      if (this.#sweptKey === '') this.#sweptAt = performance.now();
      if (ended.length > 0 || this.#sweptKey === '') return ended.length > 0;
    }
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
