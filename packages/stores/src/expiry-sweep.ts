import { bytesOf, deleteItem, expiryOf, type Item, pageKeys, type StoreMap } from './store-map.ts';

/** A number of keys, and their size. */
export interface Amount {
  readonly keys: number;
  readonly bytes: number;
}

interface Candidate extends Pick<Item, 'key' | 'version'> {
  readonly expiresAt: number;
  readonly bytes: number;
}

/** A scan of the whole map begins at most once in this many milliseconds. */
const scanIntervalMs = 60_000;
/** A scan remembers up to this many values that will expire soon. The next scan finds the others. */
const upcomingMax = 4_096;
/** A sweep deletes up to this many values before it checks whether it has freed enough, or has run out of time. */
const deletionsMax = 1_024;
/**
 * A key's `ttlMs` stops counting while the cluster is down. If it ends more than this many milliseconds after the value's
 * `expiresAt`, the cluster must have been down.
 */
const lagMsMin = 1_000;

/**
 * Deletes values that have expired, but that the map still holds. A key's `ttlMs` does not count down while the cluster is down, so after an hour
 * of downtime, each older value stays an hour too long. Only the store knows the expiry dates, so it finds such values by scanning the map page
 * by page. Each call resumes the scan where the last call stopped. A scan also remembers the values that will expire before the next scan.
 */
export class ExpirySweep {
  readonly #map: StoreMap;
  readonly #onProgress: () => void;
  readonly #candidates = new Map<string, Candidate>();
  /** The last key that the present scan has seen. It is empty between scans. */
  #after = '';
  #scannedAt: number | undefined;
  #hasSeenDates = false;

  /** The sweep calls `onProgress` whenever the member has answered one of its steps. */
  constructor(map: StoreMap, onProgress: () => void = () => {}) {
    this.#map = map;
    this.#onProgress = onProgress;
  }

  noteWrite(value: unknown): void {
    this.#hasSeenDates ||= expiryOf(value) !== undefined;
  }

  /**
   * Deletes expired values until it has freed `wanted`, finds no more, or has scanned for `scanMsMax`. Resolves to the amount that it has freed.
   * If the caller passes the `oldest` items of the map, a scan starts only if they suggest that the cluster was down.
   */
  async free(wanted: Amount, signal: AbortSignal, scanMsMax: number, oldest?: readonly Item[]): Promise<Amount> {
    const deadline = Date.now() + scanMsMax;
    const freed = { keys: 0, bytes: 0 };
    this.#note(oldest ?? [], Date.now());
    for (;;) {
      const due = [...this.#candidates.values()].filter(({ expiresAt }) => expiresAt <= Date.now());
      const expired = due.slice(0, deletionsMax);
      const results = await Promise.all(expired.map((item) => deleteItem(this.#map, item, signal))).finally(() => {
        // After a timeout, keep the candidates for the next call, because no scan may be due that would find them again.
        if (!signal.aborted) for (const { key } of expired) this.#candidates.delete(key);
      });
      if (expired.length > 0) this.#onProgress();
      for (const { bytes } of expired.filter((_, at) => results[at])) {
        freed.keys += 1;
        freed.bytes += bytes;
      }
      const isEnough = freed.keys >= wanted.keys && freed.bytes >= wanted.bytes;
      if (isEnough || Date.now() >= deadline) return freed;
      if (due.length > expired.length) continue;
      if (this.#after === '' && !(await this.#isScanDue(oldest, signal))) return freed;
      await this.#scanPage(signal);
    }
  }

  async #scanPage(signal: AbortSignal): Promise<void> {
    const items = await this.#map.entries({ prefix: '', after: this.#after, limit: pageKeys, signal });
    this.#onProgress();
    this.#note(items, Date.now() + scanIntervalMs);
    this.#after = items[pageKeys - 1]?.key ?? '';
    if (this.#after === '') this.#scannedAt = Date.now();
  }

  /** Remembers the items that expire by the date `until` as candidates for deletion. */
  #note(items: readonly Item[], until: number): void {
    for (const item of items) {
      const expiresAt = expiryOf(item.value);
      if (expiresAt === undefined) continue;
      this.#hasSeenDates = true;
      if (expiresAt <= (this.#candidates.size < upcomingMax ? until : Date.now()))
        this.#candidates.set(item.key, { key: item.key, version: item.version, expiresAt, bytes: bytesOf(item) });
    }
  }

  /**
   * Resolves to true if a new scan of the whole map for expired values is worthwhile. A cache that evicts is always full, and must
   * not read its whole map each minute.
   */
  async #isScanDue(oldest: readonly Item[] | undefined, signal: AbortSignal): Promise<boolean> {
    // Scan at most once per interval. `Math.abs` is needed because the wall clock may step back.
    if (this.#scannedAt !== undefined && Math.abs(Date.now() - this.#scannedAt) < scanIntervalMs) return false;
    if (oldest === undefined) return true;
    // Only downtime leaves expired values in the map, because `ttlMs` stops counting then. The oldest key has existed during every downtime that
    // affects any other key. So if its `ttlMs` agrees with its expiry date, no key needs a scan.
    const dated = oldest.find(({ value }) => expiryOf(value) !== undefined);
    if (dated === undefined) return this.#hasSeenDates || this.#scannedAt === undefined;
    const leftMs = (expiryOf(dated.value) as number) - Date.now();
    // Scan if the expiry is unknown: the key may just have expired, or the member may be too old for `getExpiry`. A needless scan does no harm.
    const expiry = await this.#map.getExpiry?.(dated.key, { signal }).catch(() => undefined);
    if (expiry !== undefined) this.#onProgress();
    return (expiry?.expiresInMs ?? Number.POSITIVE_INFINITY) - leftMs > lagMsMin;
  }
}
