import type { MapItem } from '../../state/map-entry.ts';
import type { ItemExpiry, ItemSource, MapStore, StoreReadOptions } from '../map-store.ts';
import type { MapFormat } from './map-format.ts';
import { checkedRange } from './range-options.ts';
import type { KeyBounds, KeyExpiry, MapReadOptions } from './versioned-map.ts';

/** A key with its remaining time. */
export interface StoredKey extends KeyExpiry {
  /** Decodes the value as it is stored, so that a caller can spread that work. */
  readonly value: () => unknown;
}

/** The result of `operatedMap`. */
export interface OperatedMap {
  get(key: string, options: MapReadOptions): Promise<StoredKey | undefined>;
  entries(bounds: KeyBounds, options: MapReadOptions): Promise<readonly StoredKey[]>;
}

type MemberStore = Required<Pick<MapStore, 'timed'>>;

const readOf = (options: MapReadOptions): StoreReadOptions => ({ consistency: 'linearizable', ...options });

/** Reads values together with their deadlines, which only a member can. */
export class MapOperator implements OperatedMap {
  readonly #format: MapFormat<unknown>;
  readonly #store: MemberStore;

  constructor(format: MapFormat<unknown>, store: MemberStore) {
    this.#format = format;
    this.#store = store;
  }

  async get(key: string, options: MapReadOptions): Promise<StoredKey | undefined> {
    this.#format.checkKey(key);
    const look = (table: ItemSource): MapItem[] =>
      [table.get(this.#format.name, key)].filter((item) => item !== undefined);
    return (await this.#store.timed(look, readOf(options))).map(this.#storedKey)[0];
  }

  async entries(bounds: KeyBounds, options: MapReadOptions): Promise<readonly StoredKey[]> {
    const range = checkedRange('entries', this.#format.name, bounds);
    return (await this.#store.timed((table) => table.range(range), readOf(options))).map(this.#storedKey);
  }

  readonly #storedKey = (item: MapItem & ItemExpiry): StoredKey => {
    const { key, version, expiresInMs } = item;
    const value = (): unknown => this.#format.decoded(item).value;
    return expiresInMs === undefined ? { key, value, version } : { key, value, version, expiresInMs };
  };
}
