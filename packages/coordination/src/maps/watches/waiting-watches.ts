import type { Clock } from '@paxakos/core/contracts';
import type { QueryWait } from '@paxakos/link';
import { bytesOf, changeBytesMax } from '../../state/entries/change-history.ts';
import type { KeySelection } from '../../state/entries/key-selection.ts';
import type { MapChange } from '../../state/entries/map-entry.ts';
import type { MapTable } from '../../state/table/map-table.ts';
import type { ChangeFeed } from './change-feed.ts';
import { WatchBacklogs } from './watch-backlogs.ts';

/** A waiting watch gets an empty answer, which advances its version, after this many changes to other keys, or this many bytes of them. */
const skippedChangesMax = 128;
const skippedBytesMax = 256 * 1024;
/** The rate limit of empty answers: at most one per change, and one per this many milliseconds, with bursts of up to `burstMax`. */
const emptyAnswerMs = 4;
const burstMax = 128;

/** The selected changes up to a version of the table; `null` if the watch cannot continue. */
export interface ChangeBatch {
  readonly version: number;
  readonly changes: readonly MapChange[] | null;
  /** True if the cluster has never had the requested version. */
  readonly isUnreached?: boolean;
}

interface Waiting {
  readonly after: number;
  /** The value of the running total `#bytes` (the size of the changes so far) when this query began to wait. */
  readonly bytesBefore: number;
  end(): void;
}

/**
 * The long polls with which clients wait for changes. Only a change that a poll selects wakes it.
 *
 * So the version of a quiet watch gets old, and after a failover the next member's history may not reach back that far. To prevent that, the oldest
 * polls get an empty answer with the current version now and then, at a rate that does not depend on the number of polls.
 */
export class WaitingWatches {
  readonly backlogs: WatchBacklogs;
  readonly #feed: ChangeFeed;
  readonly #clock: Clock;
  /** The query that has waited longest comes first. */
  readonly #waiting = new Set<Waiting>();
  #bytes = 0;
  /** The state of the rate limit: the allowance of empty answers is used up until this time. */
  #usedUntil = Number.NEGATIVE_INFINITY;

  constructor(feed: ChangeFeed, clock: Clock) {
    this.backlogs = new WatchBacklogs(feed, clock);
    this.#feed = feed;
    this.#clock = clock;
    feed.onChanges = (changes) => this.#onChanges(changes);
  }

  /** Returns the function that reads the answer of one query. */
  prepare(selection: KeySelection, after: number, wait: QueryWait): (table: MapTable) => ChangeBatch | undefined {
    const changes: MapChange[] = [];
    let bytes = 0;
    let isDue = false;
    /** The answer to this query, once it takes no further changes because it is full or the watch has failed. */
    let final: ChangeBatch | undefined;
    let unsubscribe: (() => void) | undefined;
    const end = (): void => {
      isDue = true;
      this.#waiting.delete(waiting);
      wait.wake();
    };
    const waiting = { after, bytesBefore: this.#bytes, end };
    const add = (change: MapChange): void => {
      if (final !== undefined) return;
      changes.push(change);
      bytes += bytesOf(change);
      if (bytes >= changeBytesMax) final = { version: change.version, changes };
      if (!isDue) end();
    };
    const fail = (): void => {
      final ??= { version: changes.at(-1)?.version ?? after, changes: changes.length > 0 ? changes : null };
      end();
    };
    wait.onEnd(() => {
      this.#waiting.delete(waiting);
      unsubscribe?.();
    });
    const read = (table: MapTable): ChangeBatch | undefined => {
      if (unsubscribe !== undefined)
        return isDue ? (final ?? { version: Math.max(after, this.#feed.version), changes }) : undefined;
      const missed = this.#missed(table, selection, after);
      if (missed.changes?.length !== 0) return missed;
      unsubscribe = this.#feed.subscribe(table, selection, Math.max(after, table.version), { add, fail });
      this.#waiting.add(waiting);
      return undefined;
    };
    return (table) => {
      // The answer and the backlog must meet at one version, so the feed must not be behind the table.
      this.#feed.advance(table);
      const answer = read(table);
      if (answer?.changes) this.backlogs.keep(table, selection);
      return answer;
    };
  }

  /** Returns the selected changes that have happened since a version. */
  #missed(table: MapTable, selection: KeySelection, after: number): ChangeBatch {
    const { version } = table;
    const refusal = table.refusalOf(selection, after);
    if (refusal === undefined) return { version, changes: table.changesIn(selection, after) };
    const isUnreached = refusal.reason === 'unreached';
    const changes = isUnreached ? undefined : this.backlogs.changesAfter(table, selection, after);
    return changes === undefined ? { version, changes: null, isUnreached } : { version, changes };
  }

  #onChanges(changes: readonly MapChange[]): void {
    this.backlogs.sweep();
    if (this.#waiting.size === 0) return;
    for (const change of changes) this.#bytes += bytesOf(change);
    const now = this.#clock.now();
    this.#usedUntil = Math.max(this.#usedUntil, now - burstMax * emptyAnswerMs);
    let left = Math.min(changes.length, Math.floor((now - this.#usedUntil) / emptyAnswerMs));
    if (left === 0) return;
    for (const waiting of this.#waiting) {
      const isDue =
        this.#feed.version - waiting.after >= skippedChangesMax || this.#bytes - waiting.bytesBefore >= skippedBytesMax;
      if (!isDue || left === 0) return;
      left -= 1;
      this.#usedUntil += emptyAnswerMs;
      waiting.end();
    }
  }
}
