import { isPaxakosError } from '@paxakos/core/contracts';
import { realTime } from '@paxakos/core/plugin-kit';
import { type ClusterLink, checkRequest, type QueryOptions } from '@paxakos/link';
import type { KeyAddress } from '../../state/key-selection.ts';
import { batchVersion, type MapItem } from '../../state/map-entry.ts';
import { requestFor, SharedCall } from '../shared-call.ts';
import { decodeResults, encodeKeys, type KeyResult, readKeysMax } from './key-query.ts';

/** The maximum length of the keys in one request. Even as JSON with escapes, they fit into a query. */
const textMax = 128 * 1024;

class GetCall extends SharedCall<MapItem | undefined> implements KeyAddress {
  readonly map: string;
  readonly key: string;

  constructor({ map, key }: KeyAddress, signal: AbortSignal | undefined) {
    super(signal);
    this.map = map;
    this.key = key;
  }
}

/** Reads single keys for a client. The calls of one turn share a request, and so a linearizable read. */
export class KeyFetcher {
  readonly #link: ClusterLink;
  readonly #mode: QueryOptions['mode'];
  #calls: GetCall[] = [];
  #text = 0;

  constructor(link: ClusterLink, mode: QueryOptions['mode']) {
    this.#link = link;
    this.#mode = mode;
  }

  get(address: KeyAddress, signal: AbortSignal | undefined): Promise<MapItem | undefined> {
    const call = new GetCall(address, signal);
    if (this.#calls.length === 0) realTime.queueMicrotask(() => this.#flush());
    this.#calls.push(call);
    this.#text += address.map.length + address.key.length;
    if (this.#calls.length >= readKeysMax || this.#text >= textMax) this.#flush();
    return call.result;
  }

  #flush(): void {
    const calls = this.#calls;
    this.#calls = [];
    this.#text = 0;
    const isBinary = this.#link.formatOf !== undefined && (this.#link.formatOf('maps') ?? batchVersion) >= batchVersion;
    void this.#fetch(calls, isBinary);
  }

  /** Settles the calls. Never rejects. */
  async #fetch(all: readonly GetCall[], isBinary: boolean): Promise<void> {
    const calls = all.filter(({ isOver }) => !isOver);
    if (calls.length === 0) return;
    try {
      const results = await requestFor(calls, (signal) => this.#query(calls, isBinary, signal));
      for (const [at, result] of results.entries()) this.#settle(calls[at], result);
      // A long answer ends early.
      if (results.length < calls.length) void this.#fetch(calls.slice(results.length), isBinary);
    } catch (error) {
      const isInvalid = isPaxakosError(error, 'PAXAKOS_INVALID');
      const isRefused = isInvalid || isPaxakosError(error, 'PAXAKOS_FORBIDDEN');
      // An older member lacks the binary service, and its own service refuses all keys if it refuses one.
      if (isInvalid && isBinary) void this.#fetch(calls, false);
      else if (isRefused && calls.length > 1) for (const call of calls) void this.#fetch([call], false);
      else for (const call of calls) call.reject(error);
    }
  }

  async #query(
    keys: readonly KeyAddress[],
    isBinary: boolean,
    signal: AbortSignal | undefined,
  ): Promise<readonly KeyResult[]> {
    const options = { mode: this.#mode, signal, isBinary };
    const request = isBinary ? encodeKeys(keys) : keys.map(({ map, key }) => [map, key]);
    const { value } = await this.#link.query<readonly (MapItem | null)[]>(
      isBinary ? 'maps/get' : 'maps/keys',
      request,
      options,
    );
    const results = (isBinary ? decodeResults(value) : value.map((item) => item ?? ('absent' as const))) ?? [];
    checkRequest(value, results.length > 0);
    return results;
  }

  #settle(call: GetCall | undefined, result: KeyResult): void {
    if (call === undefined) return;
    const { map, key } = call;
    // Only a request for this key alone gets the reason of the refusal.
    if (result === 'refused') void this.#fetch([call], false);
    else call.resolve(result === 'absent' ? undefined : { map, key, version: result.version, value: result.value });
  }
}
