import type { ClusterMap, KeyValue } from '@paxakos/coordination';
import { isPaxakosError } from '@paxakos/core/contracts';
import { whenAborted } from '@paxakos/core/plugin-kit';

type Values = Pick<ReadonlyMap<string, unknown>, 'get'>;

interface Follower {
  notify(): void;
  end(error?: unknown): void;
}

/**
 * Up to this many schedules get a watch of their own. Further ones share one watch of the whole map, because each
 * watch of a client is an open request.
 */
const ownWatchesMax = 128;

/** A local copy of the keys with one prefix in the map of schedules. A watch keeps the copy up to date. */
class Mirror {
  readonly ending = new AbortController();
  /** The listeners to notify of changes, by the key prefix of the schedule that they follow. */
  readonly followers = new Map<string, Set<Follower>>();
  readonly values: Values = { get: (key) => this.#items?.get(key)?.value };
  #items: Map<string, KeyValue<unknown>> | undefined;

  get isLoaded(): boolean {
    return this.#items !== undefined;
  }

  async run(map: ClusterMap, prefix: string): Promise<void> {
    const onReset = (all: readonly KeyValue<unknown>[]): void => {
      this.#items = new Map(all.map((item) => [item.key, item]));
      for (const each of this.followers.keys()) this.#notify(each);
    };
    for await (const change of map.watch({ prefix }, { signal: this.ending.signal, onReset })) {
      const { key, value } = change;
      if (value === undefined) this.#items?.delete(key);
      else this.#items?.set(key, change);
      this.#notify(key.slice(0, key.indexOf('\n') + 1));
    }
  }

  #notify(prefix: string): void {
    for (const follower of this.followers.get(prefix) ?? []) follower.notify();
  }
}

/** Notifies the loops of one process when their schedules change. */
export class ScheduleFeed {
  readonly #map: ClusterMap;
  /** The mirrors, by the key prefix that they watch. */
  readonly #mirrors = new Map<string, Mirror>();
  /** True while schedules may share one watch of the whole map. It becomes false if `authorize` does not let this client list all schedules. */
  #mayShare = true;

  constructor(map: ClusterMap) {
    this.#map = map;
  }

  /** Calls `onChange` with the latest values, and again after each change of a key with this prefix, until `signal` is aborted. */
  async follow(prefix: string, signal: AbortSignal, onChange: (values: Values) => void): Promise<void> {
    if (signal.aborted) return;
    const isShared = this.#mayShare && this.#mirrors.size >= ownWatchesMax;
    try {
      await this.#follow(isShared ? '' : prefix, prefix, signal, onChange);
    } catch (error) {
      if (!isShared || !isPaxakosError(error, 'PAXAKOS_FORBIDDEN')) throw error;
      this.#mayShare = false;
      await this.follow(prefix, signal, onChange);
    }
  }

  #follow(watched: string, prefix: string, signal: AbortSignal, onChange: (values: Values) => void): Promise<void> {
    const mirror = this.#mirrors.get(watched) ?? this.#open(watched);
    const peers = mirror.followers.get(prefix) ?? new Set();
    return new Promise((resolve, reject) => {
      const end = (error?: unknown): void => {
        unwatch();
        peers.delete(follower);
        if (peers.size === 0) mirror.followers.delete(prefix);
        if (mirror.followers.size === 0) this.#close(watched, mirror);
        if (error === undefined) resolve();
        else reject(error);
      };
      const notify = (): void => {
        try {
          onChange(mirror.values);
        } catch (error) {
          end(error);
        }
      };
      const follower = { notify, end };
      const unwatch = whenAborted(signal, () => end());
      mirror.followers.set(prefix, peers.add(follower));
      if (mirror.isLoaded) notify();
    });
  }

  #open(watched: string): Mirror {
    const mirror = new Mirror();
    this.#mirrors.set(watched, mirror);
    const end = (error?: unknown): void => {
      for (const peers of mirror.followers.values()) for (const follower of peers) follower.end(error);
    };
    mirror.run(this.#map, watched).then(() => end(), end);
    return mirror;
  }

  #close(watched: string, mirror: Mirror): void {
    this.#mirrors.delete(watched);
    mirror.ending.abort(null);
  }
}
