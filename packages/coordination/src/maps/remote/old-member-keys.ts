// Reads keys through the service `maps/keys`, which every release has. It is the fallback for members without `maps/get` and `maps/view`.
import { isPaxakosError } from '@paxakos/core/contracts';
import type { ClusterLink, QueryOptions } from '@paxakos/link';
import type { KeyAddress } from '../../state/entries/key-selection.ts';
import type { MapItem } from '../../state/entries/map-entry.ts';
import { tooNew } from '../calls/outcome-errors.ts';
import type { Read } from '../map-store.ts';
import type { ViewResult } from '../wire/view-query.ts';

export interface WantedKey extends Read {
  readonly isNeeded: boolean;
}

const isForbidden = (error: unknown): boolean => isPaxakosError(error, 'PAXAKOS_FORBIDDEN');

/** Reads keys from an older member, which allows or refuses a request only as a whole. */
export class OldMemberKeys {
  readonly #link: ClusterLink;
  readonly #options: QueryOptions;

  constructor(link: ClusterLink, options: QueryOptions) {
    this.#link = link;
    this.#options = options;
  }

  /** Resolves to the item of each key, or `'absent'`. Rejects if the member refuses one of the keys. */
  async demand(keys: readonly KeyAddress[]): Promise<readonly (MapItem | 'absent')[]> {
    const pairs = keys.map(({ map, key }) => [map, key]);
    const { value } = await this.#link.query<readonly (MapItem | null)[]>('maps/keys', pairs, this.#options);
    return value.map((item) => item ?? 'absent');
  }

  /**
   * Emulates `maps/view`. An older member does not say which key is forbidden or makes the answer too long, so after such an error this retries
   * with the first half of the keys.
   */
  async view(keys: readonly WantedKey[], sure: number): Promise<readonly ViewResult[]> {
    if (keys.some(({ range }) => range)) throw tooNew();
    try {
      return await this.demand(keys);
    } catch (error) {
      if (!isForbidden(error) && !isPaxakosError(error, 'PAXAKOS_INVALID')) throw error;
      const refused = await Promise.all(keys.map(async (key) => !key.isNeeded && (await this.#refuses(key))));
      if (refused.includes(true)) return this.#without(refused, keys, sure);
      if (keys.length <= sure) throw error;
      return keys.length === 1 ? [] : this.view(keys.slice(0, Math.max(sure, keys.length >>> 1)), sure);
    }
  }

  #refuses(key: KeyAddress): Promise<boolean> {
    return this.demand([key]).then(() => false, isForbidden);
  }

  async #without(
    refused: readonly boolean[],
    keys: readonly WantedKey[],
    sure: number,
  ): Promise<readonly ViewResult[]> {
    const others = keys.filter((_, at) => !refused[at]);
    const sureOthers = refused.slice(0, sure).filter((isRefused) => !isRefused).length;
    const results = (await this.view(others, sureOthers)).values();
    const all = refused.map((isRefused): ViewResult | undefined =>
      isRefused ? { refusal: '' } : results.next().value,
    );
    return all.slice(0, all.includes(undefined) ? all.indexOf(undefined) : all.length) as ViewResult[];
  }
}
