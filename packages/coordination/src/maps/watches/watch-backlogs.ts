import type { Clock } from '@paxakos/core/contracts';
import { Fifo } from '@paxakos/core/internal';
import { bytesOf, changeBytesMax, changesMax } from '../../state/entries/change-history.ts';
import { idOf, type KeySelection } from '../../state/entries/key-selection.ts';
import type { MapChange } from '../../state/entries/map-entry.ts';
import type { MapTable } from '../../state/table/map-table.ts';
import type { ChangeFeed } from './change-feed.ts';

/** A backlog and each of its changes are kept for at least this many milliseconds. A member waits just as long for a silent client. */
const keepMs = 30_000;
/** The changes of all backlogs together need at most this many bytes of memory. Beyond that, the largest backlogs lose their oldest changes. */
const allChangesBytesMax = 32 * 1024 * 1024;
/** The memory of the objects that hold one change, in bytes. For a small change, it is many times the size of the key and the value. */
const changeOverheadBytes = 320;
/** The backlogs themselves have at most this many bytes, and each counts as its key plus `backlogOverheadBytes`. Further watches get no backlog. */
const allKeysBytesMax = 32 * 1024 * 1024;
const backlogOverheadBytes = 480;

interface Backlog {
  /** `changes` has all selected changes after this version. */
  since: number;
  readonly changes: Fifo<MapChange>;
  bytes: number;
  answeredAt: number;
  readonly unsubscribe: () => void;
}

/**
 * Keeps the changes of the keys that clients watch, for the time between an answer and the next poll.
 *
 * A busy client polls late. The table's history is shared by all keys, so changes to other keys may have pushed the client's own changes out by
 * then. A backlog contains only the changes of one selection, and all watches of that selection share it. It is a local cache, and not part of the
 * state: without it, a watch depends on the history alone.
 *
 * Call `keep` with each answer to a watch, and `changesAfter` if the history does not reach back far enough. There is no timer, because only
 * changes and answers add to the backlogs, and both remove what is old.
 */
export class WatchBacklogs {
  readonly #feed: ChangeFeed;
  readonly #clock: Clock;
  readonly #backlogs = new Map<string, Backlog>();
  #changesBytes = 0;
  #keysBytes = 0;
  /** The time of the last sweep, and the version of the table at that time. */
  #swept = { at: Number.NEGATIVE_INFINITY, version: 0 };

  constructor(feed: ChangeFeed, clock: Clock) {
    this.#feed = feed;
    this.#clock = clock;
  }

  /** Keeps the selected changes after the present version of the table. */
  keep(table: MapTable, selection: KeySelection): void {
    this.sweep();
    const key = keyOf(selection);
    const answeredAt = this.#clock.now();
    const known = this.#backlogs.get(key);
    if (known !== undefined) known.answeredAt = answeredAt;
    if (known !== undefined || this.#keysBytes >= allKeysBytesMax) return;
    const unsubscribe = this.#feed.subscribe(table, selection, table.version, {
      add: (change) => this.#add(backlog, change),
      fail: () => this.#remove(key, backlog),
    });
    const backlog = { since: table.version, changes: new Fifo<MapChange>(), bytes: 0, answeredAt, unsubscribe };
    this.#backlogs.set(key, backlog);
    this.#keysBytes += key.length + backlogOverheadBytes;
  }

  /** Returns the selected changes from a version up to the table's version, or `undefined` if some may be missing. The feed must be at that version. */
  changesAfter(table: MapTable, selection: KeySelection, after: number): readonly MapChange[] | undefined {
    const backlog = this.#backlogs.get(keyOf(selection));
    if (backlog === undefined || after < backlog.since) return undefined;
    return backlog.changes.items.filter(({ version }) => after < version && version <= table.version);
  }

  /** Removes the backlogs and the changes that are older than `keepMs`. It does that work at most once in `keepMs`. */
  sweep(): void {
    const now = this.#clock.now();
    const { at, version } = this.#swept;
    if (now < at + keepMs) return;
    this.#swept = { at: now, version: this.#feed.version };
    for (const [key, backlog] of this.#backlogs)
      if (now >= backlog.answeredAt + keepMs) this.#remove(key, backlog);
      else this.#dropWhile(backlog, (oldest) => oldest.version <= version);
  }

  #add(backlog: Backlog, change: MapChange): void {
    backlog.changes.push(change);
    backlog.bytes += bytesOf(change);
    this.#changesBytes += bytesOf(change) + changeOverheadBytes;
    this.#dropWhile(backlog, () => backlog.changes.size > changesMax || backlog.bytes > changeBytesMax);
    if (this.#changesBytes <= allChangesBytesMax) return;
    // Free half of the space, so that this loop over all backlogs is rare.
    for (let bytesMax = changeBytesMax / 2; this.#changesBytes > allChangesBytesMax / 2; bytesMax /= 2)
      for (const each of this.#backlogs.values()) this.#dropWhile(each, () => each.bytes > bytesMax);
  }

  #dropWhile(backlog: Backlog, isDropped: (oldest: MapChange) => boolean): void {
    const { changes } = backlog;
    for (let oldest = changes.first; oldest !== undefined && isDropped(oldest); oldest = changes.first) {
      changes.shift();
      backlog.since = oldest.version;
      backlog.bytes -= bytesOf(oldest);
      this.#changesBytes -= bytesOf(oldest) + changeOverheadBytes;
    }
  }

  #remove(key: string, backlog: Backlog): void {
    backlog.unsubscribe();
    this.#backlogs.delete(key);
    this.#changesBytes -= backlog.bytes + backlog.changes.size * changeOverheadBytes;
    this.#keysBytes -= key.length + backlogOverheadBytes;
  }
}

const keyOf = (selection: KeySelection): string => `${Number(selection.isPrefix)}${idOf(selection)}`;
