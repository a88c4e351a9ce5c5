import { isPaxakosError } from '@paxakos/core/contracts';
import { type ClusterLink, checkRequest, lacksService, type QueryOptions } from '@paxakos/link';
import type { KeyAddress } from '../../state/key-selection.ts';
import type { MapItem } from '../../state/map-entry.ts';
import { tooNew } from '../calls/outcome-errors.ts';
import type { Read } from '../map-store.ts';
import { decodeViewAnswer, encodeView, type ViewAnswer, type ViewRequest, type ViewResult } from './view-query.ts';

/** The version of the format `clients` from which on members have the service `maps/view`. */
const viewClientsVersion = 8;

interface WantedKey extends Read {
  readonly isNeeded: boolean;
}

const isForbidden = (error: unknown): boolean => isPaxakosError(error, 'PAXAKOS_FORBIDDEN');

/** Fetches the keys of a transaction from a member of any release. */
export class ViewFetcher {
  readonly #link: ClusterLink;
  readonly #options: QueryOptions;

  constructor(link: ClusterLink, options: QueryOptions) {
    this.#link = link;
    this.#options = options;
  }

  /** Resolves to the results of the first keys. An older member may refuse the whole request, but only because of its first `sure` keys. */
  async fetch(request: ViewRequest & { readonly keys: readonly WantedKey[] }, sure: number): Promise<ViewAnswer> {
    const fromOlder = async (): Promise<ViewAnswer> => ({
      version: 0,
      ahead: [],
      results: await this.#fromOlder(request.keys, sure),
    });
    if ((this.#link.formatOf?.('clients') ?? 0) < viewClientsVersion) return fromOlder();
    const options = { ...this.#options, isBinary: true };
    let bytes: unknown;
    try {
      bytes = (await this.#link.query('maps/view', encodeView(request), options)).value;
    } catch (error) {
      if (!lacksService(error)) throw error;
      return fromOlder();
    }
    const answer = decodeViewAnswer(bytes);
    checkRequest(bytes, answer !== undefined && answer.results.length > 0);
    return answer as ViewAnswer;
  }

  /** Rejects if the member refuses one of the keys. */
  async #demand(keys: readonly KeyAddress[]): Promise<readonly (MapItem | null)[]> {
    const pairs = keys.map(({ map, key }) => [map, key]);
    return (await this.#link.query<readonly (MapItem | null)[]>('maps/keys', pairs, this.#options)).value;
  }

  /** Such a member does not say which key is forbidden, or makes the answer too long. So this halves the request. */
  async #fromOlder(keys: readonly WantedKey[], sure: number): Promise<readonly ViewResult[]> {
    if (keys.some(({ range }) => range)) throw tooNew();
    try {
      return (await this.#demand(keys)).map((item) => item ?? 'absent');
    } catch (error) {
      if (!isForbidden(error) && !isPaxakosError(error, 'PAXAKOS_INVALID')) throw error;
      const refused = await Promise.all(keys.map(async (key) => !key.isNeeded && (await this.#refuses(key))));
      if (refused.includes(true)) return this.#without(refused, keys, sure);
      if (keys.length <= sure) throw error;
      return keys.length === 1 ? [] : this.#fromOlder(keys.slice(0, Math.max(sure, keys.length >>> 1)), sure);
    }
  }

  #refuses(key: KeyAddress): Promise<boolean> {
    return this.#demand([key]).then(() => false, isForbidden);
  }

  async #without(
    refused: readonly boolean[],
    keys: readonly WantedKey[],
    sure: number,
  ): Promise<readonly ViewResult[]> {
    const others = keys.filter((_, at) => !refused[at]);
    const sureOthers = refused.slice(0, sure).filter((isRefused) => !isRefused).length;
    const results = (await this.#fromOlder(others, sureOthers)).values();
    const all = refused.map((isRefused): ViewResult | undefined =>
      isRefused ? { refusal: '' } : results.next().value,
    );
    return all.slice(0, all.includes(undefined) ? all.indexOf(undefined) : all.length) as ViewResult[];
  }
}
