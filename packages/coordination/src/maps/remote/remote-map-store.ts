import { type Clock, type Consistency, InvalidError, isPaxakosError } from '@paxakos/core/contracts';
import { randomId } from '@paxakos/core/plugin-kit';
import { MapCompactedError } from '@paxakos/errors';
import type { ClusterLink, QueryOptions } from '@paxakos/link';
import type { KeyAddress, KeyRange, KeySelection } from '../../state/key-selection.ts';
import type { MapItem } from '../../state/map-entry.ts';
import type { MapUsage } from '../../state/map-room.ts';
import type { ChangeContent, ItemSource, MapStore, StoreReadOptions, WatchReceiver, WatchStart } from '../map-store.ts';
import type { ChangeBatch } from '../watches/waiting-watches.ts';
import { KeyFetcher } from './key-fetcher.ts';
import { readKeysMax } from './key-query.ts';
import type { ItemPage, RangePage, SelectionRequest } from './map-pages.ts';

/** The maximum number of times that a transaction fetches keys. Each key whose name depends on another value needs one more fetch. */
const fetchesMax = 100;
/** The maximum number of pages that one call reads. The largest maps fill about 2,048 pages, unless they change meanwhile. */
const pagesMax = 8_192;
/** While a member is too old for a format, the client asks again after this many milliseconds. */
const formatMs = 5_000;

/** Reads and changes the maps of the cluster, on behalf of a client. */
export class RemoteMapStore implements MapStore {
  readonly clock: Clock;
  readonly signal: AbortSignal;
  readonly closed: AbortSignal;
  readonly #link: ClusterLink;
  readonly #append: ReturnType<ClusterLink['createAppender']>;
  readonly #fetchers: Readonly<Record<'stale' | 'linearizable', KeyFetcher>>;
  #format = 1;
  #formatDueAt = Number.NEGATIVE_INFINITY;

  constructor(link: ClusterLink) {
    this.clock = link.clock;
    this.signal = link.signal;
    this.closed = link.closed ?? link.signal;
    this.#link = link;
    this.#append = link.createAppender();
    this.#fetchers = { stale: new KeyFetcher(link, 'stale'), linearizable: new KeyFetcher(link, 'linearizable') };
  }

  get(address: KeyAddress, { consistency, signal }: StoreReadOptions): Promise<MapItem | undefined> {
    return this.#fetchers[modeOf(consistency)].get(address, signal);
  }

  /** Runs `fn` with the keys that are known. If `fn` asks for others, discards its result, fetches all its keys at once, and runs it again. */
  async lookUp<Result>(fn: (items: ItemSource) => Result, { consistency, signal }: StoreReadOptions): Promise<Result> {
    const mode = modeOf(consistency);
    let known = new Map<string, MapItem | undefined>();
    for (let fetches = 0; fetches <= fetchesMax; fetches += 1) {
      const wanted = new Set(known.keys());
      const get = (map: string, key: string): MapItem | undefined => {
        const id = JSON.stringify([map, key]);
        // The error also ends a loop that searches for a key, and that would never find one among the unknown keys.
        if (!wanted.has(id) && wanted.size >= readKeysMax) throw excessiveReads();
        wanted.add(id);
        return known.get(id);
      };
      try {
        const result = fn({ get });
        if (wanted.size === known.size) return result;
      } catch (error) {
        if (wanted.size === known.size) throw error;
      }
      const keys = Array.from(wanted, (id): unknown => JSON.parse(id));
      const { value } = await this.#link.query<readonly (MapItem | null)[]>('maps/keys', keys, { mode, signal });
      known = new Map(Array.from(wanted, (id, at) => [id, value[at] ?? undefined]));
    }
    throw excessiveReads();
  }

  async items(map: string, { consistency, signal }: StoreReadOptions): Promise<readonly MapItem[]> {
    const { items } = await this.#select({ map, key: '', isPrefix: true }, { mode: modeOf(consistency), signal });
    return items;
  }

