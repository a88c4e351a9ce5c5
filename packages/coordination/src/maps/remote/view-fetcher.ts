import { type ClusterLink, checkRequest, lacksService, type QueryOptions } from '@paxakos/link';
import { fetchKeys, type ReadCache } from '../cache/read-cache.ts';
import { decodeViewAnswer, encodeView, type ViewAnswer, type ViewRequest } from '../wire/view-query.ts';
import { OldMemberKeys, type WantedKey } from './old-member-keys.ts';

/** The version of the format `clients` from which on members have the service `maps/view`. */
const viewClientsVersion = 8;

/** Fetches the keys of a transaction from a member of any release. */
export class ViewFetcher {
  readonly #link: ClusterLink;
  readonly #options: QueryOptions;
  readonly #cache: ReadCache | undefined;

  constructor(link: ClusterLink, options: QueryOptions, cache?: ReadCache) {
    this.#cache = cache;
    this.#link = link;
    this.#options = options;
  }

  /**
   * Resolves to the results in the order of the keys, possibly ending early. The transaction certainly needs the first `sure` keys. With an older
   * member, a refusal rejects this call only if it concerns one of those keys.
   */
  async fetch(request: ViewRequest & { readonly keys: readonly WantedKey[] }, sure: number): Promise<ViewAnswer> {
    const fromOlder = async (): Promise<ViewAnswer> => ({
      version: 0,
      ahead: [],
      results: await new OldMemberKeys(this.#link, this.#options).view(request.keys, sure),
    });
    // Right after a connection, the member may not have declared its formats yet. The fallback has no ranges, so assume a current member then.
    const assumed =
      this.#link.formatOf !== undefined && request.keys.some(({ range }) => range) ? viewClientsVersion : 0;
    if ((this.#link.formatOf?.('clients') ?? assumed) < viewClientsVersion) return fromOlder();
    const options = { ...this.#options, isBinary: true };
    const query = { service: 'maps/view', request: encodeView(request), keys: request.keys, options, decode } as const;
    try {
      return await (this.#cache?.fetch(query) ?? fetchKeys(this.#link, query));
    } catch (error) {
      if (!lacksService(error)) throw error;
      return fromOlder();
    }
  }
}

function decode(bytes: unknown): ViewAnswer {
  const answer = decodeViewAnswer(bytes);
  checkRequest(bytes, answer !== undefined && answer.results.length > 0);
  return answer as ViewAnswer;
}
