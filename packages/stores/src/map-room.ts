import { codeOf, type Item, type StoreMap } from './store-map.ts';

/** A quarter of the room of a new cluster, so that three stores leave a quarter to the application. */
const limits = { keysMax: 16_384, bytesMax: 16 * 2 ** 20 };
/** A restore can remove the limit, an upgrade can make it possible, and values end. */
const checkMs = 60_000;
export const pageKeys = 256;

/** Gives the map of a store a limit, and frees the room of ended values: after a downtime, their `ttlMs` has not passed yet. */
export class MapRoom {
  readonly #store: string;
  readonly #map: StoreMap;
  readonly #isOver: (item: Item) => boolean;
  #limiting: Promise<void> | undefined;
  #limitedAt = 0;
  #hasWarned = false;
  #sweeping: Promise<boolean> | undefined;
  #sweptKey = '';
  #sweptAt = Number.NEGATIVE_INFINITY;

  constructor(store: string, map: StoreMap, isOver: (item: Item) => boolean) {
    this.#store = store;
    this.#map = map;
    this.#isOver = isOver;
  }

  /** Runs a write that may need room. */
  async take<Result>(write: () => Promise<Result>, signal: AbortSignal): Promise<Result> {
    await this.#limit(signal);
    for (;;) {
      try {
        return await write();
      } catch (error) {
        if (codeOf(error) !== 'PAXAKOS_MAP_FULL' || performance.now() - this.#sweptAt < checkMs) throw error;
        this.#sweeping ??= this.#sweep(signal).finally(() => {
          this.#sweeping = undefined;
        });
        if (!(await this.#sweeping)) throw error;
      }
    }
  }

  /** Goes on where the last sweep has stopped, up to the first page with an ended value. Resolves to whether it has found one. */
  async #sweep(signal: AbortSignal): Promise<boolean> {
    const remove = ({ key, version }: Item): Promise<void> =>
      this.#map.delete(key, { if: version, signal }).catch((error: unknown) => {
        if (codeOf(error) !== 'PAXAKOS_MAP_CONFLICT') throw error;
      });
    for (;;) {
      const items = await this.#map.entries({ prefix: '', after: this.#sweptKey, limit: pageKeys, signal });
      const ended = items.filter(this.#isOver);
      await Promise.all(ended.map(remove));
      this.#sweptKey = items[pageKeys - 1]?.key ?? '';
      if (this.#sweptKey === '') this.#sweptAt = performance.now();
      if (ended.length > 0 || this.#sweptKey === '') return ended.length > 0;
    }
  }

  /** It waits for the first write, so that a limit which the program sets at its start is not replaced. */
  #limit(signal: AbortSignal): Promise<void> {
    if (this.#limiting !== undefined && performance.now() - this.#limitedAt < checkMs) return this.#limiting;
    const limit = async (): Promise<void> => {
      if ((await this.#map.getLimits?.({ signal })) === undefined) await this.#map.setLimits?.(limits, { signal });
    };
    this.#limitedAt = performance.now();
    this.#limiting = limit().catch((error: Error) => {
      if (!['PAXAKOS_UPGRADE', 'PAXAKOS_FORBIDDEN', 'PAXAKOS_INVALID'].includes(codeOf(error) as string)) {
        this.#limiting = undefined;
        throw error;
      }
      if (!this.#hasWarned)
        process.emitWarning(
          `${this.#store} cannot limit its map, which may take the room of all maps: ${error.message}`,
        );
      this.#hasWarned = true;
    });
    return this.#limiting;
  }
}