  async range(range: KeyRange, { consistency, signal }: StoreReadOptions): Promise<readonly MapItem[]> {
    const options = { mode: modeOf(consistency), signal };
    const items = await this.#readRange(range, options).catch(async (error: unknown) => {
      // An older member lacks the service, and can only send all keys with the prefix.
      if (!isPaxakosError(error, 'PAXAKOS_INVALID')) throw error;
      return (await this.#select({ map: range.map, key: range.prefix, isPrefix: true }, options)).items;
    });
    const inOrder = items.filter(({ key }) => key > range.after).sort((one, other) => (one.key < other.key ? -1 : 1));
    return inOrder.slice(0, range.limit);
  }

  /** Reads at least the items of a range, page by page. The result is the content at the version of the last page. */
  async #readRange(range: KeyRange, options: QueryOptions): Promise<readonly MapItem[]> {
    const items = new Map<string, MapItem>();
    let position = { after: range.after, since: 0 };
    for (let pages = 0; pages < pagesMax; pages += 1) {
      const request = { ...range, ...position, limit: range.limit - items.size };
      const { value: page } = await this.#link.query<RangePage>('maps/range', request, options);
      if (page.changes === null) {
        items.clear();
        position = { after: range.after, since: 0 };
        continue;
      }
      for (const change of [...page.changes, ...page.items])
        if (change.value === undefined) items.delete(change.key);
        else if (change.key > range.after) items.set(change.key, change as MapItem);
      if (page.isLast || items.size >= range.limit) return [...items.values()];
      position = { after: page.items.at(-1)?.key ?? position.after, since: page.version };
    }
    throw new MapCompactedError(range.map, position.since);
  }

  /** Reads the selected items page by page. The result is the content at the version of the last page. */
  async #select(
    selection: Omit<SelectionRequest, 'after'>,
    options: QueryOptions,
  ): Promise<Pick<ItemPage, 'version' | 'items'>> {
    const items = new Map<string, MapItem>();
    let position = { after: 0, since: 0 };
    for (let pages = 0; pages < pagesMax; pages += 1) {
      const { value: page } = await this.#link.query<ItemPage>('maps/page', { ...selection, ...position }, options);
      if (page.outdated === null) {
        items.clear();
        position = { after: 0, since: 0 };
        continue;
      }
      // A key that was set again has moved to the end of its map, so it appears on this page or on a later one.
      for (const key of page.outdated) items.delete(key);
      for (const item of page.items) items.set(item.key, item);
      if (page.isLast) return { version: page.version, items: [...items.values()] };
      position = { after: page.items.at(-1)?.version ?? 0, since: page.version };
    }
    throw new MapCompactedError(selection.map, position.since);
  }

  async usage(signal: AbortSignal | undefined): Promise<MapUsage> {
    return (await this.#link.query<MapUsage>('maps/usage', null, { mode: 'linearizable', signal })).value;
  }

  follow(selection: KeySelection, start: WatchStart, receiver: WatchReceiver): () => void {
    const ending = new AbortController();
    const options = { mode: 'waiting', signal: ending.signal } as const;
    const run = async (): Promise<void> => {
      let after = await this.#begin({ ...selection, isWatch: true }, start, receiver, options);
      while (!ending.signal.aborted) {
        const { value } = await this.#link.query<ChangeBatch>('maps/changes', { ...selection, after }, options);
        if (value.changes === null)
          throw new MapCompactedError(selection.map, after, value.isUnreached === true ? 'unreached' : 'forgotten');
        for (const change of value.changes) receiver.add(change);
        after = value.version;
      }
    };
    run().catch((error: unknown) => ending.signal.aborted || receiver.fail(error));
    return () => ending.abort();
  }

  /** Resolves to the version after which a watch continues. */
  async #begin(
    selection: Omit<SelectionRequest, 'after'>,
    start: WatchStart,
    receiver: WatchReceiver,
    options: QueryOptions,
  ): Promise<number> {
    if (typeof start !== 'number') {
      const { version, items } = await this.#select(selection, { ...options, isLinearizable: start === 'latest' });
      receiver.begin(items);
      return version;
    }
    // An empty page tells the version of the table. The member may only lag, so a linearizable read decides.
    const request = { ...selection, after: Number.MAX_SAFE_INTEGER, since: Number.MAX_SAFE_INTEGER };
    for (const isLinearizable of [false, true]) {
      const { value } = await this.#link.query<ItemPage>('maps/page', request, { ...options, isLinearizable });
      if (value.version >= start) return start;
    }
    throw new MapCompactedError(selection.map, start, 'unreached');
  }

  formatUpTo(wanted: number, isFresh = false): number | Promise<number> {
    const isKnown = !isFresh && this.clock.now() < this.#formatDueAt;
    if (this.#format >= wanted || isKnown || this.#link.formatOf?.('maps') === 1) return Math.min(this.#format, wanted);
    const note = (version: number): number => {
      this.#format = version;
      this.#formatDueAt = this.clock.now() + formatMs;
      return Math.min(version, wanted);
    };
    return this.#link.query<number>('maps/format', isFresh || null, { mode: 'stale' }).then(
      ({ value }) => note(value),
      (error: unknown) => {
        // An older member lacks the service.
        if (isPaxakosError(error, 'PAXAKOS_INVALID')) return note(1);
        throw error;
      },
    );
  }

  async append(content: ChangeContent, signal: AbortSignal | undefined): Promise<unknown> {
    try {
      const commit = await this.#append({ id: randomId(this.#link.random), ...content }, signal);
      return await commit.applied();
    } catch (error) {
      // The cause may be an older member, or another cluster.
      if (this.#format > 1) this.#formatDueAt = Number.NEGATIVE_INFINITY;
      this.#format = 1;
      throw error;
    }
  }
}

/** A client holds no master leases. A linearizable read has the same guarantee. */
function modeOf(consistency: Consistency): 'stale' | 'linearizable' {
  if (consistency === 'stale' || consistency === 'linearizable') return consistency;
  if (consistency === 'lease' || consistency === 'laxLease') return 'linearizable';
  throw new InvalidError('consistency', consistency, "pass 'stale' or 'linearizable'");
}

function excessiveReads(): InvalidError {
  const remedy = 'on a client, it can read 4,096 keys, of which 100 may depend on the value of the previous one';
  return new InvalidError('transaction', undefined, remedy, 'reads too many keys');
}
