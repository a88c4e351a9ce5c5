import type { Clock } from '@paxakos/core/contracts';
import type { LeaseTable } from '@paxakos/leaser';
import { combinedState } from '../state/combined/coordinated.ts';
import { groupOf, reservedNames } from '../state/entries/reserved-names.ts';
import { SortedKeys } from '../state/items/sorted-keys.ts';
import { lockStatus } from './lock-status.ts';
import type { LockStatus } from './locks-api.ts';

/** Asks for up to `limit` locks whose names begin with `prefix`, and come after `after`. */
export interface PageRequest {
  readonly prefix: string;
  readonly after: string;
  readonly limit: number;
}

export interface LockPage {
  readonly locks: readonly LockStatus[];
  readonly hasMore: boolean;
}

/** A page ends once its locks have this many holders and waiters in total. */
const claimsMax = 1_000;
/** The sorted index of lock names survives at least this many changes of names after a page of locks was last read from it. */
const spareChanges = 1_024;

interface NameIndex {
  readonly names: SortedKeys;
  /** The names of the locks that implement presence groups. Lists of locks omit them. */
  readonly groups: SortedKeys;
  /** The number of times that a lock name was added or removed since this index was last read. */
  changes: number;
}

const indexes = new WeakMap<LeaseTable, NameIndex>();

/** Returns the first locks that a request selects, in the order of their names. */
export function lockPage(
  table: LeaseTable,
  { prefix, after, limit }: PageRequest,
  clock: Clock,
  except?: string,
): LockPage {
  const locks: LockStatus[] = [];
  let claims = 0;
  for (const name of namesFrom(indexOf(table).names, after < prefix ? prefix : `${after}\0`, except)) {
    if (!name.startsWith(prefix)) break;
    if (locks.length >= limit || claims >= claimsMax) return { locks, hasMore: true };
    const status = lockStatus(table, name, clock);
    locks.push(status);
    claims += status.holders.length + status.waiters.length;
  }
  return { locks, hasMore: false };
}

/** Yields the names from `first` on, in order. Skips all names that begin with `except` in one step. */
function* namesFrom(names: SortedKeys, first: string, except: string | undefined): Iterable<string> {
  for (const name of names.from(first)) {
    if (except !== undefined && name.startsWith(except))
      return yield* names.from(except.slice(0, -1) + String.fromCharCode(except.charCodeAt(except.length - 1) + 1));
    yield name;
  }
}

/** Yields the lock name of each presence group whose name comes after `after`, in the order of the names. */
export function groupLocksAfter(table: LeaseTable, after: string): Iterable<string> {
  return indexOf(table).groups.from(`${reservedNames.presence.locks.prefix}${after}\0`);
}

function indexOf(table: LeaseTable): NameIndex {
  const index = indexes.get(table) ?? newIndex(table);
  index.changes = 0;
  return index;
}

/**
 * Builds a sorted index of the lock names, and keeps it up to date. The index is dropped once updating it has cost as much as a rebuild, so it
 * slows locks down only while somebody lists them.
 */
function newIndex(table: LeaseTable): NameIndex {
  const index = { names: new SortedKeys(), groups: new SortedKeys(), changes: 0 };
  const note = (name: string, isUsed: boolean): void => {
    const keys = groupOf(name) === undefined ? index.names : index.groups;
    if (isUsed) keys.add(name);
    else keys.delete(name);
  };
  for (const name of table.names()) note(name, true);
  indexes.set(table, index);
  table.watchNames((name, isUsed) => {
    note(name, isUsed);
    index.changes += 1;
    if (index.changes <= table.size + spareChanges) return;
    table.watchNames(undefined);
    indexes.delete(table);
  });
  return index;
}

/**
 * Returns a page of the locks in a coordinated state, ordered by name. A page ends early once it has 1,000 holders and waiters. It omits the locks
 * whose names begin with `except`.
 */
export function locksIn(
  state: unknown,
  range: { readonly prefix: string; readonly after: string; readonly limit: number; readonly except?: string },
  clock: Clock,
): { readonly locks: readonly LockStatus[]; readonly hasMore: boolean } {
  return lockPage(combinedState(state).leases, range, clock, range.except);
}
