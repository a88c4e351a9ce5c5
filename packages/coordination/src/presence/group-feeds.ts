import type { DecorationHost, DueTimer } from '@paxakos/core/contracts';
import { randomId } from '@paxakos/core/plugin-kit';
import type { LeaseClaim, LeaseTable } from '@paxakos/leaser';
import { leasesIn } from '../recipe/index.ts';
import type { GroupClaim } from './presence-claim.ts';
import type { GroupReport } from './roster.ts';

/**
 * The feed of a presence group remembers at least this many changes, and at most twice as many. A watch that is further behind gets the whole group
 * again.
 */
const changesKept = 1_024;
/**
 * Unused feeds are removed at this interval, in milliseconds. A feed survives one to two intervals after its last listener has left, because a
 * watch asks again after each report.
 */
const lingerMs = 5_000;

/** The latest changes of one group. */
interface Feed {
  /** No other feed of any member has this id. */
  id: string;
  /** The number of changes that the feed has forgotten. */
  forgotten: number;
  changes: LeaseClaim[];
  readonly listeners: Set<() => void>;
  wasUsed: boolean;
}

/**
 * Keeps the recent changes of each watched presence group, so that a report contains only the changes and not the whole group. This is a local
 * cache, and not part of the state: without it, the next report contains all claims.
 */
export class GroupFeeds {
  readonly #host: DecorationHost;
  readonly #feeds = new Map<string, Feed>();
  readonly #timer: DueTimer;
  #sweepAt = Number.POSITIVE_INFINITY;
  #unlisten: (() => void) | undefined;

  /** Must be called while a decoration is installed. */
  constructor(host: DecorationHost) {
    this.#host = host;
    this.#timer = host.dueTimer(
      () => this.#sweepAt,
      () => this.#sweep(),
    );
    for (const type of ['install', 'eject', 'outdated'] as const)
      host.onEvent(type, () => {
        for (const feed of this.#feeds.values()) {
          // The node may have skipped entries, so no cursor is valid any longer.
          feed.id = randomId(host.random);
          for (const listener of feed.listeners) listener();
        }
      });
  }

  /**
   * Calls `listener` after each change of a group, until `end` is called. `report` returns the changes after `cursor` in the current state,
   * or `undefined` if there are none.
   */
  follow(
    lock: string,
    cursor: string,
    listener: () => void,
  ): { report(this: void, state: unknown): GroupReport | undefined; end(this: void): void } {
    const feed = this.#feeds.get(lock) ?? this.#begin(lock);
    feed.listeners.add(listener);
    return {
      report: (state) => reportOf(feed, leasesIn(state), lock, cursor),
      end: () => {
        feed.listeners.delete(listener);
        feed.wasUsed = true;
      },
    };
  }

  #begin(lock: string): Feed {
    const { clock, node, random } = this.#host;
    const feed: Feed = { id: randomId(random), forgotten: 0, changes: [], listeners: new Set(), wasUsed: true };
    this.#feeds.set(lock, feed);
    if (this.#unlisten !== undefined) return feed;
    // Most lease entries are renewals, which change no claim.
    this.#unlisten = node.on('apply', ({ entry }) => {
      if (entry?.type.startsWith('lease/') && entry.type !== 'lease/extend')
        node.read((state) => this.#onEntry(leasesIn(state)), { consistency: 'stale' }).catch(() => {});
    });
    this.#sweepAt = clock.now() + lingerMs;
    this.#timer.arm();
    return feed;
  }

  #sweep(): void {
    for (const [lock, feed] of this.#feeds) {
      if (!feed.wasUsed && feed.listeners.size === 0) this.#feeds.delete(lock);
      feed.wasUsed = false;
    }
    this.#sweepAt = this.#feeds.size > 0 ? this.#host.clock.now() + lingerMs : Number.POSITIVE_INFINITY;
    if (this.#feeds.size > 0) return;
    this.#unlisten?.();
    this.#unlisten = undefined;
  }

  #onEntry(table: LeaseTable): void {
    for (const claim of table.changed)
      for (const name of claim.names) {
        const feed = this.#feeds.get(name);
        if (feed === undefined || claim.token === undefined) continue;
        if (feed.changes.push(claim) > 2 * changesKept) {
          feed.changes = feed.changes.slice(changesKept);
          feed.forgotten += changesKept;
        }
        for (const listener of feed.listeners) listener();
      }
  }
}

function reportOf(feed: Feed, table: LeaseTable, lock: string, since: string): GroupReport | undefined {
  const cursor = `${feed.id}/${feed.forgotten + feed.changes.length}`;
  if (since === cursor) return undefined;
  const from = since.startsWith(`${feed.id}/`) ? Number(since.slice(feed.id.length + 1)) - feed.forgotten : -1;
  if (!(from >= 0 && from < feed.changes.length)) return { cursor, claims: table.holdersOf(lock).map(reported) };
  const changes = feed.changes.slice(from);
  const isHeld = ({ claim, token }: LeaseClaim): boolean => table.find(claim)?.token === token;
  const removed = changes.filter((claim) => !isHeld(claim)).map(({ token = 0 }) => token);
  return { cursor, claims: changes.filter(isHeld).map(reported), removed };
}

function reported({ holder, token = 0, value = null }: LeaseClaim): GroupClaim {
  return { node: holder, token, value };
}
