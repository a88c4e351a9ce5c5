import { realTime } from '@paxakos/core/plugin-kit';
import type { ClusterLink, QueryOptions } from '@paxakos/link';
import { type InvalidationFeed, lacksService } from '@paxakos/link/internal';
import type { KeyAddress } from '../../state/entries/key-selection.ts';
import type { MapItem } from '../../state/entries/map-entry.ts';
import { isLibraryMap } from '../../state/table/map-quotas.ts';
import type { KeyResult } from '../wire/key-query.ts';
import {
  allMark,
  decodeTrackedAnswer,
  encodeTracked,
  endMark,
  slotCount,
  slotOf,
  trackedServices,
  wordAt,
} from '../wire/tracked-query.ts';
import type { ViewResult } from '../wire/view-query.ts';
import { type CachedItem, CachedItems } from './cached-items.ts';

/**
 * If one read of the member's socket returns this many invalidations or bytes, the socket's buffer may have been full, and further invalidations
 * may be lost. So the cache then drops all items. That buffer holds over 160 invalidations on Linux, and 8 KiB on macOS.
 */
const backlogMax = 32;
const backlogBytesMax = 4_096;

/**
 * Once cache hits have run for `turnMsMax` milliseconds, further hits wait for the next turn of the event loop, so that timers can fire.
 * `turnLookUpsMax` limits their number for the same purpose, in tests whose clock is frozen.
 */
const turnMsMax = 1;
const turnLookUpsMax = 1_024;

/** The result of a look-up: an item, `undefined` for an absent key, or `'miss'`. */
export type Cached = MapItem | undefined | 'miss';

/** A query for single keys. */
export interface KeyQuery<Answer> {
  readonly service: keyof typeof trackedServices;
  readonly request: Uint8Array;
  readonly keys: readonly KeyAddress[];
  readonly options: QueryOptions;
  /** Decodes the answer. `results` is in the order of `keys`, and may end early. */
  decode(this: void, bytes: unknown): Answer & { readonly results: readonly (KeyResult | ViewResult)[] };
}

/** Sends a query that bypasses the cache, so the member sends no invalidations for its keys. */
export const fetchKeys = <Answer>(
  link: ClusterLink,
  { service, request, options, decode }: KeyQuery<Answer>,
): Promise<Answer> => link.query(service, request, options).then(({ value }) => decode(value));

/** The library's own maps are not cached: jobs and schedules change between almost any two reads, and the member does not track changes of jobs. */
const isCacheable = ({ map }: KeyAddress): boolean => !isLibraryMap(map);

/**
 * Answers the repeated reads of a replica without a message (decision 52). `fetch` asks the member, which from then on tracks these keys, and
 * `lookUp` returns them until the member invalidates them, or until they expire. Before each hit, the cache reads all that the member has sent.
 *
 * An invalidation can overtake the answer that it concerns. So the cache counts invalidations, and an item is valid only if none has named its slot
 * (the hash of its key) since its request was sent.
 */
export class ReadCache {
  readonly #link: ClusterLink;
  readonly #currentFeed: () => InvalidationFeed | undefined;
  #feed: InvalidationFeed | undefined;
  #items = new CachedItems();
  #count = 0;
  /**
   * `#invalidatedAt` has the value of `#count` at the last invalidation of each slot. `#clearedAt` has its value when the whole cache was last
   * cleared.
   */
  readonly #invalidatedAt = new Float64Array(slotCount);
  #clearedAt = 0;
  /** Counts the look-ups in the current turn of the event loop, and holds those that must wait for the next turn. */
  #turn: { readonly startedAt: number; lookUps: number; readonly waiting: (() => void)[] } | undefined;

  constructor(link: ClusterLink, currentFeed: () => InvalidationFeed | undefined) {
    this.#link = link;
    this.#currentFeed = currentFeed;
  }

