import type { Commit, DecorationHost } from '@paxakos/core/contracts';
import { whenAborted } from '@paxakos/core/plugin-kit';
import type { ClientService } from '@paxakos/link';
import { combinedState } from '../../state/combined/coordinated.ts';
import type { ChangeObserver } from '../../state/entries/change-history.ts';
import type { KeyAddress } from '../../state/entries/key-selection.ts';
import type { MapTable } from '../../state/table/map-table.ts';
import {
  allMark,
  decodeTracked,
  encodeTrackedAnswer,
  endMark,
  putWords,
  slotCount,
  slotOf,
  type TrackedRequest,
  type Tracking,
} from '../wire/tracked-query.ts';

/**
 * Writes invalidations to the socket (feed) of a replica. Returns true only if all bytes are then in the replica's receive buffer. Must not throw.
 */
type Send = (bytes: Uint8Array) => boolean;

interface Reader {
  readonly feedId: number;
  readonly send: Send;
  /** Keys are hashed into slots. This array has a 1 for each slot from which the replica has read a key since that slot was last invalidated. */
  readonly isTracked: Uint8Array;
  /** The slots that the log entry being applied has invalidated. They are sent to the replica at the end of that entry. */
  due: number[];
}

/** The member's end of the invalidation feeds, over which it tells replicas which cached keys have changed. */
export interface FeedRegistry {
  /**
   * Set this only if the member has no bus, so that no other node can reach it. Only then may replicas cache linearizable reads. Otherwise, another
   * node, even one that is no member, could apply an entry and show its result before this member invalidates the caches.
   */
  isIsolated: boolean;
  /** Adds the feed of a replica, whose id must be random. Returns a function that removes it. */
  add(feedId: number, send: Send): () => void;
}

/** The tracker of each node. `members` is the same object in all layers of a node. */
const trackers = new WeakMap<object, KeyTracker>();

/**
 * Returns the member's registry of invalidation feeds; `undefined` if the member has no maps, or uses `authorize`. Applications do not need this
 * function.
 */
export function feedRegistryOf({ node }: Pick<DecorationHost, 'node'>): FeedRegistry | undefined {
  return trackers.get(node.members);
}

/**
 * Remembers which keys each replica of this machine has read, and tells the replica when they change (decision 52).
 *
 * Invariant: if a replica has a tracked answer that differs from the state, an invalidation is in its receive buffer, or that buffer is full. The
 * tracker sends the invalidations of an entry before `apply` returns, so before anyone can learn of that entry. It never waits for a replica. If a
 * replica's buffer is full, the tracker forgets that replica, and tracks none of its later reads.
 */
export class KeyTracker implements ChangeObserver, FeedRegistry {
  isIsolated = false;
  readonly #host: DecorationHost;
  readonly #feeds = new Map<number, Send>();
  /** The replicas that have made a tracked read, by feed id. Other replicas add no work to a write. */
  readonly #readers = new Map<number, Reader>();
  #isDue = false;

  constructor(host: DecorationHost) {
    this.#host = host;
    trackers.set(host.node.members, this);
    for (const type of ['install', 'eject', 'outdated', 'failure'] as const)
      host.onEvent(type, () => this.#invalidateAll());
    // An append normally resolves at its commit, which can be before it is applied. Wait for `apply`, so that a decoration cannot report a change
    // while replicas still serve the old value.
    const untilApplied = async (commit: Commit<unknown>): Promise<Commit<unknown>> => {
      if (this.#feeds.size > 0) await commit.applied().catch(() => {});
      return commit;
    };
    host.aroundAppend((next) => (entry, options) => next(entry, options).then(untilApplied), {
      skips: (type) => !type.startsWith('map/'),
    });
    whenAborted(host.signal, () => {
      this.#invalidateAll();
      this.#feeds.clear();
    });
  }

  add(feedId: number, send: Send): () => void {
    if (!this.#host.signal.aborted) this.#feeds.set(feedId, send);
    return () => this.#remove(feedId);
  }

  /**
   * Returns a service that answers like `service`. In the same read of the state, it records the keys, so that the replica is told when they
   * change.
   */
  tracking(service: ClientService): ClientService {
    return {
      isBinary: true,
      isAffectedBy: () => false,
      prepare: (bytes, wait) => {
        const tracked = decodeTracked(bytes as Uint8Array);
        const answerOf = service.prepare(tracked.request, wait);
        return (state) => {
          const { maps } = combinedState(state);
          const answer = answerOf(state) as Uint8Array;
          // Only a linearizable read has a screen, and a stale one may return an expired key.
          const leftMs = maps.lifetimes.screen?.leftMs ?? Number.POSITIVE_INFINITY;
          return encodeTrackedAnswer({ tracking: this.#track(maps, tracked), leftMs, answer });
        };
      },
    };
  }

  onChange(address: KeyAddress): void {
    if (this.#readers.size === 0) return;
    const slot = slotOf(address);
    for (const { isTracked, due } of this.#readers.values()) {
      if (isTracked[slot] === 0) continue;
      isTracked[slot] = 0;
      due.push(slot);
      this.#isDue = true;
    }
  }

  onEntryEnd(): void {
    if (!this.#isDue) return;
    this.#isDue = false;
    for (const reader of this.#readers.values()) {
      if (reader.due.length > 0) this.#send(reader, reader.due);
      reader.due = [];
    }
  }

  #track(table: MapTable, { feedId, isLinearizable, slots }: TrackedRequest): Tracking {
    const send = this.#feeds.get(feedId);
    if (send === undefined || (isLinearizable && !this.isIsolated)) return 'none';
    const reader = this.#readers.getOrInsertComputed(feedId, () => ({
      feedId,
      send,
      isTracked: new Uint8Array(slotCount),
      due: [],
    }));
    table.observer = this;
    for (const slot of slots) reader.isTracked[slot] = 1;
    // The replica may answer later linearizable reads from its cache only if this read was linearizable too. After a restart, a stale read can miss
    // entries that the member's previous process has acknowledged.
    return isLinearizable ? 'linearizable' : 'stale';
  }

  #invalidateAll(): void {
    for (const reader of this.#readers.values()) this.#send(reader, [allMark]);
    this.#readers.clear();
  }

  #send({ feedId, send }: Reader, slots: readonly number[]): void {
    if (!send(putWords(new Uint8Array(2 * slots.length + 2), 0, [...slots, endMark]))) this.#remove(feedId);
  }

  #remove(feedId: number): void {
    this.#feeds.delete(feedId);
    this.#readers.delete(feedId);
  }
}
