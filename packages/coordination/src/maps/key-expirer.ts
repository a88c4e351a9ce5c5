import type { AnyLogEntry, DecorationHost } from '@paxakos/core/contracts';
import { DueQueue, never } from '@paxakos/core/plugin-kit';
import { combinedState } from '../state/coordinated.ts';
import { entryChangesMax } from './change-history.ts';
import type { ExpireEntry, MapCondition } from './map-entry.ts';
import type { MapTable } from './map-table.ts';

/** The interval between checks, in milliseconds. */
const checkMs = 200;
/** The interval while more expired keys remain. The pause lets watches read the changes before the history overflows. */
const busyCheckMs = 20;
/**
 * The leader normally deletes expired keys. If it has deleted none for this long, the first of the other members takes over, and each
 * further member waits one more such interval. This is also the retry delay.
 */
const staggerMs = 2_000;

/**
 * Deletes keys whose time to live has elapsed. Each node measures that time from when it first saw the key's current version. A key that
 * changes before its deletion is committed is kept.
 */
export class KeyExpirer {
  readonly #host: DecorationHost;
  #table: MapTable | undefined;
  /** The version up to which all changes have been seen. */
  #seen = 0;
  readonly #due = new DueQueue<MapCondition>(
    ({ map, key, version }) => this.#table?.get(map, key)?.version === version,
  );
  /** The time at which a node last deleted expired keys. */
  #deletedAt = Number.NEGATIVE_INFINITY;
  #ids = 0;

  constructor(host: DecorationHost) {
    this.#host = host;
    host.onEvent('apply', ({ entry }) => {
      if (entry?.type === 'map/expire') this.#deletedAt = host.clock.now();
    });
    host.poll(() => this.#check());
  }

  /** Deletes expired keys with one entry. Returns the time until the next check. */
  async #check(): Promise<number> {
    const { clock, node, random } = this.#host;
    const look = (state: unknown): readonly MapCondition[] => this.#expired(combinedState(state).maps);
    // Without a state, there is nothing to delete.
    const keys = await node.read(look, { consistency: 'stale' }).catch(() => []);
    if (keys.length === 0) return checkMs;
    this.#ids += 1;
    const entry: ExpireEntry = { id: `${node.id}/expire/${this.#ids}/${random()}`, type: 'map/expire', keys };
    const leadership = node.status === 'leading' ? 'require' : 'acquire';
    try {
      const commit = await node.append(entry as AnyLogEntry, { leadership, retry: never });
      await commit.applied();
      return keys.length < entryChangesMax ? checkMs : busyCheckMs;
    } catch {
      for (const key of keys) this.#due.add(clock.now() + staggerMs, key);
      return checkMs;
    }
  }

  /** Returns the expired keys that this node must delete now, up to the number that one entry can contain. */
  #expired(table: MapTable): readonly MapCondition[] {
    const now = this.#host.clock.now();
    this.#table = table;
    for (const { map, key, version, ttlMs } of table.changesAfter(this.#seen) ?? table.items())
      if (ttlMs !== undefined && version > this.#seen) this.#due.add(now + ttlMs, { map, key, version });
    this.#seen = table.version;
    const delayMs = this.#delayMs();
    if (now - this.#deletedAt < delayMs) return [];
    const keys: MapCondition[] = [];
    while (keys.length < entryChangesMax) {
      const next = this.#due.take(now - delayMs);
      if (next === undefined) break;
      keys.push(next);
    }
    return keys;
  }

  /** Returns how long this node waits for other nodes to delete expired keys. */
  #delayMs(): number {
    const { id, members, status } = this.#host.node;
    if (status === 'leading') return 0;
    const place = members.all.findIndex((member) => member.id === id);
    return place < 0 || status === 'lagging' ? Number.POSITIVE_INFINITY : staggerMs * (place + 1);
  }
}