  /**
   * Calls `use` with the cached result of each key, all from one moment, or with `undefined` if no key is cached. The call is synchronous, unless
   * hits have already blocked the event loop for too long. Without that limit, a loop that awaits only hits would starve timers.
   */
  lookUp(keys: readonly KeyAddress[], isLinearizable: boolean, use: (found?: readonly Cached[]) => void): void {
    if (this.#follow() === undefined) return use();
    const items = keys.map((key) => this.#items.get(key, slotOf(key)));
    if (!items.some((item) => this.#isValid(item, isLinearizable))) return use();
    const check = (): void => {
      if (this.#follow()?.catchUp() !== true) return use();
      use(
        items.map((item, at) => (this.#isValid(item, isLinearizable) ? itemOf(keys[at] as KeyAddress, item) : 'miss')),
      );
    };
    if (this.#turn === undefined) this.#beginTurn();
    else if (++this.#turn.lookUps > turnLookUpsMax || realTime.now() > this.#turn.startedAt + turnMsMax)
      return void this.#turn.waiting.push(check);
    check();
  }

  /** Resolves to the cached keys, or to `undefined` if any key is a miss. Fetching only the misses would mix values from two moments. */
  async allOf(keys: readonly KeyAddress[], isLinearizable: boolean): Promise<(MapItem | undefined)[] | undefined> {
    const found = await new Promise<readonly Cached[] | undefined>((use) => this.lookUp(keys, isLinearizable, use));
    return found?.includes('miss') ? undefined : (found as (MapItem | undefined)[] | undefined);
  }

  /** Sends a query. Caches its results if the member confirms that it will report changes of these keys. */
  async fetch<Answer>(query: KeyQuery<Answer>): Promise<Answer> {
    const { service, request, keys, options, decode } = query;
    const feed = this.#follow();
    if (feed === undefined || !keys.some(isCacheable)) return fetchKeys(this.#link, query);
    const askedAt = this.#count;
    const sentAt = this.#link.clock.now();
    const wallSentAt = this.#wallNow();
    const slots = keys.map(slotOf);
    const tracked = encodeTracked({ feedId: feed.id, isLinearizable: options.mode === 'linearizable', slots, request });
    let bytes: Uint8Array;
    try {
      bytes = (await this.#link.query<Uint8Array>(trackedServices[service], tracked, options)).value;
    } catch (error) {
      // The member lacks the tracked service: it now runs in a process that uses `authorize`, or that has another release. Read without the cache.
      if (!lacksService(error)) throw error;
      return fetchKeys(this.#link, query);
    }
    const { tracking, leftMs, answer: encoded } = decodeTrackedAnswer(bytes);
    const answer = decode(encoded);
    if (tracking === 'none') return answer;
    const isLinearizable = tracking === 'linearizable';
    answer.results.forEach((result, at) => {
      const item = typeof result === 'object' && 'value' in result ? result : undefined;
      if (
        (item === undefined && result !== 'absent' && result !== 'longAbsent') ||
        !isCacheable(keys[at] as KeyAddress)
      )
        return;
      const cached = {
        slot: slots[at] as number,
        askedAt,
        isLinearizable,
        until: sentAt + leftMs,
        wallUntil: wallSentAt + leftMs,
        version: item?.version ?? 0,
        value: item?.value,
      };
      this.#items.set(keys[at] as KeyAddress, cached);
    });
    return answer;
  }

  /** Returns the current feed. If the feed has changed, drops all items, because only the former feed could invalidate them. */
  #follow(): InvalidationFeed | undefined {
    const feed = this.#link.closed?.aborted ? undefined : this.#currentFeed();
    if (feed === this.#feed) return feed;
    this.#feed = feed;
    this.#items = new CachedItems();
    this.#clear();
    if (feed !== undefined) feed.onBytes = (bytes) => this.#invalidate(bytes);
    return feed;
  }

  #isValid(item: CachedItem | undefined, isLinearizable: boolean): item is CachedItem {
    if (item === undefined || (isLinearizable && !item.isLinearizable)) return false;
    if (item.askedAt < this.#clearedAt || item.askedAt < (this.#invalidatedAt[item.slot] as number)) return false;
    if (item.until === Number.POSITIVE_INFINITY) return true;
    return this.#link.clock.now() < item.until && this.#wallNow() < item.wallUntil;
  }

  #wallNow(): number {
    return this.#link.clock.wallNow?.() ?? 0;
  }

  #invalidate(bytes: Uint8Array): void {
    if (bytes.length >= backlogBytesMax || bytes.length % 2 !== 0) return this.#clear();
    this.#count += 1;
    for (let at = 0, backlog = 0; at < bytes.length; at += 2) {
      const word = wordAt(bytes, at);
      if (word === allMark || (word === endMark && ++backlog === backlogMax)) return this.#clear();
      if (word < slotCount) this.#invalidatedAt[word] = this.#count;
    }
  }

  #clear(): void {
    this.#count += 1;
    this.#clearedAt = this.#count;
  }

  /**
   * Starts counting the look-ups of this turn of the event loop. All deferred look-ups run in one callback, so they share the time budget of the
   * next turn.
   */
  #beginTurn(): void {
    const waiting: (() => void)[] = [];
    this.#turn = { startedAt: realTime.now(), lookUps: 1, waiting };
    realTime.setImmediate(() => {
      this.#turn = undefined;
      for (const check of waiting) check();
    });
  }
}

const itemOf = ({ map, key }: KeyAddress, { version, value }: CachedItem): MapItem | undefined =>
  value && { map, key, version, value };
